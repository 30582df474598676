/** Reduces the samples of JMeter to a measurement, in which each request counts once. */
import { formatCount } from '../../analysis/format.js';
import { greatest, put, sumOf } from '../../kernel/collect.js';
import { listed } from '../../kernel/text.js';
import { MILLISECOND } from '../../kernel/time.js';
import type { Found, Measurement } from '../found.js';
import { JMETER_SAMPLES_MAX, LimitError } from '../limits.js';
import { SizeCounts } from '../sizes.js';
import { type Users, withUsers } from './closed-loop.js';
import type { Row } from './csv.js';
import { arrivalsOf, Latencies } from './latencies.js';
import { hasFailed } from './requests-csv.js';

/** Times are in ms. An unknown number is NaN. */
interface Sample {
  readonly label: string;
  readonly start: number;
  readonly elapsed: number;
  /** The pauses of a transaction that `elapsed` leaves out. */
  readonly idle: number;
  readonly isTotal: boolean;
  readonly isFailed: boolean;
  readonly sent: number;
  readonly received: number;
}

type Thread = readonly Sample[];

const endOf = ({ start, elapsed }: Sample): number => start + elapsed;

/** Whether a Transaction Controller wrote the row. Its message may be empty or not saved, but it never has data. */
export const isTotal = (row: Row): boolean =>
  row.text('responsemessage')
    ? row.text('responsemessage')!.startsWith('Number of samples in transaction')
    : row.text('url') === 'null' && row.text('datatype') === '';

export class Samples {
  /** The samples of each thread, in the order of the file. */
  private readonly threads = new Map<string, Sample[]>();
  private readonly labels = new Map<string, string>();
  private allThreads = 0;
  /** All rows, and those that could be read. */
  private rows = 0;
  private count = 0;
  private subResults = 0;

  constructor(
    private readonly file: string,
    private readonly found: Found,
  ) {}

  add(row: Row, isInRequest = false): void {
    if (++this.rows > JMETER_SAMPLES_MAX)
      throw new LimitError(
        `the file has more than ${formatCount(JMETER_SAMPLES_MAX)} samples; import a shorter period`,
      );
    const label = row.text('label') ?? '';
    const success = row.text('success');
    if (!/\d/.test(row.text('timestamp') ?? '0')) throw new Error('the row has no timeStamp');
    if (success !== undefined && !/^(true|false|1|0)$/i.test(success))
      throw new Error(`success is "${success}", and not true or false`);
    const sample: Sample = {
      label: this.labels.get(label) ?? put(this.labels, label, label),
      start: Math.round(1000 * row.seconds('timestamp')),
      elapsed: row.number('elapsed'),
      idle: row.number('idletime') || 0,
      isTotal: isTotal(row),
      isFailed: hasFailed(success ?? row.text('responsecode') ?? 'ok'),
      sent: row.number('sentbytes'),
      received: row.number('bytes'),
    };
    if (!(sample.elapsed >= 0 && sample.elapsed < Infinity))
      throw new Error('the elapsed time is negative or not a number');
    if (row.number('samplecount') > 1) throw new Error('the row is the sum of several samples');
    const name = row.text('threadname') ? `${row.text('hostname')} ${row.text('threadname')}` : '';
    this.allThreads = Math.max(this.allThreads, row.number('allthreads') || 0);
    this.count++;
    if (isInRequest || isSubResult(sample, this.threads.get(name)?.at(-1))) this.subResults++;
    else if (!row.text('responsemessage')?.includes('in transaction : 0,'))
      (this.threads.get(name) ?? put(this.threads, name, [])).push(sample);
  }

  end(): void {
    const { file, found } = this;
    const repeating = new Set([...this.threads.values()].flatMap(totalsWithParts));
    const threads = Array.from(this.threads.values(), (samples) =>
      samples.filter((each) => !(each.isTotal && repeating.has(each.label))),
    ).filter(({ length }) => length > 0);
    const requests = threads.flat();
    const measurement = measurementOf(requests, file);
    this.account(requests);
    const { rate, mean = 0 } = measurement;
    const peak = this.allThreads;
    // Without the names of the threads, the think time follows from Little's law.
    const unnamed = { peak, mean: peak, think: Math.max(0, (1000 * MILLISECOND * peak) / rate! - mean) };
    const hasNames = [...this.threads.keys()].some(Boolean);
    const copies = hasNames && rate !== undefined ? copiesOf(threads) : 1;
    if (copies > 1)
      found.warnings.push(
        `${file}: up to ${copies} requests of one thread name overlap, so the file is read as the results of ${copies} load generators. To tell them apart, save the hostname.`,
      );
    const users = hasNames ? usersOf(threads, peak, copies) : peak > 0 ? unnamed : undefined;
    found.measurements.push(withUsers(measurement, rate === undefined ? undefined : users, found));
  }

