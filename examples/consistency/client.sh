#!/bin/sh
# A container client for Redis that answers get, set, cas and delete. docs/reference/container-protocol.md describes the requests and the JSON lines.

# Prints a typed reply, such as (nil), "7" or (integer) 1. It prints nothing after a timeout.
call() {
  timeout "$CHAOS_DEADLINE" redis-cli -h "$CHAOS_HOST" -p "$CHAOS_PORT" --no-raw "$@" </dev/null
}

swap='if redis.call("GET", KEYS[1]) ~= ARGV[1] then return 0 end redis.call("SET", KEYS[1], ARGV[2]) return 1'

while read -r request key first second; do
  read -r start _ </proc/uptime
  case $request in
    read | get) reply=$(call GET "$key") ;;
    set) reply=$(call SET "$key" "$first") ;;
    delete) reply=$(call DEL "$key") ;;
    cas) reply=$(call EVAL "$swap" 1 "$key" "$first" "$second") ;;
  esac
  read -r end _ </proc/uptime

  case $request:$reply in
    'read:(nil)' | set:OK) result='"outcome": "ok"' ;;
    'get:(nil)') result='"outcome": "ok", "value": 0' ;;
    get:\"[1-9]*\")
      reply=${reply#\"}
      result='"outcome": "ok", "value": '${reply%\"}
      ;;
    'cas:(integer) 1' | 'delete:(integer) 1') result='"outcome": "ok", "swapped": true' ;;
    'cas:(integer) 0' | 'delete:(integer) 0') result='"outcome": "ok", "swapped": false' ;;
    # The server may have received the request, so its outcome is not "fail".
    set:* | cas:* | delete:*) result='"outcome": "unknown", "error": "no acknowledgement"' ;;
    *) result='"outcome": "fail", "error": "no value"' ;;
  esac
  echo "{\"key\": \"$key\", \"start\": $start, \"end\": $end, $result}"
done
