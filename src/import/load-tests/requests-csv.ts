/** Reads a CSV file with one request in each row. The header names the columns and their units, as in `latency_ms`. */
import { listed } from '../../kernel/text.js';
import { MILLISECOND } from '../../kernel/time.js';
import { unitIn } from '../../language/table/table.js';
import { isTitled, REQUEST_TITLES } from '../../language/table/titles.js';
import type { Format } from '../found.js';
import { SizeCounts } from '../sizes.js';
import { csvReader, layoutIn } from './csv.js';
import { arrivalsOf, Latencies, unsteady } from './latencies.js';

function columnOf(titles: readonly string[], patterns: readonly string[]) {
  const [title] = patterns.flatMap((pattern) => titles.filter((each) => isTitled(each, pattern)));
  return title === undefined ? undefined : { title, unit: unitIn(title).scale };
}

const layoutFor = (head: string) =>
  layoutIn(head, (titles) => columnOf(titles, REQUEST_TITLES.latency) !== undefined);

export const hasFailed = (status: string): boolean =>
  !/^(([123]\d\d|1)([.,]0+)?|ok|success|true)$/i.test(status);

export const requestsCsv: Format<string> = {
  name: 'CSV of requests',
  matches: (head) => layoutFor(head).titles !== undefined,
  start(file, found, head) {
    const layout = layoutFor(head);
    const titles = layout.titles!;
    const columns = Object.values(REQUEST_TITLES).map((names) => columnOf(titles, names));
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
          requestSizes.add(sent && Math.round(row.number(sent.title) * (sent.unit ?? 1)));
          responseSizes.add(received && Math.round(row.number(received.title) * (received.unit ?? 1)));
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
