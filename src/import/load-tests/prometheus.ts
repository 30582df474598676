/** Reads a latency histogram from Prometheus's text format. Of several scrapes, the first is subtracted from the last. */
import { valuesNeeded } from '../../analysis/metrics/histogram.js';
import { listed } from '../../kernel/text.js';
import { type Duration, MILLISECOND, SECOND } from '../../kernel/time.js';
import type { Format, Found, Quantile } from '../found.js';
import { sizeText } from '../sizes.js';
import { type Family, type Scrape, Scrapes } from './prometheus-text.js';
import { sampleOf } from './summary-sample.js';

/** The first scrape of each import, the name of its histogram, and the warning to withdraw if another scrape follows. */
const firstScrapes = new WeakMap<Found, { name: string; scrape: Scrape; file: string; remark: string }>();

const TOOL = 'Prometheus histogram';
const UNITS = Object.entries({
  seconds: SECOND,
  milliseconds: MILLISECOND,
  ms: MILLISECOND,
  microseconds: 1000,
  nanoseconds: 1,
});
/** The times whose unit is in the documentation of their exporter instead of in their name. */
const DOCUMENTED_UNITS: readonly (readonly [RegExp, Duration])[] = [[/^envoy_.*_rq_time$/, MILLISECOND]];

export const prometheus: Format<string> = {
  name: TOOL,
  matches: (head) =>
    /^\s*# TYPE \S+ (counter|gauge|histogram|summary|untyped|unknown)|^[\w:]+\{\w+=".*\} +\d/m.test(head),
  start(file, found) {
    const scrapes = new Scrapes();
    return {
      add: (line) => scrapes.add(line),
      end() {
        const usable = scrapes.all.filter((scrape) => latenciesIn(scrape).length > 0);
        if (usable.length === 0) throw new Error(whyUnusable(scrapes.all[0]!));
        for (const scrape of usable) addScrape(scrape, file, found);
      },
    };
  },
};

const unitOf = ({ name, unit: stated }: Family) =>
  UNITS.find(([unit]) => (stated === undefined ? name.split(/[_:.]/) : [stated]).includes(unit))?.[1] ??
  DOCUMENTED_UNITS.find(([pattern]) => pattern.test(name))?.[1];
const countOf = (family: Family | undefined, bound = Infinity): number =>
  family?.buckets.get(bound)?.count ?? 0;

/** The histograms of times that can be read. */
const latenciesIn = (scrape: Scrape): string[] =>
  timesIn(scrape).filter((name) => unitOf(scrape.get(name)!) !== undefined);

/**
 * The histograms of times, with or without a unit. The first is the most likely to hold the whole latency of the
 * requests to the server. `rq` and `cx` are abbreviations of request and connection.
 */
function timesIn(scrape: Scrape): string[] {
  const merits = (family: Family) =>
    [
      !/(connection|session|cx)_(length|duration|lifetime)/.test(family.name),
      /request|_rq_|server|http|e2e/.test(family.name),
      !/client|upstream/.test(family.name) && !family.isAtSource,
      !/queue|wait|connect|first|token|stage/.test(family.name),
      countOf(family) > 0,
      /e2e|end_to_end/.test(family.name),
      /requests?[_.](duration|latency|seconds)|_rq_time/.test(family.name),
      countOf(family),
    ].map(Number);
  return [...scrape]
    .filter(
      ([, family]) =>
        family.buckets.size > 0 &&
        (unitOf(family) !== undefined || /[_.](time|duration|latency)$/.test(family.name)),
    )
    .sort(
      ([, a], [, b]) =>
        merits(b)
          .map((merit, i) => merit - merits(a)[i]!)
          .find(Boolean) ?? 0,
    )
    .map(([name]) => name);
}

function whyUnusable(scrape: Scrape): string {
  const namesOf = (holds: (family: Family) => unknown) =>
    listed(
      [...scrape.values()].filter(holds).map(({ name }) => name),
      3,
      'or',
    );
  const histograms = namesOf(({ buckets }) => buckets.size > 0);
  const summaries = namesOf(unitOf);
  return [
    `the file holds no histogram${histograms && ' of times'}`,
    histograms && `there is no unit such as _seconds in the name of ${histograms}`,
    summaries && `there are no buckets for ${summaries}, and summaries are not read`,
  ]
    .filter(Boolean)
    .join('; ');
}

