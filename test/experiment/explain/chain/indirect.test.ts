/** Steps that no data connects to the violation, but without which the explanation does not show the bug. */
import { expect, test } from 'vitest';
import type { AnyModel } from '../../../../src/model/index.js';
import { parsed } from '../../../support/evaluated.js';
import { explainedRun } from './explained.js';

const MS = 1e6;

/**
 * The first node freezes at 100 ms and hands its value to the second, which reports to the third. The third then announces
 * the new owner. The first node gives up waiting after 200 ms, and the second reports before its sync.
 */
const handoff: AnyModel = {
  name: 'handoff',
  about: 'A store',
  source: 'made up for tests',
  leavesOut: 'retries',
  params: {},
  init(_, ctx) {
    if (ctx.self === ctx.members[0]) ctx.setTimer({ kind: 'move' }, 100 * MS);
    return { value: ctx.disk.read('value') ?? null, phase: 'serving' };
  },
  on: {
    request(state, request, ctx) {
      if (state.phase !== 'serving') return ctx.fail(request, 'frozen');
      if (request.f === 'write') state.value = request.value;
      return ctx.ok(request, state.value);
    },
    move(state, _, ctx) {
      state.phase = 'frozen';
      ctx.send(ctx.members[1]!, { kind: 'copy', value: state.value });
      ctx.setTimer({ kind: 'giveUp' }, 200 * MS);
    },
    giveUp(state) {
      state.phase = 'serving';
    },
    copy(state, { value }, ctx) {
      state.value = value;
      ctx.disk.write('value', value);
      ctx.disk.sync({ kind: 'synced' });
      ctx.send(ctx.members[2]!, { kind: 'ready' });
    },
    synced() {},
    ready(_, __, ctx) {
      ctx.send(ctx.members[0]!, { kind: 'moved' });
    },
    moved(state, _, ctx) {
      state.phase = 'moved';
      ctx.cancelTimer('giveUp');
    },
  },
};

/** A register that replays its first write at 500 ms, and that starts to serve again without its value after a restart. */
const replaying: AnyModel = {
  ...handoff,
  init(_, ctx) {
    const isRestart = ctx.wallClock() > 0;
    if (isRestart) ctx.send(ctx.members[1]!, { kind: 'ask' });
    else ctx.setTimer({ kind: 'replay' }, 500 * MS);
    return { value: null, first: null, phase: isRestart ? 'recovering' : 'serving' };
  },
  on: {
    request(state, request, ctx) {
      if (request.f === 'write') state.value = request.value;
      state.first ??= state.value;
      return ctx.ok(request, state.value);
    },
    replay(state, _, ctx) {
      ctx.send(ctx.members[0]!, { kind: 'apply', value: state.first });
    },
    apply(state, { value }) {
      state.value = value ?? state.value;
    },
    ask(_, __, ctx) {
      ctx.send(ctx.members[0]!, { kind: 'resume' });
    },
    resume(state) {
      state.phase = 'serving';
    },
  },
};

const write = (at: string, value: number) => `{ at: ${at}, f: write, key: 0, value: ${value}, to: db/1 }`;
const read = (node: string) => `{ at: 800ms, f: read, key: 0, to: ${node} }`;

const stepTexts = async (...args: Parameters<typeof chainOf>) =>
  (await chainOf(...args)).map(({ text }) => text);

async function chainOf(model: AnyModel, schedule: readonly string[], fault = '') {
  const models = new Map([['own', model]]);
  const text = `duration: 1s
nodes: { db: { model: own, count: 3, disk: { sync: 20ms } } }
network: { latency: 1ms }
clients: { app: { target: db, schedule: [ ${schedule.join(', ')} ] } }
faults: [ ${fault} ]
expect: [ linearizable(app) ]`;
  const file = parsed(text, {}, models);
  if (!file.ok) throw new Error(JSON.stringify(file.problems));
  const { chain } = await explainedRun({ scenario: file.scenario, models });
  return chain;
}

test('a timer that lets a node accept the lost write is listed', async () => {
  const texts = await stepTexts(
    handoff,
    [write('400ms', 8), read('db/2')],
    '{ at: 50ms, for: 450ms, hold-next: db/2, message: copy }',
  );
  expect(texts).toContainEqual(expect.stringMatching(/^db\/1 fires timer giveUp.*phase frozen → serving/));
});

test('a report to a third node that precedes the sync is listed', async () => {
  const texts = await stepTexts(
    handoff,
    [write('50ms', 8), read('db/2')],
    '{ at: 110ms, for: 10ms, crash: db/2, disk: lose }',
  );
  expect(texts).toContainEqual(expect.stringContaining('sends ready to db/3 (before value is synced)'));
});

test('the step that brings back an older value is listed', async () => {
  const texts = await stepTexts(replaying, [write('100ms', 8), write('200ms', 9), read('db/1')]);
  expect(texts).toContainEqual(expect.stringContaining('value 9 → 8'));
});

test('the step in which a restarted node resumes its role is listed', async () => {
  const texts = await stepTexts(
    replaying,
    [write('100ms', 8), read('db/1')],
    '{ at: 300ms, for: 10ms, crash: db/1 }',
  );
  expect(texts).toContainEqual(
    expect.stringContaining('receives resume from db/2: phase recovering → serving'),
  );
});

test('the first step that a passing run lacks is marked, and the first with another outcome', async () => {
  const chain = await chainOf(
    handoff,
    [write('400ms', 8), read('db/2')],
    '{ at: 50ms, for: 450ms, hold-next: db/2, message: copy }',
  );
  expect(chain.filter(({ difference }) => difference)).toMatchObject([
    { event: 'db/1 fires timer giveUp', difference: expect.stringContaining('does not occur') },
    { effect: 'value null → 8', difference: expect.stringContaining('fail: frozen') },
  ]);
});

test('control: a fault without which the run fails too marks nothing', async () => {
  const chain = await chainOf(
    replaying,
    [write('100ms', 8), write('200ms', 9), read('db/1')],
    '{ at: 300ms, for: 10ms, crash: db/3 }',
  );
  expect(chain).not.toEqual([]);
  expect(chain.filter(({ difference }) => difference)).toEqual([]);
});

test('equal replies to different operations are not folded', async () => {
  const reads = ['150ms', '160ms'].map((at) => read('db/1').replace('800ms', at));
  const texts = await stepTexts(replaying, [write('100ms', 8), ...reads, write('200ms', 9), read('db/1')]);
  expect(texts.filter((text) => text.endsWith('read key 0 returns 8'))).toHaveLength(3);
});
