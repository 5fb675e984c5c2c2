about: a Kubernetes node in one container, of Kubernetes' own programs; takes the options of rancher/k3s
real: rancher/k3s:v1.34.4-k3s1
from: base
go:
  - module: kubernetes
    package: .
    output: kubernetes
    tags: providerless
    ldflags: "-s -w -X k8s.io/component-base/version.gitVersion=v1.34.4 -X k8s.io/component-base/version.gitMajor=1 -X k8s.io/component-base/version.gitMinor=34 -X k8s.io/client-go/pkg/version.gitVersion=v1.34.4"
    conda:
      - {package: linux-64/kubernetes-client-1.34.3-h6950dcc_0.conda, sha256: 1d64241b9bc5bd6513094543b98e19ce80918b9df392cee6e001aebaafadcc8e}
      - {package: linux-64/kubernetes-node-1.34.3-h6950dcc_0.conda, sha256: d1f62e267993e810823d9feecd9937b0295115d285a703e345630a9df4131c16}
      - {package: linux-64/kubernetes-server-1.34.3-h6950dcc_0.conda, sha256: 631a0431adb3dde7c9599b4dc0f8b8b2c53d2c7bb3b1dc558f66adef0024c907}
  - {module: k3s, package: ., output: k3s, ldflags: "-s -w"}
expect: {kubernetes: 10m, k3s: 60s, docker: 40s}
