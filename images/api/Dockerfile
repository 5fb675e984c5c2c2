FROM scratch
COPY bin/api /api
# At a few requests a second, waking further threads and collecting a tiny heap cost more CPU time than the requests.
ENV GOMAXPROCS=1 GOGC=400
USER 10001
EXPOSE 8080 9090
ENTRYPOINT ["/api"]
