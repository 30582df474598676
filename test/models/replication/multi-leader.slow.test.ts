/** The multi-leader protocol in simulated runs: how updates spread, what is lost, and what is refused. */
import { describe, expect, test } from 'vitest';
import { REUSED } from '../../../models/kit/key-value.js';
import { mergedValue } from '../../../models/replication/multi-leader/plain.js';
import { multiLeader } from '../../../models/replication/multi-leader.js';
import { compileParams } from '../../../src/experiment/run/simulate/params.js';
import { loadScenario, type Run, runScenario } from '../../../src/host/testing/index.js';
import type { Json, Message, Reply } from '../../../src/model/index.js';
import { conditionsOf } from '../../../src/model/model.js';
import { defaultSettings } from '../../../src/scenario/read/params.js';
import { nodeGroup, S } from '../../support/scenario.js';
import { urlOf } from '../../support/small-scenario.js';
import { addListeners, at, createWorld, MS } from '../../support/world.js';

const scenarioFile = (name: string) => urlOf(`replication/${name}.yaml`);

/** A session and the number of its operation. */
const SAME = { session: 1, sequence: 1, operationSeed: 0 };

const HUNTED = scenarioFile('multi-leader-hunt');

type Settings = Readonly<Record<string, string | number>>;

const runHunted = (settings: Settings, seed = 1): Run =>
  runScenario(loadScenario(HUNTED, { set: { expect: '[converges(db) within 4s]', ...settings } }), { seed });

const params = (settings: Settings): Settings =>
  Object.fromEntries(Object.entries(settings).map(([name, value]) => [`nodes.db.params.${name}`, value]));

const times = ({ record }: Run, condition: string): number =>
  record.conditions.find((each) => each.condition === condition)?.times ?? Number.NaN;

const meanOf = ({ record }: Run, group: string, name: string): number => {
  const { values } = record.measures.find((each) => each.group === group && each.key === name)!;
  expect(values.length).toBeGreaterThan(50);
  return values.reduce((sum, value) => sum + value, 0) / values.length;
};

/** Asserts that all members ended with the same contents, and returns them. */
const heldBy = ({ record }: Run): Json => {
  const texts = record.contents[0]!.members.map(({ last }) => JSON.stringify(last));
  expect(new Set(texts).size).toBe(1);
  return JSON.parse(texts[0]!);
};

describe.each(['all-to-all', 'ring', 'star'])('%s', (topology) => {
  const calm = { ...params({ topology, antiEntropy: 'none' }), 'network.duplicate': '0%' };

  test('every member receives every update once', () => {
    const run = runHunted(calm);
    expect(times(run, 'a duplicate operation arrives')).toBe(0);
    expect(times(run, 'an operation is sent again')).toBe(0);
    const passedOn = times(run, 'an operation is forwarded');
    if (topology === 'all-to-all') expect(passedOn).toBeNaN();
    else expect(passedOn).toBeGreaterThan(0);
    expect(heldBy(run)).toHaveLength(3);
  });

  test('lost updates are retransmitted until they arrive', () => {
    const run = runHunted({ ...calm, 'network.loss': '20%' });
    expect(times(run, 'an operation is sent again')).toBeGreaterThan(0);
    expect(times(run, 'a duplicate operation arrives')).toBeGreaterThan(0);
    expect(run.record.violations).toEqual([]);
    heldBy(run);
  });
});

describe('counters', () => {
  const counter = {
    ...params({ object: 'counter' }),
    'clients.app.object': 'counter',
    'clients.app.operations': '{ add: 80%, read: 20% }',
    faults:
      '[{ at: 1s, for: 1s, partition: halves(db) }, { at: 2.5s, for: 500ms, crash: random(db), disk: tear }]',
  };
  const total = (operations: Run['record']['clients'][number]['operations'], outcomes: readonly string[]) =>
    operations
      .filter(({ f, outcome }) => f === 'add' && outcomes.includes(outcome))
      .reduce((sum, { input }) => sum + Number(input), 0);
  const countedIn = (run: Run) =>
    (heldBy(run) as readonly (readonly [Json, number])[]).reduce((sum, [, value]) => sum + value, 0);

  test.each([1, 2, 3])(
    'as CRDTs count at least the acknowledged increments, and at most the requested ones: seed %i',
    (seed) => {
      const run = runHunted({ ...counter, ...params({ conflicts: 'crdt' }) }, seed);
      const { operations } = run.record.clients[0]!;
      expect(countedIn(run)).toBeGreaterThanOrEqual(total(operations, ['ok']));
      expect(countedIn(run)).toBeLessThanOrEqual(total(operations, ['ok', 'info']));
    },
  );

  test.each(['lww', 'merge'])('with conflicts: %s lose acknowledged increments', (conflicts) => {
    const run = runHunted({ ...counter, ...params({ conflicts }) });
    expect(countedIn(run)).toBeLessThan(total(run.record.clients[0]!.operations, ['ok']));
  });
});

