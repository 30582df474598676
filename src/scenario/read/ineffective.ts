/** Reports the settings whose lack of effect shows only in the scenario as a whole. */

import type { Node } from '../../language/document.js';
import { isNull } from '../../language/section.js';
import type { ParamsSpec } from '../../model/params.js';
import type { ScenarioContext } from '../context.js';
import { modelOf } from '../model-of.js';
import { unreceivedOperations } from '../received.js';
import type { Scenario } from '../scenario.js';
import { nodeIn } from '../settings.js';
import { reportNoEffect } from './no-effect.js';

export function reportIneffective(context: ScenarioContext, root: Node, scenario: Scenario): void {
  const checks = [unreceivedOperations, ...scenario.families.flatMap(({ ineffective }) => ineffective)];
  for (const { paths, needs, hint, causes } of checks.flatMap((check) => check(scenario))) {
    const path = paths.find((each) => [nodeIn(root, each)].some((node) => node && !isNull(node)));
    if (path === undefined) continue;
    const routing = context.varied.filter((each) => changesRouting(each, scenario));
    reportNoEffect(context, nodeIn(root, path), path, { needs, hint, causes: [...causes, ...routing] });
  }
}

const ROUTING_KEYS: readonly string[] = ['target', 'operations', 'schedule', 'model', 'versions'];
const ROUTING_PARAMS: readonly string[] = ['steps', 'nodes', 'routes', 'names'];

/** Whether a change at this path can change which operations reach which groups. A change of a rate or a size cannot. */
function changesRouting(path: string, scenario: Scenario): boolean {
  const [section, name, key, param] = path.split('.');
  if (section !== 'nodes' && section !== 'clients') return section === 'operations';
  if (key !== 'params') return key === undefined || ROUTING_KEYS.includes(key) || path.endsWith('.fallback');
  const group = scenario.nodes.find((each) => each.name === name);
  const specs = (modelOf(scenario, group)?.params ?? {}) as ParamsSpec;
  return param === undefined || ROUTING_PARAMS.includes(specs[param]?.kind ?? '');
}
