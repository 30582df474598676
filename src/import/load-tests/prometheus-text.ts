/** Parses the histograms and summaries in the text formats of Prometheus and OpenMetrics. */
import { put } from '../../kernel/collect.js';

/** One histogram or summary at one time, summed over its labels. */
export interface Family {
  readonly name: string;
  /** Istio's proxies measure a request twice: at its source, and at its destination. */
  readonly isAtSource: boolean;
  /** By upper bound, the cumulative count and the number of series that have this bucket. */
  readonly buckets: Map<number, { count: number; series: number }>;
  sum: number;
  count: number;
  failed: number | undefined;
  seconds: number | undefined;
}

/** The families by their selectors. */
export type Scrape = ReadonlyMap<string, Family>;

const SERIES = /^([\w:.-]+)_(bucket|sum|count)(?![\w:.-])\s*(.*)/;
const VALUE = /^(\{.*\})?\s*([^\s{]+)(?:\s+([\d.e+]+))?$/;

export class Scrapes {
  readonly all = [new Map<string, Family>()];
  private readonly seen = new Set<string>();

  add(line: string): void {
    // An exemplar follows the sample after a hash sign. A name with dots is quoted, and stands inside the braces.
    const sample = line
      .trim()
      .replace(/ # \{.*/, '')
      .replace(/^\{"([^"]+)",?/, '$1{');
    const [, name, part, rest = ''] = SERIES.exec(sample) ?? [];
    if (name === undefined) return;
    const [, labels = '', text, stamp] = VALUE.exec(rest) ?? [];
    if (text === undefined) throw new Error('expected a name, its labels and a value');
    const value = Number(text);
    const bound = Number(/[{,]\s*le="([^"]+)"/.exec(labels)?.[1]?.replace(/inf\w*/i, 'Infinity'));
    if (part === 'bucket' && !(value >= 0)) throw new Error('the value is negative or not a number');
    if (part === 'bucket' && Number.isNaN(bound)) throw new Error('the bucket has no label le');
    // A repeated series marks the start of the next scrape.
    if (this.seen.has(name + part + labels)) {
      this.seen.clear();
      this.all.push(new Map());
    }
    this.seen.add(name + part + labels);
    const family = this.familyOf(name, labels.includes('reporter="source"'));
    // Timestamps are in milliseconds in Prometheus's format, and in seconds in OpenMetrics.
    if (stamp !== undefined) family.seconds = Number(stamp) / (Number(stamp) > 1e11 ? 1000 : 1);
    if (part === 'sum' || part === 'count') family[part] += value;
    else addBucket(family, bound, labels, value);
  }

  private familyOf(name: string, isAtSource: boolean): Family {
    const scrape = this.all.at(-1)!;
    const selector = isAtSource ? `${name}{reporter="source"}` : name;
    const empty = { sum: 0, count: 0, failed: undefined, seconds: undefined };
    return scrape.get(selector) ?? put(scrape, selector, { name, isAtSource, buckets: new Map(), ...empty });
  }
}

function addBucket(family: Family, bound: number, labels: string, count: number): void {
  const bucket = family.buckets.get(bound) ?? put(family.buckets, bound, { count: 0, series: 0 });
  bucket.count += count;
  bucket.series++;
  const status = /(?:code|status)"?="(\d)\w\w"/.exec(labels)?.[1];
  if (bound === Infinity && status !== undefined)
    family.failed = (family.failed ?? 0) + (status === '5' ? count : 0);
}
