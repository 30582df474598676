/** The faults that aim at what a restart loses, the observations that they rest on, and the size of a default hunt. */
import { describe, expect, test } from 'vitest';
import { runCase } from '../../../src/experiment/hunt/case.js';
import { defaultSeedsOf } from '../../../src/experiment/hunt/default-seeds.js';
import { createCases, generateScenario } from '../../../src/experiment/hunt/generate.js';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { parseScenario } from '../../../src/host/builtin.js';
import { type AnyModel, flag } from '../../../src/model/index.js';
import { models as builtin } from '../../support/small-scenario.js';

const MS = 1e6;

/** A register. A crash at a random time rarely falls between its one early reply and the sync. */
const own: AnyModel = {
  name: 'own',
  about: '',
  source: '',
  leavesOut: '',
  params: { isHasty: flag(false, 'Whether it answers its tenth write before the sync') },
  init: (_, { disk }) => ({ value: disk.read('value') ?? null, queue: [], writes: 0 }),
  on: {
    request(state, request, ctx) {
      if (state.queue.push(request) === 1) serve(state, ctx);
    },
    synced(state, { isAnswered }, ctx) {
      const request = state.queue.shift();
      if (!isAnswered) ctx.ok(request, state.value);
      if (state.queue.length > 0) serve(state, ctx);
    },
  },
};

// biome-ignore lint/suspicious/noExplicitAny: the model has no types of its own
function serve(state: any, ctx: any): void {
  const [request] = state.queue;
  const isWrite = request.f === 'write';
  if (isWrite) ctx.disk.write('value', request.value);
  if (isWrite) state.value = request.value;
  const isAnswered = isWrite && ++state.writes === 10 && ctx.params.isHasty;
  if (isAnswered) ctx.ok(request, state.value);
  ctx.disk.sync({ kind: 'synced', isAnswered });
}

/** A register that is durable at once, and recognises repeated writes. */
const deduplicating: AnyModel = {
  ...own,
  name: 'deduplicating',
  params: { forgets: flag(false, 'Whether a restart loses the ids of past writes') },
  init: (saved) => saved ?? { value: null, seen: [] },
  on: {
    request(state, request, ctx) {
      const id = `${request.session} ${request.sequence}`;
      if (request.f === 'write' && !state.seen.includes(id)) {
        state.value = request.value;
        state.seen.push(id);
        ctx.persist({ ...state, ...(ctx.params.forgets && { seen: [] }) });
      }
      ctx.ok(request, request.f === 'write' ? request.value : state.value);
    },
  },
};

function load(model: string, rest = '', policy = '') {
  const text = `duration: 3s
nodes: { db: ${model} }
network: { latency: 1ms }
clients: { app: { target: db, arrivals: poisson(20/s), keys: uniform(1), operations: { read: 50%, write: 50% }${policy} } }
expect: [ linearizable(app) ]
${rest}`;
  const parsed = parseScenario(text, { file: 'a.yaml', models });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  return { ...parsed, cases: () => createCases([parsed.scenario], parsed.hunt, models) };
}

const models = new Map([...builtin, ['own', own], ['deduplicating', deduplicating]]);
const OWN = (isHasty: boolean) => `{ model: own, params: { isHasty: ${isHasty} }, disk: { sync: 0.1ms } }`;
const RAFT = '{ model: consensus/raft, count: 3 }';

describe('a reply that precedes its sync', () => {
  const failing = (isHasty: boolean) => {
    const cases = load(OWN(isHasty)).cases();
    const seeds = Array.from({ length: 200 }, (_, i) => generateScenario(cases, models, String(i)));
    return seeds.filter((scenario) => runCase(scenario, models).failures.length > 0);
  };

  test('is observed in the trial runs', () => {
    const replyOf = (isHasty: boolean) => load(OWN(isHasty)).cases().probeResults!.groups[0]!.sends[0];
    expect([true, false].map(replyOf)).toMatchObject([
      { name: 'reply', isUnsynced: true },
      { name: 'reply', isUnsynced: false },
    ]);
  });

  test('is found by several seeds in a hundred, although its gap is one in 30,000 of the run', () => {
    expect(failing(true).length).toBeGreaterThan(5);
    expect(failing(false)).toEqual([]);
  });

  test('triggers an interrupt with unsynced, and other replies do not', () => {
    const fault =
      'faults: [ { at: 0s, for: 2s, interrupt: db, sends: reply, unsynced: true, with: crash, lasting: 1ms } ]';
    const recordOf = (isHasty: boolean) =>
      simulate(load(OWN(isHasty), fault).scenario, models, { seed: '1' }).record.faults[0];
    expect(recordOf(true)).toMatchObject({ affected: 1, left: { records: [{ node: 'db/1', lost: 1 }] } });
    expect(recordOf(false)).toMatchObject({
      affected: 0,
      whyIdle: expect.stringContaining('no unsynced writes'),
    });
  });
});

