/** Reads a CSV file with one request in each row. The header names the columns and their units, as in `latency_ms`. */
import { listed } from '../../kernel/text.js';
import { MILLISECOND, SECOND } from '../../kernel/time.js';
import type { Format } from '../found.js';
import { SizeCounts } from '../sizes.js';
import { csvReader, numberOf, titlesOf } from './csv.js';
import { arrivalsOf, Latencies, unsteady } from './latencies.js';

/** The names of the columns, in order of preference. */
const LATENCY = ['elapsed', 'latency', 'duration', 'response_?time'];
const START = ['due', 'planned', 'intended', 'sent', 'start', 'timestamp', 'time'];
const STATUS = ['success', 'status', 'status_?code', 'response_?code', 'code'];
const SENT = ['request_?(?:size|bytes|length)', 'sent_?bytes'];
const RECEIVED = ['response_?(?:size|bytes|length)', 'received_?bytes', 'bytes'];
const UNITS: Readonly<Record<string, number>> = { ns: 1, us: 1000, ms: MILLISECOND, s: SECOND };

function columnOf(titles: readonly string[], names: readonly string[]) {
  for (const name of names)
    for (const title of titles) {
      const match = new RegExp(`^${name}(?:_(ns|us|ms|s))?$`).exec(title);
      if (match !== null) return { title, unit: UNITS[match[1] ?? ''] };
    }
  return undefined;
}

export const hasFailed = (status: string): boolean => !/^([123]\d\d|ok|success|true|1)$/i.test(status);

export const requestsCsv: Format<string> = {
  name: 'CSV of requests',
  matches: (head) => columnOf(titlesOf(head), LATENCY) !== undefined,
  start(file, found, head) {
    const titles = titlesOf(head);
    const columns = [LATENCY, START, STATUS, SENT, RECEIVED].map((names) => columnOf(titles, names));
    const [latency, start, status, sent, received] = columns;
    const latencies = new Latencies();
    const requestSizes = new SizeCounts();
    const responseSizes = new SizeCounts();
    const starts: number[] = [];
    let failed = 0;
    return csvReader(titles, {
      add(row) {
        const time = start && secondsOf(row(start.title)!, start.unit);
        if (Number.isNaN(time)) throw new Error('the start time cannot be read');
        const isFailed = status !== undefined && hasFailed(row(status.title)!);
        latencies.add(numberOf(row(latency!.title)) * (latency!.unit ?? MILLISECOND));
        if (time !== undefined) starts.push(time);
        if (isFailed) failed++;
        else {
          requestSizes.add(sent && numberOf(row(sent.title)));
          responseSizes.add(received && numberOf(row(received.title)));
        }
      },
      end() {
        const arrivals = arrivalsOf(starts);
        found.measurements.push({
          source: file,
          tool: 'CSV of requests',
          ...arrivals,
          failed: status && failed,
          includesFailures: true,
          ...latencies.summary(),
          sizes: { requestSize: requestSizes.text(), responseSize: responseSizes.text() },
        });
        const unused = titles.filter((title) => title && !columns.some((each) => each?.title === title));
        if (unused.length > 0)
          found.account.push(`${file}: these columns are not used: ${listed(unused, 8)}.`);
        if (arrivals.profile !== undefined) found.warnings.push(unsteady(file));
        if (latency!.unit === undefined)
          found.warnings.push(`${file}: the column ${latency!.title} is assumed to be in milliseconds.`);
      },
    });
  },
};

/**
 * A number without a unit is read as milliseconds, unless its magnitude suggests a Unix time in seconds. Returns NaN
 * if the text is no time.
 */
export function secondsOf(text: string, unit: number | undefined): number {
  if (/^\d{4}[-/]/.test(text)) return Date.parse(text) / 1000;
  const number = numberOf(text);
  if (!Number.isFinite(number)) return Number.NaN;
  return number / (SECOND / (unit ?? (number > 1e9 && number < 1e10 ? SECOND : MILLISECOND)));
}
