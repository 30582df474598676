# Command: run --no-advice
# Answer: PASS
# Because: 20/s, and 200/s in 20-25 s: 1,700 requests. The gateway passes 50/s (plus a bucket of up to 50): 700-750 rejected
#   (42 %; 72 % in the burst). api gets 24-25/s, at most 60/s in 5 s. Cores: 10 %, 30 % in the burst, 12 % overall. Edge errors 0.
duration: 40s
nodes:
  edge: { model: gateway, params: { upstream: api, limit: 50, period: 1s } }
  api: { model: service, params: { cores: 2, operations: [ compute 10ms ] } }
clients:
  users: { target: edge, arrivals: "spike(20/s, 200/s, at=20s, for=5s)" }
expect:
  - rate(edge -> api) < 65/s in every 5s
  - error-rate(edge -> api) < 1%
  - request-rate(api) < 30/s
  - error-rate(users) < 50%
