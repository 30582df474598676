/** The same scenario at other times, and the settings that give them. Times are in ns. */

import { cached } from '../../kernel/cached.js';
import { mapped } from '../../kernel/collect.js';
import { type Duration, type Instant, SECOND } from '../../kernel/time.js';
import { printSize } from '../../language/arrivals/batches.js';
import { printArrivals } from '../../language/arrivals/index.js';
import { durationNotation } from '../../language/quantity-format.js';
import type { Expectation } from '../../scenario/expectations/index.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { Override } from '../../scenario/settings.js';
import type { Timing } from '../../scenario/stated-times.js';
import {
  dailyIn,
  onOneClock,
  varies,
  withConstantRates,
  withoutDefaultStart,
} from '../../scenario/time-of-day.js';
import { dayOf, entriesOf, isMovable } from '../../scenario/timing.js';
import { type Fault, faultList, occurrencesOf } from '../../sim/faults/index.js';
import type { ClientGroup } from '../../sim/workload/client-group.js';
import { scaledDown } from './cell.js';
import { hastenedSettings } from './hastened.js';
import {
  type EarlierRun,
  earlierRun,
  type PlanChanges,
  type PlannedScenario,
  type RunPlan,
  withoutPlan,
  withPlan,
} from './run-plan.js';

export interface Times {
  readonly warmUp?: Instant;
  readonly duration?: Instant;
  /** Moves the faults that are neither pinned nor present from the start. */
  readonly shift?: number;
  /** The times that are still to be chosen. By default they stay open, except for a warm-up that is given here. */
  readonly open?: Timing['open'];
}

/**
 * Returns the scenario that the parser would give for these times. Daily traffic that is nearly constant stays so.
 * The plan is kept, apart from its earlier runs and the given changes.
 */
export function withTimes(scenario: PlannedScenario, times: Times, plan: PlanChanges = {}): PlannedScenario {
  const { warmUp = scenario.warmUp, duration = scenario.duration, shift = 0 } = times;
  const faults = entriesOf(scenario.faults).flatMap((fault) => {
    const { at, repeats } = fault;
    const by = isMovable(fault) ? shift : 0;
    const moved = {
      ...fault,
      at: at + by,
      ...(repeats && { repeats: { ...repeats, until: repeats.until + by } }),
    };
    return occurrencesOf(moved, duration);
  });
  const clients = withSameTraffic(scenario, { warmUp, duration }).map((group) =>
    group.until < scenario.duration || scenario.timing?.ending.includes(group.name)
      ? group
      : { ...group, until: duration },
  );
  const timed: PlannedScenario = {
    ...scenario,
    warmUp,
    duration,
    ...(times.warmUp !== undefined && { warmUpBy: { kind: 'time' } }),
    clients,
    faults,
  };
  const { timing } = scenario;
  if (timing === undefined) return timed;
  const open = times.open ?? timing.open.filter((time) => time !== 'warmUp' || times.warmUp === undefined);
  const held = scenario.clients.flatMap(({ name, arrivals }, i) =>
    arrivals.kind === 'daily' && clients[i]!.arrivals.kind !== 'daily'
      ? [[name, { ...arrivals, start: 0 }] as const]
      : [],
  );
  return withPlan(
    { ...timed, timing: { ...timing, open } },
    { earlier: undefined, ...plan, ...(held.length > 0 && { heldAtPeak: Object.fromEntries(held) }) },
  );
}

/** The scenario with the daily traffic that is held at its peak. The time of day of its start means nothing. */
export const withStatedTraffic = cached((scenario: PlannedScenario): Scenario => {
  const held = scenario.plan?.heldAtPeak;
  if (held === undefined) return scenario;
  const clients = scenario.clients.map((group) => ({
    ...group,
    arrivals: held[group.name] ?? group.arrivals,
  }));
  return { ...withoutPlan(scenario), clients };
});

