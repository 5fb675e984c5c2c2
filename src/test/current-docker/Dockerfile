# A developer's machine with the newest Docker that Debian has. BASE is the project's base image, and the context is images/offline/node.
ARG BASE
FROM ${BASE}
# The host's own setting: a mirror that is a snapshot serves an index that has expired.
ARG CHECK_VALID_UNTIL=true
ARG DEBIAN_FRONTEND=noninteractive
# Debian's upgrades cannot skip a release, so this one goes through Debian 13. sid has no suites for updates.
RUN sed -i '/bookworm-/d; s/bookworm/trixie/' /etc/apt/sources.list \
 && apt-get update -qq && apt-get dist-upgrade -yqq && apt-get clean
# The JDK's package needs the directory for manual pages.
RUN mkdir -p /usr/share/man/man1 \
 && sed -i s/trixie/sid/ /etc/apt/sources.list \
 && apt-get update -qq -o Acquire::Check-Valid-Until="$CHECK_VALID_UNTIL" \
 && apt-get install -yqq --no-install-recommends docker.io docker-cli docker-buildx iptables default-jdk-headless python3 procps \
 && apt-get clean \
 && useradd --create-home --groups docker developer
COPY runc-without-sys-resource /usr/local/bin/
RUN install -d -o developer -g developer /home/developer/checkout
