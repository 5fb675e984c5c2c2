about: image registry that the nodes mirror from
real: registry:3.1.1
from: base
expect: {docker: 10s}
