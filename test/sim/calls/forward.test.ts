/** Requests that a process forwards. The process ends before the response is sent. */
import { expect, test } from 'vitest';
import type { Message, Request } from '../../../src/model/index.js';
import { addListeners, at, type Ctx, createWorld, MS, modelOf } from '../../support/world.js';

/** A client calls a service, which calls one store and then forwards the request to another that takes 20 ms. */
function forwardingSystem() {
  const world = createWorld();
  const service = modelOf({
    *request(_state: unknown, request: Request, ctx: Ctx) {
      yield* ctx.call(2, { f: 'read' });
      ctx.forward(request, 3, { cancel: 'on-answer' });
    },
  });
  const quick = modelOf({
    request: (_state: unknown, request: Request, ctx: Ctx) => ctx.ok(request, 'quick', 7),
  });
  const slow = modelOf(
    {
      *request(_state: unknown, request: Request, ctx: Ctx) {
        yield* ctx.work('cpu', 20 * MS);
        ctx.count('served');
        ctx.ok(request, 'slow');
      },
    },
    { resources: () => ({ cpu: { servers: 1, queueLimit: 9 } }) },
  );
  const arrivals = addListeners(world, 1, 'client');
  for (const [name, model] of Object.entries({ service, quick, slow }))
    world.addGroup({ name, count: 1, model, params: () => ({}) });
  const send = (instant: number, message: object) =>
    at(world, instant, () => world.send(0, 1, message as Message));
  const fields = { f: 'read', session: 1, sequence: 1, operationSeed: 1, revocable: 'on-answer' };
  send(0, { kind: 'request', from: 0, id: 1000, ...fields });
  return { world, arrivals, send };
}

test('the response carries the tokens of earlier calls', () => {
  const { world, arrivals } = forwardingSystem();
  world.run(100 * MS, 1000);
  expect(arrivals.map(({ message }) => message)).toMatchObject([{ value: 'slow', tokens: { quick: 7 } }]);
});

test('a forwarded request can still be cancelled', () => {
  const { world, arrivals, send } = forwardingSystem();
  send(10 * MS, { kind: 'cancel', id: 1000 });
  world.run(100 * MS, 1000);
  expect(arrivals).toEqual([]);
  expect(world.nodes[3]!.counters.size).toBe(0);
});
