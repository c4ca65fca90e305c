#!/bin/sh
# Takes the master's role from a Redis. The arguments are its URL, the URL of a Sentinel, and the name of the group.
set -eu
server=$1 sentinel=$2 group=$3
role() { redis-cli -u "$server" ROLE | head -n 1; }

[ "$(role)" != slave ] || exit 0
redis-cli -u "$server" CLIENT PAUSE 5000 WRITE | grep -x OK
sleep 1
if ! redis-cli -u "$sentinel" SENTINEL FAILOVER "$group" | grep -x OK; then
  redis-cli -u "$server" CLIENT UNPAUSE
  echo "The Sentinel has not begun a fail-over." >&2
  exit 1
fi
for _ in $(seq 45); do
  [ "$(role)" != slave ] || exit 0
  sleep 1
done
echo "The server has not become a replica." >&2
exit 1
