# SPDX-License-Identifier: Apache-2.0
# Turns the dashboard into tests for promtool. Equal members are scraped with plain labels, and by a ServiceMonitor in two Kubernetes
# namespaces. Each query must draw the same lines for the plain members as for one of those namespaces, and each line needs its own legend.

# The tags that a meter has beside the service. MetersIT checks the names of the meters.
def tags($exported):
  if test("leader|transitions|moves") then "\($exported)namespace=\"\("inbox", "mail")\""
  elif test("lock_wait") then "result=\"\("acquired", "timed_out")\""
  elif test("votes") then "node=\"redis:6379\",outcome=\"held\""
  else "context=\"camel\"" end;

def series:
  . as $meter
  | ("a", "b") as $member
  | "service=\"redlock\",\(tags(""))",
    "namespace=\"\("production", "staging")\",service=\"shop\",exported_service=\"redlock\",\(tags("exported_"))"
  | {series: "\($meter){instance=\"\($member)\",\(.)}", values: (if $meter | test("_(total|count|sum)$") then "0+1x10" else "1x10" end)};

def chosen($service; $namespace): .expr | gsub("\\$service"; $service) | gsub("\\$namespace"; $namespace);

def comparisons:
  chosen("redlock"; ".*") as $plain
  | chosen("shop"; "production") as $kubernetes
  | ([.legendFormat | scan("\\{\\{(\\w+)}}")[]] | join(", ")) as $legend
  | "count(\($plain)) == bool count(\($kubernetes))",
    "sum(\($plain)) == bool sum(\($kubernetes))",
    (($plain, $kubernetes) | "count(\(.)) == bool count(count by (\($legend)) (\(.)))");

[.panels[].targets[]] as $queries
| {
    tests: [{
      interval: "1m",
      input_series: [[$queries[].expr | scan("redlock_\\w+")] | unique[] | series],
      promql_expr_test: [$queries[] | comparisons | {expr: ., eval_time: "10m", exp_samples: [{labels: "{}", value: 1}]}]
    }]
  }
