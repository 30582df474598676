# yaml-language-server: $schema=../foretell.schema.json
#
# Three attempts hide nearly all errors of rates, and a load test of a few minutes shows 99.99 %. But about once an hour five
# attempts fail in a row by chance. The breaker then rejects all calls for 10 s, which leaves 99.7 % in the long run.
#
# EXPECTED: fail
name: A breaker that opens by chance
question: Do 99.9 % of the requests succeed, if 5 % of the calls to a dependency fail?
nodes:
  api:
    model: service
    params: { operations: [ call rates ] }
    calls:
      rates: { timeout: 1s, attempts: 3, breaker: "failures(5, open=10s)" }
  rates: { model: service, params: { operations: [ wait 2ms, fail 5% ] } }
clients:
  users: { target: api, arrivals: poisson(1000/s) }
expect:
  - availability(users) > 99.9%
