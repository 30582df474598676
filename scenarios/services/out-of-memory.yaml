# yaml-language-server: $schema=../foretell.schema.json
#
# Each of the four pods of the API receives 50 requests/s, and each request holds 2 MiB until it is answered. Half of the requests
# call the payment service. When that takes 10 s instead of 50 ms, a pod gains 25 waiting requests per second. It has room for
# (512 − 200) / 2 = 156 of them, so it is killed about 6.3 s after the slowdown begins. It restarts at once, is killed again, and then
# waits for 10 s and for 20 s. Browsing needs no payments, but fails with them, and for longer than the slowdown lasts.
#
# With a timeout of 1 s, a pod holds about 25 requests, which is 250 MiB in all. A bulkhead bounds the memory whatever the load.
#
#     foretell run scenarios/services/out-of-memory.yaml
#     foretell sweep scenarios/services/out-of-memory.yaml
#
# EXPECTED: fail
name: A slow dependency exhausts the memory of its callers
question: Does a slow dependency kill the callers through memory?
duration: 100s
nodes:
  api:
    model: service
    count: 4
    resources: { limits: { memory: 512Mi } }
    runtime: { memory: { base: 200Mi, perRequest: 2Mi } }
    params:
      operations:
        browse: [ compute 2ms ]
        pay: [ compute 2ms, call payments ]
    calls:
      payments: { timeout: 30s }
  payments: { model: service, params: { operations: [ wait 50ms ] } }
clients:
  users:
    target: api
    arrivals: poisson(200/s)
    operations: { browse: 50%, pay: 50% }
    timeout: 3s
faults:
  - { at: 20s, for: 40s, slow: payments, by: 200 }
expect:
  - availability(users.browse) > 99%
  - restarts(api) <= 0
sweep:
  protection:
    timeout of 1 s: { nodes.api.calls.payments.timeout: 1s }
    none: {}
    bulkhead: { nodes.api.calls.payments.limit: 'pool(50, queueLimit=0)' }
