/** Reads a latency histogram from Prometheus's text format. Of several scrapes, the first is subtracted from the last. */
import { valuesNeeded } from '../../analysis/metrics/histogram.js';
import { listed } from '../../kernel/text.js';
import { MILLISECOND, SECOND } from '../../kernel/time.js';
import type { Format, Found, Quantile } from '../found.js';

/** One histogram at one time, summed over its labels. */
interface Scrape {
  /** The cumulative counts by upper bound. */
  readonly buckets: Map<number, number>;
  sum: number;
  failed: number | undefined;
  seconds: number | undefined;
}

/**
 * The first scrape of each import, the name of its histogram, and the warnings to withdraw if another scrape follows.
 */
const firstScrapes = new WeakMap<Found, { name: string; scrape: Scrape; file: string; alone: string }>();

const SAMPLE = /^(\w+_(?:milli)?seconds)_(bucket|sum)(\{.*\})?\s+(\S+)(?:\s+([\d.]+))?\s*$/;
const TOOL = 'Prometheus histogram';

export const prometheus: Format<string> = {
  name: TOOL,
  matches: (head) => /^# TYPE \w+ (counter|gauge|histogram|summary)|^\w+_bucket\{/m.test(head),
  start(file, found) {
    const scrapes = [new Map<string, Scrape>()];
    const seen = new Set<string>();
    return {
      add(line) {
        // An exemplar follows the sample after a hash sign.
        const [, name, part, labels = '', text, stamp] = SAMPLE.exec(line.replace(/ # \{.*/, '')) ?? [];
        if (name === undefined) return;
        const value = Number(text);
        if (!(value >= 0)) throw new Error('the value is negative or not a number');
        // A repeated series marks the start of the next scrape.
        if (seen.has(name + part + labels)) {
          seen.clear();
          scrapes.push(new Map());
        }
        seen.add(name + part + labels);
        const scrape = scrapes.at(-1)!.get(name) ?? emptyScrape();
        scrapes.at(-1)!.set(name, scrape);
        // Timestamps are in milliseconds in Prometheus's format, and in seconds in OpenMetrics.
        if (stamp !== undefined) scrape.seconds = Number(stamp) / (Number(stamp) > 1e11 ? 1000 : 1);
        if (part === 'sum') scrape.sum += value;
        else addBucket(scrape, labels, value);
      },
      end() {
        for (const histograms of scrapes) addScrape(histograms, file, found);
      },
    };
  },
};

const emptyScrape = (): Scrape => ({ buckets: new Map(), sum: 0, failed: undefined, seconds: undefined });
const countOf = ({ buckets }: Scrape): number => buckets.get(Infinity) ?? 0;

function addBucket(scrape: Scrape, labels: string, count: number): void {
  const bound = Number(/[{,]\s*le="([^"]+)"/.exec(labels)?.[1]?.replace('Inf', 'Infinity'));
  if (Number.isNaN(bound)) throw new Error('the bucket has no label le');
  scrape.buckets.set(bound, (scrape.buckets.get(bound) ?? 0) + count);
  const status = /(?:code|status)="(\d)/.exec(labels)?.[1];
  if (bound === Infinity && status !== undefined)
    scrape.failed = (scrape.failed ?? 0) + (status === '5' ? count : 0);
}

function addScrape(histograms: ReadonlyMap<string, Scrape>, file: string, found: Found): void {
  const rank = (name: string) => (/request|server/.test(name) ? 2 : 0) + (/client/.test(name) ? 0 : 1);
  const names = [...histograms.keys()]
    .filter((name) => histograms.get(name)!.buckets.size > 0)
    .sort((a, b) => rank(b) - rank(a) || countOf(histograms.get(b)!) - countOf(histograms.get(a)!));
  const first = firstScrapes.get(found);
  const name = first !== undefined && names.includes(first.name) ? first.name : names[0];
  if (name === undefined)
    throw new Error('the file holds no histogram whose name ends in _seconds or _milliseconds');
  const scrape = histograms.get(name)!;
  if (first?.name !== name) {
    const alone = `${file}: one scrape covers the whole life of the process, and holds no rate. Give two scrapes to get their difference.`;
    firstScrapes.set(found, { name, scrape, file, alone });
    const others = names.length > 1 ? `, and not ${listed(names.slice(1), 3, 'or')}` : '';
    found.warnings.push(
      `${file}: ${name} is used${others}. A server's histogram leaves out the wait before the handler starts, and requests that never reach it.`,
      alone,
    );
    measure(name, scrape, emptyScrape(), file, found);
    return;
  }
  if ([...first.scrape.buckets].some(([bound, count]) => !(scrape.buckets.get(bound)! >= count)))
    throw new Error(
      `the counts are lower than in ${first.file}: the process has restarted, or the scrapes are not in the order of time`,
    );
  if (found.warnings.includes(first.alone)) found.warnings.splice(found.warnings.indexOf(first.alone), 1);
  const earlier = found.measurements.findLastIndex(
    ({ tool, source }) => tool === TOOL && source === first.file,
  );
  if (earlier >= 0) found.measurements.splice(earlier, 1);
  measure(name, scrape, first.scrape, first.file, found);
}

/**
 * Uses the bucket boundaries as quantiles, because they are exact. An interpolated p99 can be wrong by a bucket's
 * width.
 */
function measure(name: string, last: Scrape, first: Scrape, source: string, found: Found): void {
  const unit = name.endsWith('_milliseconds') ? MILLISECOND : SECOND;
  const requests = countOf(last) - countOf(first);
  if (requests === 0) return;
  const quantiles: Quantile[] = [];
  for (const [bound, count] of [...last.buckets].sort(([a], [b]) => a - b)) {
    const quantile = Number(((count - (first.buckets.get(bound) ?? 0)) / requests).toFixed(4));
    if (quantile > (quantiles.at(-1)?.quantile ?? 0) && requests >= valuesNeeded(quantile))
      quantiles.push({ quantile, value: bound * unit });
  }
  const seconds = last.seconds! - first.seconds!;
  found.measurements.push({
    source,
    tool: TOOL,
    requests,
    quantiles,
    spacing: undefined,
    includesFailures: true,
    rate: seconds > 0 ? requests / seconds : undefined,
    isSummary: true,
    failed: last.failed === undefined ? undefined : last.failed - (first.failed ?? 0),
    mean: last.sum > 0 ? ((last.sum - first.sum) * unit) / requests : undefined,
  });
}
