/** Connects the programs and drivers of a scenario to its world. */
import type { Scenario } from '../../../scenario/scenario.js';
import type { Models } from '../../../scenario/source.js';
import type { Journal } from '../../../sim/journal/world.js';
import type { Deployment } from '../../../sim/programs/deployment.js';
import { Programs } from '../../../sim/programs/programs.js';
import type { World } from '../../../sim/world/world.js';

export const hasPrograms = ({ nodes, clients }: Pick<Scenario, 'nodes' | 'clients'>): boolean =>
  nodes.some(({ env }) => env !== undefined) || clients.some(({ driver }) => driver !== undefined);

/** Whether a program uses connections. Nodes on standard streams exchange messages as models do. */
export const hasSocketPrograms = ({ nodes, clients }: Pick<Scenario, 'nodes' | 'clients'>): boolean =>
  hasPrograms({ nodes: nodes.filter(({ protocol }) => protocol === undefined), clients });

/** Returns `undefined` if the scenario has no programs. */
export function programsOf(world: World, scenario: Scenario, models: Models, journal?: Journal) {
  if (!hasPrograms(scenario)) return undefined;
  const deployments = new Map<string, Deployment>();
  const programOf = (path: string) => models.get(path)!.program!;
  for (const { name, model, env, files, protocol, topology } of scenario.nodes)
    if (env !== undefined)
      deployments.set(name, { program: programOf(model), env, files, protocol, topology });
  for (const { name, driver } of scenario.clients)
    if (driver !== undefined) deployments.set(name, { program: programOf(driver), env: {} });
  return new Programs(world, deployments, journal && ((line) => journal.log(line, world)));
}
