/** Reports the faults and the message loss of a file that contradict the key `never` of one of its groups. */

import { join } from '../../language/section.js';
import type { ScenarioContext } from '../context.js';
import { LOSS } from '../keys/never.js';
import { type Assumption, contradictionOf, isLossy, mayMatch } from '../never.js';
import type { Scenario } from '../scenario.js';
import type { Sketch } from './nodes.js';

export function reportContradictions(
  context: ScenarioContext,
  sketch: Sketch,
  {
    nodes,
    faults,
    network,
  }: Pick<Scenario, 'nodes' | 'faults'> & { network: Scenario['network'] | undefined },
): void {
  const design = { nodes, regions: context.regions };
  const reported = new Set<string>();
  const report = ({ group, never }: Assumption, what: string, remedy: string) => {
    if (reported.has(group)) return;
    reported.add(group);
    const { section, path } = sketch.nodes.find(({ entry }) => entry.key === group)!;
    context.report(section.node('never')!, join(path, 'never'), {
      expected: 'assumptions that the scenario itself respects',
      received: `${never}, although ${what} can affect ${group}`,
      hint: `${remedy}, or remove ${never} from this list`,
    });
  };
  for (const { action, text } of faults) {
    const violated = contradictionOf(design, action);
    if (violated !== undefined)
      report(violated, `the fault "${text}"`, 'restrict that fault to other groups');
  }
  for (const group of nodes) {
    if (network === undefined || !group.never?.includes(LOSS)) continue;
    const links = network.links.filter(({ from, to }) =>
      [from, to].some((end) => mayMatch(end, group, design)),
    );
    if ([network, ...links].some(isLossy))
      report(
        { group: group.name, never: LOSS },
        'the loss under network',
        'set the loss only on other links',
      );
  }
}
