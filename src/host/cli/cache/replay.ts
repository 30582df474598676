/** Replays the trace of `foretell cache` and shows progress. Stops between batches on Ctrl-C or when memory runs out. */

import { totalmem } from 'node:os';
import { setImmediate } from 'node:timers/promises';
import { formatCount } from '../../../analysis/format.js';
import type { CacheResult } from '../../../analysis/results/curves.js';
import { sumOf } from '../../../kernel/collect.js';
import { Census } from '../../curves/census.js';
import { type CurveOptions, Curves } from '../../curves/curves.js';
import { needsOf } from '../../curves/point.js';
import { printError } from '../../files/terminal.js';
import { UsageError } from '../exit.js';
import { LONG_RUN_MS, progressLine, timeText } from '../progress.js';
import { onStopSignal } from '../signals.js';
import { Future } from './future.js';
import type { CacheOptions } from './options.js';
import { capacitiesOf } from './sizes.js';
import { Pass, type Source } from './source.js';

/** The number of keys that one round of `Future.link` handles. That many keys take 128 MiB. */
const KEYS_PER_ROUND = 6_000_000;
/** The replay stops when it uses this share of the memory. */
const MEMORY_SHARE = 0.9;
/** The speed is measured for this long before a notice rests on it. */
const MEASURED_MS = 5000;
const TOO_LARGE = 'the simulated caches do not fit into memory; use fewer policies or sizes, or --sample 1%';
const BACKWARDS =
  'the time runs backwards; sort the rows with the oldest first. If that column is not a timestamp, specify the columns, as in --columns key=1,size=2';

export interface Replayed {
  readonly pass: Pass;
  readonly curves: Curves;
  readonly stopped: CacheResult['stopped'];
}

/** A generator that yields its stage and progress after each batch. Pass `true` to `next` to stop it. */
type Work<T> = Generator<readonly [stage: string, share: number, requests?: number], T, boolean>;

/** Returns `undefined` if Ctrl-C was pressed before there were any results. */
export async function replay(source: Source, options: CacheOptions): Promise<Replayed | undefined> {
  let interrupted = false;
  let isWarned = false;
  const future = options.policies.some((policy) => needsOf(policy) === 'future') ? new Future() : undefined;
  const line = progressLine(options);
  using _listening = onStopSignal(() => {
    interrupted = true;
  });
  try {
    const work = passes(source, options, future);
    for (let current = '', began = 0; ;) {
      const before = performance.now();
      const step = work.next(interrupted);
      if (step.done) return step.value;
      const [stage, share, requests] = step.value;
      if (stage !== current) [current, began] = [stage, before];
      const ms = performance.now() - began;
      if (!isWarned && ms > MEASURED_MS && share > 0 && ms / share > LONG_RUN_MS) {
        isWarned = true;
        printError(
          `${options.trace}: at its present speed, this would take about ${timeText(ms / share / 1000)}. Use --requests or --sample\n`,
        );
      }
      line.show(options.trace, () => progressText(stage, share, requests, ms / 1000));
      await setImmediate(); // lets signal handlers run
    }
  } catch (error) {
    throw error instanceof RangeError && /allocation failed/.test(error.message)
      ? new UsageError(TOO_LARGE)
      : error;
  } finally {
    future?.close();
    line.end();
  }
}

/** Formats the progress line, for example `replaying, 1,310,720 requests, 655,360/s, 13 %, 13 s left`. */
const progressText = (stage: string, share: number, requests: number | undefined, seconds: number): string =>
  [
    stage,
    ...(requests
      ? [formatCount(requests, 'request'), `${formatCount(Math.round(requests / seconds))}/s`]
      : []),
    ...(share > 0 ? [`${Math.floor(100 * share)} %`, `${timeText(seconds / share - seconds)} left`] : []),
  ].join(', ');

