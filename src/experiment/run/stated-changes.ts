/** What a file plans over time, however long its runs are: single changes, cycles, and whether the load lasts. */
import { type Duration, type Instant, MILLISECOND, SECOND } from '../../kernel/time.js';
import { DAY } from '../../language/arrivals/daily.js';
import type { Scenario } from '../../scenario/scenario.js';
import { dayOf, entriesOf, startsOf } from '../../scenario/timing.js';
import type { Fault } from '../../sim/faults/index.js';
import { type ClientGroup, isListener } from '../../sim/workload/client-group.js';
import { rateOf } from './load.js';
import { schedulesOf } from './schedules.js';

/** A fault with a longer interval stands for a rare event. */
export const isCyclic = ({ repeats }: Fault): boolean => repeats?.until === Infinity && repeats.every < DAY;

/** The instants at which a fault or a change of load begins or ends, or a plan begins, in ascending order. Cycles are left out. */
export function changesOf(scenario: Scenario): Instant[] {
  const ofFaults = entriesOf(scenario.faults)
    .filter((fault) => !isCyclic(fault))
    .flatMap(({ at, duration = 0, repeats }) => [at, at + duration, repeats?.until ?? 0]);
  const ofClients = scenario.clients.flatMap((group) => {
    const { from, sessions, arrivals } = group;
    const points = arrivals.kind === 'profile' ? arrivals.points : [];
    const bends = points.filter(({ rate }, i) =>
      [points[i - 1], points[i + 1]].some((other) => other && other.rate !== rate),
    );
    return [
      from,
      from + (sessions?.rampUp ?? 0),
      endOf(group, scenario),
      ...bends.map(({ at }) => Math.max(1, at)),
    ];
  });
  return [...ofFaults, ...ofClients, ...startsOf(scenario.timing?.plans)]
    .filter((at) => at > 0 && at < Infinity)
    .sort((a, b) => a - b);
}

/** When a client group stops sending, or `Infinity`. If only a run can tell, it is the start of the group. */
export function endOf(group: ClientGroup, { duration, timing }: Scenario): Instant {
  const { name, from, until, maxOperations, arrivals, schedule, script } = group;
  const stated = until < duration || timing?.ending.includes(name) ? until : Infinity;
  if (isListener(group)) return stated;
  if (schedule !== undefined || script !== undefined) return schedule?.at(-1)?.at ?? from;
  if (arrivals.kind === 'trace') return Math.min(stated, arrivals.at.at(-1) ?? from);
  if (arrivals.kind === 'profile' && arrivals.points.at(-1)!.rate === 0)
    return Math.min(stated, arrivals.points.at(-1)!.at);
  if (maxOperations === Infinity) return stated;
  return Math.min(stated, from + Math.ceil((maxOperations * SECOND) / (rateOf(arrivals, from) || Infinity)));
}

/** Whether work keeps arriving. Without clients, the nodes start their own. */
export const hasLastingLoad = (scenario: Scenario): boolean =>
  scenario.clients.length === 0 ||
  schedulesOf(scenario).length > 0 ||
  scenario.clients.some((group) => endOf(group, scenario) === Infinity);

/** The longest period of daily traffic and of repeated faults, or 0. */
export const longestCycle = (scenario: Scenario): Duration =>
  Math.max(
    dayOf(scenario) ?? 0,
    ...entriesOf(scenario.faults)
      .filter(isCyclic)
      .map(({ repeats }) => repeats!.every),
  );

/** The start of the first fault or change of load. A load that ends is itself a disturbance of an idle system. */
export const disturbedFrom = (scenario: Scenario): Instant =>
  scenario.faults.some(({ at, duration }) => at === 0 && duration) || !hasLastingLoad(scenario)
    ? 0
    : (changesOf(scenario)[0] ?? 0);

/** The time from the first fault to the end of the last. It is `Infinity` if a fault has no end, or if anything else changes. */
export function disturbedFor(scenario: Scenario): Duration {
  const { faults } = scenario;
  const isTemporary =
    faults.length > 0 &&
    faults.every((fault) => fault.duration !== undefined && !isCyclic(fault)) &&
    changesOf({ ...scenario, faults: [] }).length === 0;
  return isTemporary ? changesOf(scenario).at(-1)! - disturbedFrom(scenario) : Infinity;
}

/** By this time after its start, work has reached the servers. Work with a shorter period is always in progress. */
export const ARRIVAL = 20 * MILLISECOND;

/** The work that begins at known times: schedules, regular arrivals, and client groups that start late. */
export const regularWork = (scenario: Scenario): { readonly from: Instant; readonly period: Duration }[] => [
  ...schedulesOf(scenario).map(({ period }) => ({ from: 0, period })),
  ...scenario.clients.flatMap(({ from, arrivals, schedule }) => {
    // The first operation of each kind stands for the others.
    if (schedule !== undefined)
      return Array.from(Map.groupBy(schedule, ({ f }) => f).values(), ([first]) => ({
        from: first!.at,
        period: Infinity,
      }));
    const regular = arrivals.kind === 'batches' ? arrivals.of : arrivals;
    if (regular.kind === 'constant' && SECOND / regular.rate > ARRIVAL)
      return { from, period: SECOND / regular.rate };
    return from > 0 ? { from, period: Infinity } : [];
  }),
];