  private account(requests: readonly Sample[]): void {
    const { file, found, rows, count, subResults } = this;
    const totals = count - subResults - requests.length;
    const left = [
      ...(totals > 0 ? [formatCount(totals, 'transaction total')] : []),
      ...(subResults > 0 ? [`${formatCount(subResults, 'sub-result')} of other samples`] : []),
      ...(rows > count ? [`${formatCount(rows - count)} unreadable`] : []),
    ];
    const labels = new Set(requests.map(({ label }) => label)).size;
    found.account.push(
      [
        `${file}: used ${formatCount(requests.length)} of ${formatCount(rows, 'sample')}.`,
        ...(left.length > 0 ? [`Left out: ${listed(left)}.`] : []),
        ...(labels > 1 ? [`The ${formatCount(labels)} labels are added up.`] : []),
      ].join(' '),
    );
    const whole = requests.filter((each) => each.isTotal).length;
    if (whole > 0)
      found.warnings.push(
        `${file}: the requests of ${formatCount(whole, 'transaction')} were not saved, so each transaction counts as one request. Turn off "Generate parent sample".`,
      );
    const untimed = requests.filter(({ start }) => Number.isNaN(start)).length;
    if (untimed > 0)
      found.warnings.push(
        `${file}: the rate is unknown, because the timeStamp of ${formatCount(untimed, 'sample')} is neither a Unix time nor a date that begins with the year.`,
      );
  }
}

/** Redirects and embedded resources follow the sample that includes them, as LABEL-0, LABEL-1 and so on. */
const isSubResult = ({ label, start }: Sample, parent: Sample | undefined): boolean =>
  parent?.isTotal === false &&
  label.startsWith(parent.label) &&
  /^(-\d+)+$/.test(label.slice(parent.label.length)) &&
  !(start > endOf(parent));

/** The labels of the transactions whose requests are in the file too, directly before or after their total. */
function totalsWithParts(thread: Thread): string[] {
  const labels = new Set<string>();
  const middleOf = ({ start, elapsed }: Sample) => start + elapsed / 2;
  const pending: Sample[] = [];
  let request: Sample | undefined;
  // The comparisons are negated, so that they hold for unknown times.
  for (const sample of thread)
    if (sample.isTotal) {
      if (request !== undefined && !(middleOf(request) <= sample.start)) labels.add(sample.label);
      else pending.push(sample);
    } else {
      request = sample;
      for (const total of pending.splice(0))
        if (!(middleOf(request) >= endOf(total) + total.idle)) labels.add(total.label);
    }
  return [...labels];
}

const periodOf = (samples: readonly Sample[]) => ({
  from: greatest(samples, ({ start }) => -start)!.start,
  to: endOf(greatest(samples, endOf)!),
});

function measurementOf(requests: readonly Sample[], source: string): Measurement {
  const latencies = new Latencies();
  const sent = new SizeCounts();
  const received = new SizeCounts();
  for (const each of requests) {
    latencies.add(each.elapsed * MILLISECOND);
    // The response of a failed sample may be a stack trace of JMeter.
    if (each.isFailed) continue;
    sent.add(each.sent);
    received.add(each.received);
  }
  const summary = latencies.summary();
  const starts = requests.map(({ start }) => start / 1000);
  const arrivals = arrivalsOf(starts.some(Number.isNaN) ? [] : starts);
  const period = arrivals.rate === undefined ? undefined : periodOf(requests);
  return {
    source,
    tool: 'JMeter',
    ...summary,
    ...arrivals,
    // This is the throughput as JMeter defines it.
    rate: period && (1000 * requests.length) / (period.to - period.from),
    failed: requests.filter(({ isFailed }) => isFailed).length,
    includesFailures: true,
    sizes: { requestSize: sent.text(), responseSize: received.text() },
  };
}

/** The greatest number of periods that overlap. */
function overlapOf(periods: readonly { readonly from: number; readonly to: number }[]): number {
  const ends = Float64Array.from(periods, ({ to }) => to).sort();
  const starts = Float64Array.from(periods, ({ from }) => from).sort();
  let peak = 0;
  let ended = 0;
  for (const [i, start] of starts.entries()) {
    while (ended < i && ends[ended]! <= start) ended++;
    peak = Math.max(peak, i + 1 - ended);
  }
  return peak;
}

/**
 * The number of threads that share a typical name, as those of several load generators do. A thread sends one request at
 * a time. An overlap must exceed the rounding of 1 ms, and hold whether the timeStamp is the start or the end of a request.
 */
function copiesOf(threads: readonly Thread[]): number {
  const counts = Float64Array.from(threads, (thread) =>
    Math.min(
      overlapOf(thread.map(({ start, elapsed }) => ({ from: start, to: start + elapsed - 1 }))),
      overlapOf(thread.map(({ start, elapsed }) => ({ from: start - elapsed, to: start - 1 }))),
    ),
  );
  return counts.sort()[counts.length >> 1]!;
}

/**
 * Each of the `named` threads stands for `copies` of them. Returns `undefined` if they form no closed loop: if they send
 * only one request each, if most of them replace threads that have ended, or if their requests still overlap.
 */
function usersOf(named: readonly Thread[], allThreads: number, copies: number): Users | undefined {
  const requests = named.flat();
  const periods = named.map(periodOf);
  const threads = copies * named.length;
  // In a distributed test, allThreads counts the threads of one server only.
  const peak = copies * Math.max(Math.min(allThreads, named.length), overlapOf(periods));
  const active = copies * sumOf(periods, ({ from, to }) => to - from);
  const busy = sumOf(requests, ({ elapsed }) => elapsed);
  if (requests.length < 2 * threads || 2 * peak < threads || busy > 1.1 * active) return undefined;
  const think = Math.max(0, active - busy) / (requests.length - threads);
  const { from, to } = periodOf(requests);
  return { peak, mean: (active + threads * think) / (to - from), think: think * MILLISECOND };
}
