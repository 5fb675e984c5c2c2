# A developer's machine with the newest Docker that Debian has. BASE is the project's base image. current-docker.sh fills the context.
ARG BASE
FROM ${BASE}
# The host's own setting: a mirror that is a snapshot serves an index that has expired.
ARG CHECK_VALID_UNTIL=true
ARG DEBIAN_FRONTEND=noninteractive
# Debian's upgrades cannot skip a release, so this one goes through Debian 13. sid has no suites for updates.
RUN sed -i '/bookworm-/d; s/bookworm/trixie/' /etc/apt/sources.list \
 && apt-get update -qq && apt-get dist-upgrade -yqq && apt-get clean
# The host's own certificate authorities, such as that of a proxy. The JDK's package imports them.
COPY certificates /usr/local/share/ca-certificates
RUN update-ca-certificates
# The JDK's package needs the directory for manual pages.
RUN mkdir -p /usr/share/man/man1 \
 && sed -i s/trixie/sid/ /etc/apt/sources.list \
 && apt-get update -qq -o Acquire::Check-Valid-Until="$CHECK_VALID_UNTIL" \
 && apt-get install -yqq --no-install-recommends docker.io docker-cli docker-buildx iptables openjdk-25-jdk-headless golang-go git jq \
      python3 procps \
 && apt-get clean \
 && mv /usr/sbin/runc /usr/sbin/runc.upstream \
 && useradd --create-home --groups docker developer
COPY tools /opt/tools
ENV PATH=/opt/tools/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
COPY runc /usr/sbin/
COPY runc-without-sys-resource as-version-2 /usr/local/bin/
RUN install -d -o developer -g developer /home/developer/checkout
