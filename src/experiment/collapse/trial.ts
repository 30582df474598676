/** Builds the scenario of a trial: the design at a constant load and without temporary faults, then a trigger. */

import type { Disturbed } from '../../analysis/check/collapse.js';
import type { Trigger } from '../../analysis/results/stability.js';
import { roundedUp } from '../../kernel/samples.js';
import { type Duration, type Instant, MILLISECOND } from '../../kernel/time.js';
import type { Scenario } from '../../scenario/scenario.js';
import { type Fault, faultText } from '../../sim/faults/index.js';
import type { ClientGroup } from '../../sim/workload/client-group.js';
import { loadOf, rateOf } from '../run/load.js';
import { seedAt } from '../run/seeds.js';
import { withSteadyLoad } from '../run/steady-load.js';

export interface Trial {
  readonly trigger: Trigger;
  /** How long the trigger lasts. It is 0 for an emptied cache. */
  readonly size: Duration;
  /** How long the run goes on afterwards. */
  readonly after: Duration;
  /** If it is set, the load falls to this share some time after the trigger, and `after` counts from then. */
  readonly shedTo?: number;
  /** The instant in the file whose load is kept. By default it is that of the highest load. */
  readonly loadAt?: Instant;
  /** The number of a further seed. */
  readonly repeat?: number;
  /** Node counts to begin with, in place of those in the file. */
  readonly counts?: ReadonlyMap<string, number>;
}

/** The load of a spike, as a multiple of the usual load. */
export const SPIKE = 2;
/** The time before the trigger, and that in which a collapse sets in before load is shed, as a share of `after`. */
const LEAD = 1 / 4;
/** A cache is emptied by a restart of this length. */
const INSTANT = MILLISECOND;

export function periodOf({ warmUp }: Scenario, { size, after, shedTo }: Trial): Disturbed {
  const lead = roundedUp(Math.ceil(LEAD * after), 2);
  const began = warmUp + lead;
  return { began, over: began + (size || INSTANT) + (shedTo === undefined ? 0 : lead) };
}

/** The result is an ordinary scenario, which expects `no-collapse`. */
export function withTrial(design: Scenario, trial: Trial): Scenario {
  const { trigger, size, after, shedTo, repeat = 0, counts } = trial;
  const { began, over } = periodOf(design, trial);
  const steady = withSteadyLoad(design, over + after, trial.loadAt);
  const scaled = loadOf(steady)?.groups ?? [];
  const changes = [
    ...(trigger.kind === 'spike' ? [{ name: 'spike', from: began, until: began + size, factor: SPIKE }] : []),
    ...(shedTo === undefined ? [] : [{ name: 'shed', from: over, until: steady.duration, factor: shedTo }]),
  ];
  return {
    ...steady,
    seed: seedAt(design.seed, repeat),
    nodes: steady.nodes.map((group) => ({ ...group, count: counts?.get(group.name) ?? group.count })),
    clients: steady.clients.flatMap((group) =>
      scaled.includes(group) ? withChanges(group, changes) : group,
    ),
    faults: [...steady.faults, ...faultsOf(trigger, began, size || INSTANT)],
    expect: [{ kind: 'no-collapse', text: 'no-collapse' }],
  };
}

/** A period in which the load is a multiple of the usual load. A factor below 1 lasts to the end of the run. */
interface LoadChange {
  readonly name: string;
  readonly from: Instant;
  readonly until: Instant;
  readonly factor: number;
}

/**
 * Only Poisson arrivals can change their rate. For others, a further client group sends the additional or the remaining
 * load. That would also add sessions, so their operations arrive at random instead.
 */
function withChanges(group: ClientGroup, changes: readonly LoadChange[]): readonly ClientGroup[] {
  const { arrivals, sessions, count } = group;
  const rate = rateOf(arrivals, 0);
  if (changes.length === 0) return [group];
  if (rate !== undefined && (arrivals.kind === 'poisson' || sessions)) {
    const points = changes.flatMap(({ from, until, factor }) => [
      { at: from, rate },
      { at: from, rate: scaledRate(rate, factor) },
      ...(factor > 1 ? [scaledRate(rate, factor), rate].map((each) => ({ at: until, rate: each })) : []),
    ]);
    return [{ ...group, arrivals: { kind: 'profile', points } }];
  }
  const others = changes.map(({ name, from, until, factor }): ClientGroup => {
    const share = factor > 1 ? factor - 1 : factor;
    const own = { ...group, name: `${group.name}-${name}`, from, until };
    if (share === 1) return own;
    if (rate === undefined) return { ...own, count: Math.max(1, Math.round(share * count)) };
    return {
      ...own,
      arrivals: {
        kind: arrivals.kind === 'constant' ? 'constant' : 'poisson',
        rate: scaledRate(rate, share),
      },
    };
  });
  return [{ ...group, until: changes.find(({ factor }) => factor < 1)?.from ?? group.until }, ...others];
}

const scaledRate = (rate: number, factor: number): number => Number((rate * factor).toPrecision(6));

function faultsOf({ kind, group }: Trigger, at: Instant, duration: Duration): readonly Fault[] {
  if (group === undefined) return [];
  const nodes =
    kind === 'crash' ? ({ kind: 'node', group, index: 1 } as const) : ({ kind: 'group', group } as const);
  const action =
    kind === 'stall'
      ? ({ kind: 'pause', nodes } as const)
      : ({ kind: 'crash', nodes, disk: undefined } as const);
  return [{ at, duration, action, text: faultText({ at, duration, action }) }];
}
