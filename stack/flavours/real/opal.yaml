# What ours does that OPAL's own image does otherwise.
changes:
  - patch: StatefulSet/aeterna-opal-server
    section: OPAL Authorization Server
    why: the upstream image, which has a user of its own and writes into its folder
    with:
      spec:
        template:
          spec:
            securityContext: null
            containers:
              - name: opal-server
                # The command of our image. Upstream's start.sh leaves bash as process 1, which ignores SIGTERM: every deletion would
                # last the whole grace period and end in SIGKILL.
                command: [python3, -m, uvicorn, "opal_server.main:app", --host, 0.0.0.0, --port, "7002", --loop, asyncio,
                          --no-access-log, --timeout-graceful-shutdown, "5"]
                securityContext: null
                resources: {limits: {memory: 512Mi}}
