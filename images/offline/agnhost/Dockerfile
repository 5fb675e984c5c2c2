FROM scratch
COPY bin/agnhost /agnhost
USER 65532
EXPOSE 5000
ENTRYPOINT ["/agnhost"]
