# yaml-language-server: $schema=../foretell.schema.json
# A draft that does not run yet: it has not been converted to the model messaging/queue.
name: Notifications over several channels
question: Does a slow mail provider delay text messages, and are messages sent twice?
duration: 10min
nodes:
  api: { model: service, count: 2, params: { operations: { notify: [ compute 1ms, publish mail, publish text, publish push ] } } }
  mail: { model: queue, params: { redelivers: 30s } }
  text: { model: queue, params: { redelivers: 30s } }
  push: { model: queue, params: { redelivers: 30s } }
  mailers: { model: service, count: 3, params: { takes: mail, threads: 20, operations: { notify: [ call mail-provider.send ] } }, calls: { mail-provider: { timeout: 5s, attempts: 4, backoff: "exponential(1s, 1min)", limit: pool(20) } } }
  texters: { model: service, count: 1, params: { takes: text, threads: 20, operations: { notify: [ call text-provider.send ] } }, calls: { text-provider: { timeout: 2s, attempts: 3 } } }
  pushers: { model: service, count: 1, params: { takes: push, threads: 50, operations: { notify: [ call push-provider.send ] } }, calls: { push-provider: { timeout: 1s, attempts: 2 } } }
  mail-provider: { model: service, params: { operations: { send: [ "wait lognormal(p50=300ms, p99=4s)", fail 2% ] } } }
  text-provider: { model: service, params: { operations: { send: [ wait 100ms ] } } }
  push-provider: { model: service, params: { operations: { send: [ wait 30ms ] } } }
clients:
  senders: { target: api, balance: random, arrivals: "poisson(20/s, batch=10)", operations: { notify: 100% } }
faults:
  - { at: 2min, for: 3min, slow: mail-provider, by: 20 }
expect:
  - p99(texters.age) < 5s
  - at-most-once(text-provider)
