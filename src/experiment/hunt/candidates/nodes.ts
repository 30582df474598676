/**
 * Shrinks nodes: fewer nodes and default parameters. Candidates that are not smaller by `measure.ts` are
 * discarded later.
 */

import { formatCount } from '../../../analysis/format.js';
import { groupsOf } from '../../../language/selectors/selector.js';
import type { AnyModel } from '../../../model/model.js';
import { tcpServer } from '../../../model/tcp-server.js';
import { reachedFrom } from '../../../scenario/called-groups.js';
import { defaultSettings, fittedValues, settingProblems } from '../../../scenario/read/params.js';
import type { NodeGroup, Scenario } from '../../../scenario/scenario.js';
import type { Fault, FaultAction } from '../../../sim/faults/index.js';
import { CORES } from '../../../sim/pods/resources.js';
import { downMaxOf } from '../generate/cluster.js';
import { changedParams } from './measure.js';
import { hasNamedNodes, isAboutSafety, isSound, withNodes, withoutGroups } from './parts.js';
import { numbersNamed, renumbered, withAction } from './refer.js';
import type { ShrinkCandidate } from './step.js';

type Models = ReadonlyMap<string, AnyModel>;

export function* fewerNodes(scenario: Scenario, models: Models): Iterable<ShrinkCandidate> {
  for (const { name } of scenario.nodes) {
    const withCallees = [...reachedFrom(scenario.nodes, name)];
    for (const gone of withCallees.length > 1 ? [withCallees, [name]] : [[name]]) {
      const rest = withoutGroups(scenario, ...gone);
      if (rest !== undefined && isSound(rest, models))
        yield { scenario: rest, what: `without ${gone.join(', ')}` };
    }
  }
  for (const group of scenario.nodes)
    for (const count of new Set([1, 2, 3, Math.ceil(group.count / 2), group.count - 1])) {
      const candidate = resized(scenario, group, count, models);
      const smaller = candidate && fitted(candidate.scenario, models);
      if (smaller && isSound(smaller, models)) yield { ...candidate, scenario: smaller };
    }
}

/** The smallest group in which a majority survives the loss of a node, and two majorities can differ. */
const MAJORITY_MIN = 3;

/**
 * Reduces larger groups to three nodes. Another size changes every run, so this must be tried before the faults have been
 * fitted to one run.
 *
 * No parameter is adjusted, so a fixed quorum only becomes a larger share of the group. Fewer nodes have less capacity,
 * which could cause any failure other than one of safety.
 */
export function* threeNodes(scenario: Scenario, models: Models): Iterable<ShrinkCandidate> {
  for (const group of isAboutSafety(scenario) ? scenario.nodes : []) {
    const candidate = resized(scenario, group, MAJORITY_MIN, models);
    if (candidate !== undefined && isSound(candidate.scenario, models)) yield candidate;
  }
}

function resized(
  scenario: Scenario,
  group: NodeGroup,
  count: number,
  models: Models,
): ShrinkCandidate | undefined {
  const { name } = group;
  // A smaller group tolerates fewer twins, so it could fail without the bug.
  if (scenario.faults.some(({ action }) => action.kind === 'twin' && groupsOf(action.nodes).has(name)))
    return undefined;
  const addressed = scenario.clients.flatMap(({ target, schedule = [] }) =>
    target === name ? schedule : [],
  );
  const named =
    count >= 1 && count < group.count ? inPlaceOf(numbersNamed(scenario, name), count) : undefined;
  if (named === undefined || addressed.some(({ to }) => Math.max(...to) > count)) return undefined;
  const smaller = withNodes(renumbered(scenario, name, named), { ...group, count }, models);
  const faults = withinDownMax(smaller.faults, { ...group, count }, models);
  const what = `${name}: ${formatCount(count, 'node')}, not ${group.count}`;
  return faults && { scenario: { ...smaller, faults }, what };
}

/** Lowers the `downMax` of crashes to what the smaller group tolerates. Returns `undefined` if it tolerates no crash. */
function withinDownMax(
  faults: readonly Fault[],
  group: NodeGroup,
  models: Models,
): readonly Fault[] | undefined {
  const downMax = downMaxOf(models.get(group.model)?.assumes?.(group.params) ?? {}, group.count);
  const exceeds = ({ action }: Fault) =>
    'downMax' in action && (action.downMax ?? 0) > downMax && groupsOf(action.nodes).has(group.name);
  if (downMax === 0 && faults.some(exceeds)) return undefined;
  return faults.map((fault) =>
    exceeds(fault) ? withAction(fault, { ...fault.action, downMax } as FaultAction) : fault,
  );
}

/** Lowers the replica counts and quorums that the groups can no longer meet. */
function fitted(scenario: Scenario, models: Models): Scenario {
  const nodes = scenario.nodes.map((group) => {
    const model = models.get(group.model);
    const problems = model ? settingProblems(model, group.params, group.name, scenario.nodes) : [];
    return { ...group, params: { ...group.params, ...fittedValues(problems) } };
  });
  return { ...scenario, nodes };
}

/**
 * Maps each referenced node number above `count` to a lower number that the scenario does not refer to. Returns
 * `undefined` if too few lower numbers are free.
 */
function inPlaceOf(named: readonly number[], count: number): ReadonlyMap<number, number> | undefined {
  const high = named.filter((number) => number > count);
  const free = Array.from({ length: count }, (_, i) => i + 1).filter((number) => !named.includes(number));
  return high.length > free.length ? undefined : new Map(high.map((number, i) => [number, free[i]!]));
}

export function* simplerNodes(scenario: Scenario, models: Models): Iterable<ShrinkCandidate> {
  for (const group of scenario.nodes)
    for (const [plainer, what] of simplificationsOf(scenario, group, models.get(group.model))) {
      const simpler = withNodes(scenario, plainer, models);
      if (hasNamedNodes(simpler, models)) yield { scenario: simpler, what: `${group.name}: ${what}` };
    }
}

function* simplificationsOf(
  { nodes }: Scenario,
  group: NodeGroup,
  model: AnyModel | undefined,
): Iterable<readonly [NodeGroup, string]> {
  const { params } = group;
  // The schema of a real server belongs to the programs, and each other schema would need another server.
  if (model === undefined || tcpServer.of(model)?.isReal) return;
  const declared = defaultSettings(model);
  const defaults = { ...declared, ...fittedValues(settingProblems(model, declared, group.name, nodes)) };
  const names = changedParams(group, defaults);
  const sound = (settings: NodeGroup['params']) =>
    settingProblems(model, settings, group.name, nodes).length === 0 &&
    // Time slicing needs a limited number of cores.
    !(group.runtime?.scheduling === 'time-slicing' && settings[CORES] === Infinity);
  if (names.length > 1 && sound(defaults)) yield [{ ...group, params: defaults }, 'default parameters'];
  for (const name of names) {
    const plain = { ...params, [name]: defaults[name]! };
    if (sound(plain)) yield [{ ...group, params: plain }, `${name} reset to its default`];
  }
}
