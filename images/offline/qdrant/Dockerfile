ARG BASE
# With a shell, and laid out as Qdrant's image is: the same start script in a manifest serves both.
FROM ${BASE}
COPY bin/qdrant /qdrant/qdrant
COPY entrypoint.sh /qdrant/entrypoint.sh
WORKDIR /qdrant
# At a few requests a second, waking further threads and collecting a tiny heap cost more CPU time than the requests.
ENV GOMAXPROCS=1 GOGC=400
USER 1000
EXPOSE 6333 6335
CMD ["./entrypoint.sh"]
