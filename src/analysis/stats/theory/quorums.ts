/**
 * Theory of quorums: t-visibility and latency from the WARS model, k-staleness in closed form.
 *
 * Times in seconds. See `wars.ts` and `k-staleness.ts`.
 */
import { kStaleness, missProbability, monotonicReads, type Quorum } from './k-staleness.js';
import { type Prediction, share, type Theory } from './prediction.js';
import { type Drawn, type Wars, wars } from './wars.js';

export interface QuorumDelays extends Wars {
  /** Times after the acknowledgement, in seconds, for which to compute the share of reads that see the write. */
  readonly at: readonly { readonly name: string; readonly after: number }[];
  /** Shares of reads for which to compute t-visibility. */
  readonly visibility: readonly number[];
}

const SOURCE = 'Bailis et al., PVLDB 5(8), 2012';

export function quorumDelays(
  { at, visibility, ...model }: QuorumDelays,
  quantiles: readonly number[],
): Theory {
  const { replicas, r, w } = model;
  const result = wars(model);
  const times = (metric: string, levels: readonly number[], statistic: (level: number) => Drawn) =>
    levels.map((quantile) => timed(metric, quantile, statistic(quantile)));
  const sees = at.map(({ name, after }): Prediction => {
    const { value, interval } = result.consistentAt(after);
    return { ...share(`sees the write after ${name}`, value), ...(interval && { interval }) };
  });
  return {
    name: `WARS, N ${replicas}, R ${r}, W ${w}`,
    exact: false,
    source: `${SOURCE}, §5.1 (WARS)`,
    assumes: `independent delays, all ${replicas} replicas contacted, no repair; ${result.trials.toLocaleString('en')} trials`,
    ...(r + w > replicas && { warnings: ['R + W > N: every read reaches a replica that has the write'] }),
    predictions: [
      ...times('read latency', quantiles, result.readLatency),
      ...times('write latency', quantiles, result.writeLatency),
      ...times('t-visibility', visibility, result.visibility),
      ...sees,
    ],
  };
}

const timed = (metric: string, quantile: number, { value, interval }: Drawn): Prediction => ({
  metric,
  quantile,
  value: value * 1000,
  unit: 'ms',
  ...(interval && { interval: { low: interval.low * 1000, high: interval.high * 1000 } }),
});

/** Predicts k-staleness for each number of versions up to `k`, and monotonic reads if the write rate is given. */
export function kStalenessTheory({
  k,
  writes,
  ...quorum
}: Quorum & { readonly k: number; readonly writes: number | undefined }): Theory {
  const { replicas, r, w } = quorum;
  const versions = Array.from({ length: k }, (_, i) => i + 1);
  return {
    name: `k-staleness, N ${replicas}, R ${r}, W ${w}`,
    exact: true,
    source: `${SOURCE}, §3.1 and §3.2`,
    assumes:
      'random quorums and sequential writes that do not propagate beyond their quorum; with propagation, reads are less stale',
    predictions: [
      share('read misses a write', missProbability(quorum)),
      ...versions.map((each) => share(withinName(each), kStaleness({ ...quorum, k: each }))),
      ...(writes === undefined ? [] : [share('monotonic read', monotonicReads({ ...quorum, writes }))]),
    ],
  };
}

const withinName = (k: number): string => (k === 1 ? 'the last version' : `one of the last ${k}`);
