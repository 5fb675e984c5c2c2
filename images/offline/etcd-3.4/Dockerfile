ARG BASE

# Unpacked rather than installed: Debian's package brings a system service along.
FROM ${BASE} AS parts
RUN apt-get update -qq && mkdir -p /debs /parts && cd /debs \
 && apt-get download -qq etcd-server && dpkg-deb -x etcd-server_*.deb /parts

FROM ${BASE}
COPY --from=parts /parts/usr/bin/etcd /usr/local/bin/
# The example depends on the version.
RUN etcd --version | grep -F 'etcd Version: 3.4.23'
EXPOSE 2379 2380
CMD ["/usr/local/bin/etcd"]
