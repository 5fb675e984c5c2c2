#!/bin/sh
# A container client for PostgreSQL that answers txn. docs/reference/container-protocol.md describes the request and its JSON line.

call() {
  timeout "$CHAOS_DEADLINE" psql --no-psqlrc --quiet --tuples-only --no-align --set ON_ERROR_STOP=1 -h "$CHAOS_HOST" -p "$CHAOS_PORT"
}

# Prints the SQL of one transaction. Each read selects a comma and a JSON list.
statements() {
  echo "begin isolation level $1;" | tr - ' '
  for operation in $2; do
    key=${operation#*:}
    key=${key%:*}
    number=${operation##*:}
    case $operation in
      read:*) echo "select concat(',[', (select array_to_string(v, ',') from lists where k = '$key'), ']');" ;;
      append:*) echo "insert into lists values ('$key', array[$number]) on conflict (k) do update set v = lists.v || excluded.v;" ;;
      add:*)
        printf '%s \\gset\n' "select coalesce(max(v[1]), 0) + $number as balance from lists where k = '$key'"
        echo "insert into lists values ('$key', array[:balance]) on conflict (k) do update set v = excluded.v;"
        ;;
    esac
  done
  # Starting psql takes longer than a transaction, so without the pause few of them would overlap in the server.
  echo "select pg_sleep(0.05); commit;"
}

echo "create table if not exists lists (k text primary key, v bigint[] not null)" | call >&2

while read -r request id level operations; do
  read -r start _ </proc/uptime
  case $request in
    read) reply=$(echo "select 1" | call 2>&1) ;;
    txn) reply=$(statements "$level" "$operations" | call 2>&1) ;;
  esac
  case $request:$?:$reply in
    read:0:*) result='"outcome": "ok"' ;;
    txn:0:*) result='"outcome": "ok", "reads": ['$(echo "${reply#,}" | tr -d '\n')']' ;;
    read:*) result='"outcome": "fail", "error": "no response"' ;;
    *'could not serialize access'*) result='"outcome": "fail", "error": "conflict"' ;;
    # The server may have received the commit, so the outcome is not "fail".
    *) result='"outcome": "unknown", "error": "no acknowledgement"' ;;
  esac
  read -r end _ </proc/uptime
  echo "{\"key\": \"$id\", \"start\": $start, \"end\": $end, $result}"
done
