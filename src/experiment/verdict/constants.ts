/**
 * The constants of a verdict, by subject. `docs/contributing/verdicts.md` lists the main ones.
 *
 * Times are in ns, unless a name says otherwise. Work is counted in simulated events, which are the same on every machine and in
 * both engines. A share lies between 0 and 1.
 */

import { SATURATED } from '../../analysis/results/subject.js';
import { SECOND } from '../../kernel/time.js';

// Evidence and work

/**
 * The evidence for a pass: this many seeds, and in all this many operations or as much work. Correctness properties without a bound need at
 * most `propertySeeds`, which miss a flaw of every second seed once in a million verdicts.
 */
export const FLOOR = { seeds: 10, propertySeeds: 20, operations: 200_000, work: 2_000_000 } as const;

/** Fewer seeds than `min` hardly show what differs from run to run, so a verdict gets these even beyond the ceiling. */
export const SEEDS = { min: 3, max: 200 } as const;

export const CEILING = { general: 40_000_000, compiled: 100_000_000 } as const;

/** The budget of a command, in ceilings. `report` has one for each of its parts: the run, the limit and the failure modes. */
export const BUDGET = 4;

/** A sample may use a share of the work that is left. A check without any sign of trouble gets a share of the ceiling. */
export const ALLOWANCE = { sample: 0.5, precaution: 0.1 } as const;

/** An event of a program costs about this many events of a model. */
export const PROGRAM_WEIGHT = 100;

/** Setting up and summarising a run costs about this many events, however short it is. */
export const RUN_OVERHEAD = 20_000;

/** The share of the ceiling for a value that is close to its bound. Beyond that, a search tries a safer value instead. */
export const CLOSE_SHARE = 1 / 16;

// The times of runs, and the probes of other times

/** The shortest measured time, that of closed-loop clients, which state no rate, and the slowest timer for which a recovery waits. */
export const LENGTH = { min: 3 * SECOND, withoutRate: 10 * SECOND, timerMax: 1800 * SECOND } as const;

/** The share of a period that comes before its subject: the first guess of a warm-up, and the time before a timer. */
export const LEAD = 0.1;

/** The operations per second at which the reaction of a system's timers is measured. */
export const LIGHT_RATE = 200;

/** A run grows by this factor if nothing says how long it must be. It is long against a time that fits into it this often. */
export const GROWTH = 4;

export const LENGTHENINGS_MAX = 4;

/** If one time in seven is unlucky, `max` moves of the faults find one with 95 % probability. The worst get fresh seeds. */
export const MOVES = { max: 20, confirmed: 2 } as const;

/** The test of a compressed day. Queue lengths are shares of the square root of the operations of a day, as chance grows with that. */
export const DAILY_BACKLOG = {
  /** A queue may be a backlog if a resource has this utilisation when it is longest, or if it exceeds both of these lengths. */
  saturated: 0.99,
  length: 1 / 30,
  lengthMin: 3,
  /** A queue with at most this limit fills as soon as it is overloaded, in a day of any length. */
  limit: 1 / 4,
  /** A value that changes by less than this share while a backlog grows does not depend on it. */
  unchanged: 0.1,
  /** An extrapolated value fails if it has grown by `fluid` times as much as the day, and is `miss` times its bound. */
  fluid: 0.75,
  miss: 1.25,
} as const;

/** The episodes that mechanisms imply. */
export const EPISODES = {
  /** The runs sample an episode if each has it this often, and has this share of its long-run rate. */
  common: 2,
  seenShare: 0.7,
  /** An episode is not tested if it is expected less often than this in 30 days. */
  negligible: 0.1,
  /** A forced run has had an episode if it has this share of it. Less than `forcedMin` counts as that much. */
  whole: 0.99,
  forcedMin: 0.001,
  /** An episode matters for a bound if it takes this share of the distance to that bound. */
  strainMin: 0.05,
  /** The most forced runs for a long-run value that is close to its bound. */
  seedsMax: 24,
  /** Clients see an episode in a window whose failures or slowest operation exceed all earlier ones by this factor. */
  standsOut: 4,
} as const;

/** The time until a collapse by chance. */
export const COLLAPSE = {
  /** A wait with an exponential tail stays below this multiple of its maximum in the runs for far more than 30 days. */
  reach: 4,
  /** The operations in a sample of the usual state. */
  sampled: 200,
  /** An excursion is followed for this many operations, or this many of the longest response times. */
  followed: { operations: 600, responses: 12 },
  /** The pilot gives up if a level is reached less often than once in this multiple of 30 days. */
  beyond: 30,
  /** Replications are added in steps, until the time is clearly on one side of 30 days, or within `precision` of the rate. */
  replications: { min: 4, step: 2, maxToDecide: 10, max: 24 },
  precision: 0.3,
} as const;

