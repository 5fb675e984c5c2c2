ARG BASE

FROM ${BASE} AS parts
RUN apt-get update -qq && apt-get install -yqq --no-install-recommends binutils unzip zstd >/dev/null
COPY conda /conda
COPY unpack /
RUN bash /unpack /conda /opt/postgresql

# The operator runs it as 26:26; Debian keeps that group for tape drives.
FROM ${BASE}
RUN apt-get update -qq \
 && apt-get install -yqq --no-install-recommends libuuid1 tzdata >/dev/null \
 && rm -rf /var/lib/apt/lists/* /var/log/*.log /var/log/apt \
 && groupmod --new-name postgres tape \
 && useradd --uid 26 --gid 26 --home-dir /var/lib/postgresql --shell /bin/sh postgres \
 && install -d -o 26 -g 26 /var/lib/postgresql /var/lib/postgresql/data /var/run/postgresql
COPY --from=parts /opt/postgresql /opt/postgresql
ENV LANG=C.UTF-8 PATH=/opt/postgresql/bin:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
USER 26
# A missing library or time zone shows here, not at the first failover.
RUN ! ldd /opt/postgresql/bin/* /opt/postgresql/lib/*.so 2>&1 | grep 'not found' \
 && initdb --no-sync --auth=trust /var/lib/postgresql/trial >/dev/null \
 && postgres -D /var/lib/postgresql/trial -c timezone=Europe/Berlin -C timezone \
 && rm -r /var/lib/postgresql/trial
