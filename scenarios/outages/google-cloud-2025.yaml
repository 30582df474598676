# yaml-language-server: $schema=../foretell.schema.json
#
# https://status.cloud.google.com/incidents/ow5i3PPK96RduMcb1SsW. The scenario shows the mechanism and does not reproduce the
# numbers.
#
# From the source: a bad policy crashed Service Control everywhere. Small regions recovered first. In large ones, the restarting
# tasks overloaded the Spanner table of policies, because they had no randomised exponential backoff. The fix is to add it.
#
# Assumed: all numbers, at a much smaller scale. A task caches the policies and cannot answer without them. If its query for the
# policies fails, it retries.
#
# Spanner serves 10 queries/s, so about 25 of the 100 tasks succeed before the queueing delay exceeds the timeout of 2 s. The
# other 75 tasks then send 37 queries/s, and all of these time out. Randomised backoff spreads the retries over 20 s, which
# lowers their rate to 4/s. In a small region with 15 tasks, no task needs to retry.
#
#     foretell sweep scenarios/outages/google-cloud-2025.yaml
# EXPECTED: fail
name: 'Google Cloud 2025: restarts without backoff'
question: Does a region recover when all its tasks restart at the same time?
duration: 4min
warmUp: 10s
nodes:
  service-control:
    model: caching/cache
    count: 100
    params: { upstream: spanner, partitioner: none, stampede: single-flight }
    calls: { spanner: { timeout: 2s, attempts: unlimited } }
  spanner: { model: service, params: { kind: store, cores: 4, operations: [ "compute uniform(0.3s, 0.5s)" ] } }
clients:
  api: { target: service-control, balance: random, arrivals: poisson(40/s), keys: uniform(1), timeout: 1s }
faults:
  - { at: 40s, for: 20s, crash: service-control }
expect:
  - recovers(api) within 2min
sweep:
  design:
    as it was: {}
    a small region: { nodes.service-control.count: 15 }
    randomised exponential backoff: { nodes.service-control.calls.spanner.backoff: "full-jitter(20s, 2min)" }
