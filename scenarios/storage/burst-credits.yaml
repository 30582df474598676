# yaml-language-server: $schema=../foretell.schema.json
#
# EXPECTED: fail. A load test of one minute looks healthy, because this 100 GB gp2 volume bursts to 3,000 IOPS. It earns only
# 300 operations per second, and the reads need 860. The 5.4 million credits therefore end after 5.4M / 560 s = 2.7 hours.
# No run lasts that long, so Foretell projects that time, and tests what follows it on a disk with fewer credits.
#
#     foretell limit scenarios/storage/burst-credits.yaml
name: Burst credits that outlast the load test
question: Can the volume sustain the load that it handled in the test?
duration: 60s
nodes:
  db:
    model: database
    params:
      service: 0.2ms
      engine:
        kind: b-tree
        stored: 40GB
        cache: 8GB
        disk: { iops: 300, burstIops: 3000, burstCredits: 5.4M, bandwidth: 128MB/s, latency: 0.5ms }
network: { latency: 0.25ms }
clients:
  app:
    target: db
    arrivals: poisson(1000/s)
    operations: { read: 100% }
    keys: uniform(100k)
expect:
  - p99(app) < 20ms
