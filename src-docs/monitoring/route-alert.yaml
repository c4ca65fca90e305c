# A sample rule for Prometheus, on the meters of camel-micrometer's route policy. Copy it for each route that has steady work.
# Replace the route "import" and its namespace "inbox".
#
# It adds up all members, because followers complete nothing. camel-micrometer counts a handled failure as a success too.
# The two lines about a pause are for plain labels and for those of a ServiceMonitor. The last line notices a wrong route id.
groups:
  - name: routes
    rules:
      - alert: RouteCompletesNothing
        expr: >-
          sum by (namespace, routeId) (
            increase(camel_exchanges_succeeded_total{routeId="import"}[15m])
            - increase(camel_exchanges_failures_handled_total{routeId="import"}[15m])) <= 0
          unless on (namespace) max(max_over_time(redlock_leader_paused{namespace="inbox", exported_namespace=""}[15m])) == 1
          unless on (namespace) max_over_time(redlock_leader_paused{exported_namespace="inbox"}[15m]) == 1
          or absent(camel_exchanges_succeeded_total{routeId="import"})
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: "The route {{ $labels.routeId }} completes nothing on any member"
          description: Its source delivers nothing, its exchanges fail or hang, or no member reports its meters. Read the leader's log.
