ARG BASE
FROM ${BASE}
RUN apt-get update -qq \
 && apt-get install -yqq --no-install-recommends curl >/dev/null \
 && rm -rf /var/lib/apt/lists/* /var/log/*.log /var/log/apt
USER 100
ENTRYPOINT ["curl"]
