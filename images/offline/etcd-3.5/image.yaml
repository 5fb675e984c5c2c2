about: etcd 3.5.16 from Debian 13, for examples/known-failures/etcd-disk-stall
real: quay.io/coreos/etcd:v3.5.16
from: base
expect: {docker: 20s}
