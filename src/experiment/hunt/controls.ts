/**
 * Rejects shrink candidates that fail for a different reason than the original scenario.
 *
 * For example, if shrinking removes the clients that drain a queue, the delivery check still fails, but only
 * because nothing is read. Such a candidate is recognised because it fails even without faults and concurrency.
 */

import { put } from '../../kernel/collect.js';
import { type Duration, MILLISECOND, SECOND } from '../../kernel/time.js';
import { isSystem } from '../../scenario/called-groups.js';
import { keywordAndDataOf } from '../../scenario/expectations/index.js';
import { stepsOf } from '../../scenario/node-group.js';
import type { Scenario } from '../../scenario/scenario.js';
import { plainClients } from '../../sim/calls/longest.js';
import { measuresOfSteps } from '../../sim/steps/measures.js';
import { type ClientGroup, isListener } from '../../sim/workload/client-group.js';
import { reliable, unreliabilityOf } from '../run/network-conditions.js';
import { hasPrograms } from '../run/simulate/programs.js';
import type { Models } from '../run/simulate.js';
import { reparsed } from './candidates/parts.js';
import { runCase } from './case.js';
import { keyOf } from './shrink.js';

type Control = (scenario: Scenario) => boolean;

/**
 * Returns a function that accepts a failing candidate unless a control run shows that shrinking introduced its failure.
 * The candidate must also be a valid scenario file, if the original is one.
 */
export function controlsOf(first: Scenario, models: Models, signature: string): Control {
  // Most candidates have the same control run, because it replaces what shrinking changes.
  const known = new Map<string, boolean>();
  const passes: Control = (scenario) => {
    const key = keyOf(scenario);
    const run = () => runCase(scenario, models).failures.every((failure) => failure.signature !== signature);
    return known.get(key) ?? put(known, key, run());
  };
  const controls: readonly Control[] = [
    (scenario) => isReadable(scenario, models),
    (scenario) => passes(calmed(scenario)),
  ];
  const isEntangled = isSystem(first) || waitsOf(first).length > 0;
  const hasReferences =
    structuresOf(first).length > 0 ||
    first.nodes.some((group) => measuresOfSteps(stepsOf(group)) !== undefined);
  const wanted = controls.slice(0, isEntangled ? 2 : hasReferences ? 1 : 0);
  let all: readonly Control[] | undefined;
  return (candidate) => {
    all ??= [
      ...wanted.filter((control) => control(first)),
      sizeControl(first, passes),
      ...livenessControls(first, passes),
      (each) => keepsMajorities(first, each),
    ];
    return all.every((control) => control(candidate));
  };
}

/**
 * Accepts fewer nodes in a group only if that adds no failure without faults: the original case with the smaller groups
 * must pass wherever the original passes, with its own clients and with sequential ones.
 */
function sizeControl(first: Scenario, passes: Control): Control {
  const sizesOf = ({ nodes }: Scenario) => keyOf(nodes.map(({ name, count }) => [name, count]));
  const known = new Map([[sizesOf(first), true]]);
  const plain: Scenario = { ...first, faults: [], network: { ...reliable(first.network), links: [] } };
  /** The last candidate with the original groups and no faults. If it fails, that answers for the whole workload too. */
  let faultless: Scenario | undefined;
  return (candidate) => {
    // Only the last stage removes groups, and it has controls of its own.
    if (candidate.nodes.length < first.nodes.length) return true;
    const nodes = first.nodes.map((group, i) => ({
      ...group,
      count: candidate.nodes[i]!.count,
    }));
    const key = sizesOf(candidate);
    const { faults, network } = candidate;
    if (
      key === sizesOf(first) &&
      faults.length + network.links.length + unreliabilityOf(network).length === 0
    )
      faultless = candidate;
    if (known.has(key)) return known.get(key)!;
    const needsFaults = faultless === undefined || passes(faultless);
    // The schedule of a client may address the nodes that are gone.
    const runs = [
      ...(!needsFaults || first.clients.some(({ schedule }) => schedule) ? [] : [plain]),
      calmed(first),
    ];
    return put(
      known,
      key,
      runs.every((run) => passes({ ...run, nodes }) || !passes(run)),
    );
  };
}

