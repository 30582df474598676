/** Records a failing run, and describes it without the randomness of its network and clients. */

import type { FaultRecord, Isolation } from '../../../analysis/run-record.js';
import { roundedDown, roundedUp } from '../../../kernel/samples.js';
import type { Duration, Instant } from '../../../kernel/time.js';
import { LINK } from '../../../language/links/link.js';
import { defaultsOf } from '../../../language/read-settings.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { withoutSizes } from '../../../scenario/sizes.js';
import { union } from '../../../sim/faults/generate/nodes.js';
import type { Fault } from '../../../sim/faults/index.js';
import type { Region } from '../../../sim/places/regions.js';
import { originalOf } from '../../../sim/world/node.js';
import type { TracedMessage } from '../../../sim/world/trace.js';
import { type Models, simulate } from '../../run/simulate.js';
import { inOrder } from '../candidates/plans.js';
import type { CaseOptions } from '../case.js';
import { faultBetween, nodeNamed } from './faults.js';
import { channelOf } from './match.js';
import { writeOf } from './programs.js';
import { type Routes, watchAttempts, withSchedule } from './record-clients.js';
import { LOST, type Sent, type Steered } from './steered-case.js';
import { type Armed, pin, pinsOf } from './timers.js';

/** Longer runs are not recorded, because the budget would allow only a few candidates. */
const MESSAGES_MAX = 100_000;

/** The faults that drop or hold messages. */
const BLOCKING: ReadonlySet<string> = new Set(['partition', 'hold', 'drop-next', 'hold-next']);

/** The time of a crash determines which unsynced writes survive, so several delays after the trigger are tried. */
const DELAYS: readonly Duration[] = [1, 2, 3, 4];

/**
 * Yields steered cases that may repeat the run. The first keeps partitions as they are. It can differ from the run,
 * because a partition also drops a held message when it is released. The second describes every message by itself.
 */
export function* recorded(scenario: Scenario, models: Models, options: CaseOptions): Iterable<Steered> {
  const whole = { from: 0, to: Infinity, max: MESSAGES_MAX };
  const armed: Armed[] = [];
  const routes: Routes = new Map();
  const writes: Sent[] = [];
  const { record, trace, nodes } = simulate(scenario, models, {
    seed: scenario.seed,
    ...options,
    histories: 'all',
    trace: whole,
    steer(world) {
      pin(world, undefined, armed);
      watchAttempts(world, routes);
      const onWrite = (from: number, to: number, isReset: boolean) =>
        writes.push({ ...writeOf(world, from, to), until: isReset ? LOST : undefined });
      if (world.programs !== undefined) world.programs.sockets.onWrite = onWrite;
    },
  });
  // Faults know both copies of a twin by the name of the original.
  const names = nodes.map(({ name }) => originalOf(name));
  if (trace!.left > 0) return;
  const traced = trace!.messages.filter(({ from, to }) => from !== to);
  const latency = shortestLatency(traced);
  const duration = Math.max(scenario.duration, roundedUp(record.endedAt, 2));
  const even = withPlainNetwork(scenario, latency);
  const clients = even.clients.map((group) => withSchedule(group, record, routes, duration));
  const plain: Scenario = { ...even, duration, clients };
  const mayOvertake = scenario.network.order === 'any' && scenario.network.latency.kind !== 'constant';
  const isOrdered = !mayOvertake && isInOrder(traced);
  const isLossy = traced.some(({ fate }) => fate === 'loss' || fate === 'partition' || fate === 'corrupt');
  const steered = (kept: readonly Fault[], messages: readonly TracedMessage[]): Steered => ({
    scenario: { ...plain, faults: kept },
    isOrdered,
    isLossy,
    pins: pinsOf(armed),
    messages: [...fatesOf(messages, names, latency, duration), ...writes],
  });
  const unblocked = traced.filter(({ fate }) => fate !== 'partition' && fate !== 'held');
  const isTorn = scenario.faults.some(({ action }) => action.kind === 'interrupt' && action.with === 'crash');
  for (const later of isTorn ? DELAYS : DELAYS.slice(0, 1)) {
    const faults = inOrder([
      ...scenario.faults.flatMap((fault, i) => timed(fault, record.faults[i]!, later)),
      ...record.faults.flatMap(({ isolations = [] }) => partitionsOf(isolations, later, duration)),
    ]);
    const others = faults.filter(({ action }) => !BLOCKING.has(action.kind));
    if (others.length < faults.length) yield steered(faults, unblocked);
    yield steered(others, traced);
  }
}

