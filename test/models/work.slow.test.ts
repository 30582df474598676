/**
 * Crosses every kind of work with every mechanism that attaches to work. In each system, the group `work` does 10 units
 * of work a second, of 10 ms each. A cell shows the effect against a control, or the parser refuses it.
 */
import { describe, expect, test } from 'vitest';
import { builtinModels } from '../../models/index.js';
import { simulateAndFollow } from '../../src/experiment/run/span-tracing.js';
import { evaluated, parsed } from '../support/evaluated.js';
import { S } from '../support/scenario.js';
import { models } from '../support/small-scenario.js';

type Tree = Record<string, object>;

interface Kind {
  readonly work: { readonly model: string; readonly count?: number; readonly params: object };
  readonly others?: Tree;
  /** The group to which the clients send, if there are clients. */
  readonly target?: string;
  readonly operation?: string;
  /** The mechanisms that the parser must refuse. */
  readonly refuses?: readonly string[];
}

const STEPS = { operations: ['compute 10ms'], cores: 1 };
const SERVICE = { model: 'service', params: STEPS };
const FROM_LOG = { others: { log: { model: 'streaming/log', params: { partitions: 4 } } }, target: 'log' };
const RESIZING = [
  'errors of a version',
  'failures of a release',
  'slowdown of a version',
  'gate',
  'autoscaler',
];

const KINDS: Readonly<Record<string, Kind>> = {
  request: { work: SERVICE, target: 'work' },
  'message of a queue': {
    work: SERVICE,
    others: { jobs: { model: 'messaging/queue', params: { consumers: 'work', maxDeliveries: 1 } } },
    target: 'jobs',
  },
  'message of an outbox': {
    work: SERVICE,
    others: {
      db: { model: 'database', params: { outbox: 'cdc', upstream: 'jobs' } },
      jobs: { model: 'messaging/queue', params: { consumers: 'work', maxDeliveries: 1 } },
    },
    target: 'db',
    operation: 'write',
  },
  'record of a consumer': {
    ...FROM_LOG,
    work: { model: 'streaming/consumer', params: { ...STEPS, log: 'log', maxDeliveries: 1 } },
  },
  'record of a projection': {
    ...FROM_LOG,
    work: { model: 'streaming/projection', params: { upstream: 'log', apply: '10ms' } },
    refuses: RESIZING,
  },
  'record of a stream processor': {
    ...FROM_LOG,
    work: { model: 'streaming/processor', params: { upstream: 'log', perEvent: '10ms' } },
    refuses: RESIZING,
  },
  'scheduled job': { work: { model: 'service', params: { ...STEPS, schedule: { sweep: '100ms' } } } },
  invocation: {
    work: SERVICE,
    others: { lambda: { model: 'scaling/function', params: { upstream: 'work' } } },
    target: 'lambda',
    refuses: RESIZING,
  },
};

/** The models that do work only for the requests that they receive, or that do none. */
const OF_REQUESTS = `
  consensus/raft consensus/paxos consensus/vr consensus/zab consensus/pbft coordination/locks databases/postgres-server
  coordination/swim coordination/heartbeats replication/leader-follower replication/chain
  replication/multi-leader replication/leaderless clocks/stamps partitioning/sharded-store
  partitioning/placement partitioning/shard partitioning/hot-keys partitioning/tablets
  partitioning/tenants partitioning/secondary-index traffic/load-balancer traffic/gateway
  traffic/limiter-store regions/dns regions/anycast regions/resolver
  scaling/autoscaler scaling/machine scaling/node-controller releases/rollout
  releases/monitoring releases/migration caching/cache caching/http-proxy caching/http-origin
  caching/redis-server transactions/saga transactions/ledger transactions/stock
  transactions/task transactions/store transactions/commit
  examples/bloom-filter examples/distinct-counter messaging/read-model queueing/station
  queueing/source queueing/dispatcher queueing/fork-join examples/station
  examples/frontend examples/gossip caching/service databases/pooler`.split(/\s+/);

interface Addition {
  readonly work?: object;
  readonly nodes?: Tree;
  readonly faults?: readonly object[];
  readonly expect?: readonly string[];
}

