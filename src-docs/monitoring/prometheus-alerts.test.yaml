# Tests of the alerts: promtool test rules prometheus-alerts.test.yaml
#
# Each test has members with plain labels, and members in the Kubernetes namespace "production" with the labels of a ServiceMonitor.
# All are well for 20 minutes, and then have the fault. Members in "staging" stay well, and must not hide it.
rule_files: [prometheus-alerts.yaml]
tests:
  - name: all members of a job go, while one that is replaced is not missed
    interval: 1m
    input_series:
      - {series: 'redlock_quorum{instance="a",job="shop",service="redlock"}', values: 1x9 stale}
      - {series: 'redlock_quorum{instance="a",job="shop",namespace="production",service="shop",exported_service="redlock"}', values: 1x9 stale}
      - {series: 'redlock_quorum{instance="b",job="shop",service="redlock"}', values: _x12 1x7 stale}
      - {series: 'redlock_quorum{instance="b",job="shop",namespace="production",service="shop",exported_service="redlock"}', values: _x12 1x7 stale}
      - {series: 'redlock_quorum{instance="s",job="shop",namespace="staging",service="shop",exported_service="redlock"}', values: 1x40}
      - {series: 'redlock_quorum{instance="c",job="other",service="redlock"}', values: 1x40}
    alert_rule_test:
      - {alertname: RedlockNoMember, eval_time: 19m, exp_alerts: []}
      - {alertname: RedlockNoMember, eval_time: 24m, exp_alerts: []}
    promql_expr_test:
      - expr: ALERTS{alertname="RedlockNoMember"}
        eval_time: 26m
        exp_samples:
          - {labels: 'ALERTS{alertname="RedlockNoMember",alertstate="firing",severity="critical",job="shop",service="redlock"}', value: 1}
          - {labels: 'ALERTS{alertname="RedlockNoMember",alertstate="firing",severity="critical",job="shop",namespace="production",service="shop",exported_service="redlock"}', value: 1}

  - name: no member has ever been scraped
    interval: 1m
    input_series:
      - {series: 'up{job="shop"}', values: 0x10}
    alert_rule_test:
      - {alertname: RedlockNoMember, eval_time: 4m, exp_alerts: []}
    promql_expr_test:
      - expr: ALERTS{alertname="RedlockNoMember"}
        eval_time: 6m
        exp_samples:
          - {labels: 'ALERTS{alertname="RedlockNoMember",alertstate="firing",severity="critical"}', value: 1}

  - name: a filter keeps only the meter of leadership
    interval: 1m
    input_series:
      - {series: 'redlock_leader{instance="a",job="shop",service="redlock",namespace="inbox"}', values: 1x10}
    alert_rule_test:
      - {alertname: RedlockNoMember, eval_time: 10m, exp_alerts: []}

  - name: a member has no quorum
    interval: 1m
    input_series:
      - {series: 'redlock_quorum{instance="a",job="shop",service="redlock"}', values: 1x19 0x10}
      - {series: 'redlock_quorum{instance="a",job="shop",namespace="production",service="shop",exported_service="redlock"}', values: 1x19 0x10}
    alert_rule_test:
      - {alertname: RedlockNoQuorum, eval_time: 19m, exp_alerts: []}
      - {alertname: RedlockNoQuorum, eval_time: 20m, exp_alerts: []}
    promql_expr_test:
      - expr: ALERTS{alertname="RedlockNoQuorum"}
        eval_time: 22m
        exp_samples:
          - {labels: 'ALERTS{alertname="RedlockNoQuorum",alertstate="firing",severity="critical",instance="a",job="shop",service="redlock"}', value: 1}
          - {labels: 'ALERTS{alertname="RedlockNoQuorum",alertstate="firing",severity="critical",instance="a",job="shop",namespace="production",service="shop",exported_service="redlock"}', value: 1}

  - name: a leader is idle, or idle leaders take turns, while a route that starts is no fault
    interval: 1m
    input_series:
      - {series: 'redlock_leader_idle_routes{instance="a",job="shop",service="redlock",namespace="inbox"}', values: 0x9 1 0x8 1x10}
      - {series: 'redlock_leader_idle_routes{instance="a",job="shop",namespace="production",service="shop",exported_service="redlock",exported_namespace="inbox"}', values: 0x19 1 0 0 0 1 0 0 0}
      - {series: 'redlock_leader_idle_routes{instance="b",job="shop",namespace="production",service="shop",exported_service="redlock",exported_namespace="inbox"}', values: 0x19 0 0 1 0 0 0 1 0}
      - {series: 'redlock_leader_idle_routes{instance="s",job="shop",namespace="staging",service="shop",exported_service="redlock",exported_namespace="inbox"}', values: 0x30}
    alert_rule_test:
      - {alertname: RedlockLeaderIdle, eval_time: 12m, exp_alerts: []}
      - {alertname: RedlockLeaderIdle, eval_time: 15m, exp_alerts: []}
      - {alertname: RedlockLeaderIdle, eval_time: 24m, exp_alerts: []}
    promql_expr_test:
      - expr: ALERTS{alertname="RedlockLeaderIdle"}
        eval_time: 26m
        exp_samples:
          - {labels: 'ALERTS{alertname="RedlockLeaderIdle",alertstate="firing",severity="critical",service="redlock",namespace="inbox"}', value: 1}
          - {labels: 'ALERTS{alertname="RedlockLeaderIdle",alertstate="firing",severity="critical",namespace="production",exported_service="redlock",exported_namespace="inbox"}', value: 1}

  - name: a route fails, or failing leaders take turns, while a short failure is no fault
    interval: 1m
    input_series:
      - {series: 'redlock_leader_failing_routes{instance="a",job="shop",service="redlock",namespace="inbox"}', values: 0x9 1 0x8 1x10}
      - {series: 'redlock_leader_failing_routes{instance="a",job="shop",namespace="production",service="shop",exported_service="redlock",exported_namespace="inbox"}', values: 0x19 1 1 0 0 0 0 1 1}
      - {series: 'redlock_leader_failing_routes{instance="b",job="shop",namespace="production",service="shop",exported_service="redlock",exported_namespace="inbox"}', values: 0x19 0 0 0 1 1 0 0 0}
    alert_rule_test:
      - {alertname: RedlockRouteFailing, eval_time: 15m, exp_alerts: []}
      - {alertname: RedlockRouteFailing, eval_time: 24m, exp_alerts: []}
    promql_expr_test:
      - expr: ALERTS{alertname="RedlockRouteFailing"}
        eval_time: 26m
        exp_samples:
          - {labels: 'ALERTS{alertname="RedlockRouteFailing",alertstate="firing",severity="warning",service="redlock",namespace="inbox"}', value: 1}
          - {labels: 'ALERTS{alertname="RedlockRouteFailing",alertstate="firing",severity="warning",namespace="production",exported_service="redlock",exported_namespace="inbox"}', value: 1}

  - name: a node does not vote
    interval: 1m
    input_series:
      - {series: 'redlock_nodes{instance="a",job="shop",service="redlock"}', values: 3x30}
      - {series: 'redlock_nodes{instance="a",job="shop",namespace="production",service="shop",exported_service="redlock"}', values: 3x30}
      - {series: 'redlock_nodes_voting{instance="a",job="shop",service="redlock"}', values: 3x19 2x10}
      - {series: 'redlock_nodes_voting{instance="a",job="shop",namespace="production",service="shop",exported_service="redlock"}', values: 3x19 2x10}
    alert_rule_test:
      - {alertname: RedlockNodeNotVoting, eval_time: 19m, exp_alerts: []}
      - {alertname: RedlockNodeNotVoting, eval_time: 24m, exp_alerts: []}
    promql_expr_test:
      - expr: ALERTS{alertname="RedlockNodeNotVoting"}
        eval_time: 26m
        exp_samples:
          - {labels: 'ALERTS{alertname="RedlockNodeNotVoting",alertstate="firing",severity="warning",instance="a",job="shop",service="redlock"}', value: 1}
          - {labels: 'ALERTS{alertname="RedlockNodeNotVoting",alertstate="firing",severity="warning",instance="a",job="shop",namespace="production",service="shop",exported_service="redlock"}', value: 1}

  - name: one of two namespaces loses its leader
    interval: 1m
    input_series:
      - {series: 'redlock_leader{instance="a",job="shop",service="redlock",namespace="inbox"}', values: 1x19 0x10}
      - {series: 'redlock_leader{instance="a",job="shop",namespace="production",service="shop",exported_service="redlock",exported_namespace="inbox"}', values: 1x19 0x10}
      - {series: 'redlock_leader{instance="b",job="shop",service="redlock",namespace="inbox"}', values: 0x30}
      - {series: 'redlock_leader{instance="b",job="shop",namespace="production",service="shop",exported_service="redlock",exported_namespace="inbox"}', values: 0x30}
      - {series: 'redlock_leader{instance="b",job="shop",service="redlock",namespace="mail"}', values: 1x30}
      - {series: 'redlock_leader{instance="b",job="shop",namespace="production",service="shop",exported_service="redlock",exported_namespace="mail"}', values: 1x30}
      - {series: 'redlock_leader{instance="s",job="shop",namespace="staging",service="shop",exported_service="redlock",exported_namespace="inbox"}', values: 1x30}
    alert_rule_test:
      - {alertname: RedlockNobodyLeads, eval_time: 19m, exp_alerts: []}
      - {alertname: RedlockNobodyLeads, eval_time: 20m, exp_alerts: []}
      - alertname: RedlockNobodyLeads
        eval_time: 22m
        exp_alerts:
          - exp_labels: {severity: critical, service: redlock, namespace: inbox}
            exp_annotations: &nobody
              summary: Nobody leads inbox
              description: No member has led for a minute; the work of this namespace stands still.
          - exp_labels: {severity: critical, namespace: production, exported_service: redlock, exported_namespace: inbox}
            exp_annotations: *nobody
    promql_expr_test:
      - expr: ALERTS{alertname="RedlockNobodyLeads"}
        eval_time: 22m
        exp_samples:
          - {labels: 'ALERTS{alertname="RedlockNobodyLeads",alertstate="firing",severity="critical",service="redlock",namespace="inbox"}', value: 1}
          - {labels: 'ALERTS{alertname="RedlockNobodyLeads",alertstate="firing",severity="critical",namespace="production",exported_service="redlock",exported_namespace="inbox"}', value: 1}

  - name: one of two namespaces gets a second leader
    interval: 1m
    input_series:
      - {series: 'redlock_leader{instance="a",job="shop",service="redlock",namespace="inbox"}', values: 1x30}
      - {series: 'redlock_leader{instance="a",job="shop",namespace="production",service="shop",exported_service="redlock",exported_namespace="inbox"}', values: 1x30}
      - {series: 'redlock_leader{instance="b",job="shop",service="redlock",namespace="inbox"}', values: 0x19 1x10}
      - {series: 'redlock_leader{instance="b",job="shop",namespace="production",service="shop",exported_service="redlock",exported_namespace="inbox"}', values: 0x19 1x10}
      - {series: 'redlock_leader{instance="b",job="shop",service="redlock",namespace="mail"}', values: 1x30}
      - {series: 'redlock_leader{instance="b",job="shop",namespace="production",service="shop",exported_service="redlock",exported_namespace="mail"}', values: 1x30}
      - {series: 'redlock_leader{instance="s",job="shop",namespace="staging",service="shop",exported_service="redlock",exported_namespace="inbox"}', values: 1x30}
    alert_rule_test:
      - {alertname: RedlockSeveralLead, eval_time: 19m, exp_alerts: []}
      - {alertname: RedlockSeveralLead, eval_time: 21m, exp_alerts: []}
    promql_expr_test:
      - expr: ALERTS{alertname="RedlockSeveralLead"}
        eval_time: 23m
        exp_samples:
          - {labels: 'ALERTS{alertname="RedlockSeveralLead",alertstate="firing",severity="critical",service="redlock",namespace="inbox"}', value: 1}
          - {labels: 'ALERTS{alertname="RedlockSeveralLead",alertstate="firing",severity="critical",namespace="production",exported_service="redlock",exported_namespace="inbox"}', value: 1}

  - name: the leader belongs to two Services, and a follower to a third
    interval: 1m
    input_series:
      - {series: 'redlock_leader{instance="a",job="shop",namespace="production",service="shop",exported_service="redlock",exported_namespace="inbox"}', values: 1x10}
      - {series: 'redlock_leader{instance="a",job="shop-headless",namespace="production",service="shop-headless",exported_service="redlock",exported_namespace="inbox"}', values: 1x10}
      - {series: 'redlock_leader{instance="b",job="shop-preview",namespace="production",service="shop-preview",exported_service="redlock",exported_namespace="inbox"}', values: 0x10}
    alert_rule_test:
      - {alertname: RedlockSeveralLead, eval_time: 10m, exp_alerts: []}
      - {alertname: RedlockNobodyLeads, eval_time: 10m, exp_alerts: []}

  - name: a PodMonitor renames only the namespace
    interval: 1m
    input_series:
      - {series: 'redlock_leader{instance="a",job="shop",namespace="production",service="redlock",exported_namespace="inbox"}', values: 1x19 0x10}
      - {series: 'redlock_leader{instance="a",job="shop",namespace="production",service="redlock",exported_namespace="mail"}', values: 1x30}
    alert_rule_test:
      - {alertname: RedlockNobodyLeads, eval_time: 19m, exp_alerts: []}
      - {alertname: RedlockSeveralLead, eval_time: 19m, exp_alerts: []}
    promql_expr_test:
      - expr: ALERTS{alertname="RedlockNobodyLeads"}
        eval_time: 22m
        exp_samples:
          - {labels: 'ALERTS{alertname="RedlockNobodyLeads",alertstate="firing",severity="critical",namespace="production",service="redlock",exported_namespace="inbox"}', value: 1}

  - name: one namespace changes hands often, while two that do so seldom are no fault
    interval: 1m
    input_series:
      - {series: 'redlock_transitions_total{instance="a",job="shop",service="redlock",namespace="inbox"}', values: 0+0.3x19 6+1x10}
      - {series: 'redlock_transitions_total{instance="a",job="shop",namespace="production",service="shop",exported_service="redlock",exported_namespace="inbox"}', values: 0+0.3x19 6+1x10}
      - {series: 'redlock_transitions_total{instance="a",job="shop",service="redlock",namespace="mail"}', values: 0+0.3x30}
      - {series: 'redlock_transitions_total{instance="a",job="shop",namespace="production",service="shop",exported_service="redlock",exported_namespace="mail"}', values: 0+0.3x30}
    alert_rule_test:
      - {alertname: RedlockLeadershipFlaps, eval_time: 19m, exp_alerts: []}
    promql_expr_test:
      - expr: ALERTS{alertname="RedlockLeadershipFlaps"}
        eval_time: 30m
        exp_samples:
          - {labels: 'ALERTS{alertname="RedlockLeadershipFlaps",alertstate="firing",severity="warning",service="redlock",namespace="inbox"}', value: 1}
          - {labels: 'ALERTS{alertname="RedlockLeadershipFlaps",alertstate="firing",severity="warning",namespace="production",service="shop",exported_service="redlock",exported_namespace="inbox"}', value: 1}

  - name: a lease is lost
    interval: 1m
    input_series:
      - {series: 'redlock_losses_total{instance="a",job="shop",service="redlock",reason="expired"}', values: 0x19 1x10}
      - {series: 'redlock_losses_total{instance="a",job="shop",namespace="production",service="shop",exported_service="redlock",reason="expired"}', values: 0x19 1x10}
    alert_rule_test:
      - {alertname: RedlockLeaseLost, eval_time: 19m, exp_alerts: []}
      - {alertname: RedlockLeaseLost, eval_time: 30m, exp_alerts: []}
    promql_expr_test:
      - expr: ALERTS{alertname="RedlockLeaseLost"}
        eval_time: 21m
        exp_samples:
          - {labels: 'ALERTS{alertname="RedlockLeaseLost",alertstate="firing",severity="warning",service="redlock",reason="expired"}', value: 1}
          - {labels: 'ALERTS{alertname="RedlockLeaseLost",alertstate="firing",severity="warning",namespace="production",service="shop",exported_service="redlock",reason="expired"}', value: 1}

  - name: a caller gives up before a takeover wait
    interval: 1m
    input_series:
      - {series: 'redlock_takeover_pending_total{instance="a",job="shop",service="redlock",cause="restart"}', values: 0x19 1x10}
      - {series: 'redlock_takeover_pending_total{instance="a",job="shop",namespace="production",service="shop",exported_service="redlock",cause="restart"}', values: 0x19 1x10}
    alert_rule_test:
      - {alertname: RedlockAttemptsGaveUp, eval_time: 19m, exp_alerts: []}
      - {alertname: RedlockAttemptsGaveUp, eval_time: 30m, exp_alerts: []}
    promql_expr_test:
      - expr: ALERTS{alertname="RedlockAttemptsGaveUp"}
        eval_time: 21m
        exp_samples:
          - {labels: 'ALERTS{alertname="RedlockAttemptsGaveUp",alertstate="firing",severity="warning",service="redlock",cause="restart"}', value: 1}
          - {labels: 'ALERTS{alertname="RedlockAttemptsGaveUp",alertstate="firing",severity="warning",namespace="production",service="shop",exported_service="redlock",cause="restart"}', value: 1}

  - name: extensions find no quorum
    interval: 1m
    input_series:
      - {series: 'redlock_rounds_seconds_count{instance="a",job="shop",service="redlock",verb="extend",result="no_quorum"}', values: 0x19 1+1x10}
      - {series: 'redlock_rounds_seconds_count{instance="a",job="shop",namespace="production",service="shop",exported_service="redlock",verb="extend",result="no_quorum"}', values: 0x19 1+1x10}
      - {series: 'redlock_rounds_seconds_count{instance="a",job="shop",service="redlock",verb="extend",result="granted"}', values: 0+24x30}
      - {series: 'redlock_rounds_seconds_count{instance="a",job="shop",namespace="production",service="shop",exported_service="redlock",verb="extend",result="granted"}', values: 0+24x30}
    alert_rule_test:
      - {alertname: RedlockExtensionsFail, eval_time: 19m, exp_alerts: []}
      - {alertname: RedlockExtensionsFail, eval_time: 21m, exp_alerts: []}
    promql_expr_test:
      - expr: ALERTS{alertname="RedlockExtensionsFail"}
        eval_time: 23m
        exp_samples:
          - {labels: 'ALERTS{alertname="RedlockExtensionsFail",alertstate="firing",severity="warning",service="redlock",instance="a"}', value: 1}
          - {labels: 'ALERTS{alertname="RedlockExtensionsFail",alertstate="firing",severity="warning",namespace="production",service="shop",exported_service="redlock",instance="a"}', value: 1}

  - name: votes take 10 ms, and then 500 ms
    interval: 1m
    input_series:
      - {series: 'redlock_votes_seconds_count{instance="a",job="shop",service="redlock",node="redis:6379",outcome="granted"}', values: 0+100x40}
      - {series: 'redlock_votes_seconds_count{instance="a",job="shop",namespace="production",service="shop",exported_service="redlock",node="redis:6379",outcome="granted"}', values: 0+100x40}
      - {series: 'redlock_votes_seconds_sum{instance="a",job="shop",service="redlock",node="redis:6379",outcome="granted"}', values: 0+1x19 69+50x20}
      - {series: 'redlock_votes_seconds_sum{instance="a",job="shop",namespace="production",service="shop",exported_service="redlock",node="redis:6379",outcome="granted"}', values: 0+1x19 69+50x20}
    alert_rule_test:
      - {alertname: RedlockVotesSlow, eval_time: 19m, exp_alerts: []}
      - {alertname: RedlockVotesSlow, eval_time: 24m, exp_alerts: []}
    promql_expr_test:
      - expr: ALERTS{alertname="RedlockVotesSlow"}
        eval_time: 30m
        exp_samples:
          - {labels: 'ALERTS{alertname="RedlockVotesSlow",alertstate="firing",severity="warning",service="redlock",instance="a",node="redis:6379"}', value: 1}
          - {labels: 'ALERTS{alertname="RedlockVotesSlow",alertstate="firing",severity="warning",namespace="production",service="shop",exported_service="redlock",instance="a",node="redis:6379"}', value: 1}

  - name: a lock becomes older than an hour
    interval: 1m
    input_series:
      - {series: 'redlock_lock_oldest_seconds{instance="a",job="shop",service="redlock"}', values: 2460+60x30}
      - {series: 'redlock_lock_oldest_seconds{instance="a",job="shop",namespace="production",service="shop",exported_service="redlock"}', values: 2460+60x30}
    alert_rule_test:
      - {alertname: RedlockLockHeldLong, eval_time: 19m, exp_alerts: []}
    promql_expr_test:
      - expr: ALERTS{alertname="RedlockLockHeldLong"}
        eval_time: 21m
        exp_samples:
          - {labels: 'ALERTS{alertname="RedlockLockHeldLong",alertstate="firing",severity="warning",instance="a",job="shop",service="redlock"}', value: 1}
          - {labels: 'ALERTS{alertname="RedlockLockHeldLong",alertstate="firing",severity="warning",instance="a",job="shop",namespace="production",service="shop",exported_service="redlock"}', value: 1}

  - name: callers keep timing out
    interval: 1m
    input_series:
      - {series: 'redlock_lock_wait_seconds_count{instance="a",job="shop",service="redlock",result="timed_out"}', values: 0x19 1+1x20}
      - {series: 'redlock_lock_wait_seconds_count{instance="a",job="shop",namespace="production",service="shop",exported_service="redlock",result="timed_out"}', values: 0x19 1+1x20}
      - {series: 'redlock_lock_wait_seconds_count{instance="a",job="shop",service="redlock",result="acquired"}', values: 0+10x40}
      - {series: 'redlock_lock_wait_seconds_count{instance="a",job="shop",namespace="production",service="shop",exported_service="redlock",result="acquired"}', values: 0+10x40}
    alert_rule_test:
      - {alertname: RedlockLocksTimeOut, eval_time: 19m, exp_alerts: []}
      - {alertname: RedlockLocksTimeOut, eval_time: 29m, exp_alerts: []}
    promql_expr_test:
      - expr: ALERTS{alertname="RedlockLocksTimeOut"}
        eval_time: 31m
        exp_samples:
          - {labels: 'ALERTS{alertname="RedlockLocksTimeOut",alertstate="firing",severity="warning",service="redlock"}', value: 1}
          - {labels: 'ALERTS{alertname="RedlockLocksTimeOut",alertstate="firing",severity="warning",namespace="production",service="shop",exported_service="redlock"}', value: 1}

  - name: a run fails
    interval: 1m
    input_series:
      - {series: 'redlock_ticks_total{instance="a",job="shop",service="redlock",name="report",result="failed"}', values: 0x19 1x20}
      - {series: 'redlock_ticks_total{instance="a",job="shop",namespace="production",service="shop",exported_service="redlock",name="report",result="failed"}', values: 0x19 1x20}
      - {series: 'redlock_ticks_total{instance="a",job="shop",service="redlock",name="report",result="ran"}', values: 0+1x40}
      - {series: 'redlock_ticks_total{instance="a",job="shop",namespace="production",service="shop",exported_service="redlock",name="report",result="ran"}', values: 0+1x40}
    alert_rule_test:
      - {alertname: RedlockTickFailed, eval_time: 19m, exp_alerts: []}
      - {alertname: RedlockTickFailed, eval_time: 40m, exp_alerts: []}
    promql_expr_test:
      - expr: ALERTS{alertname="RedlockTickFailed"}
        eval_time: 21m
        exp_samples:
          - {labels: 'ALERTS{alertname="RedlockTickFailed",alertstate="firing",severity="warning",service="redlock",name="report"}', value: 1}
          - {labels: 'ALERTS{alertname="RedlockTickFailed",alertstate="firing",severity="warning",namespace="production",service="shop",exported_service="redlock",name="report"}', value: 1}

  - name: a tick is dropped
    interval: 1m
    input_series:
      - {series: 'redlock_ticks_total{instance="a",job="shop",service="redlock",name="report",result="dropped"}', values: 0x19 1x20}
      - {series: 'redlock_ticks_total{instance="a",job="shop",namespace="production",service="shop",exported_service="redlock",name="report",result="dropped"}', values: 0x19 1x20}
      - {series: 'redlock_ticks_total{instance="a",job="shop",service="redlock",name="report",result="ran"}', values: 0+1x40}
      - {series: 'redlock_ticks_total{instance="a",job="shop",namespace="production",service="shop",exported_service="redlock",name="report",result="ran"}', values: 0+1x40}
    alert_rule_test:
      - {alertname: RedlockTickDropped, eval_time: 19m, exp_alerts: []}
      - {alertname: RedlockTickDropped, eval_time: 40m, exp_alerts: []}
    promql_expr_test:
      - expr: ALERTS{alertname="RedlockTickDropped"}
        eval_time: 21m
        exp_samples:
          - {labels: 'ALERTS{alertname="RedlockTickDropped",alertstate="firing",severity="warning",service="redlock",name="report"}', value: 1}
          - {labels: 'ALERTS{alertname="RedlockTickDropped",alertstate="firing",severity="warning",namespace="production",service="shop",exported_service="redlock",name="report"}', value: 1}

  - name: a tick is due after 20 minutes, but all members have gone; a retired Service still knows an earlier tick
    interval: 1m
    input_series:
      - {series: 'redlock_tick_due_seconds{instance="a",job="shop",service="redlock",name="report"}', values: NaN 300x3 1200x10 stale}
      - {series: 'redlock_tick_due_seconds{instance="a",job="shop",namespace="production",service="shop",exported_service="redlock",name="report"}', values: NaN 300x3 1200x10 stale}
      - {series: 'redlock_tick_due_seconds{instance="b",job="shop-blue",namespace="production",service="shop-blue",exported_service="redlock",name="report"}', values: 300x2 stale}
      - {series: 'redlock_tick_due_seconds{instance="s",job="shop",namespace="staging",service="shop",exported_service="redlock",name="report"}', values: 1200+60x40}
    alert_rule_test:
      - {alertname: RedlockJobOverdue, eval_time: 19m, exp_alerts: []}
      - {alertname: RedlockJobOverdue, eval_time: 30m, exp_alerts: []}
    promql_expr_test:
      - expr: ALERTS{alertname="RedlockJobOverdue"}
        eval_time: 31m
        exp_samples:
          - {labels: 'ALERTS{alertname="RedlockJobOverdue",alertstate="firing",severity="warning",service="redlock",name="report"}', value: 1}
          - {labels: 'ALERTS{alertname="RedlockJobOverdue",alertstate="firing",severity="warning",namespace="production",exported_service="redlock",name="report"}', value: 1}

  - name: a mark is not written
    interval: 1m
    input_series:
      - {series: 'redlock_once_unwritten_total{instance="a",job="shop",service="redlock",name="orders"}', values: 0x19 1x20}
      - {series: 'redlock_once_unwritten_total{instance="a",job="shop",namespace="production",service="shop",exported_service="redlock",name="orders"}', values: 0x19 1x20}
    alert_rule_test:
      - {alertname: RedlockMarkUnwritten, eval_time: 19m, exp_alerts: []}
      - {alertname: RedlockMarkUnwritten, eval_time: 40m, exp_alerts: []}
    promql_expr_test:
      - expr: ALERTS{alertname="RedlockMarkUnwritten"}
        eval_time: 21m
        exp_samples:
          - {labels: 'ALERTS{alertname="RedlockMarkUnwritten",alertstate="firing",severity="warning",service="redlock",name="orders"}', value: 1}
          - {labels: 'ALERTS{alertname="RedlockMarkUnwritten",alertstate="firing",severity="warning",namespace="production",service="shop",exported_service="redlock",name="orders"}', value: 1}

  - name: a pause raises no alert, and excuses nothing after its end or in another Kubernetes namespace
    interval: 1m
    input_series:
      - {series: 'redlock_leader{instance="a",job="shop",service="redlock",namespace="inbox"}', values: 1x4 0x40}
      - {series: 'redlock_leader{instance="a",job="shop",namespace="production",service="shop",exported_service="redlock",exported_namespace="inbox"}', values: 1x4 0x40}
      - {series: 'redlock_leader_paused{instance="a",job="shop",service="redlock",namespace="inbox"}', values: 0x4 1x24 0x15}
      - {series: 'redlock_leader_paused{instance="a",job="shop",namespace="production",service="shop",exported_service="redlock",exported_namespace="inbox"}', values: 0x4 1x24 0x15}
      - {series: 'redlock_transitions_total{instance="a",job="shop",service="redlock",namespace="inbox"}', values: 1x4 2x40}
      - {series: 'redlock_transitions_total{instance="a",job="shop",namespace="production",service="shop",exported_service="redlock",exported_namespace="inbox"}', values: 1x4 2x40}
      - {series: 'redlock_tick_paused{instance="a",job="shop",service="redlock",name="report"}', values: 0x4 1x24 0x15}
      - {series: 'redlock_tick_paused{instance="a",job="shop",namespace="production",service="shop",exported_service="redlock",name="report"}', values: 0x4 1x24 0x15}
      - {series: 'redlock_tick_due_seconds{instance="a",job="shop",service="redlock",name="report"}', values: 60+60x45}
      - {series: 'redlock_tick_due_seconds{instance="a",job="shop",namespace="production",service="shop",exported_service="redlock",name="report"}', values: 60+60x45}
      - {series: 'redlock_leader_paused{instance="s",job="shop",namespace="staging",service="shop",exported_service="redlock",exported_namespace="inbox"}', values: 1x45}
    promql_expr_test:
      - {expr: 'count_over_time(ALERTS{alertstate="firing"}[30m])', eval_time: 30m, exp_samples: []}
      - expr: ALERTS{alertstate="firing"}
        eval_time: 32m
        exp_samples:
          - {labels: 'ALERTS{alertname="RedlockNobodyLeads",alertstate="firing",severity="critical",service="redlock",namespace="inbox"}', value: 1}
          - {labels: 'ALERTS{alertname="RedlockNobodyLeads",alertstate="firing",severity="critical",namespace="production",exported_service="redlock",exported_namespace="inbox"}', value: 1}

  - name: a pause is forgotten, outlasts a deployment with a gap, and is resumed at last
    interval: 5m
    input_series:
      - {series: 'redlock_leader_paused{instance="a",job="shop",service="redlock",namespace="inbox"}', values: 0x3 1x95 stale}
      - {series: 'redlock_leader_paused{instance="a",job="shop",namespace="production",service="shop",exported_service="redlock",exported_namespace="inbox"}', values: 0x3 1x95 stale}
      - {series: 'redlock_leader_paused{instance="b",job="shop",service="redlock",namespace="inbox"}', values: _x101 1x193 0x3}
      - {series: 'redlock_leader_paused{instance="b",job="shop-blue",namespace="production",service="shop-blue",exported_service="redlock",exported_namespace="inbox"}', values: _x101 1x193 0x3}
      - {series: 'redlock_tick_paused{instance="a",job="shop",service="redlock",name="report"}', values: 0x3 1x95 stale}
      - {series: 'redlock_tick_paused{instance="a",job="shop",namespace="production",service="shop",exported_service="redlock",name="report"}', values: 0x3 1x95 stale}
      - {series: 'redlock_tick_paused{instance="b",job="shop",service="redlock",name="report"}', values: _x101 1x193 0x3}
      - {series: 'redlock_tick_paused{instance="b",job="shop-blue",namespace="production",service="shop-blue",exported_service="redlock",name="report"}', values: _x101 1x193 0x3}
    alert_rule_test:
      - {alertname: RedlockPausedLong, eval_time: 24h19m, exp_alerts: []}
      - {alertname: RedlockPausedLong, eval_time: 24h36m, exp_alerts: []}
    promql_expr_test:
      - expr: ALERTS{alertname="RedlockPausedLong"}
        eval_time: 24h21m
        exp_samples:
          - {labels: 'ALERTS{alertname="RedlockPausedLong",alertstate="firing",severity="warning",service="redlock",namespace="inbox"}', value: 1}
          - {labels: 'ALERTS{alertname="RedlockPausedLong",alertstate="firing",severity="warning",namespace="production",exported_service="redlock",exported_namespace="inbox"}', value: 1}
          - {labels: 'ALERTS{alertname="RedlockPausedLong",alertstate="firing",severity="warning",service="redlock",name="report"}', value: 1}
          - {labels: 'ALERTS{alertname="RedlockPausedLong",alertstate="firing",severity="warning",namespace="production",exported_service="redlock",name="report"}', value: 1}