/** The cell that runs in place of a large system. Rates are operations per second. */
export const CELL = {
  /** Smaller systems have their full size. */
  rateMin: 25_000,
  /** A cell has at least this load, this much from each client group, and this many operations in the window of a bound. */
  rate: 1000,
  groupRate: 10,
  windowOperations: 10_000,
  /** The next cell is this many times as large. One that saves less than `factorMin` is not worth its check. */
  step: 4,
  factorMin: 2,
  /** A node whose true load is more than `thinningMax` times that in the cell must stay below this true utilisation. */
  thinningMax: 1.05,
  utilisationMax: 0.7,
  /** Nor may its group have a queue of this length in the cell. */
  backlog: 5,
  /** A resource may get this multiple of the work that the cell predicts. */
  workMax: 1.5,
  /** The least work in the period of such a peak. */
  peakOperations: 200,
  /** A check at full size measures this many operations, and at least this many jobs in a row on a node with keys. */
  checkOperations: 30_000,
  checkJobs: 64,
  /** It fills the queues up to the utilisation `filled`, and those of busier resources if this many operations suffice. */
  filled: 0.9,
  checkWarmUpMax: 200_000,
  /** It gives the system at most this long to react to a fault, and repeats its run on a cell at most this often. */
  reaction: 60 * SECOND,
  matchedRunsMax: 500,
  /** A cell may differ from the whole system by this share of a latency or of the failures, and by this many standard errors. */
  tolerance: { latency: 0.07, failures: 0.15 },
  errors: 2.5,
  /** A pessimistic cell may move the answer of a search by this factor. */
  answerTolerance: 1.08,
  /** The events and the real time of an operation, from which the wait for the full size is predicted. */
  operationEvents: 10,
  operationTime: { general: 120_000, compiled: 30_000 },
} as const;

/** The index of the first seed that confirms a miss. No experiment reaches it by its stopping rule. */
export const FRESH_FROM = 1000;

/** Work that timers have put off. */
export const DEFERRED = {
  /** It is followed as a precaution if it could take this share of the distance to a bound, or to saturation. */
  noticeable: 0.1,
  /** From this share on, there is no pass without a run that reaches it. */
  threat: 0.5,
  /** More must have been put off than has come back, by this many standard errors. */
  errors: 3,
} as const;

// Stopping

/** The error probability of each early check, as a share of that of the last check. */
export const EARLY_ERROR = 0.2;

/** A value is clear if it differs from its bound by this factor. Only a clear failure may rest on fewer than three seeds. */
export const CLEAR_FACTOR = 1.5;

/** With this many seeds for each outcome of a random choice, a particular outcome is missed with a probability of about 1 %. */
export const SEEDS_PER_CHOICE = 4;

/** The most outcomes of a choice that count, so that their seeds stay affordable. */
export const CHOICES_MAX = 16;

/** The number of runs to use when runs must be lengthened. Fewer do not show whether a mean is precise. */
export const LONGER_RUNS = 10;

/** The default maximum number of runs with `untilCi`. */
export const UNTIL_CI_RUNS_MAX = 1000;

/** The next sample will differ from this one, so the runs or the time that it needs are multiplied by a margin. */
export const MARGIN = {
  /** For a count of values that follows from the bound alone. */
  uniform: 1.1,
  /** For a count of values that is estimated from the sample. */
  other: 2,
  /** For the runs that make a mean precise. */
  precision: 1.2,
  /** For the duration of a steady run. */
  duration: 1.25,
} as const;

// Intervals and bounds

/**
 * An interval that counts values beyond a quantile cannot reach past the largest value seen. With fewer runs than this,
 * the next run may well do so. The interval is then widened to include the one from the runs' own quantiles.
 */
export const FEW_RUNS = 10;

export const TAIL = {
  /** The most histograms of a quantity, which limits the memory. Each covers one run, or an equally sized group of runs. */
  groupsMax: 1024,
  /** For this quantile and higher ones, the values beyond the quantile may all come from a few bursts. */
  highQuantile: 0.9,
  /** For such a quantile, the least share and number of runs that must have values beyond it. */
  reachingShare: 0.5,
  reachingMin: 4,
  /** This many such runs are enough, however small their share. */
  reachingEnough: 10,
  /** A quantile of a measure is reported only if at least this many values lie beyond it. Latencies follow the same rule. */
  beyondMin: 5,
} as const;

/** The ends of a quantile's interval are searched in steps of 1 %, up to 50 times below and above the value. */
export const INTERVAL_GRID = { step: 1.01, reach: 50 } as const;

/** If the choice of the busiest node makes up this share of an interval, longer runs narrow it more than further seeds do. */
export const BIAS_MIN = 0.25;

/** Without a variance, the next run can raise a mean by far more than the runs so far differ. */
export const HEAVY_TAIL_FACTOR = 1.5;

/** The least operations of a run. With fewer, run sizes vary so much that the mean of the runs' shares is biased. */
export const RUN_OPERATIONS_MIN = 1000;

/** The least operations or customers for an interval from one run. With fewer, most time windows would be empty. */
export const OBSERVATIONS_MIN = 200;

/** A bound that holds over a stated duration gets a warning if an outage misses it by this share. */
export const DILUTION_MIN = 0.2;

/** The use of a bound by a metric without a finite value, or by a violated property. */
export const USED_MAX = 1000;

