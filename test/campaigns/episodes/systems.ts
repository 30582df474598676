/** Random systems with an episode that comes about once in 300,000 operations, so that the floor of evidence usually misses it. */
import { createStreams } from '../../../src/kernel/random.js';

export interface System {
  readonly kind: string;
  /** A file without expectations. */
  readonly text: string;
  readonly rate: number;
  /** Roughly the share of the operations that its episodes fail. */
  readonly loss: number;
}

/** The mean number of operations between two episodes, roughly. */
export const PERIOD = 300_000;

type Between = (low: number, high: number) => number;
type Parts = { readonly nodes: string; readonly client: string; readonly lost_s: number };

const percent = (share: number) => `${Number((100 * share).toPrecision(3))}%`;
const ms = (seconds: number) => `${Number((1000 * seconds).toPrecision(3))}ms`;
const service = (cores: number, steps: string, count = 1) =>
  `{ model: service, count: ${count}, params: { cores: ${cores}, operations: ${steps} } }`;

const KINDS: Record<string, (rate: number, between: Between) => Parts> = {
  'failures in a row'(rate, between) {
    const count = Math.round(between(3, 5));
    const open = (PERIOD / rate) * between(0.02, 0.06);
    return {
      nodes: `api: ${service(64, `[ compute 1ms, fail ${percent((1 / PERIOD) ** (1 / count))} ]`)}`,
      client: `breaker: "failures(${count}, open=${ms(open)})"`,
      lost_s: open,
    };
  },
  // A full queue rejects several calls in a row.
  'failures in bursts'(rate, between) {
    const open = (PERIOD / rate) * between(0.02, 0.06);
    const params = `threads: 1, queueLimit: 9, operations: [ wait exponential(${ms(between(0.6, 0.66) / rate)}) ]`;
    return {
      nodes: `api: { model: service, params: { ${params} } }`,
      client: `breaker: "failures(8, open=${ms(open)})"`,
      lost_s: open,
    };
  },
  'a share of a window'(rate, between) {
    const open = (PERIOD / rate) * between(0.02, 0.06);
    return {
      nodes: `api: ${service(64, `[ compute 1ms, fail ${percent(between(0.098, 0.106))} ]`)}`,
      client: `breaker: "share(50%, last=20, min=20, open=${ms(open)})"`,
      lost_s: open,
    };
  },
  'an ejection'(rate, between) {
    const out = (PERIOD / rate) * between(0.05, 0.1);
    const params = `upstream: servers, maxFails: 3, failTimeout: ${ms(out)}, maxEjected: 50%`;
    const server = `threads: 1, queueLimit: 50, operations: [ wait ${ms(1.5 / rate)}, fail 1.5% ]`;
    return {
      nodes: `api: { model: traffic/load-balancer, params: { ${params} } }\n  servers: { model: service, count: 2, params: { ${server} } }`,
      client: 'timeout: 5s',
      lost_s: out / 3,
    };
  },
  'a hot entry'(rate, between) {
    const fetch = (PERIOD / rate) * between(0.005, 0.015);
    const params = `upstream: origin, ttl: ${ms((PERIOD / rate) * between(0.9, 1.3))}, stampede: single-flight`;
    return {
      nodes: `api: { model: caching/cache, params: { ${params} }, calls: { origin: { timeout: 60s } } }\n  origin: ${service(64, `[ wait ${ms(fetch)} ]`)}`,
      client: 'timeout: 100ms, operations: { read: 100% }, keys: uniform(1)',
      lost_s: fetch,
    };
  },
  'a rare branch'(rate, between) {
    const stall = (PERIOD / rate) * between(0.005, 0.015);
    const slow = `by chance: { ${percent(between(0.8, 1.1) / PERIOD)}: [ compute uniform(${ms(stall / 2)}, ${ms(1.5 * stall)}) ] }`;
    return {
      nodes: `api: ${service(1, `[ compute ${ms(between(0.2, 0.5) / rate)}, ${slow} ]`)}`,
      client: 'timeout: 100ms',
      lost_s: 1.5 * stall,
    };
  },
};

export function systemOf(index: number): System {
  const draw = createStreams(`episodes/${index}`).named('system');
  const between: Between = (low, high) => low + (high - low) * draw();
  const [kind, partsOf] = Object.entries(KINDS)[index % Object.keys(KINDS).length]!;
  const rate = Math.round(between(500, 3000));
  const { nodes, client, lost_s } = partsOf(rate, between);
  const text = `seed: e${index}\nnodes:\n  ${nodes}\nclients:\n  users: { target: api, arrivals: poisson(${rate}/s), history: false, ${client} }\n`;
  return { kind, text, rate, loss: (lost_s * rate) / PERIOD };
}