/** Returns the scenario that the parser would give for these periods of scheduled work. */
export function withShortened(scenario: PlannedScenario, shortened: RunPlan['shortened']): PlannedScenario {
  if (shortened === undefined) return scenario;
  const { paths, period } = shortened;
  const nodes = scenario.nodes.map((group) => {
    const params = Object.entries(group.params).map(([name, setting]) => {
      const prefix = `nodes.${group.name}.params.${name}.`;
      const fields = paths.flatMap((path) => (path.startsWith(prefix) ? path.slice(prefix.length) : []));
      if (fields.length === 0 || typeof setting !== 'object' || !('written' in setting))
        return [name, setting];
      const withAll = (own: unknown, value: unknown) => ({
        ...(own as object),
        ...Object.fromEntries(fields.map((field) => [field, value])),
      });
      const written = withAll(setting.written, durationNotation(period));
      return [name, { ...setting, written, value: withAll(setting.value, period) }];
    });
    return { ...group, params: Object.fromEntries(params) };
  });
  const timers = scenario.timing!.timers.map((each) =>
    paths.includes(each.path) ? { ...each, length: period } : each,
  );
  const regular = { kind: 'constant', rate: SECOND / period } as const;
  const clients = scenario.clients.map((group): ClientGroup => {
    const { name, arrivals } = group;
    if (!paths.includes(`clients.${name}.arrivals`)) return group;
    return { ...group, arrivals: arrivals.kind === 'batches' ? { ...arrivals, of: regular } : regular };
  });
  return withPlan({ ...scenario, nodes, clients, timing: { ...scenario.timing!, timers } }, { shortened });
}

export const withForced = (scenario: PlannedScenario, forced: Fault | undefined): PlannedScenario =>
  forced ? withPlan({ ...scenario, faults: [...scenario.faults, forced] }, { forced }) : scenario;

/** The scenario with `continue: false`. It has the same runs, and a verdict about the measured period alone. */
export const notContinued = (scenario: PlannedScenario): PlannedScenario =>
  scenario.timing ? { ...scenario, timing: { ...scenario.timing, isContinued: false } } : scenario;

/** If the time of a fault is among the varied paths, it is the subject of the question, and no fault moves. */
export const withVariedFaultsPinned = (
  scenario: PlannedScenario,
  varied: readonly string[],
): PlannedScenario =>
  varied.some((path) => /^faults\W\d+\W+at$/.test(path))
    ? { ...scenario, faults: scenario.faults.map((fault) => ({ ...fault, isPinned: true })) }
    : scenario;

/** The steady state of a scenario whose faults have rates. Its runs have no episodes. */
export function withoutRecurring(scenario: PlannedScenario): PlannedScenario {
  if (scenario.timing?.recurring === undefined) return scenario;
  const { recurring, ...timing } = scenario.timing;
  return { ...scenario, timing };
}

/** The scenario as the run of a seed simulates it. It has no plan, and nothing that happens in that run depends on its times. */
export const asSimulated = (scenario: PlannedScenario, seed: string): Scenario =>
  // The case of a hunt runs once, and a cache would only keep it alive.
  (scenario.timing ? knownAfter : simulatedAfter)(scenario, earlierRun(scenario, seed));

const knownAfter = cached(simulatedAfter);

function simulatedAfter(stated: PlannedScenario, earlier: EarlierRun | undefined): Scenario {
  const scenario = scaledDown(
    earlier && earlier.duration > stated.duration
      ? withTimes(stated, { duration: earlier.duration })
      : stated,
  );
  const { clients, duration, timing } = scenario;
  // The default start centres the measured period on the peak, where the rate then hardly changes.
  const isHeld =
    dailyIn(clients).length > 0 && dayOf(scenario) === undefined && withoutDefaultStart(scenario) !== clients;
  const all = (kind: 'expect' | 'observe') => {
    const known = earlier?.checks?.[kind] as readonly Expectation[] | undefined;
    return (
      known?.concat(stated[kind].filter(({ text }) => known.every((each) => each.text !== text))) ??
      stated[kind]
    );
  };
  return {
    ...withoutPlan(scenario),
    expect: all('expect'),
    observe: all('observe'),
    clients: withoutEnds(isHeld ? heldAtPeak(scenario) : clients, duration, timing?.ending),
  };
}

/** The load stays constant until the last measured operation has finished. */
const endless = cached((group: ClientGroup): ClientGroup => ({ ...group, until: Infinity }));

