#!/bin/sh
# A container client for etcd's HTTP gateway. Each key is attached to the lease that lease-holder.yaml keeps alive.

call() {
  timeout "$CHAOS_DEADLINE" wget -qO- --post-data "$2" "http://$CHAOS_HOST:$CHAOS_PORT/v3/kv/$1" 2>/dev/null
}

handle() {
  encoded=$(printf %s "$2" | base64)
  read -r start _ </proc/uptime
  case $1 in
    write) reply=$(call put "{\"key\": \"$encoded\", \"lease\": 1}") ;;
    find) reply=$(call range "{\"key\": \"$encoded\"}") ;;
  esac
  read -r end _ </proc/uptime

  case $1:$reply in
    write:*'"revision":'*) result='"outcome": "ok"' ;;
    write:*) result='"outcome": "unknown", "error": "no acknowledgement"' ;;
    find:*'"count":"1"'*) result='"outcome": "ok", "copies": 1' ;;
    find:*'"revision":'*'}}') result='"outcome": "ok", "copies": 0' ;;
    *) result='"outcome": "fail", "error": "no reply"' ;;
  esac
  echo "{\"key\": \"$2\", \"start\": $start, \"end\": $end, $result}"
}

while read -r operation key; do
  # A write that waits for the stalled member must not delay the next one.
  if [ "$operation" = write ]; then handle write "$key" & else handle "$operation" "$key"; fi
done
wait