test('a restart that loses a response reveals a node that forgets which requests it has carried out', () => {
  const failing = (forgets: boolean) => {
    const model = `{ model: deduplicating, params: { forgets: ${forgets} } }`;
    const cases = load(model, '', ', count: 3, timeout: 200ms, attempts: 3, retry: any').cases();
    return Array.from({ length: 300 }, (_, i) => generateScenario(cases, models, String(i)))
      .filter(({ faults }) => faults.some(({ text }) => text.includes('reaching: 0')))
      .filter((scenario) => runCase(scenario, models).failures.length > 0).length;
  };
  expect(failing(true)).toBeGreaterThan(1);
  expect(failing(false)).toBe(0);
});

test('an interrupt without unsynced draws the random numbers that it drew before that key existed', () => {
  const fault = `faults: [ { at: 400ms, for: 400ms, interrupt: db, sends: reply, with: pause, lasting: 50ms, holding: 'uniform(0s, 200ms)' } ]`;
  const { clients } = simulate(load(OWN(false), fault).scenario, models, { seed: '1' }).record;
  const latencies = clients[0]!.operations.map(
    ({ invokedAt, completedAt = invokedAt }) => completedAt - invokedAt,
  );
  expect(latencies.find((latency) => latency > 10 * MS)).toBe(201_605_574);
});

test('a decision that a restart undoes is observed, and a heartbeat is none', () => {
  const { sends } = load('{ model: consensus/vr, count: 3 }').cases().probeResults!.groups[0]!;
  const isForgotten = (name: string) => sends.find((kind) => kind.name === name)!.isForgotten;
  expect(['startViewChange', 'commit'].map(isForgotten)).toEqual([true, false]);
});

describe('an interrupt with apart', () => {
  const run = (sends: string) => {
    const fault = `{ at: 1s, for: 1s, interrupt: db, sends: ${sends}, with: crash, lasting: 5ms, apart: "random(follower(db))" }`;
    const { scenario } = load(RAFT, `faults: [ ${fault} ]`);
    const { record, trace, nodes } = simulate(scenario, models, {
      seed: '1',
      trace: { from: 0, to: Infinity },
    });
    return { fault: record.faults[0]!, messages: trace!.messages, nodes };
  };

  test('leaves the node that restarted as the only link between the two sides', () => {
    const { fault, messages, nodes } = run('appendReply');
    const [before, after] = fault.isolations!;
    expect([before!.from, before!.to, after!.to]).toEqual([1000 * MS, after!.from, 2000 * MS]);
    expect([...before!.nodes, fault.nodes[0], ...after!.nodes].sort()).toEqual(['db/1', 'db/2', 'db/3']);
    for (const {
      nodes: [name],
      from,
      to,
    } of [before!, after!]) {
      const received = messages.filter(
        (each) => nodes[each.to]!.name === name && each.from < 3 && each.sentAt > from && each.sentAt < to!,
      );
      expect(received.filter(({ fate }) => fate !== 'partition')).toEqual([]);
    }
  });

  test('counts as a fault for its whole duration, even if it is never triggered', () => {
    expect(run('installSnapshot').fault).toMatchObject({ from: 1000 * MS, to: 2000 * MS, affected: 1 });
  });
});

test.each([
  ['[crash]', ['crash']],
  ['[partition, pause]', ['isolate', 'pause']],
  ['[interrupt, partition]', ['isolate']],
  ['[interrupt]', ['crash', 'isolate', 'pause']],
  ['[degrade]', []],
])('the kinds %s allow interrupts with the effects %j', (kinds, effects) => {
  const cases = load(RAFT, `hunt: { kinds: ${kinds} }`).cases();
  const actions = Array.from(
    { length: 200 },
    (_, i) => generateScenario(cases, models, String(i)).faults,
  ).flat();
  const drawn = actions.flatMap(({ action }) => (action.kind === 'interrupt' ? action.with : []));
  expect([...new Set(drawn)].sort()).toEqual(effects);
});

test.each([
  ['a protocol', RAFT, true],
  ['a built-in server', '{ model: service }', false],
])('among services, only the clocks of a protocol drift: %s', (_, model, drifts) => {
  const api = `${model}, api: { model: service, params: { operations: [ call db ] } }`;
  const cases = load(api, 'hunt: { kinds: [clock] }').cases();
  const faults = Array.from(
    { length: 50 },
    (_, i) => generateScenario(cases, models, String(i)).faults,
  ).flat();
  expect(faults.some(({ text }) => /^clock .*db.*drift/.test(text))).toBe(drifts);
});

test('a cheap model gets more seeds than an expensive one, and none gets fewer than 1,000', () => {
  const seedsOf = (model: string) => defaultSeedsOf(load(model).cases(), models);
  const chatty = '{ model: consensus/raft, count: 5, params: { heartbeat: 1ms } }';
  expect(seedsOf(OWN(false))).toBeGreaterThan(seedsOf(RAFT));
  expect(seedsOf(RAFT)).toBeGreaterThan(1000);
  expect(seedsOf(chatty)).toBe(1000);
});
