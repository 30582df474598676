/**
 * Generates the faults that reveal races in programs: stalled and reset connections, and brief failures of their nodes.
 *
 * A stall widens the gap at one `await`. Leases and expiry times in the code cannot be observed, so half of the stalls have
 * lengths of any order of magnitude. The others outlast a timeout that was observed.
 */

import { type Choose, chance, oneOf, spread, weighted } from '../../../kernel/choose.js';
import { numbersFrom } from '../../../kernel/collect.js';
import { type Duration, MILLISECOND } from '../../../kernel/time.js';
import type { Distribution } from '../../../language/distributions/index.js';
import { clock } from '../../../sim/faults/clock.js';
import { crash } from '../../../sim/faults/crash.js';
import { type Degrade, degrade } from '../../../sim/faults/degrade.js';
import type { Target } from '../../../sim/faults/generate/cluster.js';
import { generateShare, linkProperties } from '../../../sim/faults/generate/links.js';
import { groupOf } from '../../../sim/faults/generate/nodes.js';
import { rounded, toStep } from '../../../sim/faults/generate/times.js';
import { type AnyFault, generateAction, type HuntedCluster } from '../../../sim/faults/index.js';
import { interrupt, mayInterrupt } from '../../../sim/faults/interrupt.js';
import { partition } from '../../../sim/faults/partition.js';
import { pause } from '../../../sim/faults/pause.js';
import { reset } from '../../../sim/faults/reset.js';
import type { Drawn, Setting } from './fault-types.js';
import { isJump } from './groups.js';

/** The kinds of fault that a plan combines, with the weight of each combination. */
const PLANS = [
  [6, [stall]],
  [3, [stall, stall]],
  [2, [resets]],
  [2, [stall, resets]],
  [4, [series]],
  [3, [stall, series]],
  [1, [stall, resets, series]],
] as const;

/** The result is empty if the hunt allows none of the chosen faults. */
export function generateProgramFaults(choose: Choose, cluster: HuntedCluster, end: number): readonly Drawn[] {
  const groups = cluster.groups.filter(({ runsProgram }) => runsProgram);
  const plan = weighted<readonly ((setting: Setting) => readonly Drawn[])[]>(choose, PLANS);
  return plan.flatMap((draw) => draw({ choose, cluster, group: oneOf(choose, groups), end }));
}

/** Draws the shortest and the longest length of a disturbance. */
function lengthsOf({ choose, cluster, end }: Setting): readonly [Duration, Duration] {
  const { programTimeouts } = cluster;
  if (programTimeouts.length > 0 && chance(choose, 0.5)) {
    const timeout = oneOf(choose, programTimeouts);
    const high = Math.min(timeout * spread(choose, 1.3, 2.5), cluster.healedAt === undefined ? end : end / 2);
    return [rounded(Math.min(0.9 * timeout, high / 2 + timeout / 4, high)), rounded(high)];
  }
  return [0, rounded(spread(choose, end / 80, end / 2))];
}

/** These segments only open, throttle and close connections. Delaying `data` has the same effects. */
const WITHOUT_DATA = ['syn', 'syn-ack', 'fin', 'rst', 'window'];

/** The messages that the group sends, with their weights. Most races need a message that has an effect. */
const stepsOf = ({ sends }: Target) =>
  sends.flatMap(({ name }) =>
    WITHOUT_DATA.includes(name) ? [] : [[name === 'read' ? 1 : 3, name] as const],
  );

