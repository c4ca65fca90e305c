# Tests of the sample: promtool test rules route-alert.test.yaml
#
# Each test has members with plain labels, and members in the Kubernetes namespace "production" with the labels of a ServiceMonitor.
# RouteAlertIT shows that camel-micrometer names and counts as these series do.
rule_files: [route-alert.yaml]
tests:
  - name: the route stands still after 20 minutes, which neither another route, another pause nor staging may hide
    interval: 1m
    input_series:
      - {series: 'camel_exchanges_succeeded_total{instance="a",job="shop",routeId="import"}', values: 0+5x20 100x40}
      - {series: 'camel_exchanges_failures_handled_total{instance="a",job="shop",routeId="import"}', values: 0x61}
      - {series: 'camel_exchanges_succeeded_total{instance="a",job="shop",namespace="production",service="shop",routeId="import"}', values: 0+5x20 100x40}
      - {series: 'camel_exchanges_failures_handled_total{instance="a",job="shop",namespace="production",service="shop",routeId="import"}', values: 0x61}
      - {series: 'camel_exchanges_succeeded_total{instance="a",job="shop",routeId="export"}', values: 0+5x61}
      - {series: 'camel_exchanges_failures_handled_total{instance="a",job="shop",routeId="export"}', values: 0x61}
      - {series: 'camel_exchanges_succeeded_total{instance="a",job="shop",namespace="production",service="shop",routeId="export"}', values: 0+5x61}
      - {series: 'camel_exchanges_failures_handled_total{instance="a",job="shop",namespace="production",service="shop",routeId="export"}', values: 0x61}
      - {series: 'camel_exchanges_succeeded_total{instance="s",job="shop",namespace="staging",service="shop",routeId="import"}', values: 0+5x61}
      - {series: 'camel_exchanges_failures_handled_total{instance="s",job="shop",namespace="staging",service="shop",routeId="import"}', values: 0x61}
      - {series: 'redlock_leader_paused{instance="a",job="shop",service="redlock",namespace="inbox"}', values: 0x61}
      - {series: 'redlock_leader_paused{instance="a",job="shop",namespace="production",service="shop",exported_service="redlock",exported_namespace="inbox"}', values: 0x61}
      - {series: 'redlock_leader_paused{instance="a",job="shop",service="redlock",namespace="outbox"}', values: 1x61}
      - {series: 'redlock_leader_paused{instance="a",job="shop",namespace="production",service="shop",exported_service="redlock",exported_namespace="outbox"}', values: 1x61}
      - {series: 'redlock_leader_paused{instance="a",job="shop",namespace="staging",service="shop",exported_service="redlock",exported_namespace="inbox"}', values: 1x61}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[48m])', eval_time: 48m, exp_samples: []}
      - expr: ALERTS
        eval_time: 52m
        exp_samples:
          - {labels: 'ALERTS{alertname="RouteCompletesNothing",alertstate="firing",severity="warning",routeId="import"}', value: 1}
          - {labels: 'ALERTS{alertname="RouteCompletesNothing",alertstate="firing",severity="warning",routeId="import",namespace="production"}', value: 1}

  - name: after 20 minutes each exchange ends as a handled failure
    interval: 1m
    input_series:
      - {series: 'camel_exchanges_succeeded_total{instance="a",job="shop",routeId="import"}', values: 100+5x61}
      - {series: 'camel_exchanges_failures_handled_total{instance="a",job="shop",routeId="import"}', values: 10x20 15+5x40}
      - {series: 'camel_exchanges_succeeded_total{instance="a",job="shop",namespace="production",service="shop",routeId="import"}', values: 100+5x61}
      - {series: 'camel_exchanges_failures_handled_total{instance="a",job="shop",namespace="production",service="shop",routeId="import"}', values: 10x20 15+5x40}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[48m])', eval_time: 48m, exp_samples: []}
      - expr: ALERTS
        eval_time: 52m
        exp_samples:
          - {labels: 'ALERTS{alertname="RouteCompletesNothing",alertstate="firing",severity="warning",routeId="import"}', value: 1}
          - {labels: 'ALERTS{alertname="RouteCompletesNothing",alertstate="firing",severity="warning",routeId="import",namespace="production"}', value: 1}

  - name: one exchange in 20 minutes succeeds among handled failures, beside a follower
    interval: 1m
    input_series:
      - {series: 'camel_exchanges_succeeded_total{instance="a",job="shop",routeId="import"}', values: 100+5x9 151+5x19 252+5x19 353+5x19 454+5x9}
      - {series: 'camel_exchanges_failures_handled_total{instance="a",job="shop",routeId="import"}', values: 100+5x79}
      - {series: 'camel_exchanges_succeeded_total{instance="a",job="shop",namespace="production",service="shop",routeId="import"}', values: 100+5x9 151+5x19 252+5x19 353+5x19 454+5x9}
      - {series: 'camel_exchanges_failures_handled_total{instance="a",job="shop",namespace="production",service="shop",routeId="import"}', values: 100+5x79}
      - {series: 'camel_exchanges_succeeded_total{instance="b",job="shop",routeId="import"}', values: 0x79}
      - {series: 'camel_exchanges_failures_handled_total{instance="b",job="shop",routeId="import"}', values: 0x79}
      - {series: 'camel_exchanges_succeeded_total{instance="b",job="shop",namespace="production",service="shop",routeId="import"}', values: 0x79}
      - {series: 'camel_exchanges_failures_handled_total{instance="b",job="shop",namespace="production",service="shop",routeId="import"}', values: 0x79}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[79m])', eval_time: 79m, exp_samples: []}

  - name: a deployment replaces the leader, and the next one restarts
    interval: 1m
    input_series:
      - {series: 'camel_exchanges_succeeded_total{instance="a",job="shop",routeId="import"}', values: 0+5x20 stale}
      - {series: 'camel_exchanges_failures_handled_total{instance="a",job="shop",routeId="import"}', values: 0x20 stale}
      - {series: 'camel_exchanges_succeeded_total{instance="a",job="shop",namespace="production",service="shop",routeId="import"}', values: 0+5x20 stale}
      - {series: 'camel_exchanges_failures_handled_total{instance="a",job="shop",namespace="production",service="shop",routeId="import"}', values: 0x20 stale}
      - {series: 'camel_exchanges_succeeded_total{instance="b",job="shop",routeId="import"}', values: _x18 0x3 5+5x20 0+5x30}
      - {series: 'camel_exchanges_failures_handled_total{instance="b",job="shop",routeId="import"}', values: _x18 0x55}
      - {series: 'camel_exchanges_succeeded_total{instance="b",job="shop",namespace="production",service="shop",routeId="import"}', values: _x18 0x3 5+5x20 0+5x30}
      - {series: 'camel_exchanges_failures_handled_total{instance="b",job="shop",namespace="production",service="shop",routeId="import"}', values: _x18 0x55}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[70m])', eval_time: 70m, exp_samples: []}

  - name: a pause raises no alert, and the route has its whole time again afterwards
    interval: 1m
    input_series:
      - {series: 'camel_exchanges_succeeded_total{instance="a",job="shop",routeId="import"}', values: 0+5x10 50x90}
      - {series: 'camel_exchanges_failures_handled_total{instance="a",job="shop",routeId="import"}', values: 0x101}
      - {series: 'camel_exchanges_succeeded_total{instance="a",job="shop",namespace="production",service="shop",routeId="import"}', values: 0+5x10 50x90}
      - {series: 'camel_exchanges_failures_handled_total{instance="a",job="shop",namespace="production",service="shop",routeId="import"}', values: 0x101}
      - {series: 'redlock_leader_paused{instance="a",job="shop",service="redlock",namespace="inbox"}', values: 0x10 1x49 0x40}
      - {series: 'redlock_leader_paused{instance="a",job="shop",namespace="production",service="shop",exported_service="redlock",exported_namespace="inbox"}', values: 0x10 1x49 0x40}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[88m])', eval_time: 88m, exp_samples: []}
      - expr: ALERTS
        eval_time: 92m
        exp_samples:
          - {labels: 'ALERTS{alertname="RouteCompletesNothing",alertstate="firing",severity="warning",routeId="import"}', value: 1}
          - {labels: 'ALERTS{alertname="RouteCompletesNothing",alertstate="firing",severity="warning",routeId="import",namespace="production"}', value: 1}

  - name: no member has a route of that id
    interval: 1m
    input_series:
      - {series: 'camel_exchanges_succeeded_total{instance="a",job="shop",routeId="route1"}', values: 0+5x20}
      - {series: 'camel_exchanges_failures_handled_total{instance="a",job="shop",routeId="route1"}', values: 0x20}
      - {series: 'camel_exchanges_succeeded_total{instance="a",job="shop",namespace="production",service="shop",routeId="route1"}', values: 0+5x20}
      - {series: 'camel_exchanges_failures_handled_total{instance="a",job="shop",namespace="production",service="shop",routeId="route1"}', values: 0x20}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[14m])', eval_time: 14m, exp_samples: []}
      - expr: ALERTS
        eval_time: 16m
        exp_samples:
          - {labels: 'ALERTS{alertname="RouteCompletesNothing",alertstate="firing",severity="warning",routeId="import"}', value: 1}
