/** Parses the histograms and summaries in the text formats of Prometheus and OpenMetrics. */
import { put } from '../../kernel/collect.js';
import { statusOfHttp, statusOfRpc } from '../status.js';

/** One histogram or summary at one time, summed over its labels. */
export interface Family {
  readonly name: string;
  /** What a line `# UNIT` states. */
  readonly unit: string | undefined;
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

const UNIT = /^# UNIT "?([^\s"]+)"? (\w+)/;
const SERIES = /^([\w:.-]+)_(bucket|sum|count)(?![\w:.-])\s*(.*)/;
const VALUE = /^(\{.*\})?\s*([^\s{]+)(?:\s+([\d.eE+]+))?$/;
/** OpenMetrics 2.0 writes a whole histogram or summary as one value. */
const COMPOSITE = /^([\w:.-]+)(\{.*\})? \{count:([^,]+),sum:([^,]+),(.*)\}(?: ([\d.eE+]+))?(?: st@\S+)?$/;
const LABEL = /"?([\w.]+)"?="((?:[^"\\]|\\.)*)"/g;

export class Scrapes {
  readonly all = [new Map<string, Family>()];
  private readonly seen = new Set<string>();
  private readonly units = new Map<string, string>();

  add(line: string): void {
    // An exemplar follows the sample after a hash sign. A name with dots is quoted, and stands inside the braces.
    const sample = line
      .trim()
      .replace(/ # \{.*/, '')
      .replace(/^\{"([^"]+)",?/, '$1{');
    const unit = UNIT.exec(sample);
    const composite = COMPOSITE.exec(sample);
    const series = SERIES.exec(sample);
    if (unit !== null) this.units.set(unit[1]!, unit[2]!);
    else if (composite !== null) this.addComposite(composite);
    else if (series !== null) this.addSeries(series);
  }

  private addSeries([, name = '', part = '', rest = '']: RegExpExecArray): void {
    const [, labels = '', text, stamp] = VALUE.exec(rest) ?? [];
    if (text === undefined) throw new Error('expected a name, its labels and a value');
    const bucket =
      part === 'bucket' ? bucketOf(/[{,]\s*"?le"?="([^"]+)"/.exec(labels)?.[1], text) : undefined;
    const family = this.familyOf(name, part, labels, stamp);
    if (bucket !== undefined) addBucket(family, bucket, labels);
    else family[part as 'sum' | 'count'] += Number(text);
  }

  /** Native buckets differ from series to series, so only their total is read. */
  private addComposite([, name = '', labels = '', count, sum, rest = '', stamp]: RegExpExecArray): void {
    const classic =
      /\bbucket:\[(.*?)\]/.exec(rest)?.[1]?.split(',') ??
      (rest.startsWith('schema:') ? [`+Inf:${count}`] : []);
    const buckets = classic.map((each) => bucketOf(each.split(':')[0], each.split(':')[1]));
    const family = this.familyOf(name, '', labels, stamp);
    family.count += Number(count);
    family.sum += Number(sum);
    for (const bucket of buckets) addBucket(family, bucket, labels);
  }

  private familyOf(name: string, part: string, labels: string, stamp: string | undefined): Family {
    // A repeated series marks the start of the next scrape.
    if (this.seen.has(name + part + labels)) {
      this.seen.clear();
      this.all.push(new Map());
    }
    this.seen.add(name + part + labels);
    const isAtSource = labels.includes('reporter="source"');
    const scrape = this.all.at(-1)!;
    const selector = isAtSource ? `${name}{reporter="source"}` : name;
    const empty = { sum: 0, count: 0, failed: undefined, seconds: undefined };
    const family =
      scrape.get(selector) ??
      put(scrape, selector, { name, unit: this.units.get(name), isAtSource, buckets: new Map(), ...empty });
    // Timestamps are in milliseconds in Prometheus's format, and in seconds in OpenMetrics.
    if (stamp !== undefined) family.seconds = Number(stamp) / (Number(stamp) > 1e11 ? 1000 : 1);
    return family;
  }
}

interface Bucket {
  readonly bound: number;
  readonly count: number;
}

function bucketOf(le: string | undefined, value: string | undefined): Bucket {
  const bound = Number(le?.replace(/inf\w*/i, 'Infinity'));
  const count = Number(value);
  if (!(count >= 0)) throw new Error('the value is negative or not a number');
  if (Number.isNaN(bound)) throw new Error('the bucket has no label le');
  return { bound, count };
}

function addBucket(family: Family, { bound, count }: Bucket, labels: string): void {
  const bucket = family.buckets.get(bound) ?? put(family.buckets, bound, { count: 0, series: 0 });
  bucket.count += count;
  bucket.series++;
  const isFailed = bound === Infinity ? hasFailed(labels) : undefined;
  if (isFailed !== undefined) family.failed = (family.failed ?? 0) + (isFailed ? count : 0);
}

/** Whether the requests of a series have failed, or `undefined` if its labels do not say. */
function hasFailed(labels: string): boolean | undefined {
  const all = Array.from(labels.matchAll(LABEL), ([, key = '', value = '']) => ({ key, value }));
  const statuses = all.flatMap(({ key, value }) => {
    if (!/(code|status)$/i.test(key)) return [];
    // Some exporters write only the class of an HTTP status, as in 5xx. A bare number is a code only for an RPC.
    if (/^\d\w\w$/.test(value)) return statusOfHttp(Number(value.replace(/x/gi, '0'))) ?? [];
    return (/rpc/i.test(key) || /^[A-Z]/.test(value) ? statusOfRpc(value) : undefined) ?? [];
  });
  if (statuses.includes('error')) return true;
  if (statuses.includes('answer')) return false;
  if (all.some(({ key, value }) => /^error[._]type$/.test(key) && value !== '')) return true;
  return statuses.length > 0 ? false : undefined;
}
