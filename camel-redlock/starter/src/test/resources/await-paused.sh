#!/bin/sh
# Waits until the work has stopped. The arguments are the endpoint's URL, the name, and the seconds to wait.
deadline=$(($(date +%s) + $3))
while [ "$(date +%s)" -le "$deadline" ]; do
  status=$(curl -sSG --max-time 10 "$1/pauseStatus" --data-urlencode "name=$2")
  case $status in *'"state":"paused"'*) exit 0 ;; esac
  printf 'Not paused yet: %s\n' "$status"
  sleep 1
done
exit 1
