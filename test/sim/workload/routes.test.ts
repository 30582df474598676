/** Clients that route by key, using the layout that they have cached and newer layouts from redirects. */
import { expect, test } from 'vitest';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { type AnyModel, defineModel, type Router } from '../../../src/model/index.js';
import { clientGroup, MS, nodeGroup, retrying, scenario } from '../../support/scenario.js';

const SERVERS = 4;
const MOVES_AT = 500 * MS;

interface ReceivedRequest {
  readonly at: number;
  readonly key: number;
  readonly server: number;
}

/** Routes a key to node (key + generation) modulo the number of nodes. */
const router = (generation: number): Router => ({
  nodeFor: ({ key }) => (Number(key) + generation) % SERVERS,
  learn: (routing) => (Number(routing) > generation ? router(Number(routing)) : router(generation)),
});

interface Setting {
  readonly routing: boolean;
  /** The node that never responds. */
  readonly silentNode?: number;
}

/** Shifts every key to the next node after half a second. A node redirects requests for keys that it does not own. */
function movingStore(received: ReceivedRequest[], { routing, silentNode }: Setting): AnyModel {
  return defineModel({
    name: 'test/moving',
    about: 'Owns a share of the keys.',
    source: 'none',
    leavesOut: 'everything',
    params: {},
    router: () => router(0),
    init: () => ({}),
    on: {
      request(_, request, ctx) {
        const now = ctx.monotonicClock();
        const generation = now < MOVES_AT ? 0 : 1;
        const owner = router(generation).nodeFor(request);
        received.push({ at: now, key: Number(request.key), server: ctx.self });
        if (ctx.self === silentNode) return;
        if (owner === ctx.self) ctx.ok(request, null);
        else if (routing) ctx.redirect(request, owner, generation);
        else ctx.redirect(request, owner);
      },
    },
  }) as AnyModel;
}

function runWith(setting: Setting) {
  const received: ReceivedRequest[] = [];
  const model = movingStore(received, setting);
  const client = clientGroup({
    name: 'app',
    target: 'db',
    count: 1,
    balance: { kind: 'by-key' },
    arrivals: { kind: 'constant', rate: 100 },
    keys: { kind: 'uniform', count: 40 },
    ...retrying(20 * MS, 50 * MS),
  });
  const nodes = [nodeGroup({ name: 'db', model: model.name, count: SERVERS })];
  const run = scenario({ duration: 1000 * MS, nodes, clients: [client] });
  const { record } = simulate(run, new Map([[model.name, model]]), { seed: '1', freeze: true });
  return { received, operations: record.clients[0]!.operations };
}

/** The number of requests that reached a server that did not own the key. */
const misrouted = (received: readonly ReceivedRequest[]): number =>
  received.filter(({ at, key, server }) => router(at < MOVES_AT ? 0 : 1).nodeFor({ f: '', key }) !== server)
    .length;

test('requests go to the owner of the key, and one redirect updates the whole layout', () => {
  const { received, operations } = runWith({ routing: true });
  expect(operations.filter(({ outcome }) => outcome === 'ok').length).toBeGreaterThan(95);
  expect(new Set(received.map(({ server }) => server)).size).toBe(SERVERS);
  expect(misrouted(received)).toBe(1);
});

test('without layout updates, each request after the move goes to the wrong node first', () => {
  const { received } = runWith({ routing: false });
  expect(misrouted(received)).toBe(received.filter(({ at }) => at >= MOVES_AT).length / 2);
  expect(misrouted(received)).toBeGreaterThan(40);
});

test('a node that does not respond is skipped, and tried again for the next request', () => {
  const { received } = runWith({ routing: true, silentNode: 1 });
  const ownedBySilent = received.filter(
    ({ at, key }) => at < MOVES_AT && router(0).nodeFor({ f: '', key }) === 1,
  );
  const firstAttempts = ownedBySilent.filter(({ server }) => server === 1);
  expect(firstAttempts.length).toBeGreaterThan(5);
  expect(ownedBySilent.filter(({ server }) => server === 2).length).toBeGreaterThan(5);
  expect(received.filter(({ at, server }) => at < MOVES_AT && server === 1)).toEqual(firstAttempts);
});
