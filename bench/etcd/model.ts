/** Simulates an experiment with `like: etcd@3.4`. */
import { builtinModels } from '../../models/index.js';
import { simulate } from '../../src/experiment/run/simulate.js';
import { parseScenario } from '../../src/host/builtin.js';
import { invariant, MILLISECOND } from '../../src/model/index.js';
import { DURATION, type Experiment, type Fault, RATE, type Run } from './experiments.js';

/** By this time, db/1 has become the leader. */
const START_MS = 5000;
const OPERATIONS = ['write', 'read'];
const models = new Map(builtinModels.map((model) => [model.name, model]));

export function simulated({ faults }: Experiment, seed: number): Run {
  const client = {
    target: 'db',
    arrivals: `poisson(${3 * RATE}/s)`,
    balance: 'random',
    timeout: '30s',
    from: `${START_MS}ms`,
    until: `${START_MS + DURATION}ms`,
  };
  const text = JSON.stringify({
    duration: `${START_MS + DURATION + 8000}ms`,
    nodes: { db: { model: 'consensus/raft', count: 3, params: { like: 'etcd@3.4' } } },
    clients: Object.fromEntries(OPERATIONS.map((f) => [f, { ...client, operations: { [f]: '100%' } }])),
    faults: [{ at: '4s', request: 'leader(db)', f: 'transfer', nodes: 'db/1' }, ...faults.map(faultOf)],
  });
  const parsed = parseScenario(text, { file: 'etcd.yaml', models });
  invariant(parsed.ok, 'the scenario of an experiment is valid');
  const { record } = simulate(parsed.scenario, models, { seed: String(seed) });
  const termAt = (ms: number) =>
    Math.max(
      ...record.series.flatMap(({ series, at, value }) =>
        series === 'term' && at < ms * MILLISECOND && typeof value === 'number' ? value : [],
      ),
    );
  return {
    terms: termAt(Infinity) - termAt(START_MS),
    samples: record.clients.flatMap(({ name, operations }) =>
      operations.map(({ invokedAt, completedAt = Infinity, outcome, node }) => ({
        member: Number(node?.at(-1)) - 1,
        f: name,
        at: invokedAt / MILLISECOND - START_MS,
        latency: (completedAt - invokedAt) / MILLISECOND,
        isOk: outcome === 'ok',
      })),
    ),
  };
}

function faultOf({ kind, member, at, lasts, by }: Fault): object {
  const node = `db/${member + 1}`;
  const actions = {
    disk: { disk: node, sync: `${by}ms` },
    cut: { partition: `split(${node}, others(${node}))` },
    stop: { crash: node, graceful: true },
    delay: { degrade: node, to: 'db', latency: `${by}ms` },
  };
  return { at: `${START_MS + at}ms`, for: `${lasts}ms`, ...actions[kind] };
}
