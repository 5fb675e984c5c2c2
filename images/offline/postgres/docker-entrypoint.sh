#!/bin/bash
# Makes the database that the variables and scripts of the official image describe, where there is none yet, and starts the server.
set -euo pipefail

sql() { psql -v ON_ERROR_STOP=1 --username="$POSTGRES_USER" --dbname="$POSTGRES_DB"; }

case $1 in
  -*) set -- postgres "$@" ;;
  postgres) ;;
  *) exec "$@" ;;
esac

if [ ! -s "$PGDATA/PG_VERSION" ]; then
  export POSTGRES_USER="${POSTGRES_USER:-postgres}"
  export POSTGRES_DB="${POSTGRES_DB:-$POSTGRES_USER}"
  method=${POSTGRES_HOST_AUTH_METHOD:-scram-sha-256}
  [ "$method" = trust ] || : "${POSTGRES_PASSWORD:?must be set}"
  mkdir -p "$PGDATA"
  chmod 700 "$PGDATA"
  password=$(mktemp)
  printf '%s\n' "${POSTGRES_PASSWORD:-}" >"$password"
  eval 'initdb --username="$POSTGRES_USER" --pwfile="$password" --encoding=UTF8 --auth-local=trust --auth-host="$method"' \
    "${POSTGRES_INITDB_ARGS:-}" >/dev/null
  rm "$password"
  printf 'host all all all %s\n' "$method" >>"$PGDATA/pg_hba.conf"
  pg_ctl --wait --options="-c listen_addresses=''" start >/dev/null
  [ "$POSTGRES_DB" = postgres ] || createdb --username="$POSTGRES_USER" "$POSTGRES_DB"
  for script in /docker-entrypoint-initdb.d/*; do
    case $script in
      *.sh) bash -e "$script" ;;
      *.sql) sql <"$script" ;;
      *.sql.gz) gzip -dc "$script" | sql ;;
      *.sql.xz) xz -dc "$script" | sql ;;
      *.sql.zst) zstd -dc "$script" | sql ;;
    esac
  done
  pg_ctl --wait --mode=fast stop >/dev/null
fi
exec "$@" -c listen_addresses='*'
