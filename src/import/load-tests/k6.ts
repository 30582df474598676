/** Reads the results of k6: the summary, and the points that `--out csv` and `--out json` write. */
import { formatCount, formatDuration, formatRatio } from '../../analysis/format.js';
import { sumOf } from '../../kernel/collect.js';
import { listed } from '../../kernel/text.js';
import { MILLISECOND, SECOND } from '../../kernel/time.js';
import type { DecimalMark } from '../../language/table/numbers.js';
import { calendarUnitOf, secondsOf } from '../../language/table/times.js';
import type { Format, Found, Measurement, RatePoint } from '../found.js';
import { sizeText } from '../sizes.js';
import { csvReader, hasTitle, layoutIn } from './csv.js';
import { jsonNumber } from './json-number.js';
import { arrivalsOf, Latencies, unsteady } from './latencies.js';
import { sampleOf } from './summary-sample.js';

type Values = Readonly<Record<string, number | undefined>>;
type Tags = Readonly<Record<string, string | undefined>>;

/** What k6 says about its virtual users (VUs) and their iterations. */
interface Iterations {
  count: number;
  /** The total duration of all finished iterations. */
  busySeconds: number;
  dropped: number;
  usersMax: number;
  usersAtEnd: number;
  /** The fewest active users, and the number that k6 had allocated. Only the summary needs them. */
  usersMin?: number | undefined;
  allocated?: number | undefined;
}

/** What k6 measures beside the latency and the failures of requests. */
interface Aside {
  readonly checks: number;
  readonly failedChecks: number;
  /** The mean time that a request waits for its connection, in ms. */
  readonly blocked: number;
}

/** A wait for connections is worth a warning from this share of the latency. */
const BLOCKED_SHARE = 0.1;
const TIMEOUT_CODE = '1050';
/** The latencies of protocols other than HTTP. */
const OTHER_LATENCIES = ['grpc_req_duration', 'ws_session_duration', 'browser_http_req_duration'];

/** Names the latencies that are left out, and throws if the test has no others. */
function checkProtocols(metrics: readonly string[], file: string, found: Found): void {
  const others = listed(OTHER_LATENCIES.filter((each) => metrics.includes(each)));
  if (!metrics.includes('http_req_duration'))
    throw new Error(
      `the results of k6 hold no http_req_duration${others && `, and the import does not read ${others}`}`,
    );
  if (others) found.warnings.push(`${file}: only HTTP requests are imported, and not ${others}.`);
}

/** k6 counts bytes for each iteration and not for each request, so only the mean sizes are known. */
const sizesOf = (totalOf: (metric: string) => number | undefined, requests: number) => ({
  requestSize: sizeText(Number(totalOf('data_sent')) / requests),
  responseSize: sizeText(Number(totalOf('data_received')) / requests),
});

/** Leaves out the thresholds of a metric, and the values that are null. */
function numbersIn(values: object, metric: string): Values {
  const stated = Object.entries(values).filter(
    ([, value]) => typeof value === 'number' || typeof value === 'string',
  );
  return Object.fromEntries(stated.map(([key, value]) => [key, jsonNumber(value, `${key} of ${metric}`)]));
}

interface Summary {
  readonly metrics?: Readonly<Record<string, { readonly values?: Values } | undefined>>;
  readonly config?: { readonly duration?: number };
  readonly results?: {
    readonly metrics?: readonly { readonly name: string; readonly values?: Values }[];
    readonly checks?: { readonly results?: readonly Values[] };
  };
}

/**
 * `--summary-export` has the values in each metric, and `handleSummary` has them under `values`. The machine-readable summary
 * has a list of metrics, and the duration in seconds in place of the rates.
 */
