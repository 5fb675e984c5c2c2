#!/bin/sh
# A container client for the line protocol of store.yaml. docs/reference/container-protocol.md describes the requests and the JSON lines.

# Replace this function to speak another protocol.
call() {
  echo "$1" | timeout "$CHAOS_DEADLINE" nc "$CHAOS_HOST" "$CHAOS_PORT"
}

while read -r request key; do
  read -r start _ </proc/uptime
  case $request in
    write) reply=$(call "put $key") ;;
    find | read) reply=$(call "count $key") ;;
  esac
  read -r end _ </proc/uptime

  case $request:$reply in
    write:stored | read:[0-9]) result='"outcome": "ok"' ;;
    find:[0-9]) result='"outcome": "ok", "copies": '$reply ;;
    # The store may have received the write, so its outcome is not "fail".
    write:*) result='"outcome": "unknown", "error": "no acknowledgement"' ;;
    *) result='"outcome": "fail", "error": "no reply"' ;;
  esac
  echo "{\"key\": \"$key\", \"start\": $start, \"end\": $end, $result}"
done
