/** Reads the interval logs and the percentile tables of HdrHistogram. Neither names its unit. */
import { inflate } from 'pako';
import { log, pow } from '../../kernel/math.js';
import { listed } from '../../kernel/text.js';
import { MILLISECOND } from '../../kernel/time.js';
import type { Format, Quantile } from '../found.js';
import { interpolated, Latencies, quantilesFor } from './latencies.js';
import { sampleOf } from './summary-sample.js';

/** A global of Node and of browsers. */
declare const atob: (base64: string) => string;

const INTERVAL = /^(?:Tag=([^,]*),)?([\d.]+),([\d.]+),([\d.]+),(HIST\S+)$/;
const TABLE = /^\s*Value\s+Percentile\s+TotalCount/m;
const UNKNOWN = { spacing: undefined, failed: undefined, includesFailures: false } as const;
const OMISSION = 'The file does not say whether failed or unsent requests are included.';

export const hdrLog: Format<string> = {
  name: 'HdrHistogram log',
  matches: (head) => /^"StartTimestamp"|,HISTF/m.test(head),
  start(file, found) {
    const latencies = new Latencies();
    const tags = new Set<string>();
    let from = Infinity;
    let to = -Infinity;
    let unit = 0;
    return {
      add(line) {
        if (/^(#|"|\s*$)/.test(line)) return;
        const [, tag, start, length, max, encoded] = INTERVAL.exec(line.trim()) ?? [];
        if (encoded === undefined)
          throw new Error('expected the start, the length, the maximum and a histogram');
        const bins = decode(encoded);
        [from, to] = [Math.min(from, Number(start)), Math.max(to, Number(start) + Number(length))];
        if (bins.length === 0) return;
        // By convention the maximum is in milliseconds, whatever unit the histogram has.
        const ratio = (Number(max) * MILLISECOND) / bins.at(-1)!.value;
        unit ||= ratio > 0 && ratio < Infinity ? pow(10, Math.round(log(ratio) / Math.LN10)) : 0;
        for (const { value, count } of bins) latencies.add(value * (unit || 1), count);
        if (tag !== undefined) tags.add(tag);
      },
      end() {
        const summary = latencies.summary();
        const rate = to > from ? summary.requests / (to - from) : undefined;
        found.measurements.push({
          source: file,
          tool: 'HdrHistogram log',
          rate,
          isSummary: true,
          ...UNKNOWN,
          ...summary,
        });
        const merged = tags.size > 1 ? ` The tags ${listed([...tags], 5)} are added up.` : '';
        found.warnings.push(
          `${file}: the column Interval_Max is assumed to be in milliseconds.${merged} ${OMISSION}`,
        );
      },
    };
  },
};

/** Decodes the compressed V2 encoding, as in `AbstractHistogram.java`. Returns the middle of each bucket that has values. */
function decode(base64: string): { value: number; count: number }[] {
  let bytes: Uint8Array;
  try {
    bytes = inflate(Uint8Array.from(atob(base64), (each) => each.charCodeAt(0)).subarray(8));
  } catch {
    throw new Error('the histogram is damaged');
  }
  const header = new DataView(bytes.buffer, bytes.byteOffset);
  if ((header.getInt32(0) & ~0xf0) !== 0x1c849303) throw new Error('the histogram is not in the V2 encoding');
  const powerAbove = (least: number) => pow(2, Math.ceil(log(least) / Math.LN2 - 1e-9));
  const half = powerAbove(pow(10, header.getInt32(12)));
  const smallest = powerAbove(Number(header.getBigInt64(16)) + 1) / 2;
  const bins = [];
  for (let at = 40, index = 0; at < bytes.length;) {
    // Counts are ZigZag LEB128 numbers. A negative count -n stands for n empty buckets.
    let number = 0;
    for (let scale = 1, more = true; more; scale *= 128) {
      number += (bytes[at]! & 127) * scale;
      more = bytes[at++]! > 127;
    }
    const doublings = Math.max(0, Math.floor(index / half) - 1);
    const width = smallest * pow(2, doublings);
    if (number > 0 && number % 2 === 0)
      bins.push({ value: (index - doublings * half) * width + Math.floor(width / 2), count: number / 2 });
    index += number % 2 === 1 ? (number + 1) / 2 : 1;
  }
  return bins;
}

export const hdrPercentiles: Format<string> = {
  name: 'HdrHistogram percentiles',
  matches: (head) => TABLE.test(head),
  start(file, found) {
    const rows: { value: number; count: number }[] = [];
    let mean: number | undefined;
    let tables = 1;
    let isOver = false;
    return {
      add(line) {
        // wrk2 can print a second table, which is not corrected for coordinated omission.
        if (isOver && TABLE.test(line)) tables++;
        if (isOver) return;
        const [, value, count] = /^\s*([\d.]+)\s+[01]\.\d+\s+(\d+)/.exec(line) ?? [];
        if (count === undefined && rows.length > 0 && /^\s*\d/.test(line))
          throw new Error('expected a value, a percentile and a count');
        if (Number(count) > (rows.at(-1)?.count ?? 0))
          rows.push({ value: Number(value) * MILLISECOND, count: Number(count) });
        const stated = /^#\[Mean\s*=\s*([\d.]+)/.exec(line)?.[1];
        if (stated !== undefined) [mean, isOver] = [Number(stated) * MILLISECOND, true];
      },
      end() {
        const requests = rows.at(-1)?.count;
        if (requests === undefined) throw new Error('the table holds no requests');
        if (!isOver) throw new Error('the table is cut off, so the number of requests is unknown');
        const known = rows.map(
          ({ value, count }): Quantile => ({ quantile: (count - 0.5) / requests, value }),
        );
        const quantiles = quantilesFor(requests).map((quantile) => ({
          quantile,
          value: Math.max(interpolated(known, quantile), rows[0]!.value),
        }));
        const sample = sampleOf({
          requests,
          quantiles: known,
          mean,
          min: rows[0]!.value,
          max: rows.at(-1)!.value,
        });
        found.measurements.push({
          source: file,
          tool: 'HdrHistogram percentiles',
          rate: undefined,
          ...UNKNOWN,
          requests,
          mean,
          quantiles,
          sample,
        });
        if (tables > 1) found.warnings.push(`${file}: only the first of ${tables} tables is used.`);
        found.warnings.push(`${file}: the values are assumed to be in milliseconds. ${OMISSION}`);
      },
    };
  },
};
