# Used where debootstrap cannot run: without root, or for another kind of machine. BASE is Debian's own image.
ARG BASE
FROM ${BASE}
COPY overlay /
# Other recipes edit sources.list, which Debian's image has replaced with another format.
RUN sources=/etc/apt/sources.list.d/debian.sources; if [ -e $sources ]; then \
      awk '/^URIs:/ { uri = $2 } /^Suites:/ { for (i = 2; i <= NF; i++) print "deb", uri, $i, "main" }' $sources >/etc/apt/sources.list && rm $sources; \
    fi \
 && apt-get update -qq \
 && apt-get install -y -qq ca-certificates >/dev/null \
 && rm -rf /var/lib/apt/lists/*
CMD ["/bin/sh"]
