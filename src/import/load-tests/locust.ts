/** Reads the statistics of Locust: the tables that `--csv` writes, and the output of `--json`. Times are in ms. */
import { formatCount } from '../../analysis/format.js';
import { valuesNeeded } from '../../analysis/metrics/histogram.js';
import { greatest, sumOf } from '../../kernel/collect.js';
import { MILLISECOND, SECOND } from '../../kernel/time.js';
import type { Format, Found, Measurement } from '../found.js';
import { sizeText } from '../sizes.js';
import { withUsers } from './closed-loop.js';
import { csvReader, hasTitle, layoutIn, type Row } from './csv.js';
import { jsonNumber } from './json-number.js';
import { arrivalsOf, Latencies } from './latencies.js';
import { sampleOf } from './summary-sample.js';

/** A row of the history, with the number of requests since the start. */
interface Moment {
  readonly seconds: number;
  readonly users: number;
  readonly requests: number;
}

const COMMON = { tool: 'Locust', spacing: undefined, includesFailures: true } as const;
/** The titles in the statistics, in the history, and before version 1.0. */
const REQUESTS = ['request count', 'total request count', '# requests'];
const FAILURES = ['failure count', 'total failure count', '# failures'];
/** The course of the load is estimated from at most this many requests. */
const TIMES_MAX = 100_000;

const isHeader = (titles: readonly string[]) => hasTitle(titles, 'name') && hasTitle(titles, ...REQUESTS);
const ifKnown = (value: number) => (value >= 0 && value < Infinity ? value : undefined);

/** Reads the first of these columns that has a value. Returns NaN if there is none, for which Locust writes N/A. */
function numberIn(row: Row, titles: readonly string[]): number {
  const title = titles.find((each) => (row.text(each) || 'N/A') !== 'N/A');
  const number = title === undefined ? Number.NaN : row.number(title);
  if (title !== undefined && Number.isNaN(number))
    throw new Error(`${title} is "${row.text(title)}", and not a number`);
  return number;
}

export const locustCsv: Format<string> = {
  name: 'Locust CSV',
  matches: (head) => layoutIn(head, isHeader).titles !== undefined,
  start(file, found, head) {
    const layout = layoutIn(head, isHeader);
    const titles = layout.titles!;
    const isHistory = hasTitle(titles, 'timestamp');
    const percentiles = titles.filter((title) => /^\d\d?(\.\d+)?%$/.test(title));
    const names = new Map<string, Measurement>();
    const moments: Moment[] = [];
    let total: Measurement | undefined;
    return csvReader(layout, {
      add(row) {
        // With --csv-full-history, which adds a row for each name, percentiles cover only the last 10 s.
        const own = measurementOf(row, isHistory && names.size > 0 ? [] : percentiles, file);
        if (!/^(Aggregated|Total)$/i.test(row.text('name')!)) {
          names.set(`${row.text('type') ?? row.text('method')} ${row.text('name')}`, own);
          return;
        }
        if (total !== undefined && (!isHistory || own.requests < total.requests)) {
          found.warnings.push(
            `${file}: the statistics begin again after ${formatCount(total.requests, 'request')}, which are left out.`,
          );
          moments.length = 0;
        }
        total = own;
        moments.push({
          seconds: row.seconds('timestamp'),
          users: numberIn(row, ['user count']),
          requests: own.requests,
        });
      },
      end() {
        if (total === undefined && names.size > 1) throw new Error('the statistics lack the row Aggregated');
        total ??= [...names.values()][0];
        if (!total?.requests) throw new Error('the file holds no requests');
        if (total.mean === undefined && total.quantiles.length === 0)
          throw new Error('the statistics hold no response times');
        add(isHistory ? withHistory(total, moments, found) : total, names.size, found);
      },
    });
  },
};

function measurementOf(row: Row, percentiles: readonly string[], source: string): Measurement {
  const statistic = (title: string) => numberIn(row, [title, `total ${title}`]);
  const [min, median, mean, max] = ['min', 'median', 'average', 'max'].map((name) =>
    ifKnown(statistic(`${name} response time`) * MILLISECOND),
  );
  const requests = numberIn(row, REQUESTS);
  if (!(Number.isSafeInteger(requests) && requests >= 0))
    throw new Error('the number of requests cannot be read');
  const stated = percentiles.map(
    (title) => [Number(`${title.slice(0, -1)}e-2`), numberIn(row, [title]) * MILLISECOND] as const,
  );
  // Percentiles are rounded to two digits, so they can lie outside the range of the response times.
  const known = [...new Map([[0.5, median ?? Number.NaN], ...stated])]
    .filter(([quantile, value]) => quantile > 0 && value >= 0)
    .map(([quantile, value]) => ({ quantile, value: Math.min(Math.max(value, min ?? 0), max ?? Infinity) }))
    .sort((a, b) => a.quantile - b.quantile);
  return {
    ...COMMON,
    source,
    isSummary: true,
    requests,
    rate: ifKnown(numberIn(row, ['requests/s'])) || undefined,
    failed: ifKnown(numberIn(row, FAILURES)),
    mean,
    quantiles: known.filter(({ quantile }) => quantile === 0.5 || requests >= valuesNeeded(quantile)),
    // Only the last row of a history needs its sample.
    get sample() {
      return known.length === 0 || requests === 0
        ? undefined
        : sampleOf({ requests, quantiles: known, mean, min, max });
    },
    sizes: { responseSize: sizeText(statistic('average content size')) },
  };
}

