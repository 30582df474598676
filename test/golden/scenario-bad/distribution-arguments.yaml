nodes: { db: { model: consensus/raft, count: 5 } }
network:
  links:
    - { from: db, to: db, latency: lognormal(p50=1ms) }
    - { from: db, to: db, latency: lognormal(1ms, 5ms) }
    - { from: db, to: db, latency: "lognormal(p50=1ms, q99=5ms)" }
    - { from: db, to: db, latency: uniform(300ms, 150ms) }
    - { from: db, to: db, latency: uniform(5, 10ms) }
    - { from: db, to: db, latency: uniform(5 sek, 10 sek) }
    - { from: db, to: db, latency: exponential(-3ms) }
    - { from: db, to: db, latency: exponential(1ms, 2ms) }
    - { from: db, to: db, latency: erlang(2.5, mean=3ms) }
    - { from: db, to: db, latency: pareto(min=1ms, shape=0) }
    - { from: db, to: db, latency: hyperexponential(50% 1ms, 40% 2ms) }
    - { from: db, to: db, latency: mixture(50% 1ms, uniform(1ms, 2ms)) }
    - { from: db, to: db, latency: empirical(gone.txt) }
    - { from: db, to: db, latency: empirical(bad.txt) }
    - { from: db, to: db, latency: uniform }
