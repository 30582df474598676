# Command: run
# Answer: FAIL
# Because: If the slowdown meets a scan, that takes 2.8 s instead of 1 s. 56 requests then queue for a core with 5/s to spare. The first seed hides this at every time.
duration: 27s
nodes:
  thumbs:
    model: service
    params: { cores: 1, operations: [ call archive.use, compute exponential(40ms) ] }
    calls: { archive: { timeout: 200s } }
  archive:
    model: service
    params: { cores: 1, operations: { use: [ compute 1ms ], scan: [ compute 1.041s ] } }
  reporter:
    model: service
    params: { schedule: { summary: 8s }, operations: { summary: [ call archive.scan ] } }
    calls: { archive: { timeout: 8s } }
clients:
  web: { target: thumbs, arrivals: poisson(20/s), timeout: 200s }
faults:
  - { at: 9.511s, for: 2.2s, slow: archive, by: 5 }
expect:
  - p99(web) < 3400ms
  - rto(web) < 1s