test('skewed clocks lose as many writes as a partition, but causal stamps do not', () => {
  const run = runScenario(loadScenario(scenarioFile('multi-leader-partition')));
  const lost = (group: string) => meanOf(run, group, 'lost');
  expect(lost('in-step')).toBeGreaterThan(0.05);
  expect(lost('in-step')).toBeLessThan(0.12);
  expect(lost('behind-100ms')).toBeGreaterThan(lost('in-step'));
  expect(lost('behind-1s')).toBeGreaterThan(1.5 * lost('in-step'));
  expect(lost('behind-1s-hybrid')).toBeLessThan(lost('behind-1s'));
});

test('after a node fails, a ring recovers through anti-entropy, a star stalls, and all-to-all is unaffected', () => {
  const run = runScenario(loadScenario(scenarioFile('multi-leader-topologies')));
  const mean = (group: string) => meanOf(run, group, 'time-to-reach-most') / 1e6;
  expect(mean('all-to-all')).toBeLessThan(25);
  expect(mean('ring-comparing')).toBeLessThan(mean('ring') / 2);
  expect(mean('star')).toBeGreaterThan(1000);
  expect(mean('star-comparing')).toBeGreaterThan(1000);
});

describe('siblings are merged', () => {
  test.each([
    ['register', [3, 1, 2], 3],
    ['counter', [4, 7], 7],
    ['set', [[1, 2], [2, 3], []], [1, 2, 3]],
    [
      'list-append',
      [
        [1, 3],
        [1, 2],
      ],
      [1, 2, 3],
    ],
  ] as const)('%s', (object, values, merged) => {
    expect(mergedValue(object, values)).toEqual(merged);
    expect(mergedValue(object, [...values].reverse())).toEqual(merged);
  });
});

describe('a request', () => {
  const results = (settings: Settings) => runHunted(settings).record.clients[0]!.operations;

  test('is refused if the object has no such operation', () => {
    const writes = results({
      ...params({ object: 'set', conflicts: 'crdt' }),
      'network.duplicate': '0%',
    }).filter(({ f }) => f === 'write');
    expect(writes.length).toBeGreaterThan(10);
    for (const { outcome, error } of writes)
      expect({ outcome, error }).toEqual({ outcome: 'fail', error: 'a set has no operation write' });
  });

  test('is executed once per sequence number, and a different request with that number is rejected', () => {
    const world = createWorld();
    const arrivals = addListeners(world, 1);
    const db = nodeGroup({ name: 'db', model: multiLeader.name, params: defaultSettings(multiLeader) });
    const params = compileParams(world, db, multiLeader.params, new Map());
    const conditions = conditionsOf(multiLeader, db.params);
    world.addGroup({ name: 'db', count: 1, model: multiLeader, params, conditions });
    const writes = [
      [1, 1],
      [1, 1],
      [1, 2],
      [2, 1],
    ] as const;
    for (const [id, [key, value]] of writes.entries())
      at(world, id * MS, () =>
        world.send(0, 1, { kind: 'request', from: 0, id, ...SAME, f: 'write', key, value } as Message),
      );
    world.run(S, 10_000);
    const results = arrivals.map(({ message }) => (message as Reply).error ?? (message as Reply).status);
    expect(results).toEqual(['ok', 'ok', REUSED, REUSED]);
  });

  test('a CRDT that needs causal delivery rejects other delivery modes', () => {
    const set = params({ object: 'set', conflicts: 'crdt', delivery: 'fifo' });
    expect(() => loadScenario(HUNTED, { set })).toThrow('the set CRDT requires causal delivery');
  });
});

describe('test support', () => {
  test('conditions are all reached by a few runs with faults', () => {
    const settings = {
      ...params({ timestamps: 'wall', topology: 'ring' }),
      faults: '[{ at: 1s, for: 1s, partition: halves(db) }, { at: 2.5s, for: 500ms, crash: random(db) }]',
      'network.duplicate': '5%',
    };
    const runs = [1, 2, 3, 4, 5].map((seed) => runHunted(settings, seed));
    const { scenario } = runs[0]!;
    const missed = conditionsOf(multiLeader, scenario.nodes[0]!.params).filter((condition) =>
      runs.every((run) => times(run, condition) === 0),
    );
    expect(missed).toEqual([]);
  });

  test('the nodes that may fail permanently depend on the topology', () => {
    const gone = (topology: string, antiEntropy = 1) =>
      multiLeader.assumes!({ topology, antiEntropy }).goneMax;
    expect([gone('all-to-all'), gone('ring'), gone('star')]).toEqual([undefined, 1, 0]);
    expect(gone('ring', Number.POSITIVE_INFINITY)).toBe(0);
  });

  test('its parameters are all documented', () => {
    for (const { doc } of Object.values(multiLeader.params) as { doc: string }[])
      expect(doc.length).toBeGreaterThan(20);
  });
});
