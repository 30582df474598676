/** The dataset of the deliveries in the reported run. It feeds the chart `deliveries`, a table and exported files. */

import { type DatasetRun, defineDataset, resultOf } from '../../../src/plugin.js';
import { csvOf, writeJsonlHistory } from '../../../src/plugin-private.js';
import { type DeliveryEvent, type DeliveryOrder, deliveryLog, ordersOf } from './delivery-log.js';
import { flowEvents } from './flow-history.js';
import { unpackedFlow } from './observer/packed.js';
import { deliveries } from './observer.js';

interface Deliveries {
  readonly orders: readonly DeliveryOrder[];
  /** The earliest deliveries, and the total number of deliveries. */
  readonly first: readonly DeliveryEvent[];
  readonly count: number;
}

const DRAWN_MAX = 3000;
const ORDERS_MAX = 200;
/** The table lists the times of at most this many deliveries. */
const TIMES_MAX = 12;
/** Maximum number of subscriptions per broker whose histories are written. */
const SUBSCRIPTIONS_MAX = 10;
const LINES_PER_PART = 10_000;

export const deliveriesData = defineDataset<Deliveries>({
  name: 'deliveries',
  needs: [deliveries],
  detail(run) {
    const log = logOf(run);
    if (log === undefined) return undefined;
    const all = log.filter(({ event }) => event === 'delivered');
    return { orders: ordersOf(log).slice(0, ORDERS_MAX), first: all.slice(0, DRAWN_MAX), count: all.length };
  },
  table({ orders, first, count }, seed) {
    const times =
      count > 0 && count <= TIMES_MAX
        ? ` Delivered at ${first.map(({ time_s }) => time_s.toFixed(3)).join(', ')} s.`
        : '';
    return {
      title: 'Order of deliveries',
      id: 'delivery-order',
      columns: [
        { title: 'Queue' },
        { title: 'Messages' },
        { title: 'Count', isNumeric: true },
        { title: 'In this order' },
      ],
      rows: orders.map((each) => [each.queue, each.of, `${each.count}`, each.order]),
      note: `Seed ${seed}. Messages are numbered in the order of publishing. An asterisk marks a redelivery.${times}`,
    };
  },
  *histories(run) {
    const flows = resultOf(run.record, deliveries).filter(({ source }) => source === undefined);
    for (const [broker, own] of Map.groupBy(flows, (flow) => flow.broker))
      for (const [i, flow] of own.slice(0, SUBSCRIPTIONS_MAX).entries())
        yield [
          `messages/${broker}${own.length > 1 ? `.${i + 1}` : ''}.jsonl`,
          linesOf(unpackedFlow(flow), run.record),
        ];
  },
  *files(run) {
    const log = logOf(run);
    if (log !== undefined) yield ['deliveries.csv', csvOf<DeliveryEvent>(COLUMNS)(log)];
  },
});

const COLUMNS = [
  'time_s',
  'queue',
  'consumers',
  'message',
  'key',
  'event',
  'node',
  'redelivered',
  'outcome',
  'responded_s',
] as const;

/**
 * Returns the log of deliveries. The log is long, so the result is `undefined` unless the scenario requests the chart.
 */
const logOf = ({ scenario, record }: DatasetRun) =>
  scenario.report.includes('deliveries')
    ? deliveryLog(resultOf(record, deliveries), scenario.duration)
    : undefined;

/** Yields the history in parts, because a long history exceeds the maximum length of a string. */
function* linesOf(...of: Parameters<typeof flowEvents>): Iterable<string> {
  const events = flowEvents(...of);
  for (let at = 0; at < events.length; at += LINES_PER_PART)
    yield writeJsonlHistory(events.slice(at, at + LINES_PER_PART));
}
