curl --netrc-optional -fsS -m 5 MEMBER:8081/actuator/redlock | tr -d '[:space:]' | grep -vE '"takeoverWait":|"quorum":false' | grep -q '"quorum":true'
