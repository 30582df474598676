question: Are the mails of a campaign sent within a minute?
nodes:
  mails: { model: messaging/queue, params: { consumers: senders, prefetch: 10 } }
  senders: { model: service, count: 4, params: { threads: 10, operations: [ compute 2ms, call provider ] } }
  provider: { model: service, params: { operations: [ "wait lognormal(p50=150ms, p99=600ms)" ] } }
clients:
  app: { target: mails, arrivals: "profile(0s 50/s, 1min 50/s, 1min 600/s, 3min 600/s, 3min 50/s)", operations: { publish: 100% } }
expect:
  - lag(senders) < 1min
