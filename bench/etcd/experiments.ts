/** Four experiments on three members of etcd, and the values that are compared. Member 0 leads at first. Times are in ms. */

export interface Fault {
  /** `disk` adds `by` to each sync, and `delay` adds it to each message to or from another member. */
  readonly kind: 'disk' | 'cut' | 'stop' | 'delay';
  readonly member: number;
  readonly at: number;
  readonly lasts: number;
  readonly by?: number;
}

/** One request of a client that has no retries and no deadline. */
export interface Sample {
  readonly member: number;
  readonly f: string;
  readonly at: number;
  readonly latency: number;
  readonly isOk: boolean;
}

export interface Run {
  readonly samples: readonly Sample[];
  /** The increase of the term. */
  readonly terms: number;
}

export interface Experiment {
  readonly faults: readonly Fault[];
  readonly values: Readonly<Record<string, Value>>;
}

/** A prediction holds if it is within 30 % of the measured median, or within `slack` of it. */
interface Value {
  readonly slack: number;
  of(run: Run): number;
}

/** Each member receives writes and linearizable reads as Poisson processes, each with this rate per second. */
export const RATE = 10;
export const DURATION = 20_000;
const PERIOD = { at: 2000, lasts: 10_000 };

export const median = (values: readonly number[]): number =>
  [...values].sort((a, b) => a - b)[values.length >> 1] ?? 0;

const select = ({ samples }: Run, f: string, members: readonly number[]) =>
  samples.filter((each) => each.f === f && members.includes(each.member));

const isInFault = ({ at }: Sample) => at > PERIOD.at && at < PERIOD.at + PERIOD.lasts;

const latency = (f: string, ...members: number[]): Value => ({
  slack: 10,
  of: (run) =>
    median(
      select(run, f, members)
        .filter(isInFault)
        .map((each) => each.latency),
    ),
});

const timeouts = (...members: number[]): Value => ({
  slack: 2,
  of: (run) => select(run, 'write', members).filter((each) => !each.isOk && each.latency > 5000).length,
});

/** The longest time between two acknowledged writes, from `from` on. */
const gap = (from: number, ...members: number[]): Value => ({
  slack: 500,
  of(run) {
    const all = select(run, 'write', members).flatMap((each) => (each.isOk ? each.at + each.latency : []));
    const ends = all.filter((end) => end > from).sort((a, b) => a - b);
    return Math.max(...ends.map((end, i) => end - (ends[i - 1] ?? from)));
  },
});

const TERMS: Value = { slack: 0, of: ({ terms }) => terms };

const LATENCIES = {
  'median write at that member, ms': latency('write', 2),
  'median read at that member, ms': latency('read', 2),
  'median write at the others, ms': latency('write', 0, 1),
  'new terms': TERMS,
};

export const EXPERIMENTS: Readonly<Record<string, Experiment>> = {
  'slow disk at a follower': { faults: [{ kind: 'disk', member: 2, by: 200, ...PERIOD }], values: LATENCIES },
  'cut-off leader': {
    faults: [{ kind: 'cut', member: 0, ...PERIOD }],
    values: {
      'gap at the others, ms': gap(0, 1, 2),
      'gap at the others when it returns, ms': gap(PERIOD.at + PERIOD.lasts, 1, 2),
      'writes that time out at the others': timeouts(1, 2),
      'writes that time out at that member': timeouts(0),
      'new terms': TERMS,
    },
  },
  'rolling restart': {
    faults: [2, 1, 0].map((member, i) => ({ kind: 'stop', member, at: 2000 + 6000 * i, lasts: 2000 })),
    values: {
      'gap, ms': gap(0, 0, 1, 2),
      'gap at the first member, ms': gap(0, 2),
      'writes that time out': timeouts(0, 1, 2),
      'new terms': TERMS,
    },
  },
  'delayed follower': { faults: [{ kind: 'delay', member: 2, by: 100, ...PERIOD }], values: LATENCIES },
};