function textOf({ work, others, target, operation = 'publish' }: Kind, more: Addition): string {
  const users = {
    target,
    arrivals: 'constant(10/s)',
    operations: { [operation]: '100%' },
    keys: 'uniform(99)',
  };
  return JSON.stringify({
    duration: '60s',
    warmUp: '10s',
    nodes: { ...others, work: { ...work, ...more.work }, ...more.nodes },
    clients: target && { users: { ...users, history: false } },
    faults: more.faults,
    expect: more.expect,
  });
}

const monitoring = (when?: string, start?: 'cold') => ({
  model: 'releases/monitoring',
  params: {
    targets: 'work',
    scrapeInterval: '5s',
    start,
    alerts: when && { alert: { when, window: '15s' } },
  },
});

/** With the ordinary start time, a new version would serve only the last third of a run. */
const released = (v2: object) => ({ versions: { v2 }, lifecycle: { start: '0s' } });

const rollout = (params: object = {}) => ({
  model: 'releases/rollout',
  params: { group: 'work', version: 'v2', at: '11s', ...params },
});

type Run = ReturnType<typeof evaluated>;

interface Mechanism {
  /** The addition with which the effect appears, or with `isOn` false, the control. */
  addition(isOn: boolean): Addition;
  shows(run: Run): boolean;
}

const passes = ({ verdicts }: Run) => verdicts[0] === 'pass';
const hasPaged = ({ record }: Run) => record.counters.some(({ name }) => name === 'pages');
const near = (value: number | undefined, expected: number) => Math.abs(value! / expected - 1) < 0.1;
const SECONDS_PER_MONTH = 730 * 3600;

const MECHANISMS: Readonly<Record<string, Mechanism>> = {
  'errors of a version': {
    addition: (isOn) => ({
      work: released(isOn ? { errors: '100%' } : {}),
      nodes: { deploy: rollout() },
      expect: ['error-rate(work.v2) > 99%'],
    }),
    shows: passes,
  },
  'failures of a release': {
    addition: (isOn) => ({
      work: released(isOn ? { errors: '100%' } : {}),
      nodes: { deploy: rollout() },
      expect: ['max(deploy.failed-requests) > 400'],
    }),
    shows: passes,
  },
  'slowdown of a version': {
    addition: (isOn) => ({
      work: released(isOn ? { slowdown: 3 } : {}),
      nodes: { deploy: rollout() },
      expect: ['p50(work.v2) > 29ms'],
    }),
    shows: passes,
  },
  'fault and bound on errors': {
    addition: (isOn) => ({
      faults: isOn ? [{ at: '15s', for: '40s', fail: 'work', share: '50%' }] : [],
      expect: ['error-rate(work) > 20%', 'availability(work) < 80%'],
    }),
    shows: ({ verdicts }) => verdicts.every((verdict) => verdict === 'pass'),
  },
  'fault and alert on errors': {
    addition: (isOn) => ({
      nodes: { prom: monitoring('error-rate(work) > 20%') },
      faults: isOn ? [{ at: '15s', for: '40s', fail: 'work', share: '50%' }] : [],
    }),
    shows: hasPaged,
  },
  'fault and alert on latency': {
    addition: (isOn) => ({
      nodes: { prom: monitoring('mean(work) > 25ms') },
      faults: isOn ? [{ at: '15s', for: '40s', slow: 'work', by: 4 }] : [],
    }),
    shows: hasPaged,
  },
  'alert on the rate': {
    // After a warm start, the alert would have been firing for long, and would not page again.
    addition: (isOn) => ({ nodes: { prom: monitoring(`rate(work) > ${isOn ? 9 : 15}/s`, 'cold') } }),
    shows: hasPaged,
  },
  gate: {
    addition: (isOn) => ({
      work: released(isOn ? { errors: '100%' } : {}),
      nodes: {
        prom: monitoring(),
        deploy: rollout({ monitoring: 'prom', gate: 'error-rate < 1%', bake: '30s' }),
      },
      expect: ['max(deploy.time-to-detect) < 1min'],
    }),
    shows: passes,
  },
  autoscaler: {
    addition: (isOn) => ({
      nodes: {
        hpa: {
          model: 'scaling/autoscaler',
          params: { group: 'work', max: 2, metric: 'rate(work)', target: isOn ? '4/s' : '40/s' },
        },
      },
    }),
    shows: ({ record }) => record.counters.some(({ name }) => name === 'scale-ups'),
  },
  'price of requests': {
    addition: (isOn) => ({
      work: { price: { request: `$${isOn ? 1 : 2}/million` } },
      expect: ['cost < $1/month'],
    }),
    shows: ({ evaluations }) => near(evaluations[0]!.value, (10 * SECONDS_PER_MONTH) / 1e6),
  },
  'price of execution': {
    addition: (isOn) => ({
      work: { price: { execution: `$${isOn ? 1 : 2}/h` } },
      expect: ['cost < $1/month'],
    }),
    shows: ({ evaluations }) => near(evaluations[0]!.value, 0.1 * 730),
  },
};

