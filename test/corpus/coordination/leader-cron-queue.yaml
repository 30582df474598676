# Command: size --vary nodes.mailer.count=1..12
# Answer: 4
# Because: only the leader publishes 100 mails each 30 s; 100 x 0.5 s / (2 n): n=3 8.5 s, n=4 6.5 s.
nodes:
  locks: { model: coordination/locks, count: 3, params: { like: etcd } }
  cron:
    model: service
    count: 3
    params:
      schedule: { digest: 30s }
      operations:
        digest:
          - if leader(locks): [ repeat 100: [ publish mails ] ]
  mails: { model: queue, params: { consumers: mailer } }
  mailer: { model: service, params: { threads: 2, operations: [ wait 500ms ] } }
expect: [ lag(mailer) < 7.5s ]
