/**
 * Generates twins as Bano et al. do (OPODIS 2021, §4): it chooses the Byzantine nodes once, and then divides the network
 * anew in each of several rounds. A round lasts about as long as a timeout, so that leaders change between rounds.
 */

import { type Choose, chance, oneOf } from '../../../kernel/choose.js';
import { numbersFrom } from '../../../kernel/collect.js';
import type { Selector } from '../../../language/selectors/selector.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Target } from '../../../sim/faults/generate/cluster.js';
import { generateMembers, mayHit, nodeOf, union } from '../../../sim/faults/generate/nodes.js';
import { generateTimeout, rounded, toStep } from '../../../sim/faults/generate/times.js';
import type { Fault, HuntedCluster } from '../../../sim/faults/index.js';
import { partition } from '../../../sim/faults/partition.js';
import { REPEATS_MAX, type Twin, twin } from '../../../sim/faults/twin.js';
import { withinAssumptions } from '../fault-assumptions.js';
import type { Drawn } from './fault-types.js';
import { withText } from './faults.js';

const ROUNDS_MAX = 6;
/** Only this many clients of a group can talk to a second copy, which keeps the faults readable. */
const CLIENTS_MAX = 8;

/** Adds twins to a generated scenario if the hunt asks for them, unless the file has chosen its own. */
export function withTwins(scenario: Scenario, cluster: HuntedCluster, createChoose: () => Choose): Scenario {
  if (!cluster.kinds.includes(twin) || scenario.faults.some(({ action }) => action.kind === 'twin'))
    return scenario;
  const able = cluster.groups.filter((group) => twin.canDraw(cluster, group));
  if (able.length === 0) return scenario;
  const choose = createChoose();
  const rounds = generateRounds(choose, scenario, cluster, oneOf(choose, able)).map(withText);
  return { ...scenario, faults: scenario.faults.concat(withinAssumptions(scenario, rounds)) };
}

function generateRounds(
  choose: Choose,
  scenario: Scenario,
  cluster: HuntedCluster,
  group: Target,
): readonly Drawn[] {
  // No protocol tolerates more than f Byzantine nodes of 3f + 1 in an asynchronous network.
  const nodes = generateMembers(choose, group, Math.max(1, Math.floor((group.count - 1) / 3)));
  const callers = [...scenario.clients, ...scenario.nodes]
    .filter(({ name }) => group.clients.includes(name) || group.edges.includes(name))
    .flatMap((each) => numbersFrom(1, Math.min(each.count, CLIENTS_MAX)).map((index) => nodeOf(each, index)));
  const mayCut = cluster.kinds.includes(partition) && partition.canDraw(cluster, group);
  const mustEnd = scenario.expect.some(({ kind }) => ['recovers', 'eventually', 'converges'].includes(kind));
  const end = toStep(cluster.healedAt ?? cluster.settlesFrom ?? cluster.duration);
  const plan: Drawn[] = [];
  // Copies that start together hold the same roles. One that starts later has forgotten what the original has promised.
  let at = chance(choose, 0.5) ? 0 : toStep((choose.share() * end) / 2);
  for (let left = choose.integer(1, ROUNDS_MAX); left > 0 && at < end; left--) {
    const duration = Math.min(end - at, rounded(generateTimeout(choose, group, 0.5, 5)));
    const round = twin.draw(choose, cluster, group, { at, duration, nodes, others: plan })!;
    const audience = union([...partsOf(round.with), ...callers.filter(() => chance(choose, 0.5))]);
    const lasts = left === 1 && !mustEnd && chance(choose, 0.5);
    plan.push({ at, duration: lasts ? undefined : duration, action: { ...round, with: audience } });
    const cut = mayCut && chance(choose, 0.5) ? cutBetweenSides(round, group) : undefined;
    if (cut !== undefined) plan.push({ at, duration, action: cut });
    at += duration;
  }
  return chance(choose, 0.5) ? plan : plan.map((each) => withExcess(each, choose, cluster, group));
}

/** Lets some nodes hear both copies, or the copies repeat their messages often enough to be a quorum. */
function withExcess(round: Drawn, choose: Choose, cluster: HuntedCluster, group: Target): Drawn {
  const { action } = round;
  if (action.kind !== 'twin') return round;
  const excess = chance(choose, 0.5)
    ? { both: twin.draw(choose, cluster, group, { ...round, nodes: action.nodes, others: [] })!.with }
    : { repeats: Math.min(REPEATS_MAX, Math.floor((2 * group.count) / 3)) };
  return { ...round, action: { ...action, ...excess } };
}

const partsOf = (selector: Selector): readonly Selector[] =>
  selector.kind === 'union' ? selector.of : [selector];

/** Separates the honest members that talk to the second copies from those that talk to the originals, if there are any. */
function cutBetweenSides({ nodes, with: left }: Twin, group: Target): Fault['action'] | undefined {
  const rest = numbersFrom(1, group.count).filter(
    (index) => !mayHit(union([nodes, left]), group.name, index),
  );
  if (rest.length === 0) return undefined;
  return {
    kind: 'partition',
    shape: { kind: 'split', left, right: union(rest.map((index) => nodeOf(group, index))) },
  };
}
