ARG BASE

# Unpacked rather than installed: the package is from the next release of Debian, and its program needs only the C library.
FROM ${BASE} AS parts
RUN sed -i s/bookworm/trixie/ /etc/apt/sources.list \
 && apt-get update -qq && mkdir -p /debs /parts && cd /debs \
 && apt-get download -qq etcd-server && dpkg-deb -x etcd-server_*.deb /parts

FROM ${BASE}
COPY --from=parts /parts/usr/bin/etcd /usr/local/bin/
# The example depends on the version.
RUN etcd --version | grep -F 'etcd Version: 3.5.16'
EXPOSE 2379 2380
CMD ["/usr/local/bin/etcd"]
