stack: egress
deploy: {manifests: app.yaml}
egress: ["198.18.78.2:53", "sandbox.test:8001", "198.18.78.2:8002"]
nodeTimers: tuned
clients: {visitor: {http: "web:80/"}}
promises: {recoveryTime: 1m, redundancyTime: 3m}
experiments: {reboot: {fault: {power-off-node: {workload: web}}}}
