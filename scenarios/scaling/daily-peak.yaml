# yaml-language-server: $schema=../foretell.schema.json
#
# The evening peak is 2.5 times the mean load. A fixed group that is sized for the mean misses the SLO every evening, and
# one that is sized for the peak exceeds the budget. An autoscaler meets both bounds.
#
# The day is compressed to 48 minutes, so a window of two minutes stands for one hour. The autoscaler and the start of a
# node are not compressed. They are 30 times slower in relation to the day than in reality, so the result is pessimistic.
#
#     foretell sweep scenarios/scaling/daily-peak.yaml
#     foretell compare scenarios/scaling/daily-peak.yaml --set nodes.api.count=4 --set nodes.hpa.params.min=4 --set nodes.hpa.params.max=4
name: A daily peak, with a fixed size and with autoscaling
question: How much does autoscaling save over a day, and does it still meet the SLO in the worst hour?
duration: 48min
nodes:
  api:
    model: service
    count: 4
    lifecycle: { start: 10s }
    price: { node: $0.096/h }
    params: { cores: 1, threads: 4, queueLimit: 10, operations: [ "compute uniform(100ms, 300ms)" ] }
  hpa:
    model: scaling/autoscaler
    params: { group: api, min: 2, max: 12, target: 60%, window: 30s, scaleDownWindow: 1min }
clients:
  users:
    target: api
    arrivals: daily(10/s, peak=2.5, at=20:00, day=48min)
    timeout: 1s
    operations: { request: 100% }
expect:
  - p95(users) < 1s in every 2min
  - cost < $400/month
sweep:
  size:
    autoscaled to 60 %: {}
    fixed at 4: { nodes.hpa.params.min: 4, nodes.hpa.params.max: 4 }
    fixed at 7: { nodes.api.count: 7, nodes.hpa.params.min: 7, nodes.hpa.params.max: 7 }
    autoscaled to 50 %: { nodes.hpa.params.target: 50% }
