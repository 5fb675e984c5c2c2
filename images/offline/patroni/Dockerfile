ARG BASE
FROM ${BASE}
USER 0
# The package requires the client library of one store, and kazoo is small. Patroni needs none for Kubernetes.
RUN apt-get update -qq \
 && apt-get install -yqq --no-install-recommends patroni python3-kazoo >/dev/null \
 && rm -rf /var/lib/apt/lists/* /var/log/*.log /var/log/apt \
 && patroni --version
USER 26
EXPOSE 5432 8008
ENTRYPOINT ["patroni"]
