/** The same scenario with a stock that reaches its limit sooner: a faster leak, or a smaller allowance. */

import { MILLISECOND } from '../../kernel/time.js';
import { durationNotation } from '../../language/quantity-format.js';
import { allowsBursts, type BurstAllowance } from '../../model/extensions.js';
import { withValueAt } from '../../scenario/defaults/apply.js';
import { modelOf } from '../../scenario/model-of.js';
import { visible } from '../../scenario/read/params.js';
import type { NodeGroup, Scenario } from '../../scenario/scenario.js';
import type { Override } from '../../scenario/settings.js';
import { type Leak, printLeak } from '../../sim/pods/memory-use.js';
import { type PlannedScenario, type RunPlan, withPlan } from './run-plan.js';

/** The resource of a leak. */
export const MEMORY = 'memory';

export function allowanceOf(scenario: Scenario, name: string): BurstAllowance | undefined {
  const group = scenario.nodes.find((each) => each.name === name);
  return group && allowsBursts.of(modelOf(scenario, group))?.(visible(group.params));
}

/** The name under which a run records the use of an allowance. */
export const resourceOf = ({ meter, isCapacity }: BurstAllowance): string =>
  isCapacity ? meter : `${meter} burst`;

/** Returns the scenario that the parser would give for the {@link hastenedSettings}. */
export function withHastened(scenario: PlannedScenario, hastened: RunPlan['hastened']): PlannedScenario {
  if (hastened === undefined) return scenario;
  const { group, resource, factor } = hastened;
  // A remedy may have changed the kind of the allowance, or removed it.
  const allowance = allowanceOf(scenario, group);
  const change = (own: NodeGroup) =>
    resource === MEMORY
      ? withFasterLeaks(own, factor)
      : allowance
        ? withSmaller(own, allowance, factor)
        : own;
  const nodes = scenario.nodes.map((each) => (each.name === group ? change(each) : each));
  return withPlan({ ...scenario, nodes }, { hastened });
}

/** The settings with which the file gives this variant. */
export function hastenedSettings(variant: PlannedScenario): Override[] {
  if (variant.plan?.hastened === undefined) return [];
  const { group, resource } = variant.plan.hastened;
  const allowance = allowanceOf(variant, group);
  if (allowance && resource !== MEMORY) {
    const { path, size, window } = allowance;
    const param = (name: string, value: string) => ({ path: `nodes.${group}.params.${name}`, value });
    return [
      param(path, String(size)),
      ...(window ? [param(window.path, durationNotation(window.length))] : []),
    ];
  }
  const { runtime, versions = [] } = variant.nodes.find(({ name }) => name === group)!;
  const setting = (path: string, leak: Leak | undefined) =>
    leak ? [{ path: `nodes.${group}.${path}.leak`, value: printLeak(leak) }] : [];
  return [
    ...setting('runtime.memory', runtime?.memory?.leak),
    ...versions.flatMap(({ name, defects }) => setting(`versions.${name}`, defects.leak)),
  ];
}

/** A window shrinks with the size, so that the sustained rate stays the same. */
function withSmaller(group: NodeGroup, { path, size, window }: BurstAllowance, factor: number): NodeGroup {
  const smaller = Math.ceil(size / factor);
  const own = withParam(group, path, smaller);
  if (window === undefined) return own;
  return withParam(
    own,
    window.path,
    Math.ceil((window.length * (smaller / size)) / MILLISECOND) * MILLISECOND,
  );
}

function withParam(group: NodeGroup, path: string, value: number): NodeGroup {
  const [param, ...fields] = path.split('.') as [string, ...string[]];
  const paths = fields.length === 0 ? [[]] : ['written', 'value'].map((form) => [form, ...fields]);
  return paths.reduce((own, each) => withValueAt(own, ['params', param, ...each], value) as NodeGroup, group);
}

function withFasterLeaks(group: NodeGroup, factor: number): NodeGroup {
  const faster = (leak: Leak | undefined) => leak && { ...leak, bytes: Math.round(leak.bytes * factor) };
  const { runtime, versions } = group;
  const own = runtime?.memory?.leak;
  return {
    ...(own ? (withValueAt(group, ['runtime', 'memory', 'leak'], faster(own)) as NodeGroup) : group),
    ...(versions && {
      versions: versions.map(
        (each) => withValueAt(each, ['defects', 'leak'], faster(each.defects.leak)) as typeof each,
      ),
    }),
  };
}
