question: Does a CPU limit of one core harm the tail?
nodes:
  api:
    model: service
    count: 8
    resources: { requests: { cpu: 500m }, limits: { cpu: 1 } }
    params:
      cores: 8
      operations: { page: [ compute 4ms, call db.read ], export: [ compute 90ms, call db.read ] }
  db: { model: postgres, params: { cores: 8, service: 2ms } }
clients:
  users: { target: api, arrivals: poisson(700/s), operations: { page: 96%, export: 4% } }
expect:
  - p99(users.page) < 50ms
