/**
 * Shrinks nodes: fewer nodes, perfect clocks, default parameters. Candidates that are not smaller by `measure.ts` are
 * discarded later.
 */

import { formatCount } from '../../../analysis/format.js';
import type { AnyModel } from '../../../model/model.js';
import { defaultSettings, fittedValues, settingProblems } from '../../../scenario/read/params.js';
import type { NodeGroup, Scenario } from '../../../scenario/scenario.js';
import { CORES } from '../../../sim/pods/resources.js';
import { changedParams } from './measure.js';
import { hasNamedNodes, isSound, withNodes, withoutGroups } from './parts.js';
import { numbersNamed, renumbered } from './refer.js';
import type { ShrinkCandidate } from './step.js';

type Models = ReadonlyMap<string, AnyModel>;

export function* fewerNodes(scenario: Scenario, models: Models): Iterable<ShrinkCandidate> {
  for (const { name } of scenario.nodes) {
    const rest = withoutGroups(scenario, name);
    if (rest !== undefined && isSound(rest, models)) yield { scenario: rest, what: `without ${name}` };
  }
  for (const group of scenario.nodes) {
    const { name, count } = group;
    const addressed = scenario.clients.flatMap(({ target, schedule = [] }) =>
      target === name ? schedule : [],
    );
    for (const fewer of new Set([1, 2, 3, Math.ceil(count / 2), count - 1])) {
      const named = fewer >= 1 && fewer < count ? inPlaceOf(numbersNamed(scenario, name), fewer) : undefined;
      if (named === undefined || addressed.some(({ to }) => Math.max(...to) > fewer)) continue;
      const renamed = renumbered(scenario, name, named);
      const what = `${name}: ${formatCount(fewer, 'node')}, not ${count}`;
      const smaller = fitted(withNodes(renamed, { ...group, count: fewer }, models), models);
      if (isSound(smaller, models)) yield { scenario: smaller, what };
    }
  }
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

const ZERO = { kind: 'constant', value: 0 } as const;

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
  const { clock, params } = group;
  yield [{ ...group, clock: { offset: ZERO, drift: ZERO } }, 'perfect clocks'];
  yield [{ ...group, clock: { ...clock, offset: ZERO } }, 'no clock offset'];
  yield [{ ...group, clock: { ...clock, drift: ZERO } }, 'no clock drift'];
  if (model === undefined) return;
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
