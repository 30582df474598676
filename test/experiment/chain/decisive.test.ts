/** Steps that no data connects to the violation, but without which the explanation does not show the bug. */
import { expect, test } from 'vitest';
import type { AnyModel } from '../../../src/model/index.js';
import { parsed } from '../../support/evaluated.js';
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

async function decisiveTexts(writeAt: string, fault: string): Promise<string[]> {
  const models = new Map([['handoff', handoff]]);
  const text = `duration: 1s
nodes: { db: { model: handoff, count: 3, disk: { sync: 20ms } } }
network: { latency: 1ms }
clients:
  app:
    target: db
    schedule:
      - { at: ${writeAt}, f: write, key: 0, value: 8, to: db/1 }
      - { at: 800ms, f: read, key: 0, to: db/2 }
faults: [ ${fault} ]
expect: [ linearizable(app) ]`;
  const read = parsed(text, {}, models);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const { chain } = await explainedRun({ scenario: read.scenario, models });
  return chain.filter(({ isDecisive }) => isDecisive).map((step) => step.text);
}

test('a timer that lets a node accept the lost write is decisive', async () => {
  const texts = await decisiveTexts('400ms', '{ at: 50ms, for: 450ms, hold-next: db/2, message: copy }');
  expect(texts).toContainEqual(expect.stringMatching(/^db\/1 fires timer giveUp.*phase frozen → serving/));
});

test('a report to a third node that precedes the sync is decisive', async () => {
  const texts = await decisiveTexts('50ms', '{ at: 110ms, for: 10ms, crash: db/2, disk: lose }');
  expect(texts).toContainEqual(expect.stringContaining('sends ready to db/3 (before value is synced)'));
  expect(texts.join()).not.toContain('giveUp');
});
