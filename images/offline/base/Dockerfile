# Used where debootstrap cannot run: without root, or for another kind of machine. BASE is Debian's own image.
ARG BASE
FROM ${BASE}
COPY overlay /
RUN apt-get update -qq \
 && apt-get install -y -qq ca-certificates >/dev/null \
 && rm -rf /var/lib/apt/lists/*
CMD ["/bin/sh"]