function metricsOf(item: unknown): Readonly<Record<string, Values | undefined>> {
  const { metrics = {}, results, config } = Object(item) as Summary;
  if (!Array.isArray(results?.metrics))
    return Object.fromEntries(
      Object.entries(Object(metrics) as typeof metrics).map(([name, each]) => [
        name,
        each?.values ?? (each as Values),
      ]),
    );
  const checks = Array.isArray(results.checks?.results) ? results.checks.results : [];
  const total = (key: string) => sumOf(checks, (each) => Number(each?.[key] ?? 0));
  return Object.fromEntries([
    ...results.metrics.map((each) => {
      const { count, matches } = each?.values ?? {};
      const rate = each?.name === 'http_reqs' ? count / Number(config?.duration) : undefined;
      return [each?.name, { ...each?.values, rate, passes: matches }];
    }),
    ['checks', { passes: total('passes'), fails: total('fails') }],
  ]);
}

export const k6Summary: Format<unknown> = {
  name: 'k6 summary',
  matches: (first) =>
    ['http_req_duration', 'iteration_duration', 'data_sent'].some(
      (name) => metricsOf(first)[name] !== undefined,
    ),
  start: (file, found) => ({
    add(item) {
      const metrics = metricsOf(item);
      const of = (name: string): Values => numbersIn(metrics[name] ?? {}, name);
      checkProtocols(Object.keys(metrics), file, found);
      const duration = of('http_req_duration');
      const { count: requests = 0, rate = 0 } = of('http_reqs');
      const known = new Map<number, number>();
      for (const [key, value] of Object.entries(duration)) {
        const percent = Number(key === 'med' ? 50 : /^p\(?([\d.]+)\)?$/.exec(key)?.[1]);
        if (percent > 0 && percent < 100) known.set(Number(`${percent}e-2`), value! * MILLISECOND);
      }
      const quantiles = [...known]
        .map(([quantile, value]) => ({ quantile, value }))
        .sort((a, b) => a.quantile - b.quantile);
      if (!(requests > 0 && rate > 0 && rate < Infinity))
        throw new Error('the summary holds no count and rate of http_reqs');
      if (known.size === 0) throw new Error('the summary holds no percentiles');
      // The metric counts whether a request failed, so its "passes" are the failures.
      const failed = of('http_req_failed').passes;
      const { count = 0 } = of('iterations');
      const [min, mean, slowest] = [duration.min, duration.avg, duration.max].map(
        (ms) => ms && ms * MILLISECOND,
      );
      const sample = sampleOf({ requests, quantiles, mean, min, max: slowest });
      const { max = 0 } = duration;
      add(
        found,
        {
          source: file,
          tool: 'k6 summary',
          rate,
          spacing: 'constant',
          isSummary: true,
          requests,
          failed,
          includesFailures: true,
          mean,
          quantiles,
          sample,
          sizes: sizesOf((metric) => of(metric).count, requests),
        },
        {
          count,
          busySeconds: (count * (of('iteration_duration').avg ?? 0)) / 1000,
          dropped: of('dropped_iterations').count ?? 0,
          usersMax: of('vus').max ?? 0,
          usersAtEnd: of('vus').value ?? 0,
          usersMin: of('vus').min,
          allocated: of('vus_max').max,
        },
      );
      const { passes = 0, fails = 0 } = of('checks');
      const blocked = of('http_req_blocked').avg ?? 0;
      warnOfAside(found, file, mean, { checks: passes + fails, failedChecks: fails, blocked });
      const warn = (text: string) => found.warnings.push(`${file}: ${text}`);
      const longest = formatDuration(max * MILLISECOND);
      if (max / 1000 > (0.05 * requests) / rate)
        warn(
          `k6 divides by a time that includes the wait for the last responses (up to ${longest}), so the real rate may be higher.`,
        );
      const isRound = max >= 100 && max % 100 < 1 + max / 1000;
      if (isRound && max > (of('http_req_duration{expected_response:true}').max ?? Infinity))
        warn(
          `the slowest request failed after ${longest}, which looks like a timeout. k6 counts a timeout with that latency.`,
        );
      if (quantiles.at(-1)!.quantile < 0.99)
        warn('the summary holds no p99 and no start times. For both, run k6 with --out json.');
    },
  }),
};

