# Patches for OPAL's upstream image.
changes:
  - patch: StatefulSet/aeterna-opal-server
    section: OPAL Authorization Server
    why: the upstream image, which runs as its own user and writes to its working directory
    with:
      spec:
        template:
          spec:
            securityContext: null
            containers:
              - name: opal-server
                # The same command as in the offline image. Upstream's start.sh leaves bash as PID 1, which ignores SIGTERM, so every
                # pod deletion would take the full grace period and end with SIGKILL.
                command: [python3, -m, uvicorn, "opal_server.main:app", --host, 0.0.0.0, --port, "7002", --loop, asyncio,
                          --no-access-log, --timeout-graceful-shutdown, "5"]
                securityContext: null
                resources: {limits: {memory: 512Mi}}
