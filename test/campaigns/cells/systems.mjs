/** Generates wide systems whose api is to be sized. They differ in what lies behind it, and in what happens during a run. */
import seedrandom from 'seedrandom';

/** Each returns the steps of the api after its own work, its call policies, further groups and the keys. */
const BACKENDS = {
  'two tiers': (rate, between) => ({
    steps: 'call backend',
    calls: '{}',
    groups: `backend: { model: service, count: ${Math.round((rate * 0.002) / 2 / between(0.35, 0.55))}, params: { cores: 2, operations: [ compute exponential(2ms) ] } }`,
  }),
  'hot keys': (rate, between) => ({
    steps: 'call shards.read',
    calls: '{}',
    groups: `shards: { model: caching/cache, count: ${Math.round((rate * 0.0005) / between(0.2, 0.45))}, params: { threads: 1, hitRatio: 100%, replicas: 2, service: exponential(0.5ms) } }`,
    keys: `zipf(10M, ${between(0.5, 0.8).toFixed(2)})`,
  }),
  'single primary': (rate, between) => ({
    steps: '{ by chance: { 20%: [ call db ] } }',
    calls: '{}',
    groups: `db: { model: service, placement: { in: us, regional: true }, params: { cores: 16, operations: [ compute exponential(${((16_000 * between(0.15, 0.8)) / (0.2 * rate)).toFixed(2)}ms) ] } }`,
  }),
  'fan-out': (rate, between) => ({
    steps: '{ parallel: [ call shards, call shards, call shards ] }',
    calls: '{ shards: { balance: random, timeout: 500ms, attempts: 4 } }',
    groups: `shards: { model: service, count: ${Math.round((3 * rate * 0.001) / 2 / between(0.3, 0.5))}, params: { cores: 2, operations: [ compute exponential(1ms) ] } }`,
  }),
  retries: (rate, between) => ({
    steps: 'call backend',
    calls: '{ backend: { timeout: 12ms, attempts: 4 } }',
    groups: `backend: { model: service, count: ${Math.round((rate * 0.003) / 4 / between(0.3, 0.5))}, params: { cores: 4, operations: [ compute exponential(3ms) ] } }`,
  }),
};

/** Each returns the rest of the file, the arrivals, and the share of the api's capacity that is left at the worst time. */
const EVENTS = {
  'constant load': (rate) => ({ rest: 'duration: 8s', arrivals: `poisson(${rate}/s)`, left: 1 }),
  'lost zone': (rate) => ({
    rest: 'duration: 8s\nfaults: [ { at: 2s, for: 4s, crash: "zone(us-a, api)", pinned: true } ]',
    arrivals: `poisson(${rate}/s)`,
    left: 2 / 3,
  }),
  'hung node': (rate) => ({
    rest: 'duration: 8s\nfaults: [ { at: 2s, for: 2s, pause: api/1, pinned: true } ]',
    arrivals: `poisson(${rate}/s)`,
    left: 1,
  }),
  peak: (rate) => ({
    rest: 'duration: 10s',
    arrivals: `"profile(0s ${rate / 2}/s, 3s ${rate}/s, 6s ${rate}/s, 8s ${rate / 2}/s)"`,
    left: 1,
  }),
};

export function systemOf(index) {
  const draw = seedrandom.alea(`cells ${index}`);
  const between = (low, high) => low + (high - low) * draw();
  const [backend, backendOf] = Object.entries(BACKENDS)[index % 5];
  const [event, eventOf] = Object.entries(EVENTS)[index % 4];
  const rate = 1000 * Math.round(between(26, 40));
  const workMs = Math.round(between(6, 14));
  const { steps, calls, groups, keys = 'uniform(10M)' } = backendOf(rate, between);
  const { rest, arrivals, left } = eventOf(rate);
  const count = Math.round((rate * workMs) / 1000 / 4 / left / between(0.5, 0.95));
  const balance = ['round-robin', 'least-connections', 'random'][index % 3];
  const text = `regions: { us: { zones: 3 } }
network: { latency: 0.1ms, zoneLatency: 0.4ms }
nodes:
  lb: { model: load-balancer, placement: { in: us, regional: true }, params: { upstream: api, balance: ${balance}, attempts: 3 } }
  api: { model: service, count: ${count}, params: { cores: 4, operations: [ "compute lognormal(mean=${workMs}ms, sd=${0.75 * workMs}ms)", ${steps} ] }, calls: ${calls} }
  ${groups}
clients:
  users: { target: lb, arrivals: ${arrivals}, keys: "${keys}", timeout: 1s, attempts: 2 }
${rest}
expect: [ p99(users) < ${Math.round(10 + workMs * between(4.5, 7))}ms ]
`;
  return { name: `${backend}, ${event}`, count, text };
}
