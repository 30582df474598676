/** The timeline reports backlogs and the busiest resource for any model that records them with `ctx.meter`. */
import { expect, test } from 'vitest';
import { simulateAndFollow } from '../../../src/experiment/run/follow.js';
import { parseScenario } from '../../../src/host/builtin.js';
import { defineModel, nodes } from '../../../src/model/index.js';
import { models as builtin } from '../../support/small-scenario.js';
import { followed, service, users } from './followed.js';

/** Responds immediately, then forwards each request to `b`, one at a time, retrying until it succeeds. */
const spool = defineModel({
  name: 'test/spool',
  about: 'A queue in front of another group.',
  source: 'this test',
  leavesOut: 'durability',
  params: { next: nodes('the consumers') },
  init: () => ({ waiting: 0, isSending: false }),
  on: {
    *request(state, request, ctx) {
      const queue = ctx.meter({ name: 'spool' });
      const sender = ctx.meter({ name: 'sender', capacity: 1 });
      queue.offered();
      queue.queued(++state.waiting);
      ctx.ok(request, null);
      if (state.isSending) return;
      state.isSending = true;
      sender.inUse(1);
      while (state.waiting > 0) {
        const { ok } = yield* ctx.call(ctx.params.next, { f: 'read' });
        if (!ok) continue;
        queue.completed();
        queue.queued(--state.waiting);
      }
      state.isSending = false;
      sender.inUse(0);
    },
  },
});

/** Runs ten requests a second for 30 s, and returns the timeline. A network message takes 1 ms. */
function timelineOf(work: string, faults: object[] = []) {
  const models = new Map([...builtin, [spool.name, spool]]);
  const file = {
    duration: '30s',
    network: { latency: '1ms' },
    nodes: {
      a: { model: spool.name, params: { next: 'b' } },
      b: service([`wait ${work}`], {}, { threads: 1 }),
    },
    clients: { users: users() },
    faults,
  };
  const parsed = parseScenario(JSON.stringify(file), { file: 'a.yaml', models });
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.problems));
  const { timeline } = simulateAndFollow(parsed.scenario, models, { seed: '1' }, 'system').system!;
  return { timeline, backlogs: timeline.filter(({ kind }) => kind === 'backlog') };
}

const PAUSE = [{ at: '5s', for: '5s', pause: 'b' }];

test('the system has not recovered if a backlog remains after the fault', () => {
  const { timeline, backlogs } = timelineOf('98ms', PAUSE);
  expect(backlogs.map(({ at, resource, until_s }) => [at, resource, until_s])).toEqual([
    ['a', 'spool', undefined],
  ]);
  expect(timeline.at(-1)!.kind).toBe('not recovered');
});

test('a backlog that began before the fault is not blamed on the fault', () => {
  const late = [{ at: '20s', for: '2s', pause: 'b' }];
  const before = timelineOf('200ms', late);
  expect(before.backlogs[0]!.time_s).toBeLessThan(20);
  expect(before.timeline.at(-1)!.text).toMatch(/at a began before/);
  expect(timelineOf('98ms', PAUSE).timeline.at(-1)!.text).toContain('has not recovered');
});

test('the system recovers when the backlog has drained', () => {
  // 50 requests wait at 10 s, and 10 fewer each second: 10 are left at 14 s, and none at 15 s.
  const { timeline, backlogs } = timelineOf('48ms', PAUSE);
  expect(Math.abs(backlogs[0]!.until_s! - 14)).toBeLessThanOrEqual(1);
  expect(Math.abs(timeline.find(({ kind }) => kind === 'recovered')!.time_s - 15)).toBeLessThanOrEqual(1);
});

test('a backlog has the rates at which it grew, which cancel out over the whole run', () => {
  const { backlogs } = timelineOf('48ms', PAUSE);
  expect(backlogs[0]!.text).toMatch(/Until 10 s.* arrive .*10\.0\/s .*complete at 0(\.\d+)?\/s/);
});

test('an overloaded consumer is shown with the rate that is offered to the queue in front of it', () => {
  const { backlogs } = timelineOf('198ms');
  expect(backlogs).toMatchObject([{ at: 'a', resource: 'spool' }]);
  expect(backlogs[0]!.text).toMatch(/arrive .*(9\.9\d|10\.0)\/s .*complete at [45]\.\d+\/s/);
});

test('a queue that keeps up has no backlog', () => {
  expect(timelineOf('18ms').timeline).toEqual([]);
});

test.each([
  [1000, 0],
  [10, 1],
])('requests that wait for a batch of %i are a backlog only if they exceed it', (size, count) => {
  const steps = [{ [`batch(size=${size}, wait=4s)`]: ['wait 1s'] }];
  const { timeline } = followed(
    { a: service(steps) },
    { arrivals: 'profile(0s 1/s, 5s 1/s, 5s 40/s, 12s 40/s, 12s 1/s)', timeout: '1min' },
    { duration: '20s' },
  );
  expect(timeline.filter(({ kind, text }) => kind === 'backlog' && text.includes('batcher'))).toHaveLength(
    count,
  );
});