export const k6Points: Format<unknown> = {
  name: 'k6 JSON',
  matches(first) {
    const { type, metric } = (first ?? {}) as Tags;
    return (type === 'Metric' || type === 'Point') && metric !== undefined;
  },
  start(file, found) {
    const points = new Points(file, 'k6 JSON', found);
    return {
      add(item) {
        const { type, metric, data } = item as {
          type: string;
          metric: string;
          data: { time: string; value: number; tags: Tags | null };
        };
        if (type === 'Point')
          points.add(metric, jsonNumber(data.value, 'the value'), () => [
            timeOf(data.time, '.'),
            data.tags ?? {},
          ]);
      },
      end: () => points.end(),
    };
  },
};

const isHeader = (titles: readonly string[]): boolean =>
  ['metric_name', 'timestamp', 'metric_value'].every((title) => hasTitle(titles, title));

export const k6Csv: Format<string> = {
  name: 'k6 CSV',
  matches: (head) => layoutIn(head, isHeader).titles !== undefined,
  start(file, found, head) {
    const points = new Points(file, 'k6 CSV', found);
    const layout = layoutIn(head, isHeader);
    return csvReader(layout, {
      add: (row) =>
        points.add(row.text('metric_name')!, row.number('metric_value'), () => [
          timeOf(row.text('timestamp')!, layout.mark),
          { expected_response: row.text('expected_response'), error_code: row.text('error_code') },
        ]),
      end: () => points.end(),
    });
  },
};

/** Reads RFC 3339, or Unix time in seconds, milliseconds, microseconds or nanoseconds. */
function timeOf(text: string, mark: DecimalMark): number {
  const seconds = secondsOf(text, mark, (time) => calendarUnitOf(time) ?? SECOND);
  if (Number.isNaN(seconds)) throw new Error('the time cannot be read');
  return seconds;
}

class Points {
  private readonly latencies = new Latencies();
  private readonly ends: number[] = [];
  private readonly starts: number[] = [];
  private readonly iterations: Iterations = {
    count: 0,
    busySeconds: 0,
    dropped: 0,
    usersMax: 0,
    usersAtEnd: 0,
  };
  private readonly totals = new Map<string, number>();
  private failed = 0;
  private timeouts = 0;
  private checks = 0;

  constructor(
    private readonly file: string,
    private readonly tool: string,
    private readonly found: Found,
  ) {}

  /** `rest` returns the time and the tags, which most points do not need. */
  add(metric: string, value: number, rest: () => readonly [number, Tags]): void {
    const { iterations, totals } = this;
    totals.set(metric, (totals.get(metric) ?? 0) + value);
    if (metric === 'http_req_duration') {
      const [end, tags] = rest();
      this.latencies.add(value * MILLISECOND);
      this.ends.push(end);
      this.starts.push(end - value / 1000);
      // Before version 0.31, a failed request has only an error code.
      if (tags.expected_response ? /^false$/i.test(tags.expected_response) : tags.error_code) this.failed++;
      if (tags.error_code === TIMEOUT_CODE) this.timeouts++;
    } else if (metric === 'iteration_duration') {
      iterations.count++;
      iterations.busySeconds += value / 1000;
    } else if (metric === 'dropped_iterations') iterations.dropped += value;
    else if (metric === 'checks') this.checks++;
    else if (metric === 'vus') {
      iterations.usersMax = Math.max(iterations.usersMax, value);
      iterations.usersAtEnd = value;
    }
  }

  end(): void {
    const { file, tool, found, failed, timeouts, starts } = this;
    checkProtocols([...this.totals.keys()], file, found);
    const summary = this.latencies.summary();
    // Timestamps in whole seconds do not show the spacing, but k6 has no executor with random arrivals.
    const isCoarse = this.ends.every(Number.isInteger);
    const { profile, rate, spacing } = arrivalsOf(isCoarse ? starts.map((time) => Math.round(time)) : starts);
    add(
      found,
      {
        source: file,
        tool,
        rate,
        spacing: isCoarse ? 'constant' : spacing,
        profile,
        failed,
        includesFailures: true,
        ...summary,
        sizes: sizesOf((metric) => this.totals.get(metric), summary.requests),
      },
      this.iterations,
    );
    warnOfAside(found, file, summary.mean, {
      checks: this.checks,
      failedChecks: this.checks - (this.totals.get('checks') ?? 0),
      blocked: (this.totals.get('http_req_blocked') ?? 0) / summary.requests,
    });
    if (timeouts > 0)
      found.warnings.push(
        `${file}: ${formatCount(timeouts, 'request')} timed out. k6 records the timeout as their latency, so the real latencies are longer.`,
      );
  }
}

