ARG BASE
FROM ${BASE}
COPY bin/nats-server /bin/nats-server
EXPOSE 4222 6222 8222
CMD ["nats-server"]