/**
 * A liveness condition can be false merely because shrinking has removed the nodes or the requests that it needs. If the
 * original passes without faults, so must a candidate. If the condition does not hold without requests, the clients stay.
 */
function livenessControls(first: Scenario, passes: Control): readonly Control[] {
  if (!first.expect.some(({ kind }) => kind === 'eventually')) return [];
  const needsFaults: Control = (scenario) =>
    passes({ ...scenario, faults: [], network: reliable(scenario.network) });
  const workloadOf = ({ clients, duration }: Scenario) =>
    keyOf(clients.map((group) => ({ ...group, until: group.until < duration ? group.until : 'the end' })));
  const holdsIdle: Control = (scenario) => needsFaults({ ...scenario, clients: [] });
  const keepsWorkload: Control = (candidate) => workloadOf(candidate) === workloadOf(first);
  return [holdsIdle(first) ? holdsIdle : keepsWorkload, ...(needsFaults(first) ? [needsFaults] : [])];
}

/** In a smaller group, the nodes that fail for good may be half or more, which alone prevents progress. */
const keepsMajorities = (first: Scenario, { nodes, faults, expect }: Scenario): boolean =>
  !expect.some(({ kind }) => kind === 'progress') ||
  !faults.some(({ duration, action }) => duration === undefined && LASTING.includes(action.kind)) ||
  nodes.every(({ name, count }) => first.nodes.some((each) => each.name === name && each.count === count));

const LASTING = ['crash', 'pause', 'partition'];

/** Whether the scenario can be written as a valid file without changing the values of its structured parameters. */
export function isReadable(scenario: Scenario, models: Models): boolean {
  const read = reparsed(scenario, models);
  return read.ok && JSON.stringify(structuresOf(read.scenario)) === JSON.stringify(structuresOf(scenario));
}

/** The values of structured parameters. They may depend on other parameters and groups, which shrinking changes. */
const structuresOf = ({ nodes }: Scenario): readonly unknown[] =>
  nodes
    .flatMap(({ params }) => Object.values(params))
    .flatMap((each) =>
      typeof each === 'object' && 'written' in each && each.written !== undefined ? [each.value] : [],
    );

const waitsOf = ({ expect }: Scenario): readonly Duration[] =>
  expect.flatMap((expectation) => {
    const [keyword, spec] = keywordAndDataOf(expectation) ?? [];
    return keyword?.waitsFor?.(spec) ?? [];
  });

const DURATION = 2 * SECOND;
/** The number of operations that a sequential client sends, if responses take no time. Those of programs cost far more. */
const operationsOf = (scenario: Scenario): number => (hasPrograms(scenario) ? 20 : 100);

/**
 * Removes concurrency and message loss: each client group gets one sequential client, and the network loses nothing.
 */
export const calmed = (scenario: Scenario, length: number = DURATION): Scenario => ({
  ...scenario,
  duration: length + Math.max(0, ...waitsOf(scenario)),
  faults: [],
  network: {
    ...scenario.network,
    latency: { kind: 'constant', value: MILLISECOND },
    loss: 0,
    packetLoss: 0,
    duplicate: 0,
    corrupt: 0,
    links: [],
  },
  clients: scenario.clients.map(
    (group): ClientGroup => ({
      ...group,
      ...plainClients(group),
      count: 1,
      from: 0,
      until: length,
      maxOperations: isListener(group) ? 0 : Infinity,
      schedule: undefined,
      // Sessions have no closed loop.
      arrivals: group.sessions
        ? { kind: 'constant', rate: (operationsOf(scenario) * SECOND) / length }
        : { kind: 'closed', think: { kind: 'constant', value: Math.round(length / operationsOf(scenario)) } },
    }),
  ),
});