function warnOfAside(found: Found, file: string, latency: number | undefined, aside: Aside): void {
  const { checks, failedChecks, blocked } = aside;
  if (failedChecks > 0)
    found.warnings.push(
      `${file}: ${formatCount(failedChecks)} of ${formatCount(checks, 'check')} failed (${formatRatio(failedChecks / checks)}). A failed check is no failed request in k6, so the imported error rate leaves them out.`,
    );
  if (blocked * MILLISECOND > BLOCKED_SHARE * (latency ?? Infinity))
    found.warnings.push(
      `${file}: requests waited ${formatDuration(blocked * MILLISECOND)} on average for a connection (http_req_blocked). The imported latency is http_req_duration, which leaves that out.`,
    );
}

/** Adds the measurement, and warns about the requests that k6 left out of it. */
function add(found: Found, measurement: Measurement, iterations: Iterations): void {
  const { source, rate, requests, mean = 0 } = measurement;
  const { count, busySeconds, dropped, usersMax, usersAtEnd } = iterations;
  const warn = (text: string) => found.warnings.push(`${source}: ${text}`);
  // By Little's law, this is the mean number of busy users.
  const busy = rate === undefined ? 0 : (busySeconds * rate) / requests;
  const profile = measurement.profile ?? rampOf(measurement, iterations, busy);
  const isClosed = profile === undefined && usersMax > 0 && busy > 0.9 * usersMax;
  const closed = { clients: usersMax, think: Math.max(0, (usersMax / rate!) * SECOND - mean) };
  found.measurements.push(
    isClosed ? { ...measurement, spacing: undefined, closed } : { ...measurement, profile },
  );
  if (profile !== undefined) found.warnings.push(unsteady(source));
  if (dropped > 0)
    warn(
      `k6 dropped ${formatCount(dropped)} of ${formatCount(count + dropped, 'iteration')} for lack of a free VU. Latencies and error rates exclude them, so the results are too good. Raise preAllocatedVUs.`,
    );
  if (isClosed)
    warn(
      `all ${formatCount(usersMax, 'VU')} were always busy, so the test was a closed loop, which sends less when responses are slow.`,
    );
  else if (profile === undefined && usersAtEnd > busy + 4 * Math.sqrt(busy) + 2)
    warn(
      `${formatCount(usersAtEnd, 'VU')} were still busy at the end. The metrics exclude requests that are open after gracefulStop, so the slowest may be missing.`,
    );
}

/**
 * Infers a ramp from the range of the users in a summary. The rate is taken as proportional to the users. It rises
 * linearly, and stays at its lowest or its highest value for as long as the mean rate requires.
 */
function rampOf(
  { rate = 0, requests }: Measurement,
  iterations: Iterations,
  busy: number,
): RatePoint[] | undefined {
  const { usersMax: most, usersMin: fewest = most, allocated, dropped } = iterations;
  // At a steady arrival rate, the users vary randomly around their mean. If they run out, k6 drops iterations.
  const isBeyondChance = fewest < busy - 2 * Math.sqrt(busy) && most > busy + 4 * Math.sqrt(busy);
  const isScheduled = most === allocated && dropped === 0 && fewest < 0.8 * most && busy > 0.2 * most;
  if (!(isBeyondChance || isScheduled) || busy <= fewest || busy > 0.9 * most) return undefined;
  const low = (rate * fewest) / busy;
  const high = (rate * most) / busy;
  const seconds = requests / rate;
  const level = (busy - fewest) / (most - fewest);
  const turn = level < 0.5 ? { share: 1 - 2 * level, rate: low } : { share: 2 * (1 - level), rate: high };
  return [
    { seconds: 0, rate: low },
    ...(turn.share > 0.02 && turn.share < 0.98 ? [{ seconds: turn.share * seconds, rate: turn.rate }] : []),
    { seconds, rate: high },
  ];
}
