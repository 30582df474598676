/** The scenario of an overload: the usual load, a peak above the limit, and the usual load again. */

import { windowStep } from '../../../analysis/metrics/windows.js';
import { type Duration, type Instant, SECOND } from '../../../kernel/time.js';
import type { Expectation } from '../../../scenario/expectations/index.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { isPermanent } from '../../../sim/faults/index.js';
import { type ClientGroup, isListener } from '../../../sim/workload/client-group.js';
import { isActive, type Load, rateOf } from '../../run/load.js';

/** Start and end of the peak, and the end of the run, in time windows. */
export const [FROM, TO, END] = [9, 15, 60];
/** The times at which recovery is checked, in windows after the peak. */
export const WITHIN = [1, 2, 4, 6, 12, 24, 36];

/**
 * The minimum number of operations, at the usual load, in a period as long as the peak. With fewer operations the last
 * recovery check would be inconclusive.
 */
const OPERATIONS_MIN = 400;
/** The approximate maximum number of operations at the limit in that period. All overloads have about 25 times as many. */
const OPERATIONS_MAX = 15_000;
/** A window is rounded up to a round length, by a factor between 1 and 2.5. */
const ROUNDING = 1.6;
const LONGEST = 60 * 86_400 * SECOND;

/**
 * The length of a time window: the peak lasts about half the file's duration.
 *
 * @param perS operations per second at the limit
 * @param usual the usual load as a share of the limit
 */
export function stepOf(
  { duration, warmUp }: Pick<Scenario, 'duration' | 'warmUp'>,
  perS: number,
  usual: number,
): Duration {
  const operations = Math.min(
    OPERATIONS_MAX / ROUNDING,
    Math.max(OPERATIONS_MIN / usual, (perS * duration) / 2 / SECOND),
  );
  const step = Math.max(Math.round((operations / perS) * SECOND) / (TO - FROM), warmUp / FROM);
  return windowStep(Math.min(LONGEST, END * step));
}

/**
 * @param usual the scenario with the load before and after the peak
 * @param extra the scenario with the load that the peak adds
 */
export function withPeak(
  usual: Scenario,
  extra: Scenario,
  { groups, peakAt }: Load,
  step: Duration,
): Scenario {
  const [from, to, duration] = [FROM * step, TO * step, END * step];
  const clients = usual.clients.flatMap((group, i): readonly ClientGroup[] => {
    if (!isActive(group, peakAt)) return [];
    const throughout = {
      from: 0,
      until: duration,
      sessions: group.sessions && { ...group.sessions, rampUp: 0 },
    };
    if (isListener(group)) return [{ ...group, ...throughout, history: false }];
    if (group.arrivals.kind === 'trace') return [];
    const steady = { ...group, ...throughout, maxOperations: Infinity, history: true };
    if (!groups.some(({ name }) => name === group.name)) return [steady];
    const { arrivals, count } = extra.clients[i]!;
    // Only Poisson arrivals can change their rate. For other arrivals, a second client group of the same kind adds the
    // peak. That would also add sessions, so their operations arrive at random instead.
    if (!group.sessions && !['poisson', 'profile', 'daily'].includes(arrivals.kind))
      return [
        steady,
        { ...steady, name: joining(group.name), arrivals, count, from, until: to, history: false },
      ];
    const low = rateOf(group.arrivals, peakAt)!;
    const points = stepUp(from, to, low, low + rateOf(arrivals, peakAt)!);
    return low === 0 ? [] : [{ ...steady, arrivals: { kind: 'profile', points } }];
  });
  const observe = clients
    .filter(({ history }) => history)
    .flatMap(({ name: client }) =>
      WITHIN.map(
        (windows): Expectation => ({
          kind: 'recovers',
          text: `recovers(${client})`,
          client,
          // Begin each check one window early, because `recovers` tolerates about 1 % of slow operations.
          within: (windows - 1) * step,
        }),
      ),
    );
  // Groups that are not part of the peak send nothing but stay in the scenario, because links and faults may name
  // them.
  const silent = usual.clients.filter((group) => !clients.some(({ name }) => name === group.name));
  return {
    ...usual,
    duration,
    warmUp: 0,
    warmUpBy: { kind: 'time' },
    expect: [],
    observe,
    hadWarmUp: usual.warmUp > 0,
    clients: [...clients, ...silent.map((group) => ({ ...group, until: 0 }))],
    faults: usual.faults.filter(isPermanent),
  };
}

/** The name of the additional client group that sends the extra load during the peak. */
export const joining = (name: string): string => `more ${name}`;

const stepUp = (from: Instant, to: Instant, low: number, high: number) => [
  { at: from, rate: low },
  { at: from, rate: high },
  { at: to, rate: high },
  { at: to, rate: low },
];
