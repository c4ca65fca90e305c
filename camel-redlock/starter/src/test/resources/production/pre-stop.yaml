# Raise terminationGracePeriodSeconds to 95. The image needs curl.
# For a login, mount a Secret as ~/.netrc, with the machine localhost.
lifecycle:
  preStop:
    exec:
      command:
        - timeout
        - "35"
        - sh
        - -c
        - |
          sleep 10
          until curl --netrc-optional -fsS -m 5 localhost:8081/actuator/redlock | tr -d '[:space:]' | grep -vE '"takeoverWait":|"quorum":false' | grep -q '"quorum":true'
          do sleep 1; done