function* passes(
  source: Source,
  options: CacheOptions,
  future: Future | undefined,
): Work<Replayed | undefined> {
  const workingSet = future || options.sizes.unit === 'share' ? yield* survey(source, options, future) : 0;
  if (workingSet === undefined) return undefined;
  const memory = Math.min(totalmem(), process.constrainedMemory() || Infinity);
  const pass = new Pass(source, options);
  let curves: Curves | undefined;
  const ended = (stopped: Replayed['stopped']) => ({ pass, curves: curves!, stopped });
  for (const batch of pass) {
    curves ??= new Curves(curveOptionsOf(options, pass, workingSet), batch);
    if (pass.elapsed < 0) throw new UsageError(`${options.trace}: ${BACKWARDS}`);
    future?.fill(batch);
    curves.add(batch);
    if (yield ['replaying', pass.share, pass.requests])
      return ended({ reason: 'interrupted', line: null, message: 'interrupted' });
    if (process.memoryUsage.rss() > MEMORY_SHARE * memory)
      return ended({ reason: 'memory', line: null, message: TOO_LARGE });
  }
  return ended(pass.broken === undefined ? null : { reason: 'broken', ...pass.broken });
}

/**
 * Makes a first pass over the trace to prepare `future`. Returns the size of the working set, in bytes if requests have
 * sizes and otherwise in keys.
 */
function* survey(
  source: Source,
  options: CacheOptions,
  future: Future | undefined,
): Work<number | undefined> {
  if (source.isPipe) {
    const what = future
      ? 'save the trace to a file to use belady'
      : 'specify --sizes in entries or bytes, such as 1000,10000';
    throw new UsageError(`a pipe cannot be read twice: ${what}`);
  }
  const pass = new Pass(source, options);
  const census = new Census();
  for (const batch of pass) {
    if (census.requests === 0) curveOptionsOf(options, pass, 0); // reports usage errors before the slow pass
    census.add(batch);
    future?.add(batch, options.operations === true);
    if (yield ['counting keys', pass.share, pass.requests]) return undefined;
  }
  for (const share of future?.link(Math.ceil(census.keys / KEYS_PER_ROUND)) ?? [])
    if (yield ['finding next requests', share]) return undefined;
  return sumOf(census.classes(), ({ size }) => size);
}

/** Builds the options for `Curves`. Throws {@link UsageError} if an option needs a column that the trace lacks. */
function curveOptionsOf(options: CacheOptions, { trace, sized }: Pass, workingSet: number): CurveOptions {
  const { policies, sizes, seed, sample = 1, warmUp = 0, operations = false } = options;
  const { ttl, jitter, admitAfter, admitShare, admitSize, maxmemorySamples: samples } = options;
  const bytes = sizes.unit === 'bytes' || (sizes.unit === 'share' && sized);
  const expires = ttl !== undefined || (operations && trace.columns.ttl !== undefined);
  const timed = expires ? 'a TTL' : policies.find((policy) => needsOf(policy) === 'time');
  const mistake = [
    bytes &&
      !sized &&
      `${options.trace} has no entry sizes; specify --sizes in entries, such as 1000, or add --value-size 1KiB`,
    timed &&
      !trace.columns.time &&
      !options.rate &&
      `${timed} depends on time, but ${options.trace} has no timestamps; add a request rate, such as --rate 10000/s`,
    operations && !trace.columns.operation && `--operations: ${options.trace} has no operation column`,
    jitter && !expires && '--jitter needs --ttl',
    admitSize && !bytes && '--admit-size needs --sizes in bytes',
  ].find(Boolean);
  if (mistake) throw new UsageError(mistake);
  const stated = Object.entries({ bytes, ttl, jitter, admitAfter, admitShare, admitSize, samples });
  const settings = Object.fromEntries(stated.filter(([, value]) => value !== undefined));
  return { policies, sizes: capacitiesOf(sizes, workingSet), settings, seed, sample, warmUp, operations };
}
