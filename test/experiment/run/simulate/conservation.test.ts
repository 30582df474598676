/** The conservation audit passes under faults, and fails if an operation, call or message is unaccounted for. */
import { afterEach, expect, test, vi } from 'vitest';
import { OperationRecorder } from '../../../../src/analysis/record/operations.js';
import { simulate } from '../../../../src/experiment/run/simulate.js';
import { Kernel } from '../../../../src/kernel/kernel.js';
import { Calls } from '../../../../src/sim/calls/calls.js';
import { parsed } from '../../../support/evaluated.js';
import { models, type Settings } from '../../../support/small-scenario.js';

const SYSTEM = `duration: 3s
network: { latency: exponential(5ms), loss: 2%, duplicate: 2% }
nodes:
  api:
    model: service
    count: 2
    params: { operations: [ call db.read, call jobs.job ] }
    calls: { db: { timeout: 100ms, attempts: 3, backoff: constant(50ms) } }
  db: { model: service, count: 2, params: { threads: 1, operations: [ compute 30ms ] } }
  jobs: { model: messaging/queue, params: { consumers: worker, ttl: 200ms } }
  worker: { model: service, params: { threads: 1, operations: [ compute 100ms ] } }
clients:
  app: { target: api, arrivals: poisson(50/s), operations: { job: 100% }, history: false, timeout: 500ms }
faults:
  - { at: 1s, for: 300ms, crash: api/1 }
  - { at: 2s, for: 300ms, crash: jobs }`;

function problems(settings: Settings = {}, all = models): readonly string[] {
  const read = parsed(SYSTEM, settings, all);
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  const { violations, stopped } = simulate(read.scenario, all, { seed: '1' }).record;
  expect(stopped).toBeUndefined();
  return violations.map(({ rule, explanation }) => `${rule}: ${explanation}`);
}

const unbalanced = (of: string) => expect.stringMatching(`^conservation-audit: \\d+ ${of} entered`);

afterEach(() => vi.restoreAllMocks());

test('all work is accounted for under loss, duplication, crashes and overload', () => {
  expect(problems()).toEqual([]);
});

test('an operation whose end is not recorded fails the audit', () => {
  vi.spyOn(OperationRecorder.prototype, 'end').mockImplementationOnce(() => {});
  expect(problems()).toEqual([unbalanced('operations of app')]);
});

test('a call that is never sent fails the audit', () => {
  vi.spyOn(Calls.prototype, 'send').mockImplementationOnce(() => {});
  expect(problems()).toEqual([unbalanced('calls')]);
});

test('a message that the network drops without counting it fails the audit', () => {
  const { post } = Kernel.prototype;
  let replies = 0;
  vi.spyOn(Kernel.prototype, 'post').mockImplementation(function (this: Kernel, ...event) {
    if ((event[4] as { kind?: string } | undefined)?.kind !== 'reply' || ++replies !== 10)
      post.apply(this, event);
  });
  expect(problems()).toEqual([unbalanced('network messages')]);
});

test('a message that a broker drops without counting it fails the audit', () => {
  const queue = models.get('messaging/queue')!;
  const forgetful: typeof queue = {
    ...queue,
    after(state, ctx) {
      const { items } = state.queue.subscriptions[0];
      for (const [position, { status }] of items) if (status === 'held') items.delete(position);
      queue.after!(state, ctx);
    },
  };
  expect(problems({ faults: '[]' }, new Map(models).set(queue.name, forgetful))).toEqual([
    unbalanced('messages of subscription 1'),
  ]);
});