function addScrape(scrape: Scrape, file: string, found: Found): void {
  const { warnings, measurements } = found;
  const names = latenciesIn(scrape);
  const first = firstScrapes.get(found);
  const name = first !== undefined && names.includes(first.name) ? first.name : names[0]!;
  const family = scrape.get(name)!;
  if (!family.buckets.has(Infinity)) throw new Error(`${name} lacks the bucket le="+Inf"`);
  if (first?.name !== name) {
    const remark =
      countOf(family) === 0
        ? `${file}: ${name} has counted no requests.`
        : `${file}: one scrape covers the whole life of the process, and holds no rate. Give two scrapes to get their difference.`;
    firstScrapes.set(found, { name, scrape, file, remark });
    const others = names.length > 1 ? `, and not ${listed(names.slice(1), 3, 'or')}` : '';
    const { series } = family.buckets.get(Infinity)!;
    const summed = series > 1 ? ` Its ${series} series are added up.` : '';
    warnings.push(
      `${file}: ${name} is used${others}.${summed} A server's histogram leaves out the wait before the handler starts, and requests that never reach it.`,
      remark,
    );
    const [best] = timesIn(scrape);
    if (best !== name)
      warnings.push(
        `${file}: ${best} is more likely to hold the latency of requests, but its name has no unit such as _seconds.`,
      );
    measure(name, scrape, new Map(), file, found);
    return;
  }
  const before = first.scrape.get(name)!;
  if ([...before.buckets].some(([bound, { count }]) => countOf(family, bound) < count))
    throw new Error(
      `the counts are lower than in ${first.file}: the process has restarted or is another one, or the scrapes are not in the order of time`,
    );
  if (warnings.includes(first.remark)) warnings.splice(warnings.indexOf(first.remark), 1);
  const isIdle = countOf(family) === countOf(before);
  first.remark = isIdle
    ? `${file}: ${name} has counted no requests since the first scrape.`
    : `${file}: the first scrape in ${first.file} is subtracted, but no timestamps show the time between the two, so the rate is unknown.`;
  if (isIdle || !(family.seconds! > before.seconds!)) warnings.push(first.remark);
  const earlier = measurements.findLastIndex(({ tool, source }) => tool === TOOL && source === first.file);
  if (earlier >= 0) measurements.splice(earlier, 1);
  measure(name, scrape, first.scrape, first.file, found);
}

/**
 * Uses the bucket boundaries as quantiles, because they are exact. An interpolated p99 can be wrong by a bucket's
 * width.
 */
function measure(name: string, scrape: Scrape, before: Scrape, source: string, found: Found): void {
  const last = scrape.get(name)!;
  const first = before.get(name);
  const unit = unitOf(last)!;
  const requests = countOf(last) - countOf(first);
  if (requests === 0) return;
  const quantiles: Quantile[] = [];
  let limit: Duration | undefined;
  for (const [bound, { count, series }] of [...last.buckets].sort(([a], [b]) => a - b)) {
    const quantile = Number(((count - countOf(first, bound)) / requests).toFixed(4));
    if (bound < Infinity && count - countOf(first, bound) === requests) limit ??= bound * unit;
    // A bound that only some series have is no quantile of their sum.
    const isShared = series === last.buckets.get(Infinity)!.series && quantile < 1;
    if (isShared && quantile > (quantiles.at(-1)?.quantile ?? 0) && requests >= valuesNeeded(quantile))
      quantiles.push({ quantile, value: bound * unit });
  }
  if (quantiles.length === 0 && !(last.sum > 0))
    throw new Error(`${name} has no sum, and too few requests or buckets for a percentile`);
  const seconds = last.seconds! - (first?.seconds ?? Number.NaN);
  const mean = last.sum > 0 ? ((last.sum - (first?.sum ?? 0)) * unit) / requests : undefined;
  found.measurements.push({
    source,
    tool: TOOL,
    requests,
    quantiles,
    spacing: undefined,
    includesFailures: true,
    rate: seconds > 0 ? requests / seconds : undefined,
    isSummary: true,
    failed: last.failed === undefined ? undefined : last.failed - (first?.failed ?? 0),
    mean,
    sample: quantiles.length === 0 ? undefined : sampleOf({ requests, quantiles, mean, limit }),
    sizes: {
      requestSize: meanSize('request', last, scrape, before),
      responseSize: meanSize('response', last, scrape, before),
    },
  });
}

/** Reads a metric such as `http_response_size_bytes`, which has the prefix of `http_request_duration_seconds`. */
function meanSize(payload: string, latency: Family, scrape: Scrape, before: Scrape): string | undefined {
  const prefix = latency.name.replace(/(request|response|duration|latency).*/, '');
  const pattern = new RegExp(`^${prefix}${payload}(.body)?(.sizes?|.bytes){1,2}$`);
  const [name = '', last] =
    [...scrape].find(([, each]) => each.isAtSource === latency.isAtSource && pattern.test(each.name)) ?? [];
  const { sum = 0, count = 0 } = before.get(name) ?? {};
  return last && sizeText((last.sum - sum) / (last.count - count));
}
