/** Hunts generate and shrink valid scenarios for systems with pools and with sessions. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { DESIGN_PASSES, PASSES } from '../../../src/experiment/hunt/candidates.js';
import { runCase } from '../../../src/experiment/hunt/case.js';
import { canBeScheduled } from '../../../src/experiment/hunt/explicit/record-clients.js';
import { generateScenario } from '../../../src/experiment/hunt/generate.js';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { sumOf } from '../../../src/kernel/collect.js';
import { SECOND } from '../../../src/kernel/time.js';
import { printScenario } from '../../../src/scenario/print.js';
import { huntingOf } from '../../../src/scenario/read/hunt.js';
import type { Scenario } from '../../../src/scenario/scenario.js';
import { isListener } from '../../../src/sim/workload/client-group.js';
import type { World } from '../../../src/sim/world/world.js';
import { read } from '../../campaigns/agreement/cases.js';
import { ofSessions, serverConnections } from '../../scenario/arbitrary-policy.js';
import { CHAT, POOLS } from '../../support/connections.js';
import { effort } from '../../support/effort.js';
import { models } from '../../support/small-scenario.js';

const small = { warmUp: '0s', 'clients.users.arrivals': 'poisson(10/s)' };
const chat = read(CHAT, {
  ...small,
  'clients.users.sessions': '20',
  'clients.readers.sessions': '20',
}).scenario;
const pools = read(POOLS, {
  ...small,
  'nodes.api.connections': '{ max: 3, idle: 300ms }',
  'nodes.api.calls.db.connection':
    'postgres(idle=500ms, min=1, maxAge=2s, heartbeat=1s, heartbeatTimeout=1s)',
  'clients.users.connection': 'tls(streams=2, connectTimeout=500ms)',
}).scenario;
const libraries = read(POOLS, {
  ...small,
  'nodes.api.calls.db':
    '{ like: hikari@4, limit: "pool(3, order=random)", connection: "postgres(min=2, maxIdle=1, connectTimeout=1s, validateAfter=100ms)", deadline: 3s }',
  'clients.users.connection': 'tls(streams=1, single=true)',
}).scenario;

const generated = (scenario: Scenario, seed: number) =>
  generateScenario({ variants: [scenario], hunting: huntingOf(scenario) }, models, String(seed));
const readBack = (scenario: Scenario) => read(printScenario(scenario, models), {}).scenario;

test.each([
  ['pools', pools],
  ['background logins and queued streams', libraries],
  ['sessions', chat],
])('random faults and workloads are valid, and break no audit of a system with %s', (_, scenario) => {
  for (let seed = 1; seed <= effort(15, 1000); seed++) {
    const drawn = generated(scenario, seed);
    expect(readBack(drawn).clients).toEqual(drawn.clients);
    expect(runCase(drawn, models).failures, `seed ${seed}`).toEqual([]);
  }
});

test('after random faults, all sessions reconnect, and each holds one slot at each hop', () => {
  for (let seed = 1; seed <= effort(10, 1000); seed++) {
    const drawn = generated(chat, seed);
    const duration = drawn.duration + 120 * SECOND;
    const scenario = {
      ...drawn,
      duration,
      network: chat.network,
      faults: drawn.faults.filter((fault) => fault.duration !== undefined),
      clients: drawn.clients.map((group) => ({ ...group, until: duration })),
    };
    const worlds: World[] = [];
    simulate(scenario, models, { seed: String(seed), steer: (world) => worlds.push(world) });
    const { nodes } = worlds[0]!;
    const held = (name: string) =>
      sumOf(nodes, ({ group, listener }) => (group.name === name ? (listener?.sessions ?? 0) : 0));
    expect([held('lb'), held('gateways')], `seed ${seed}`).toEqual([40, 40]);
  }
});

test('shrinking keeps sessions valid, reduces their number, and gives listeners no operations', () => {
  const candidates = [...PASSES, ...DESIGN_PASSES].flatMap(({ propose }) => [
    ...propose(chat, { models, failedAt: undefined, first: chat }),
  ]);
  // Behind a balancer, only the controls of the shrinker reject the removal of an operation that is sent.
  for (const { scenario, what } of candidates.filter((each) => each.what !== 'gateways: no send')) {
    expect(readBack(scenario).clients, what).toEqual(scenario.clients);
    expect(scenario.clients.filter(({ name }) => name === 'readers').every(isListener), what).toBe(true);
  }
  expect(candidates.map(({ what }) => what)).toContain('readers: 1 session');
  expect([chat, pools].map(({ clients }) => clients.some(canBeScheduled))).toEqual([false, true]);
});

test('any sessions and server connections print and read back', async () => {
  // A drain needs a group that changes size, and an idle timeout needs a caller that keeps connections.
  const { scenario: base } = read(CHAT, {
    'nodes.lb.calls.gateways.connection': 'tcp',
    'nodes.hpa': '{ model: scaling/autoscaler, params: { group: gateways, min: 3, max: 5, target: 60% } }',
  });
  await fc.assert(
    fc.property(ofSessions, serverConnections, (own, connections) => {
      const scenario = {
        ...base,
        nodes: base.nodes.map((group) => (group.name === 'gateways' ? { ...group, connections } : group)),
        clients: base.clients.map((group) => ({ ...group, ...own })),
      } as Scenario;
      const { nodes, clients } = readBack(scenario);
      expect(clients).toEqual(scenario.clients);
      expect(nodes).toEqual(scenario.nodes);
    }),
    { numRuns: 20, seed: 1 },
  );
});
