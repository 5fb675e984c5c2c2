ARG BASE
FROM ${BASE}
ARG TARGETARCH
COPY manifests /kind/manifests
COPY bin/etcd bin/netops /usr/local/lib/k3s/
COPY bin/pause hold-images /build/
RUN /build/hold-images ${TARGETARCH} && rm -r /build
CMD ["kind"]
