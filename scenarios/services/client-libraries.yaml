# yaml-language-server: $schema=../foretell.schema.json
#
# The server is down for 6 s, but the client library determines how long calls fail.
# - undici retries for 15 s, so no call fails. The same is true of cockatiel with eight retries.
# - got retries for 3 s, so calls fail for 3 s.
# - The AWS SDK and axios-retry use up their attempts within 0.2 s, so calls fail for all 6 s.
# - With grpc-js, calls fail for about 9 s, because it waits longer before each reconnect.
# - opossum opens its breaker just before the server is back, so calls fail for 35 s.
#
#     foretell sweep scenarios/services/client-libraries.yaml
name: Client libraries in one outage
question: What do callers see of a restart that takes six seconds, with each client library?
duration: 50s
runs: 5
nodes:
  api: { model: service, params: { cores: 8, operations: [ compute exponential(10ms) ] } }
network: { latency: 1ms }
clients:
  app: { target: api, like: undici@8, arrivals: poisson(100/s), operations: { get: 100% }, history: false }
faults:
  - { at: 10s, for: 6s, crash: api }
expect:
  - availability(app) > 99.9%
sweep:
  library:
    undici: {}
    got: { clients.app.like: got@16 }
    aws-sdk-js: { clients.app.like: aws-sdk-js@2026-11 }
    axios-retry: { clients.app.like: axios-retry@4 }
    grpc-js: { clients.app.like: grpc-js@1.14 }
    opossum: { clients.app.like: opossum@10 }
    cockatiel, 8 retries: { clients.app.like: cockatiel@4, clients.app.attempts: 9, clients.app.backoff: smooth-jitter }