const withoutEnds = cached(
  (clients: Scenario['clients'], duration: Instant, ending: readonly string[] | undefined) =>
    mapped(clients, (group) =>
      group.until < duration || ending?.includes(group.name) ? group : endless(group),
    ),
);

function withSameTraffic(
  scenario: Scenario,
  times: Pick<Scenario, 'warmUp' | 'duration'>,
): Scenario['clients'] {
  if (dailyIn(scenario.clients).length === 0) return scenario.clients;
  const centred = onOneClock({ ...times, clients: withoutDefaultStart(scenario) });
  if (dayOf(scenario) !== undefined)
    return scenario.timing?.open.includes('duration') ? centred : scenario.clients;
  return dailyIn(centred).some((each) => varies(each, { ...times, warmUp: 0 }))
    ? heldAtPeak(scenario)
    : centred;
}

function heldAtPeak(scenario: Scenario): Scenario['clients'] {
  const brief = { warmUp: 0, duration: Number(SECOND) };
  const { clients } = withConstantRates({
    ...brief,
    clients: onOneClock({ ...brief, clients: withoutDefaultStart(scenario) }),
  });
  return clients.map((group, i) =>
    group.arrivals.kind === 'poisson' && scenario.clients[i]!.arrivals.kind === 'daily'
      ? { ...group, arrivals: { ...group.arrivals, rate: Number(group.arrivals.rate.toPrecision(6)) } }
      : group,
  );
}

/** The settings with which the file of `stated` gives the times of `variant`, and the places of its leaders. */
export function timeSettings(stated: Scenario, variant: PlannedScenario): Override[] {
  const open = stated.timing?.open ?? [];
  // The bounds apply until the recovery only as long as the duration is left out.
  const { forced, isBrief } = variant.plan ?? {};
  // With a stated warm-up, a brief duration would not be chosen again.
  const isChosen = variant.plan?.isChosen === true && !forced && !isBrief;
  // With rates, `duration` is the period of the SLO.
  if (variant.timing?.recurring) return [];
  const time = (path: string, own: number, other: number, isOpen = false) =>
    own === other && !isOpen ? [] : [{ path, value: durationNotation(own) }];
  const entries = entriesOf(stated.faults);
  const before = withoutDefaultStart(stated);
  const { paths = [], period = 0 } = variant.plan?.shortened ?? {};
  return [
    ...paths.map((path) => ({ path, value: periodNotation(path, period, variant) })),
    ...hastenedSettings(variant),
    ...variant.nodes.flatMap(({ name, leader }) =>
      leader === undefined || stated.nodes.some((each) => each.name === name && each.leader === leader)
        ? []
        : { path: `nodes.${name}.leader`, value: leader },
    ),
    ...(stated.timing?.recurring || forced
      ? [{ path: 'faults', value: faultList(entriesOf((forced ? variant : stated).faults)) }]
      : []),
    ...time('warmUp', variant.warmUp, stated.warmUp, open.includes('warmUp')),
    ...(isChosen ? [] : time('duration', variant.duration, stated.duration, open.includes('duration'))),
    ...entriesOf(forced ? [] : variant.faults).flatMap(({ at, repeats }, i) => [
      ...time(`faults.${i}.at`, at, entries[i]!.at, open.includes('at')),
      ...(repeats ? time(`faults.${i}.until`, repeats.until, entries[i]!.repeats!.until) : []),
    ]),
    ...withoutDefaultStart(variant).flatMap(({ name, arrivals }, i) =>
      before[i]!.arrivals.kind !== 'daily' || printArrivals(arrivals) === printArrivals(before[i]!.arrivals)
        ? []
        : { path: `clients.${name}.arrivals`, value: printArrivals(arrivals) },
    ),
  ];
}

/** The period of a client group is a part of its arrivals. */
function periodNotation(path: string, period: Duration, { clients }: Scenario): string {
  const { arrivals } = clients.find(({ name }) => path === `clients.${name}.arrivals`) ?? {};
  if (arrivals === undefined) return durationNotation(period);
  const batch = arrivals.kind === 'batches' ? `, batch=${printSize(arrivals.size)}` : '';
  return `every(${durationNotation(period)}${batch})`;
}