function withHistory(total: Measurement, all: readonly Moment[], found: Found): Measurement {
  // The history also has rows from before the start of the test, and from after its end.
  const moments = all.slice(
    all.findLastIndex(({ requests }) => requests === all[0]!.requests),
    all.findIndex(({ requests }) => requests === total.requests) + 1,
  );
  const steps = moments.slice(1).map(({ seconds, users, requests }, i) => ({
    from: moments[i]!.seconds,
    length: seconds - moments[i]!.seconds,
    requests: requests - moments[i]!.requests,
    users,
  }));
  const length = sumOf(steps, (step) => step.length);
  if (!(length > 0)) return { ...total, rate: undefined };
  const rate = sumOf(steps, ({ requests }) => requests) / length;
  const weight = Math.ceil(total.requests / TIMES_MAX);
  const times = steps.flatMap((step, k) => {
    const count = Math.floor(moments[k + 1]!.requests / weight) - Math.floor(moments[k]!.requests / weight);
    return Array.from({ length: count }, (_, i) => step.from + (step.length * (i + 0.5)) / count);
  });
  const profile = arrivalsOf(times).profile?.map((point) => ({ ...point, rate: point.rate * weight }));
  const mean = sumOf(steps, (step) => step.users * step.length) / length;
  // The think time follows from Little's law.
  const think = Math.max(0, (mean / rate) * SECOND - (total.mean ?? 0));
  const users = mean > 0 ? { peak: greatest(steps, (step) => step.users)!.users, mean, think } : undefined;
  return withUsers({ ...total, rate, profile, isSummary: false }, users, found);
}

interface Entry {
  readonly num_requests: number;
  readonly num_failures: number;
  readonly start_time: number;
  readonly last_request_timestamp: number;
  readonly total_response_time: number;
  readonly total_content_length: number;
  readonly response_times: Readonly<Record<string, number>>;
}

export const locustJson: Format<unknown> = {
  name: 'Locust JSON',
  matches: (first) =>
    Array.isArray(first) && first[0]?.response_times !== undefined && 'num_requests' in first[0],
  start: (source, found) => ({
    add(item) {
      // A name without requests has no time of the last one.
      const entries = (item as readonly Entry[]).filter((each) => each.num_requests !== 0);
      const all = (key: Exclude<keyof Entry, 'response_times'>) =>
        entries.map((each) => jsonNumber(each[key], key));
      const latencies = new Latencies();
      for (const { response_times: counts } of entries)
        for (const [ms, count] of Object.entries(counts))
          latencies.add(Number(ms) * MILLISECOND, jsonNumber(count, 'a count of response_times'));
      const requests = sumOf(all('num_requests'));
      const seconds = Math.max(...all('last_request_timestamp')) - Math.min(...all('start_time'));
      const measurement = {
        ...COMMON,
        ...latencies.summary(),
        source,
        isSummary: true,
        requests,
        rate: ifKnown(requests / seconds),
        failed: ifKnown(sumOf(all('num_failures'))),
        mean: ifKnown((sumOf(all('total_response_time')) * MILLISECOND) / latencies.requests),
        sizes: { responseSize: sizeText(sumOf(all('total_content_length')) / requests) },
      };
      add(measurement, entries.length, found);
    },
  }),
};

const prefixOf = ({ source }: Measurement): string =>
  source.replace(/_(stats|stats_history|requests|distribution)\.csv(\.gz)?$/, '');

const lacksUsers = ({ source }: Measurement): string =>
  `${source}: the users of Locust wait for their responses, but the file does not hold their number. To import the closed loop, give both PREFIX_stats.csv and PREFIX_stats_history.csv.`;

/** The files of one test have the same prefix, and give one measurement. */
function add(own: Measurement, names: number, { measurements, warnings, account }: Found): void {
  if (names > 1) account.push(`${own.source}: the ${formatCount(names)} names of requests are added up.`);
  const at = measurements.findIndex((each) => each.tool === own.tool && prefixOf(each) === prefixOf(own));
  const [other = own] = at < 0 ? [] : measurements.splice(at, 1);
  if (warnings.includes(lacksUsers(other))) warnings.splice(warnings.indexOf(lacksUsers(other)), 1);
  const load = greatest([own, other], (each) => Number(!each.isSummary) + Number(each.rate !== undefined))!;
  // The history may end before the statistics do.
  const totals = greatest([own, other], (each) => (each.mean === undefined ? 0 : each.requests))!;
  const { quantiles, sample } = greatest([totals, own, other], (each) => each.quantiles.length)!;
  const { requests, failed, mean, sizes = {} } = totals;
  measurements.push({ ...load, requests, failed, mean, sizes, quantiles, sample });
  if (load.isSummary) warnings.push(lacksUsers(load));
}
