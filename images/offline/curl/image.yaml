about: curl and a shell, for scripts in examples that call the Kubernetes API
real: curlimages/curl:8.16.0
from: base
expect: {docker: 20s}
