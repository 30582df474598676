/** Prints a derived scenario as a file for another folder, such as that of a result. */

import type { AnyModel } from '../../model/model.js';
import type { ParamSpec } from '../../model/params.js';
import { printScenario } from '../../scenario/print.js';
import { defaultSettings, visible } from '../../scenario/read/params.js';
import type { NodeGroup, Scenario } from '../../scenario/scenario.js';
import type { Models } from '../../scenario/source.js';
import { isMovable } from '../../scenario/timing.js';
import { changedParams } from './candidates/measure.js';

/** The file reproduces one run, so its times are pinned. `modelPath` makes the path of a module of the user relative to the new file. */
export function printElsewhere(
  scenario: Scenario,
  models: Models,
  modelPath: (path: string) => string,
): string {
  const nodes = scenario.nodes.map((group) => ({
    ...group,
    model: modelPath(group.model),
    params: statedParams(group, models),
  }));
  const known = new Map<string, AnyModel>(models);
  for (const { model } of scenario.nodes) known.set(modelPath(model), models.get(model)!);
  const clients = scenario.clients.map((group) => ({
    ...group,
    object: modelPath(group.object),
    ...(group.driver && { driver: modelPath(group.driver) }),
  }));
  const faults = scenario.faults.map((fault) =>
    isMovable(fault) ? { ...fault, isPinned: true as const } : fault,
  );
  const timing = {
    open: [],
    isContinued: false,
    effort: 1,
    scaleDown: Infinity,
    timers: [],
    plans: [],
    ending: [],
  };
  return printScenario(
    { ...scenario, nodes, clients, faults, timing, plugins: scenario.plugins.map(modelPath) },
    known,
  );
}

/** Omits parameters that have their default values, unless a preset, a derived default or a former default would replace them. */
function statedParams(group: NodeGroup, models: Models): NodeGroup['params'] {
  const model = models.get(group.model)!;
  const names = changedParams(group, defaultSettings(model));
  const preset = model.like?.[String(group.params.like)] ?? {};
  const isDerived = (spec: ParamSpec) =>
    spec.kind === 'duration' ? spec.derive?.(visible(group.params)) !== undefined : 'derive' in spec;
  const hasChanged = (name: string) => model.params[name].former !== undefined;
  const isKept = (name: string) =>
    names.includes(name) || name in preset || hasChanged(name) || isDerived(model.params[name]);
  return Object.fromEntries(Object.entries(group.params).filter(([name]) => isKept(name)));
}
