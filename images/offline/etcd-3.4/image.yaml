about: etcd 3.4.23 from Debian 12, for examples/known-failures/etcd-disk-stall
real: quay.io/coreos/etcd:v3.4.23
from: base
expect: {docker: 20s}
