#!/bin/sh
# A container client for JetStream. Each key is one message, on a subject of its own, in a stream with three replicas.
# shellcheck disable=SC3045 # BusyBox has read -t

trap '' PIPE
cd "$(mktemp -d)" || exit

# publish SUBJECT BODY asks for the reply on a new subject, so that no other reply is mistaken for it.
publish() {
  count=$((count + 1))
  printf 'PUB %s _INBOX.%s.%d %d\r\n%s\r\n' "$1" "$inbox" "$count" "${#2}" "$2" >&3
}

# Descriptor 3 writes to the server, and descriptor 4 reads from it. Each connection creates the stream unless it exists.
connect() {
  rm -f to from && mkfifo to from
  nc "$CHAOS_HOST" "$CHAOS_PORT" <to >from &
  connection=$!
  exec 3>to 4<from
  read -r inbox </proc/sys/kernel/random/uuid
  printf 'CONNECT {"verbose": false}\r\nSUB _INBOX.%s.* 1\r\n' "$inbox" >&3
  publish "\$JS.API.STREAM.CREATE.orders" '{"name": "orders", "subjects": ["orders.*"], "storage": "file", "num_replicas": 3}'
}

# request SUBJECT BODY sets $reply. After an error or a timeout, $reply is empty and the next request connects again.
request() {
  [ -n "$connection" ] || connect
  publish "$1" "$2"
  while read -r -t "$CHAOS_DEADLINE" line <&4; do
    case $line in
      PING*) printf 'PONG\r\n' >&3 ;;
      "MSG _INBOX.$inbox.$count "*)
        read -r -t "$CHAOS_DEADLINE" reply <&4 || break
        case $reply in *'"error":'*) break ;; *) return ;; esac ;;
    esac
  done
  kill "$connection" 2>/dev/null
  reply='' connection=''
}

while read -r operation key; do
  read -r start _ </proc/uptime
  case $operation in
    write) request "orders.$key" "$key" ;;
    find) request "\$JS.API.STREAM.INFO.orders" "{\"subjects_filter\": \"orders.$key\"}" ;;
  esac
  read -r end _ </proc/uptime

  case $operation:$reply in
    write:*'"seq":'*) result='"outcome": "ok"' ;;
    write:*) result='"outcome": "unknown", "error": "no acknowledgement"' ;;
    find:*"\"orders.$key\":"*) copies=${reply##*"\"orders.$key\":"}; result='"outcome": "ok", "copies": '${copies%%[!0-9]*} ;;
    # Only a stream with a leader proves that a key is missing.
    find:*'"leader":'*) result='"outcome": "ok", "copies": 0' ;;
    *) result='"outcome": "fail", "error": "no reply from the leader"' ;;
  esac
  echo "{\"key\": \"$key\", \"start\": $start, \"end\": $end, $result}"
done
