ARG BASE
FROM ${BASE}
# What a pod's sandbox, its network and its probes need; the rest of these packages (old shims, a stress tool, CNI
# plugins for other networks) goes in the same layer. So do the storage tools: rancher/k3s lacks them, so nothing may rely on them.
RUN apt-get update \
 && apt-get install -y --no-install-recommends containerd runc iptables iproute2 conntrack ethtool socat containernetworking-plugins mount procps kmod unzip zstd \
 && rm -rf /var/lib/apt/lists/* /var/cache/apt/* /var/log/* /usr/bin/containerd-shim /usr/bin/containerd-shim-runc-v1 /usr/bin/containerd-stress \
 && dpkg --purge --force-remove-protected e2fsprogs && rm /sbin/losetup /sbin/fsfreeze /bin/mountpoint \
 && find /usr/lib/cni -type f ! -name bridge ! -name host-local ! -name loopback ! -name portmap -delete \
 && find / -xdev -name __pycache__ -prune -exec rm -rf {} +
# Debian 12's etcd is too old for this Kubernetes. Debian 13's needs only the C library, so it is unpacked and not installed.
RUN mkdir /next && cd /next && sed s/bookworm/trixie/ /etc/apt/sources.list >next.list \
 && apt-get -o Dir::Etc::SourceList=/next/next.list update -qq && apt-get -o Dir::Etc::SourceList=/next/next.list download -qq etcd-server \
 && dpkg-deb -x etcd-server_*.deb etcd && install -D etcd/usr/bin/etcd /usr/local/lib/k3s/etcd && /usr/local/lib/k3s/etcd --version \
 && rm -rf /next /var/lib/apt/lists/*
# The packages stay in a layer. A separate stage would avoid that, but would write the much larger programs twice.
COPY bin/kubernetes* side-by-side /built/
RUN /built/side-by-side /built /usr/local/lib/k3s
COPY runc-without-sys-resource /usr/local/lib/k3s/
COPY bin/k3s /bin/k3s
RUN ln -s k3s /bin/kubectl
ENV CONTAINERD_ADDRESS=/run/k3s/containerd/containerd.sock CONTAINERD_NAMESPACE=k8s.io
VOLUME /var/lib/kubelet /var/lib/rancher/k3s /var/lib/cni /var/log
ENTRYPOINT ["/bin/k3s"]
CMD ["agent"]