describe.each(Object.entries(KINDS))('%s', (_, kind) => {
  for (const [name, { addition, shows }] of Object.entries(MECHANISMS))
    if (kind.refuses?.includes(name))
      test(`${name} is refused with a reason`, () => {
        const read = parsed(textOf(kind, addition(true)));
        const [problem] = read.ok ? [] : read.problems;
        expect(problem?.path).toMatch(/^nodes\.work/);
        expect(problem?.hint).toBeDefined();
      });
    else
      test(`${name} has its effect`, () => {
        const [on, off] = [true, false].map((isOn) => shows(evaluated(textOf(kind, addition(isOn)))));
        expect({ on, off }).toEqual({ on: true, off: false });
      });

  test('traces show the work', () => {
    const { scenario } = evaluated(textOf(kind, {}));
    const { traced } = simulateAndFollow(scenario, models, { seed: '1' }, 'spans');
    const spans = traced!
      .exported!.flatMap((trace) => trace.spans)
      .filter(({ name }) => name === 'work at work');
    const seconds = spans.reduce((sum, { duration_ms }) => sum + duration_ms / 1000, 0);
    expect(seconds / ((scenario.duration - scenario.warmUp) / S)).toBeCloseTo(0.1, 2);
  });
});

test('execution that outlasts the run is billed until its end', () => {
  const work = { model: 'service', params: { operations: ['wait 20s'], schedule: { sweep: '1s' } } };
  const more = { work: { price: { execution: '$1/h' } }, expect: ['cost < $1/month'] };
  // From 10 s to 20 s, 14.5 runs are in progress on average, and then 20.
  expect(evaluated(textOf({ work }, more)).evaluations[0]!.value! / 730).toBeCloseTo(
    0.2 * 14.5 + 0.8 * 20,
    1,
  );
});

test('an invocation that times out is billed until then', () => {
  const work = { model: 'service', params: { operations: ['wait 1h'] } };
  const others = { lambda: { model: 'scaling/function', params: { upstream: 'work', timeout: '500ms' } } };
  const more = { work: { price: { execution: '$1/h' } }, expect: ['cost < $1/month'] };
  const { evaluations } = evaluated(textOf({ work, others, target: 'lambda' }, more));
  expect(evaluations[0]!.value! / 730).toBeCloseTo(10 * 0.5, 0.7);
});

test.each(['message of a queue', 'record of a consumer'])('a %s that is rejected is an error', (name) => {
  const kind = KINDS[name]!;
  const params = { ...kind.work.params, operations: ['respond no'] };
  expect(evaluated(textOf(kind, { work: { params }, expect: ['error-rate(work) > 99%'] })).verdicts).toEqual([
    'pass',
  ]);
});

test('periods in which no node starts a job are counted', () => {
  const missedWith = (faults: object[]) =>
    evaluated(textOf(KINDS['scheduled job']!, { faults })).record.schedules![0]!;
  expect(missedWith([{ at: '30050ms', crash: 'work' }])).toMatchObject({ due: 500, missed: 299 });
  expect(missedWith([]).missed).toBe(0);
});

test('every model is in the table, or is known to work only for requests', () => {
  const groups = Object.values(KINDS).flatMap(({ work, others = {} }) => [work, ...Object.values(others)]);
  const covered = new Set([...groups.map((group) => (group as Kind['work']).model), ...OF_REQUESTS]);
  expect(builtinModels.map(({ name }) => name).filter((name) => !covered.has(name))).toEqual([]);
});
