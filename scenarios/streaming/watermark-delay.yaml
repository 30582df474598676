# yaml-language-server: $schema=../foretell.schema.json
#
# Phones publish each event some time after it happened: after 1 s on average, with an exponential tail. A processor
# counts the events in windows of 2 s. The longer its watermark waits, the fewer events come too late, and the later
# each result appears. Each further second of delay divides the share of missing events by e.
#
#     foretell sweep scenarios/streaming/watermark-delay.yaml
name: Watermark delay and completeness
question: How long must the watermark wait so that the results count 99 % of the events?
duration: 60s
runs: 5
nodes:
  kafka: { model: streaming/log, params: { partitions: 2, eventAge: exponential(1s) } }
  counts: { model: streaming/processor, params: { upstream: kafka, windowSize: 2s, watermarkDelay: 5s } }
clients:
  phones: { target: kafka, arrivals: poisson(100/s), operations: { publish: 100% }, keys: uniform(20), history: false }
expect:
  - mean(counts.completeness) > 99%
  - max(counts.result-delay) < 8s
sweep:
  nodes.counts.params.watermarkDelay: [0s, 1s, 2s, 3s, 4s, 5s, 6s]
