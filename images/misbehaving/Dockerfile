FROM scratch
COPY bin/misbehaving /misbehaving
USER 65534
ENTRYPOINT ["/misbehaving"]