/** The check of uncertain inputs. */
export const INPUTS = {
  /** A fact costs no run if it could take at most this share of the distance to every bound and timer. */
  far: 0.1,
  /** A few runs show a failure if they use this multiple of a bound. */
  clearMiss: 2,
  /** The search for a turning point takes a few runs for a pass if they use at most this share of each bound. */
  clearPass: 0.85,
  /** That search leaves an unlimited or free default by this factor at a time. */
  stride: 4,
  /** It ends when its next step would be less than this factor, or after this many steps. */
  precision: 1.05,
  stepsMax: 16,
  /** Each question costs a search, and the answers to the first ones often settle the others. */
  questionsMax: 3,
  /** The answer of a search rests on a fact that can move it by more than this factor. */
  answerTolerance: 1.1,
  /** A search stops raising the load once a node uses this multiple of the low end of an unlimited capacity. */
  overload: 4,
  /** The seeds for each end of a measured input's interval, and the most gradients that get ends of their own. */
  endSeeds: 4,
  directionsMax: 3,
  /** Two gradients share their runs if the cosine of their angle is at least this. */
  aligned: 0.9,
  /** A duration that rises by less than this factor while a backlog grows does not depend on that backlog. */
  saturated: 1.1,
  /** The positions that may begin on idle cores. */
  ahead: 8,
  /** The measured inputs that a result advises to measure better. */
  namedMax: 2,
} as const;

/** The ends of a measured input are this many standard errors from its value. */
export const Z = 1.96;

export const ERROR_BUDGET = {
  /** The share of the periods that must meet the target, because their mean hides a bad one. */
  periodsShare: 0.9,
  /** If less than this share of the error budget is unknown, an open bound is only a close one. */
  unknownMax: 0.2,
} as const;

// The steady state

/** Every stock rises while it fills from empty, so this share of a run is not examined. */
export const BEGINNING = 1 / 3;

/** Runs start with empty queues, which biases their metrics downwards. */
export const EMPTY_START = {
  /**
   * The bias is small compared with the confidence interval if each run lasts this many correlation times, multiplied by the
   * number of runs. The factor was measured for M/M/1 queues with 10 to 100 runs.
   */
  lengthPerRun: 0.75,
  /** Beyond this many correlation times, the bias is below one percent. */
  lengthMax: 100,
  /** A bias below this share is ignored, as it is for runs that are long enough. */
  biasMax: 0.01,
  /** A station has filled if it lacks at most this share of its throughput. */
  missingMax: 0.01,
  /** From this many runs on, the differences between the runs replace the rough range of a biased metric. */
  runsForSpread: 5,
} as const;

/** The length that is recommended for runs that are too short. */
export const RECOMMENDED = {
  /** It suffices for quantiles up to this one. */
  quantile: 0.99,
  /** The largest factor that an estimate from a short run justifies. */
  factorMax: 100,
  /** 100 days, because virtual time ends after 104 days. */
  durationMax: 100 * 86_400 * SECOND,
} as const;

/** A measured load confirms a calculated one if it is lower by at most this many standard errors, and this share. */
export const SHORTFALL = { errors: 3, shareMax: 1 - SATURATED } as const;

/** Standard deviations by which the arrivals at one of many nodes must exceed the mean to count as uneven. */
export const UNEVEN_MIN = 4;

/** A queue that rejects more than this share of its work is often full. */
export const REJECTED_MAX = 0.01;

/** A queue at exactly 100 % load is a random walk. After 10,000 jobs, about 1 in 100 such queues misses one of these conditions. */
export const WANDERING = {
  /** Its mean length and its lower quartile exceed these shares of the square root of its jobs. */
  mean: 0.1,
  quartile: 0.05,
  /** The changes from one window to the next, relative to the variance (von Neumann's ratio). It is 2 for independent levels. */
  changes: 1,
  /** Its servers are idle for less than this many standard errors of their load. */
  errors: 3,
} as const;

// Hazards

/** A node that runs out of memory. */
export const KILL = {
  /** A kill is plausible if the estimate of its probability in one run exceeds this. One kill can start a cascade. */
  riskMax: 0.001,
  /** So many runs without a kill show that fewer than 5 % have one, at 95 % confidence, however close the peaks are. */
  runsWithout: 60,
  /** The peaks of neighbouring windows are correlated, so this many count as one observation of their spread. */
  windowsPerObservation: 4,
} as const;

/** A run continues to the limit of a leak or an allowance if that takes at most this long. Any later limit is brought forward. */
export const FOLLOWED_MAX = 86_400 * SECOND;

/**
 * The test of a quota per window. Chance exceeds a small quota too, so that of a test is at least `sizeMin`, and the projected
 * load exceeds it by `errors` standard deviations.
 */
export const QUOTA = { sizeMin: 20, errors: 2 } as const;

/** Every run ends with messages on their way. One counts as stalled if its age is this multiple of the p99 of deliveries. */
export const STALLED_FACTOR = 2;

// What a result mentions

/** Smaller extensions of a run, as a share of the duration, are not reported: the last operation extends nearly every run. */
export const EXTENSION_MIN = 0.1;

/** A peak is reported only if it exceeds the mean utilisation by this factor. */
export const PEAK_FACTOR_MIN = 1.1;