/** The scenario in which every message takes this time. */
export function withPlainNetwork(scenario: Scenario, latency: Duration): Scenario {
  const { regions } = scenario;
  return {
    ...withoutSizes(scenario),
    network: {
      ...defaultsOf(LINK),
      latency: { kind: 'constant', value: latency },
      links: [],
      ...(regions && { zoneLatency: 0 }),
    },
    ...(regions && { regions: withoutDistances(regions) }),
  };
}

/** Removes the distances between regions, because the recorded delay of each message already includes them. */
const withoutDistances = (regions: readonly Region[]): readonly Region[] =>
  regions.map((region, i) => ({
    ...region,
    rtt: Object.fromEntries(regions.slice(i + 1).map(({ name }) => [name, 0])),
  }));

/** Replaces a triggered fault by its effect, `later` ns after the trigger. The effects of `degrade` and `reset` are steered. */
function timed(fault: Fault, record: FaultRecord, later: Duration): readonly Fault[] {
  const { action } = fault;
  const { nodes, affected, isolations } = record;
  if (action.kind === 'degrade' || action.kind === 'reset' || affected === 0) return [];
  if (action.kind !== 'interrupt') return [fault];
  // With isolations, the record covers the whole fault, and the second isolation begins at the trigger.
  const from = isolations === undefined ? record.from : (isolations[1]?.from ?? Infinity);
  const to = Math.min(record.to, from + action.lasting);
  const node = nodeNamed(nodes[0]!);
  const { downMax } = action;
  const effects = {
    crash: { kind: 'crash', nodes: node, disk: undefined, ...(downMax && { downMax }) },
    pause: { kind: 'pause', nodes: node },
    isolate: { kind: 'partition', shape: { kind: 'isolate', of: node } },
  } as const;
  return from + later < to ? [faultBetween(from + later, to, effects[action.with])] : [];
}

/** The first isolation begins with its fault. The trigger ends it and begins the second, `later` ns after the trigger. */
const partitionsOf = (isolations: readonly Isolation[], later: Duration, end: Instant): readonly Fault[] =>
  isolations.flatMap(({ nodes, peers, from, to = end }, i) => {
    const [begin, until] = i === 0 ? [from, to + later] : [from + later, to];
    const shape = {
      kind: 'split',
      left: union(nodes.map(nodeNamed)),
      right: union(peers.map(nodeNamed)),
    } as const;
    return begin < until && nodes.length > 0 ? faultBetween(begin, until, { kind: 'partition', shape }) : [];
  });

const arrivalOf = ({ receivedAt, missedAt }: TracedMessage) => receivedAt ?? missedAt;

/** A rounded latency that is at most the shortest recorded latency. */
function shortestLatency(traced: readonly TracedMessage[]): Duration {
  const least = traced.reduce(
    (min, each) => Math.min(min, (arrivalOf(each) ?? Infinity) - each.sentAt),
    Infinity,
  );
  return least === Infinity ? 0 : roundedDown(least, 1);
}

function isInOrder(traced: readonly TracedMessage[]): boolean {
  const arrived = traced.filter((each) => arrivalOf(each) !== undefined);
  return [...Map.groupBy(arrived, ({ from, to }) => `${from} ${to}`).values()].every((link) =>
    link.every((each, i) => i === 0 || arrivalOf(each)! >= arrivalOf(link[i - 1]!)!),
  );
}

function fatesOf(
  traced: readonly TracedMessage[],
  names: readonly string[],
  latency: Duration,
  end: Instant,
): readonly Sent[] {
  const copies = Map.groupBy(traced, ({ message }) => message);
  return traced.flatMap((each) => {
    const { from, to, message, sentAt: at } = each;
    const same = copies.get(message)!.filter((other) => other.to === to && other.sentAt === at);
    if (same[0] !== each) return [];
    const [until, copyUntil] = same
      .map((copy) => (copy.fate === 'held' ? end : (arrivalOf(copy) ?? LOST) - latency))
      .sort((a, b) => a - b);
    const sent = {
      from: names[from]!,
      to: names[to]!,
      message,
      channel: channelOf(names[from]!, names[to]!, message),
      at,
      until,
    };
    return { ...sent, copyUntil: copyUntil === LOST ? undefined : copyUntil };
  });
}
