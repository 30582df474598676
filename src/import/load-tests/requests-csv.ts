/** Reads a CSV file with one request in each row. The header names the columns and their units, as in `latency_ms`. */
import { MILLISECOND, SECOND } from '../../kernel/time.js';
import type { Format } from '../found.js';
import { arrivalsOf, fieldsOf, Latencies, unsteady } from './latencies.js';

/** The names of the columns, in order of preference. */
const LATENCY = ['elapsed', 'latency', 'duration', 'response_?time'];
const START = ['due', 'planned', 'intended', 'sent', 'start', 'timestamp', 'time'];
const STATUS = ['status', 'status_?code', 'response_?code', 'code'];
const UNITS: Readonly<Record<string, number>> = { ns: 1, us: 1000, ms: MILLISECOND, s: SECOND };

function columnOf(header: readonly string[], names: readonly string[]) {
  for (const name of names)
    for (const [index, title] of header.entries()) {
      const match = new RegExp(`^${name}(?:_(ns|us|ms|s))?$`, 'i').exec(title.trim());
      if (match !== null) return { index, title, unit: UNITS[match[1]?.toLowerCase() ?? ''] };
    }
  return undefined;
}

export const requestsCsv: Format<string> = {
  name: 'CSV of requests',
  matches: (head) => columnOf(fieldsOf(head.trimStart().split('\n', 1)[0]!), LATENCY) !== undefined,
  start(file, found) {
    const latencies = new Latencies();
    const starts: number[] = [];
    let columns: ReturnType<typeof columnOf>[] | undefined;
    let failed = 0;
    return {
      add(line) {
        if (line.trim() === '') return;
        const fields = fieldsOf(line);
        if (columns === undefined) {
          columns = [LATENCY, START, STATUS].map((names) => columnOf(fields, names));
          return;
        }
        const [latency, start, status] = columns;
        const time = start && secondsOf(fields[start.index] ?? '', start.unit);
        latencies.add(Number(fields[latency!.index] || Number.NaN) * (latency!.unit ?? MILLISECOND));
        if (time !== undefined) starts.push(time);
        if (status !== undefined && !/^([123]\d\d|ok)$/i.test(fields[status.index]?.trim() ?? '')) failed++;
      },
      end() {
        const [latency, , status] = columns!;
        const arrivals = arrivalsOf(starts);
        found.measurements.push({
          source: file,
          tool: 'CSV of requests',
          ...arrivals,
          failed: status && failed,
          includesFailures: true,
          ...latencies.summary(),
        });
        if (arrivals.profile !== undefined) found.warnings.push(unsteady(file));
        if (latency!.unit === undefined)
          found.warnings.push(`${file}: the column ${latency!.title} is assumed to be in milliseconds.`);
      },
    };
  },
};

/** A number without a unit is read as milliseconds, unless its magnitude suggests a Unix time in seconds. */
function secondsOf(text: string, unit: number | undefined): number {
  const number = /^\d{4}-/.test(text) ? Date.parse(text) : Number(text || Number.NaN);
  if (!Number.isFinite(number)) throw new Error('the start time cannot be read');
  return number / (SECOND / (unit ?? (number > 1e9 && number < 1e10 ? SECOND : MILLISECOND)));
}
