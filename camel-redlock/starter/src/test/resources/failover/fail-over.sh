#!/bin/sh
# Takes the master's role from a Redis. The arguments are its URL, the URL of a Sentinel, and the name of the group.
# Two more are optional: the milliseconds for which writes pause, and the seconds in which the replica catches up.
set -eu
server=$1 sentinel=$2 group=$3 pause=${4:-5000} catch_up=${5:-1}
role() { redis-cli -u "$server" ROLE | head -n 1; }
ask() {
  url=$1
  shift
  answer=$(redis-cli -u "$url" "$@") && [ "$answer" = OK ] && return
  echo "$* has failed: $answer" >&2
  return 1
}

[ "$(role)" != slave ] || exit 0
ask "$server" CLIENT PAUSE "$pause" WRITE
sleep "$catch_up"
if ! ask "$sentinel" SENTINEL FAILOVER "$group"; then
  ask "$server" CLIENT UNPAUSE
  exit 1
fi
for _ in $(seq 45); do
  [ "$(role)" != slave ] || exit 0
  sleep 1
done
echo "The server has not become a replica. ROLE answers: $(role)" >&2
exit 1
