# yaml-language-server: $schema=../foretell.schema.json
#
# A GPU runs a batch of n requests in 20 ms + n × 2 ms. It serves 45 requests per second without batching, and 308 in batches of
# 16. The peak of 450/s therefore needs 1.5 GPUs with batching, and 9.9 without. To allow for headroom and for one GPU out of
# service, the design needs 3 GPUs ($2,190 a month) with batching, and 13 ($9,490) without. Batching adds latency: a request
# waits for the running batch, and then for its own.
#
#     foretell sweep scenarios/designs/model-inference.yaml
name: Model inference on GPUs
question: How many GPUs does the daily peak need if one of them fails, and what does dynamic batching save?
duration: 40s
warmUp: 5s
nodes:
  api:
    model: service
    count: 2
    params: { cores: 2, operations: [ compute 2ms, call gpus ] }
    calls: { gpus: { balance: round-robin, attempts: 2, timeout: 400ms } }
  gpus:
    model: service
    count: 3
    params: { operations: [ batch(size=16): [ wait 20ms + 2ms per item ] ] }
    price: { node: $1/h }
clients:
  users: { target: api, balance: random, arrivals: "daily(150/s, peak=3, at=20:00)", operations: { infer: 100% } }
faults:
  - { at: 20s, crash: gpus/1 }
expect:
  - p99(users) < 150ms in every 10s
  - availability(users) > 99.9% in every 10s
  - cost < $3000/month
sweep:
  design:
    3 GPUs batched: {}
    13 GPUs unbatched:
      nodes.gpus.count: 13
      nodes.gpus.params: &single { threads: 1, queueLimit: 8, operations: [ wait 22ms ] }
    3 GPUs unbatched: { nodes.gpus.params: *single }
