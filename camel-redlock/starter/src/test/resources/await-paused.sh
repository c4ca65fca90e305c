#!/bin/sh
# Waits until the work has stopped. The arguments are the endpoint's URL, the name, and the seconds to wait.
deadline=$(($(date +%s) + $3))
while :; do
  status=$(curl --netrc-optional -sSG --max-time 10 -w ' HTTP %{http_code}' "$1/pauseStatus" --data-urlencode "name=$2")
  printf '%s\n' "$status"
  case $(printf %s "$status" | tr -d '[:space:]') in
    *'"state":"paused"'*HTTP200) exit 0 ;;
    *HTTP40[13]) echo 'Access was refused. Check your login in ~/.netrc.' >&2; exit 1 ;;
  esac
  [ "$(date +%s)" -lt "$deadline" ] || exit 1
  sleep 1
done
