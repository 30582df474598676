/** Generates a fault that hits all targets in one zone or region at once. */
import { type Choose, chance, oneOf } from '../../../kernel/choose.js';
import type { Selector } from '../../../language/selectors/selector.js';
import type { Hunting, Scenario } from '../../../scenario/scenario.js';
import type { Target } from '../../../sim/faults/generate/cluster.js';
import { groupOf, union } from '../../../sim/faults/generate/nodes.js';
import { generateDuration, generateInstant, WAIT } from '../../../sim/faults/generate/times.js';
import { type Fault, generateAction, type HuntedCluster } from '../../../sim/faults/index.js';
import { placesOfNodes } from '../../../sim/places/placement.js';
import { drawSpan, withText } from './faults.js';

/** The share of seeds with such a fault, and the share of those in which it hits a whole region. */
const CORRELATED = 0.3;
const REGIONAL = 0.3;
const KINDS = ['crash', 'partition', 'slow', 'degrade'];

/** The fault is the whole plan, so that no other fault can add to the nodes that are down. A crash becomes an outage. */
export function generatePlaceFault(
  choose: Choose,
  { regions = [], nodes: groups }: Scenario,
  cluster: HuntedCluster,
  { min, max }: Hunting['faults'],
): readonly Fault[] | undefined {
  const kinds = cluster.kinds.filter(({ name }) => KINDS.includes(name));
  if (regions.length === 0 || kinds.length === 0 || min > 1 || max < 1 || !chance(choose, CORRELATED))
    return undefined;
  const [kind, region] = [oneOf(choose, kinds), oneOf(choose, regions)];
  const isRegion = regions.length > 1 && chance(choose, REGIONAL);
  const place = isRegion ? region.name : oneOf(choose, region.zones);
  const countIn = ({ name, count }: Target): number => {
    const placement = groups.find((group) => group.name === name)?.placement;
    const places = placement === undefined ? [] : placesOfNodes(placement, regions, count);
    return places.filter((each) => each === place || (isRegion && region.zones.includes(each))).length;
  };
  const isOutage = kind.name === 'crash';
  const tolerates = (group: Target) => !isOutage || countIn(group) <= group.downMax;
  const hit = cluster.groups.filter(
    (each) => countIn(each) > 0 && kind.canDraw(cluster, each) && tolerates(each),
  );
  const span = drawSpan(choose, cluster);
  if (hit.length === 0 || span.endsBy < 4 * WAIT) return undefined;
  const nodes: Selector = { kind: isRegion ? 'region' : 'zone', place, of: union(hit.map(groupOf)) };
  const at = generateInstant(choose, span, []);
  const duration = generateDuration(choose, span, at);
  const action = isOutage
    ? ({ kind: 'outage', nodes } as const)
    : kind.name === 'partition'
      ? ({ kind: 'partition', shape: { kind: 'isolate', of: nodes } } as const)
      : generateAction(choose, kind, cluster, hit[0]!, { at, duration, nodes, others: [] });
  return action && [withText({ at, duration, action })];
}
