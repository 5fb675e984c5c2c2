#!/bin/sh
# Runs SQL as a superuser, inside the server's container. The arguments are the socket's directory, the port, the database and the SQL.
# It prints the result or the error. The passwords never leave the container.
export PGHOST="$1" PGPORT="$2" PGDATABASE="$3" PGCLIENTENCODING=UTF8 PGCONNECT_TIMEOUT=3
export PGOPTIONS='-c client_min_messages=error -c lock_timeout=2s -c statement_timeout=8s -c search_path=pg_catalog'
unset PGHOSTADDR PGSERVICE
for PGUSER in "${POSTGRES_USER:-postgres}" postgres; do
  for PGPASSWORD in "${POSTGRES_PASSWORD:-$(cat "${POSTGRES_PASSWORD_FILE:-/dev/null}")}" \
    "${POSTGRES_POSTGRES_PASSWORD:-$(cat "${POSTGRES_POSTGRES_PASSWORD_FILE:-/dev/null}")}"; do
    export PGUSER PGPASSWORD
    if [ "$(psql -XwAtc 'show is_superuser' 2>/dev/null)" = on ]; then
      psql -XwAtqc "$4" 2>&1
      exit 0
    fi
  done
done
echo 'psql cannot log in as a superuser'
