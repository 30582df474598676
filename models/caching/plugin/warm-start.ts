/**
 * Starts caches in their steady state, without simulating the time that they take to fill.
 *
 * Pilot runs find out how the operations use each cache (`usage.ts`). With the popularity of the keys, that gives the
 * load on each key (`steady.ts`). When a run first uses a key, the key's history is sampled from that load (`key.ts`).
 */

import type { InitialState, Pilot, Preparer, Scenario } from '../../../src/plugin.js';
import { isOwnKeys, sumOf } from '../../../src/plugin-private.js';
import type { Start } from '../start.js';
import { obstacleOf, startOf } from './warm-start/facts.js';
import { activeClients, type Flow, flowsOf, operationsFor } from './warm-start/load.js';
import { pastOf } from './warm-start/past.js';
import { cachesOf, plainVariant } from './warm-start/pilots.js';
import { type SteadyStates, steadyStates } from './warm-start/steady.js';
import { type Usage, usagesOf } from './warm-start/usage.js';

/** The rate of closed-loop clients depends on the hit ratio, so it is measured in this many rounds of pilot runs. */
const ROUNDS = 3;
const OPERATIONS_PER_ROUND = 10_000;

export const warmStart: Preparer = (scenario, pilot) => {
  const wanted = cachesOf(scenario).filter(({ params }) => params.start === 'warm');
  if (wanted.length === 0) return undefined;
  const possible = wanted.filter((group) => obstacleOf(group) === undefined);
  let flows = possible.length === 0 ? [] : flowsOf(scenario);
  const usages = flows.length === 0 ? [] : usagesOf(scenario, pilot, flows);
  let states = steadyStates(usages, flows);
  // Clients with private keys do not affect the entries of other keys.
  const isClosed =
    usages.length > 0 &&
    flows.some(({ clients }) => clients.arrivals.kind === 'closed' && !isOwnKeys(clients.keys));
  for (let round = 0; isClosed && round < ROUNDS; round++) {
    flows = withMeasuredRates(scenario, pilot, flows, initialOf(usages, states));
    states = steadyStates(usages, flows);
  }
  const warm = usages.filter(({ group }) => possible.includes(group));
  const starts = wanted.map((group) => startOf(scenario, group, warm, flows, states));
  return { initial: initialOf(warm, states), facts: new Map(), starts };
};

const initialOf =
  (usages: readonly Usage[], states: SteadyStates): InitialState =>
  (name, node, seed): Start | undefined => {
    const usage = usages.find(({ group }) => group.name === name);
    return usage && ((behaviour) => pastOf(usage, states, node, seed, behaviour));
  };

/** Replaces the rates of closed-loop clients with their throughput in a pilot run with warm caches. */
function withMeasuredRates(
  scenario: Scenario,
  pilot: Pilot,
  flows: readonly Flow[],
  initial: InitialState,
): readonly Flow[] {
  const from = Math.max(...flows.map(({ clients }) => clients.from));
  const span = Math.min(
    Math.min(OPERATIONS_PER_ROUND, operationsFor(flows)) / sumOf(flows, ({ rate }) => rate),
    scenario.duration,
  );
  const clients = activeClients(scenario).map((group) => ({
    ...group,
    from,
    until: Infinity,
    maxOperations: 2 * OPERATIONS_PER_ROUND,
  }));
  const variant = plainVariant(scenario, clients, Math.ceil(from + span));
  const record = pilot(variant, 'warm start', initial);
  return flows.map((flow) => {
    const { arrivals, name, count } = flow.clients;
    const { operations } = record.clients.find((each) => each.name === name)!;
    // All clients begin at about the same time, so the first operation of each is not counted.
    const steady = operations.slice(count).filter(({ invokedAt }) => invokedAt <= variant.duration);
    if (arrivals.kind !== 'closed' || steady.length < 2) return flow;
    const time = steady.at(-1)!.invokedAt - steady[0]!.invokedAt;
    return time > 0 ? { ...flow, rate: (flow.weight * (steady.length - 1)) / time } : flow;
  });
}
