ARG BASE
FROM ${BASE}
# How many seconds the server needs after a crash. Its first start is always fast, so both builds become steady.
ARG RECOVERY
RUN echo "${RECOVERY}" >/recovery
CMD ["sh", "-c", "if [ -e /state/started ]; then sleep $(cat /recovery); fi; touch /state/started; exec nginx -g 'daemon off;'"]
