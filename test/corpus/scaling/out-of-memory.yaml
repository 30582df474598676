# Command: run --no-advice
# Answer: FAIL
# Because: A burst raises requests in flight until the pods exceed their memory limit and are OOM-killed: 75/s per pod x 500ms x 12Mi + 200Mi = 650Mi > 512Mi (260Mi before).
duration: 60s
nodes:
  api:
    model: service
    count: 2
    params: { cores: 4, threads: 200, operations: [ compute 2ms, wait 500ms ] }
    resources: { requests: { cpu: 2, memory: 512Mi }, limits: { memory: 512Mi } }
    runtime: { memory: { base: 200Mi, perRequest: 12Mi } }
clients:
  users: { target: api, arrivals: "profile(0s 20/s, 19.9s 20/s, 20s 150/s, 29.9s 150/s, 30s 20/s, 60s 20/s)", operations: { read: 100% }, keys: "uniform(10000)", timeout: 2s, attempts: 1 }
expect:
  - availability(users) > 99%
