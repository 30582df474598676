/** Raft as a log for another state machine: a list of numbers. */
import { expect, test } from 'vitest';
import { logHandlers, logParams, ReplicatedLog } from '../../../models/kit/replicated-log.js';
import type { Request } from '../../../src/model/index.js';
import { run } from '../../sim/calls/running.js';
import { type Ctx, modelOf } from '../../support/world.js';

type State = { log: ReplicatedLog<number, number[]>; waiting: Map<number, Request> };

test('all replicas hold every acknowledged command in one order, after crashes and snapshots', () => {
  const lists: number[][] = [];
  const list = modelOf(
    {
      ...logHandlers(({ log }: State) => log),
      request({ log, waiting }: State, request: Request, ctx: Ctx) {
        if (log.isLeader) waiting.set(log.propose(request.id), request);
        else ctx.redirect(request, log.leader);
      },
    },
    {
      params: logParams,
      after: ({ log }: State) => log.flush(),
      init(_: unknown, ctx: Ctx): State {
        const waiting = new Map<number, Request>();
        lists[ctx.self] = [];
        const log = new ReplicatedLog<number, number[]>(ctx, ctx.members, {
          apply(command, index) {
            lists[ctx.self]!.push(command);
            if (waiting.has(index)) ctx.ok(waiting.get(index)!, command);
          },
          save: () => [...lists[ctx.self]!],
          restore: (saved) => lists.splice(ctx.self, 1, [...saved]),
          lead() {},
          resign: () => waiting.clear(),
        });
        return { log, waiting };
      },
    },
  );
  const { operations, counters } = run(
    `
duration: 8s
nodes: { db: { model: list, count: 3, params: { snapshotEvery: 10 }, disk: { sync: 1ms } } }
clients: { app: { target: db, arrivals: poisson(50/s), until: 7s, history: true } }
faults:
  - { at: 1s, for: 1s, crash: db/1 }
  - { at: 3s, for: 1s, partition: isolate(db/2) }
  - { at: 5s, for: 100ms, crash: db }`,
    { list },
  );
  const acknowledged = operations.filter(({ outcome }) => outcome === 'ok').map(({ output }) => output);
  expect(acknowledged.length).toBeGreaterThan(200);
  expect(acknowledged.filter((each) => !lists[0]!.includes(each as number))).toEqual([]);
  expect(lists).toEqual([lists[0], lists[0], lists[0]]);
  expect(counters.map(({ name }) => name)).toContain('snapshots-installed');
});
