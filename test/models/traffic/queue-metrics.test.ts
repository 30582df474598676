import { expect, test } from 'vitest';
import { station as exampleStation } from '../../../models/examples/station.js';
import { simulateAndFollow } from '../../../src/experiment/run/span-tracing.js';
import { OWN_QUEUE, type Request } from '../../../src/model/index.js';
import { hopsOf, scenarioWith } from '../../sim/spans/followed.js';
import { parsed, resultOf } from '../../support/queues.js';
import { type Ctx, modelOf } from '../../support/world.js';

test('requests that wait for a server count as the queue of the balancer', () => {
  // In M/M/1 at half load, the mean queue length is 0.5.
  const text = `
duration: 20s
network: { latency: 0ms }
nodes:
  lb: { model: traffic/load-balancer, params: { upstream: api, maxConnections: 1 } }
  api: { model: queueing/station, params: { service: exponential(1ms) } }
clients: { users: { target: lb, arrivals: poisson(500/s), history: false } }
expect: [ queue(lb) < 0.4, queue(lb) < 0.6 ]`;
  expect(resultOf(parsed(text), 4).expectations.map(({ verdict }) => verdict)).toEqual(['fail', 'pass']);
});

test.each([
  ['backlog', OWN_QUEUE, 'backlog at a'],
  ['queue', { servers: Infinity, queueLimit: 0 }, 'work at a'],
])(
  'the declaration of the resource %s decides whether its jobs wait, not its name',
  (name, resource, hop) => {
    const holding = modelOf(
      {
        *request(_: unknown, request: Request, ctx: Ctx) {
          yield* ctx.work(name, 5e6);
          ctx.ok(request, null);
        },
      },
      { params: exampleStation.params, resources: () => ({ [name]: resource }) },
    );
    const scenario = scenarioWith({ a: { model: 'examples/station' } });
    const { traced } = simulateAndFollow(
      scenario,
      new Map([['examples/station', holding]]),
      { seed: '1' },
      'spans',
    );
    expect(hopsOf(traced!)).toMatchObject({ [hop]: 5 });
  },
);
