# Command: run --no-advice
# Answer: PASS
# Because: mean 0.5/s, peak 1/s, capacity 0.9/s; excess under 0.1/s for about 5 h gives about 1200 jobs = 22 min < 1 h, drained overnight.
# Corrected: without day=24h, the traffic is held at the peak, and the run fails with a hint to add that.
nodes:
  videos: { model: queue, params: { consumers: encoder } }
  encoder: { model: service, count: 9, params: { threads: 1, operations: [ wait 10s ] } }
clients:
  users: { target: videos, arrivals: "daily(0.5/s, peak=2, at=20:00, day=24h)" }
expect: [ lag(videos) < 1h ]