/** Delays single messages so that other connections overtake them. Most stalls hit only one step of a request. */
function stall(setting: Setting): readonly Drawn[] {
  const { choose, cluster, group, end } = setting;
  if (!cluster.kinds.includes(degrade) || !linkProperties(cluster).includes('latency')) return [];
  const [low, high] = lengthsOf(setting);
  const calls = stepsOf(group).filter(([, name]) => name !== 'data');
  const messages = calls.length === 0 ? [] : [...calls, [3, 'reply'] as const];
  const peers = group.talksTo.filter((name) =>
    cluster.groups.some((each) => each.name === name && each.runsProgram),
  );
  const only = weighted<() => Pick<Degrade, 'to' | 'message'>>(choose, [
    [1, () => ({ message: 'data' })],
    [1, () => ({})],
    [peers.length > 0 ? 4 : 0, () => ({ to: groupOf({ name: oneOf(choose, peers) }) })],
    [group.talksTo.length > 0 ? 2 : 0, () => ({ to: groupOf({ name: oneOf(choose, group.talksTo) }) })],
    [messages.length > 0 ? 4 : 0, () => ({ message: weighted(choose, messages) })],
  ])();
  const share = generateShare(choose, 0.08, only.message === undefined ? 0.4 : 0.6);
  const late: Distribution = low < high ? { kind: 'uniform', low, high } : { kind: 'constant', value: high };
  const branches = [
    { weight: Math.round(1000 * (1 - share)) / 1000, of: { kind: 'uniform', low: 0, high: MILLISECOND } },
    { weight: share, of: late },
  ] as const;
  const link = { latency: { kind: 'mixture', branches } } as const;
  const duration: number = toStep(Math.max(end / 2, end - high));
  return [{ at: 0, duration, action: { kind: 'degrade', nodes: groupOf(group), link, ...only } }];
}

function resets({ choose, cluster, group, end }: Setting): readonly Drawn[] {
  if (!cluster.kinds.includes(reset)) return [];
  const action = { kind: 'reset', nodes: groupOf(group), share: generateShare(choose, 0.01, 0.2) } as const;
  const duration: number = toStep(end);
  return [{ at: 0, duration, action }];
}

const OF_NODES: readonly (readonly [number, AnyFault])[] = [
  [3, crash],
  [6, interrupt],
  [2, pause],
  [2, clock],
  [1, partition],
];
const SERIES_MAX = 10;

/**
 * Repeats one kind of fault. Crashes are brief, so that requests sent before a crash are still in progress after it.
 */
function series(setting: Setting): readonly Drawn[] {
  const { choose, cluster, group, end } = setting;
  const kinds = OF_NODES.filter(
    ([, kind]) => (kind === interrupt || cluster.kinds.includes(kind)) && kind.canDraw(cluster, group),
  );
  if (kinds.length === 0) return [];
  const kind = weighted(choose, kinds);
  const [, high] = lengthsOf(setting);
  const brief = rounded(spread(choose, 0.2, 30) * MILLISECOND);
  const length = Math.min(end / 2, kind === crash ? brief : high);
  const most = kind === interrupt ? SERIES_MAX : Math.min(SERIES_MAX, Math.floor(end / (2 * length)));
  const count = choose.integer(Math.ceil(most / 2), most);
  const slot = end / count;
  const steps = stepsOf(group);
  // Most interrupts crash the node between one of its requests and the response, or right after it has responded.
  const isAtStep =
    kind === interrupt && steps.length > 0 && mayInterrupt(cluster, group, 'crash') && chance(choose, 0.8);
  const atStep =
    isAtStep &&
    ({
      sends: weighted(choose, steps),
      with: 'crash',
      lasting: brief,
      holding: undefined,
      reaching: undefined,
    } as const);
  const plan: Drawn[] = [];
  for (const i of numbersFrom(0, count)) {
    const duration = rounded(kind === interrupt ? slot / 2 : length);
    const at = toStep(i * slot + choose.share() * (slot - duration));
    const moment = { at, duration, nodes: undefined, others: plan, jumps: true };
    const drawn = generateAction(choose, kind, { ...cluster, times: [high] }, group, moment);
    const action = drawn?.kind === 'interrupt' ? { ...drawn, ...atStep } : drawn;
    if (action !== undefined) plan.push({ at, duration: isJump(action) ? undefined : duration, action });
  }
  return plan;
}
