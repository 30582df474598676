# yaml-language-server: $schema=../foretell.schema.json
#
# Each channel has its own backlog and workers, so the slow mail provider delays only mail. If a mailer gives up after 5 s,
# the provider still sends the mail, and the redelivered message sends it again. A timeout of 1 min avoids these duplicates.
#
#     foretell sweep scenarios/designs/notifications.yaml
#     foretell run scenarios/designs/notifications.yaml
#     foretell size scenarios/designs/notifications.yaml --vary nodes.mailers.count
#     foretell limit scenarios/designs/notifications.yaml --runs 5
name: Notifications over several channels
question: Does a slow mail provider delay text messages, and are messages sent twice?
duration: 2min
nodes:
  api: { model: service, count: 2, params: { operations: [ compute 1ms, publish events ] } }
  events:
    model: messaging/queue # a topic: each channel has its own backlog
    params: { subscribers: [ mailers, texters, pushers ], prefetch: 20, backoff: 1s, visibilityTimeout: 2min }
  mailers:
    model: service
    count: 2
    params: { threads: 10, operations: [ call mail-provider.send ] }
    calls: { mail-provider: { timeout: 1min } }
  texters:
    model: service
    params: { threads: 10, operations: [ call text-provider.send ] }
    calls: { text-provider: { timeout: 2s } }
  pushers: { model: service, params: { threads: 10, operations: [ call push-provider.send ] } }
  mail-provider: { model: service, params: { operations: [ fail 2%, "wait lognormal(p50=400ms, p99=2s)" ] } }
  text-provider: { model: service, params: { operations: [ wait 100ms ] } }
  push-provider: { model: service, params: { operations: [ wait 30ms ] } }
clients:
  senders: { target: api, balance: random, arrivals: "poisson(2/s, batch=10)", operations: { notify: 100% } }
faults:
  - { at: 10s, for: 30s, slow: mail-provider, by: 10 }
expect:
  - lag(texters) < 5s
  - lag(mailers) < 1min
  - lag(mailers) < 10s within 1min
  - no-duplicates(texters)
  - at-least-once(events)
  - no-duplicates(mailers)
sweep:
  mail timeout:
    1 min: {}
    5 s: { nodes.mailers.calls.mail-provider.timeout: 5s }
