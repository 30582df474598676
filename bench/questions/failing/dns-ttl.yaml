question: Are users back within a minute after the primary site fails?
nodes:
  www: { model: regions/dns, params: { upstream: [ primary, standby ], ttl: 2min, checkInterval: 10s } }
  primary: { model: service, count: 3, params: { cores: 4, operations: [ compute 5ms ] } }
  standby: { model: service, count: 3, params: { cores: 4, operations: [ compute 5ms ] } }
clients:
  users: { target: www, count: 100, arrivals: poisson(200/s), timeout: 2s }
faults:
  - { at: 1min, outage: primary }
expect:
  - rto(users) < 1min
