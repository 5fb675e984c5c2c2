ARG BASE
FROM ${BASE} AS kubernetes
COPY bin/kubernetes* side-by-side /built/
RUN /built/side-by-side /built /kubernetes
# Debian 12's etcd is too old for this Kubernetes. Debian 13's needs only the C library, so it is unpacked and not installed.
RUN sed -i s/bookworm/trixie/ /etc/apt/sources.list \
 && apt-get update -qq && cd /tmp && apt-get download -qq etcd-server \
 && dpkg-deb -x etcd-server_*.deb etcd && mv etcd/usr/bin/etcd /kubernetes/ && /kubernetes/etcd --version

FROM ${BASE}
# What a pod's sandbox, its network and its probes need; the rest of these packages (old shims, a stress tool, CNI
# plugins for other networks) goes in the same layer. So do the storage tools: rancher/k3s lacks them, so nothing may rely on them.
RUN apt-get update \
 && apt-get install -y --no-install-recommends containerd runc iptables iproute2 conntrack ethtool socat containernetworking-plugins mount procps kmod \
 && rm -rf /var/lib/apt/lists/* /var/cache/apt/* /var/log/* /usr/bin/containerd-shim /usr/bin/containerd-shim-runc-v1 /usr/bin/containerd-stress \
 && dpkg --purge --force-remove-protected e2fsprogs && rm /sbin/losetup /sbin/fsfreeze /bin/mountpoint \
 && find /usr/lib/cni -type f ! -name bridge ! -name host-local ! -name loopback ! -name portmap -delete \
 && find / -xdev -name __pycache__ -prune -exec rm -rf {} +
COPY --from=kubernetes /kubernetes /usr/local/lib/k3s
COPY runc-without-sys-resource /usr/local/lib/k3s/
COPY bin/k3s /bin/k3s
RUN ln -s k3s /bin/kubectl
ENV CONTAINERD_ADDRESS=/run/k3s/containerd/containerd.sock CONTAINERD_NAMESPACE=k8s.io
VOLUME /var/lib/kubelet /var/lib/rancher/k3s /var/lib/cni /var/log
ENTRYPOINT ["/bin/k3s"]
CMD ["agent"]
