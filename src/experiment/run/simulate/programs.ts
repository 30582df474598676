/** Connects the programs and drivers of a scenario to its world. */
import type { Scenario } from '../../../scenario/scenario.js';
import type { Models } from '../../../scenario/source.js';
import type { Journal } from '../../../sim/journal/world.js';
import { type Deployment, Programs } from '../../../sim/programs/programs.js';
import type { World } from '../../../sim/world/world.js';

export const hasPrograms = ({ nodes, clients }: Pick<Scenario, 'nodes' | 'clients'>): boolean =>
  nodes.some(({ env }) => env !== undefined) || clients.some(({ driver }) => driver !== undefined);

/** Returns `undefined` if the scenario has no programs. */
export function programsOf(world: World, scenario: Scenario, models: Models, journal?: Journal) {
  if (!hasPrograms(scenario)) return undefined;
  const deployments = new Map<string, Deployment>();
  const add = (group: string, path: string, env: Deployment['env'], files?: Deployment['files']) =>
    deployments.set(group, { program: models.get(path)!.program!, env, files });
  for (const { name, model, env, files } of scenario.nodes)
    if (env !== undefined) add(name, model, env, files);
  for (const { name, driver } of scenario.clients) if (driver !== undefined) add(name, driver, {});
  return new Programs(world, deployments, journal && ((line) => journal.log(line, world)));
}
