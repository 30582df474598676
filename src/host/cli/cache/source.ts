/** Reads or generates the requests for `foretell cache`, and applies the options for sizes and times. */
import { existsSync } from 'node:fs';
import { isatty } from 'node:tty';
import { createStreams } from '../../../kernel/random.js';
import { type Keys, keyPicker, parseKeys } from '../../../language/keys/index.js';
import { NOTHING_OUTSIDE } from '../../../language/outside.js';
import { calendarUnitOf } from '../../../language/table/times.js';
import { statOf } from '../../files/read.js';
import { openTrace } from '../../files/trace-file.js';
import { BATCH, DELETE, Requests } from '../../traces/requests.js';
import type { Trace } from '../../traces/trace.js';
import { UsageError } from '../exit.js';
import { type CacheOptions, NS } from './options.js';

export interface Source {
  /** The key distribution, if the requests are generated. */
  readonly keys?: Keys;
  /** Whether the source can be read only once. */
  readonly isPipe: boolean;
  /** The maximum number of requests to replay. */
  readonly limit: number;
  /** `onRead` is called with the share of the file that was read, if that is known. */
  open(onRead: (share: number) => void): Trace;
}

export async function sourceOf({
  trace: name,
  format,
  columns,
  requests,
  seed,
}: CacheOptions): Promise<Source> {
  if (/^\w+\(/.test(name) && !existsSync(name)) {
    const keys = readKeys(name);
    const limit = requests ?? Math.min(100_000_000, Math.max(1_000_000, 10 * keys.count));
    return { keys, isPipe: false, limit, open: () => generated(keys, seed) };
  }
  if (name === '-' && isatty(0))
    throw new UsageError('- reads the trace from standard input, but nothing is piped in');
  const stat = name === '-' ? undefined : statOf(name);
  const isPipe = stat?.isFile() !== true;
  const decompressors = await (await import('../../files/decompress.js')).loadDecompressors();
  const hint = 'specify the columns, as in --columns key=2,size=3, or use --format keys';
  return {
    isPipe,
    limit: requests ?? Infinity,
    open: (onRead) =>
      openTrace(name, {
        format,
        columns,
        decompressors,
        hint,
        onRead: (bytes) => onRead(isPipe ? 0 : bytes / stat.size),
      }),
  };
}

function readKeys(text: string): Keys {
  const read = parseKeys(text, NOTHING_OUTSIDE);
  if (read.ok) return read.value;
  if (text.startsWith('trace('))
    throw new UsageError(`${text}: specify only the file name, without trace(…)`);
  const { expected, received, hint } = read.problem;
  throw new UsageError(`${text}: expected ${expected}, found ${received}${hint ? `; ${hint}` : ''}`);
}

const generated = (keys: Keys, seed: string): Trace => ({
  format: 'generated',
  columns: {},
  *[Symbol.iterator]() {
    const pick = keyPicker(keys, createStreams(seed).named('keys'));
    for (const batch = new Requests(); ; yield batch)
      for (batch.length = 0; batch.length < BATCH;) batch.keys[batch.length++] = pick();
  },
});

/** One pass over the requests of a source. Batches are never empty, and times are in ns since the first request. */
export class Pass implements Iterable<Requests> {
  readonly trace: Trace;
  requests = 0;
  /** The number of requests of size 0. They are skipped, as in libCacheSim. */
  empty = 0;
  /** The number of requests whose timestamp is earlier than that of the previous request. */
  backwards = 0;
  /** The time of the last request. */
  elapsed = 0;
  /** Whether timestamps are whole seconds. Only the last request of each batch is examined. */
  inSeconds = true;
  private shareRead = 0;
  private start = NaN;
  private readonly limit: number;
  private readonly options: CacheOptions;

  constructor(source: Source, options: CacheOptions) {
    this.trace = source.open((share) => {
      this.shareRead = share;
    });
    this.limit = source.limit;
    this.options = options;
  }

  /** The progress from 0 to 1, or 0 if the length of the trace is unknown. */
  get share(): number {
    return Math.max(this.shareRead, this.requests / this.limit);
  }

  /** Whether requests have sizes. */
  get sized(): boolean {
    return this.trace.columns.size !== undefined || this.options.valueSize !== undefined;
  }

  /** The malformed line that ended the trace, unless the request limit was reached first. */
  get broken(): Trace['broken'] {
    return this.requests < this.limit ? this.trace.broken : undefined;
  }

  /** Throws {@link UsageError} if there is no request. */
  *[Symbol.iterator](): Generator<Requests> {
    for (const batch of this.trace) {
      this.prepare(batch);
      if (batch.length > 0) yield batch;
      if (this.requests === this.limit) return;
    }
    if (this.requests > 0) return;
    const why =
      this.empty > 0
        ? 'every request has size 0; specify a size with --value-size'
        : 'there is no request in the trace';
    throw new UsageError(this.broken?.message ?? `${this.options.trace}: ${why}`);
  }

  private prepare(batch: Requests): void {
    const { keys, sizes, times, operations, ttls } = batch;
    if (this.requests === 0) this.start = times[0]!;
    const { valueSize, rate, timeUnit } = this.options;
    const scale = timeUnit === undefined ? (calendarUnitOf(this.start) ?? NS.s) : NS[timeUnit];
    if (valueSize !== undefined) sizes.fill(valueSize);
    let kept = 0;
    for (let i = 0; i < batch.length && this.requests < this.limit; i++) {
      if (sizes[i] === 0 && !(this.options.operations && operations[i] === DELETE)) {
        this.empty++;
        continue;
      }
      if (kept < i) for (const column of [keys, sizes, operations, ttls]) column[kept] = column[i]!;
      const elapsed = Math.round(
        rate === undefined ? (times[i]! - this.start) * scale : (this.requests * 1e9) / rate,
      );
      if (elapsed < this.elapsed) this.backwards++;
      this.elapsed = elapsed;
      times[kept++] = elapsed;
      this.requests++;
    }
    this.inSeconds &&= this.elapsed % 1e9 === 0;
    batch.length = kept;
  }
}
