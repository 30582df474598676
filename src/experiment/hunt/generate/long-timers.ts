/**
 * Gives a few seeds a fault that outlasts a timer which is too long for the file's duration, such as a failover after 30 s.
 *
 * Their runs are long and have few operations. Heartbeats still make such a run more expensive than the others, so the more
 * it costs, the fewer seeds get it.
 */

import { cached } from '../../../kernel/cached.js';
import { type Choose, chance } from '../../../kernel/choose.js';
import { type Duration, SECOND } from '../../../kernel/time.js';
import type { Arrivals } from '../../../language/arrivals/index.js';
import { paramsInEffect } from '../../../scenario/print.js';
import type { Hunting, Scenario } from '../../../scenario/scenario.js';
import { rounded } from '../../../sim/faults/generate/times.js';
import { type ClientGroup, isListener } from '../../../sim/workload/client-group.js';
import type { Models } from '../../run/simulate.js';
import { withinAssumptions } from '../fault-assumptions.js';
import { ownTimes } from '../own-times.js';
import type { ProbeResults } from '../probe.js';
import { clusterOf } from './cluster.js';
import { generateLongFault } from './long-faults.js';
import { positionOf } from './smaller-cases.js';

/** The length of a run in multiples of its timer, and the same if the expectations need an end without faults. */
const TIMES_PER_RUN = { usual: 2.5, withCalmEnd: 6 };
const OPERATIONS_MAX = 500;
/** The lowest rate that a hunt generates. */
const RATE_MIN = 0.1;
/** At most the seeds with these positions get such runs. The first is seed 10. */
const POSITIONS = { from: 0.1, share: 0.1 };
/** The share by which these runs may raise the work of a hunt. A timer that this leaves fewer seeds than `SHARE_MIN` gets none. */
const EXTRA_COST_MAX = 0.25;
const SHARE_MIN = 1 / 1000;
/** Generating, starting and checking a case costs about this many events. */
const OVERHEAD = 2000;

/** The share of these seeds that have no further fault. */
const ALONE = 0.5;

/** The scenario of a seed, and the settings by which the rest of its case is generated. Most seeds keep those of the file. */
export function outlastingTimers(
  seed: string,
  chooseFor: (purpose: string) => Choose,
  ...input: Parameters<typeof runsOf>
): readonly [Scenario, Hunting] {
  const position = positionOf(seed) - POSITIONS.from;
  const run =
    position >= 0 && position < POSITIONS.share && runsOf(...input).find(({ upTo }) => position < upTo);
  if (!run) return [input[0], input[2]];
  const { scenario, cluster, timer, hunting } = run;
  const choose = chooseFor('long fault');
  const long = withinAssumptions(scenario, generateLongFault(choose, cluster, timer));
  const min = Math.max(0, hunting.faults.min - long.length);
  const max = long.length > 0 && chance(choose, ALONE) ? min : hunting.faults.max - long.length;
  return [
    { ...scenario, faults: [...scenario.faults, ...long] },
    { ...hunting, faults: { min, max } },
  ];
}

/** A run for each timer, with the share of the seeds that get this run or an earlier one of the list. */
const runsOf = cached((stated: Scenario, models: Models, settings: Hunting, probed?: ProbeResults) => {
  if (probed === undefined || !settings.workload || settings.faults.max === 0) return [];
  // So few operations cannot show how soon a system makes progress again.
  const hunting = { ...settings, progress: undefined };
  const { healedAt } = clusterOf(stated, models, hunting);
  const lengthOf = (timer: Duration) =>
    rounded(timer * TIMES_PER_RUN[healedAt === undefined ? 'usual' : 'withCalmEnd']);
  const shareOf = (timer: Duration) =>
    (EXTRA_COST_MAX * costOf(stated.duration, stated, probed)) / costOf(lengthOf(timer), stated, probed);
  const timers = longTimersOf(stated, models, probed, (timer) => shareOf(timer) >= SHARE_MIN);
  let upTo = 0;
  return timers.map((timer) => {
    const scenario = stretched(stated, lengthOf(timer), probed);
    upTo += Math.min(POSITIONS.share, shareOf(timer)) / timers.length;
    return { upTo, timer, scenario, hunting, cluster: clusterOf(scenario, models, hunting, probed.groups) };
  });
});

/** The timers that are too long for the file's duration, longest first. One stands for those that are at least half as long. */
function longTimersOf(
  scenario: Scenario,
  models: Models,
  { groups }: ProbeResults,
  isAffordable: (timer: Duration) => boolean,
): Duration[] {
  const nodes = scenario.nodes.map((each) => ({
    ...each,
    params: paramsInEffect(models.get(each.model)!, each.params),
  }));
  const all = [
    ...ownTimes({ ...scenario, nodes }, models).map(({ length }) => length),
    ...groups.flatMap(({ timers }) => timers),
  ];
  const timers: Duration[] = [];
  for (const timer of all.sort((a, b) => b - a))
    if (
      TIMES_PER_RUN.usual * timer > scenario.duration &&
      2 * timer < (timers.at(-1) ?? Infinity) &&
      isAffordable(timer)
    )
      timers.push(timer);
  return timers;
}

/** The events of a run of this length with few operations. Sessions cause events even without operations. */
function costOf(
  length: number,
  { duration, clients }: Scenario,
  { events, operations, idleShare }: ProbeResults,
) {
  const idle = clients.some(({ sessions }) => sessions) ? 1 : idleShare;
  const sent = Math.max(Math.min(operations, OPERATIONS_MAX), (RATE_MIN * clients.length * length) / SECOND);
  return OVERHEAD + events * ((idle * length) / duration + ((1 - idle) * sent) / Math.max(1, operations));
}

/** The clients keep their shares of the run. The file's repeated faults are left out, because they would fill it. */
function stretched(scenario: Scenario, duration: number, { operations }: ProbeResults): Scenario {
  const { clients, faults, expect } = scenario;
  const scaled = (at: number) => Math.round(at * (duration / scenario.duration));
  const each = Math.max(1, Math.min(operations, OPERATIONS_MAX) / clients.length);
  return {
    ...scenario,
    duration,
    faults: faults.filter(({ repeats }) => repeats === undefined),
    expect: expect.filter(({ kind }) => kind !== 'progress' && kind !== 'recovers'),
    clients: clients.map((client) => {
      if (client.script || client.schedule || client.arrivals.kind === 'trace') return client;
      const from = scaled(client.from);
      const until = Math.min(duration, scaled(client.until));
      return { ...client, from, until, arrivals: arrivalsOf(client, (until - from) / each) };
    }),
  };
}

function arrivalsOf(client: ClientGroup, gap: Duration): Arrivals {
  const { arrivals, count } = client;
  if (isListener(client)) return arrivals;
  if (arrivals.kind === 'closed')
    return { kind: 'closed', think: { kind: 'constant', value: rounded(count * gap) } };
  const rate = Math.max(RATE_MIN, Math.round((10 * SECOND) / gap) / 10);
  return { kind: arrivals.kind === 'constant' ? 'constant' : 'poisson', rate };
}
