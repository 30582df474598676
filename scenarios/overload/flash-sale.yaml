# yaml-language-server: $schema=../foretell.schema.json
#
# 2,000 buyers arrive within five seconds at a shop that can serve 100 per second. A waiting room is a leaky bucket: it
# admits the buyers evenly and in order. A rate limit that rejects buyers also protects the shop, but then the timing of
# retries decides who gets to buy. With Retry-After, all rejected buyers return at the same moment, so they need many
# attempts.
#
#     foretell sweep scenarios/overload/flash-sale.yaml
name: A flash sale with a waiting room
question: Are all 2,000 buyers served if they arrive within five seconds?
duration: 50s
nodes:
  door:
    model: traffic/gateway
    params: { upstream: shop, algorithm: leaky-bucket, limit: 85, period: 1s, burst: 3000, timeout: 2s }
  shop: { model: service, params: { threads: 4, cores: unlimited, operations: [ compute exponential(40ms) ] } }
network: { latency: 5ms }
clients:
  buyers:
    target: door
    arrivals: profile(0s 20/s, 5s 20/s, 5s 400/s, 10s 400/s, 10s 20/s)
    operations: { buy: 100% }
    timeout: 40s
    attempts: 5
    backoff: constant(50ms)
expect:
  - availability(buyers) > 99%
report: [ throughput-by-variant ]
sweep:
  door:
    waiting room: {}
    no limit: { nodes.door.params.limit: unlimited }
    room for 500 only: { nodes.door.params.burst: 500 }
    refused, Retry-After ignored: { nodes.door.params.burst: 20 }
    refused, Retry-After obeyed: { nodes.door.params.burst: 20, clients.buyers.pushback: exactly }
    obeyed, and 40 attempts:
      { nodes.door.params.burst: 20, clients.buyers.pushback: exactly, clients.buyers.attempts: 40 }
