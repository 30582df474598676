/** The probability that enough nodes are up to serve the requests of a client group. */

import type { EstimateResult } from '../../../analysis/results/estimate.js';
import { numbersFrom, sumOf } from '../../../kernel/collect.js';
import { exp, log } from '../../../kernel/math.js';
import type { Selector } from '../../../language/selectors/selector.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { selectorsOf } from '../../../sim/faults/index.js';
import type { RecurringFault } from '../../../sim/faults/recurring.js';
import { downShareOf } from '../../../sim/faults/recurring.js';
import { CORES } from '../../../sim/pods/resources.js';
import { fewestNodes, type Member } from './groups.js';
import { covers, touches } from './network.js';
import { type Loaded, reached, SLACK } from './resources.js';
import { isClosed, type Started } from './sources.js';
import { added, atBusiest, NOWHERE } from './spread.js';
import type { System } from './system.js';
import { merged, type Need, withShare } from './visit.js';

type Part = EstimateResult['availability'][number]['parts'][number];

/** The availability that a client group sees, from the groups that its operations need. */
export function availabilityOf(
  places: readonly Started[],
  system: System,
  loaded: readonly Loaded[],
  scenario: Scenario,
  assumed: EstimateResult['assumed'],
) {
  // Closed-loop clients send less when nodes fail, and a rate limit rejects requests by design.
  const isOpen = !places.every(isClosed);
  const awaited = reached(isOpen ? places.map(({ root }) => root) : []);
  const limits = loaded.filter(
    ({ group, resource, unit }) => unit !== 'requests' && awaited.has(`${group} ${resource}`),
  );
  const limitsOf = ({ group }: Need) => limits.filter(({ nodesOf }) => nodesOf === group);
  const needs = merged(
    places
      .flatMap(({ root, share }) => withShare(root.outcome.needs, share))
      .map((need) => underLoad(need, system.member(need.group), limitsOf(need), assumed.utilisation)),
    (a, b) => Math.min(1, a + b),
  );
  const parts = needs.map((need): Part => {
    const group = system.member(need.group);
    const part = partOf(need, group, scenario.timing?.recurring?.faults ?? [], assumed.nodeAvailability);
    if (limitsOf(need).some(({ utilisation }) => utilisation > SLACK))
      return { ...part, capacity: 'exceeded' };
    const isUnstated = isOpen && reliesOnUnlimitedCores(need, group, limitsOf(need), system);
    return { ...part, capacity: isUnstated ? 'unstated' : 'sufficient' };
  });
  const total = parts.reduce(
    (product, { share, availability }) => product * (1 - share * (1 - availability)),
    1,
  );
  return { total: parts.every(({ capacity }) => capacity === 'sufficient') ? total : null, parts };
}

/** Raises a need to the nodes that carry the peak load. An autoscaled group has then grown to the utilisation `target`. */
function underLoad(need: Need, group: Member, limits: readonly Loaded[], target: number): Need {
  // The other nodes do not take over the load of a request that only some nodes can serve.
  if (need.of < fewestNodes(group)) return need;
  const nodesFor = (utilisation: number) =>
    Math.min(group.nodes, Math.max(...limits.map((each) => each.nodesFor(utilisation, 'peak') ?? 1)));
  const nodes = Math.max(need.nodes, nodesFor(1));
  return nodes === need.nodes ? need : { ...need, nodes, of: Math.max(need.of, nodes, nodesFor(target)) };
}

/** Whether failures would put more than one core's work on a node that has neither its cores nor its threads stated. */
function reliesOnUnlimitedCores(
  need: Need,
  group: Member,
  limits: readonly Loaded[],
  { visits }: System,
): boolean {
  if (need.of < fewestNodes(group) || limits.some(({ resource }) => resource === 'threads')) return false;
  let work = NOWHERE;
  for (const { source, ratio, tally } of visits)
    for (const use of tally.unlimited)
      if (use.group === group && use.resource === CORES)
        work = added(work, use.spread, source.peak * ratio * use.times * use.each);
  return atBusiest(work, need.nodes) > SLACK * Math.max(1, atBusiest(work, need.of));
}

/** The nodes that a recurring fault stops, and the share of the time for which each node or set is down. */
export function downtimeOf(fault: RecurringFault): { of: Selector; share: number }[] {
  const split = (of: Selector): Selector[] => (of.kind === 'union' ? of.of.flatMap(split) : [of]);
  return ['crash', 'outage', 'pause'].includes(fault.action.kind)
    ? selectorsOf(fault.action)
        .flatMap(split)
        .map((of) => ({ of, share: downShareOf(fault) }))
    : [];
}

/** `assumed` is the availability of a node that no recurring fault hits. */
function partOf(need: Need, group: Member, faults: readonly RecurringFault[], assumed: number) {
  const hits = faults.flatMap(downtimeOf).filter(({ of }) => touches(of, group));
  const running = fewestNodes(group);
  const isOfEach = ({ kind }: Selector) => kind === 'group' || kind === 'all';
  const isOfAll = (of: Selector) => !isOfEach(of) && covers(of, group);
  const together = sumOf(hits, ({ of, share }) => (isOfAll(of) ? share : 0));
  // A fault of a role, such as the primary, always hits the node that a request needs.
  const nodesHit = (of: Selector) =>
    isOfEach(of) || (of.kind === 'role' && need.of === 1)
      ? running
      : of.kind === 'random'
        ? Math.max(of.count, (of.share ?? 0) * running)
        : 1;
  const alone = sumOf(hits, ({ of, share }) => (isOfAll(of) ? 0 : (share * nodesHit(of)) / running));
  const down = hits.length === 0 ? 1 - assumed : Math.min(1, alone);
  const up = Math.max(0, 1 - together);
  return {
    ...need,
    node: up * (1 - down),
    isAssumed: hits.length === 0,
    availability: up * (1 - fewerThan(need.nodes, need.of, down)),
  };
}

/** The probability that fewer than `least` of `nodes` independent nodes are up. */
function fewerThan(least: number, nodes: number, down: number): number {
  if (least > nodes || down === 1) return 1;
  if (down === 0) return 0;
  let logWays = 0;
  const sum = sumOf(numbersFrom(0, least), (up) => {
    if (up > 0) logWays += log((nodes - up + 1) / up);
    return exp(logWays + up * log(1 - down) + (nodes - up) * log(down));
  });
  return Math.min(1, sum);
}
