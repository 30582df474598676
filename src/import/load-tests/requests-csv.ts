/** Reads a CSV file with one request in each row. The header names the columns and their units, as in `latency_ms`. */
import { listed } from '../../kernel/text.js';
import { MILLISECOND, SECOND } from '../../kernel/time.js';
import { keyOf, unitIn } from '../../language/table/table.js';
import type { Format } from '../found.js';
import { SizeCounts } from '../sizes.js';
import { csvReader, layoutIn } from './csv.js';
import { arrivalsOf, Latencies, unsteady } from './latencies.js';

/** The names of the columns, in order of preference. */
const LATENCY = ['elapsed', 'latency', 'duration', 'responsetime'];
const START = ['due', 'planned', 'intended', 'sent', 'start', 'timestamp', 'time'];
const STATUS = ['success', 'status', 'statuscode', 'responsecode', 'code'];
const SENT = ['request(?:size|bytes|length)', 'sentbytes'];
const RECEIVED = ['response(?:size|bytes|length)', 'receivedbytes', 'bytes'];
const UNITS: Readonly<Record<string, number>> = { ns: 1, us: 1000, ms: MILLISECOND, s: SECOND };

function columnOf(titles: readonly string[], names: readonly string[]) {
  for (const name of names)
    for (const title of titles) {
      const { bare, unit } = unitIn(title);
      if (new RegExp(`^${name}$`).test(keyOf(bare))) return { title, unit: UNITS[unit ?? ''] };
    }
  return undefined;
}

const layoutFor = (head: string) => layoutIn(head, (titles) => columnOf(titles, LATENCY) !== undefined);

export const hasFailed = (status: string): boolean =>
  !/^(([123]\d\d|1)([.,]0+)?|ok|success|true)$/i.test(status);

export const requestsCsv: Format<string> = {
  name: 'CSV of requests',
  matches: (head) => layoutFor(head).titles !== undefined,
  start(file, found, head) {
    const layout = layoutFor(head);
    const titles = layout.titles!;
    const columns = [LATENCY, START, STATUS, SENT, RECEIVED].map((names) => columnOf(titles, names));
    const [latency, start, status, sent, received] = columns;
    const latencies = new Latencies();
    const requestSizes = new SizeCounts();
    const responseSizes = new SizeCounts();
    const starts: number[] = [];
    let failed = 0;
    return csvReader(layout, {
      add(row) {
        const time = start && row.seconds(start.title, start.unit);
        if (Number.isNaN(time)) throw new Error('the start time cannot be read');
        const isFailed = status !== undefined && hasFailed(row.text(status.title)!);
        latencies.add(row.number(latency!.title) * (latency!.unit ?? MILLISECOND));
        if (time !== undefined) starts.push(time);
        if (isFailed) failed++;
        else {
          requestSizes.add(sent && row.number(sent.title));
          responseSizes.add(received && row.number(received.title));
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
        if (failed === latencies.requests)
          found.warnings.push(
            `${file}: every request counts as failed, because the column ${status!.title} never holds true, ok or a status below 400.`,
          );
        if (latency!.unit === undefined)
          found.warnings.push(`${file}: the column ${latency!.title} is assumed to be in milliseconds.`);
      },
    });
  },
};
