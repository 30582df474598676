/**
 * Percentiles of waiting and sojourn times in M/G/1, if service times are mixtures of sums of exponential phases.
 *
 * The wait is then also a sum of phases. It consists of a geometric number of residual services, each of which starts
 * in a phase with a probability proportional to the time spent there (M. F. Neuts, Matrix-Geometric Solutions in
 * Stochastic Models (1981), §3.2). Its distribution is computed by uniformisation, which adds only positive terms.
 */
import type { Distribution } from '../../../language/distributions/index.js';
import { quantileOfTail } from './root.js';
import { poisson } from './weights.js';

/** A sequence of exponential phases with the same rate, chosen with a probability. */
interface Branch {
  readonly weight: number;
  readonly phases: number;
  /** Rate of each phase, per second. */
  readonly rate: number;
}

/** Limits on the computing effort. Percentiles are omitted if they would need more uniformisation steps than this. */
const STAGES_MAX = 500_000;
const WORK_MAX = 30_000_000;

export interface WaitingPhases {
  readonly wait: (q: number) => number;
  readonly sojourn: (q: number) => number;
}

/**
 * The waiting phases of a stable M/G/1 queue, or `undefined` if service time is not a mixture of Erlang distributions.
 */
export function waitingPhases(station: {
  readonly arrivals: number;
  readonly service: Distribution;
}): WaitingPhases | undefined {
  const branches = branchesOf(station.service);
  if (branches === undefined) return undefined;
  const mean = branches.reduce((sum, { weight, phases, rate }) => sum + (weight * phases) / rate, 0);
  const load = station.arrivals * mean;
  const residual = branches.map(({ weight, rate }) => weight / rate / mean);
  const fastest = Math.max(...branches.map(({ rate }) => rate));
  const size = branches.reduce((sum, { phases }) => sum + phases, 0);
  const stagesToCome = (fastest * mean) / (1 - load);
  if (stagesToCome > STAGES_MAX || stagesToCome * size > WORK_MAX) return undefined;
  const of = (served: boolean) => {
    const survives = stages(branches, residual, load, served);
    return (q: number) => quantileOfTail((t) => survives(t * fastest), q, mean / (1 - load));
  };
  return { wait: of(false), sojourn: of(true) };
}

function branchesOf(d: Distribution): readonly Branch[] | undefined {
  switch (d.kind) {
    case 'exponential':
      return [{ weight: 1, phases: 1, rate: 1 / d.mean }];
    case 'erlang':
      return [{ weight: 1, phases: d.shape, rate: d.shape / d.mean }];
    case 'hyperexponential':
      return normalised(d.branches.map(({ weight, mean }) => ({ weight, phases: 1, rate: 1 / mean })));
    case 'mixture': {
      const inner = d.branches.map(({ weight, of }) =>
        branchesOf(of)?.map((branch) => ({ ...branch, weight: weight * branch.weight })),
      );
      const all = inner.flatMap((branch) => branch ?? []);
      return inner.includes(undefined) ? undefined : normalised(all);
    }
    default:
      return undefined;
  }
}

function normalised(branches: readonly Branch[]): readonly Branch[] | undefined {
  const live = branches.filter(({ weight }) => weight > 0);
  if (live.some(({ rate }) => !Number.isFinite(rate))) return undefined;
  const total = live.reduce((sum, { weight }) => sum + weight, 0);
  return live.map((branch) => ({ ...branch, weight: branch.weight / total }));
}

/**
 * Returns the probability that the total time exceeds x, measured in mean durations of the fastest phase. A residual
 * service starts in each phase of branch b with probability `residual[b]`. With probability `load`, another residual
 * service follows. Otherwise the wait ends, and the customer's own service is added if `served` is set.
 */
function stages(
  branches: readonly Branch[],
  residual: readonly number[],
  load: number,
  served: boolean,
): (x: number) => number {
  const fastest = Math.max(...branches.map(({ rate }) => rate));
  const size = branches.reduce((sum, { phases }) => sum + phases, 0);
  // The probability of being in each phase, both of a residual service while waiting and of the customer's own service.
  let waiting = new Float64Array(size);
  let waitingNext = new Float64Array(size);
  let serving = new Float64Array(size);
  let servingNext = new Float64Array(size);
  const begin = (to: Float64Array, own: Float64Array, flow: number) => {
    let at = 0;
    branches.forEach(({ weight, phases }, b) => {
      for (let i = 0; i < phases; i++) to[at + i] = to[at + i]! + flow * load * residual[b]!;
      if (served) own[at] = own[at]! + flow * (1 - load) * weight;
      at += phases;
    });
  };
  begin(waiting, serving, 1);
  const advance = (now: Float64Array, next: Float64Array): number => {
    let ended = 0;
    let at = 0;
    for (const { phases, rate } of branches) {
      const move = rate / fastest;
      for (let i = at; i < at + phases; i++) {
        const p = now[i]!;
        next[i] = next[i]! + p * (1 - move);
        if (i + 1 < at + phases) next[i + 1] = next[i + 1]! + p * move;
        else ended += p * move;
      }
      at += phases;
    }
    return ended;
  };
  const alive: number[] = [];
  const aliveAfter = (m: number): number => {
    while (alive.length <= m) {
      let sum = 0;
      for (let i = 0; i < size; i++) sum += waiting[i]! + serving[i]!;
      alive.push(sum);
      waitingNext.fill(0);
      servingNext.fill(0);
      const ended = advance(waiting, waitingNext);
      advance(serving, servingNext);
      begin(waitingNext, servingNext, ended);
      [waiting, waitingNext] = [waitingNext, waiting];
      [serving, servingNext] = [servingNext, serving];
    }
    return alive[m]!;
  };
  return (x) => {
    const { from, values } = poisson(x);
    return values.reduce((sum, weight, i) => sum + weight * aliveAfter(from + i), 0);
  };
}
