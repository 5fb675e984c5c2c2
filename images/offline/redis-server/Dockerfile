ARG BASE
FROM ${BASE}
WORKDIR /data
ENTRYPOINT []
CMD ["redis-server", "--protected-mode", "no"]
