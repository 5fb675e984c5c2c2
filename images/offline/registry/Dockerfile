ARG BASE
FROM ${BASE}
RUN apt-get update -qq \
 && apt-get install -y -qq docker-registry >/dev/null \
 && rm -rf /var/lib/apt/lists/*
COPY config.yml /etc/distribution/config.yml
VOLUME ["/var/lib/registry"]
EXPOSE 5000
ENTRYPOINT ["docker-registry"]
CMD ["serve", "/etc/distribution/config.yml"]
