/** The deliveries of a run for its report, if the scenario asks for the chart `deliveries`. */
import { deliveryLog, ordersOf } from '../../analysis/history/delivery-log.js';
import type { RunDetail } from '../../analysis/results/result.js';
import type { RunRecord } from '../../analysis/run-record.js';
import type { Scenario } from '../../scenario/scenario.js';

const DRAWN_MAX = 3000;
const ORDERS_MAX = 200;

export function deliveriesOf(
  { report, duration }: Scenario,
  { flows }: RunRecord,
): Pick<RunDetail, 'deliveries'> {
  if (flows === undefined || !report.includes('deliveries')) return {};
  const log = deliveryLog(flows, duration);
  const all = log.filter(({ event }) => event === 'delivered');
  return {
    deliveries: {
      orders: ordersOf(log).slice(0, ORDERS_MAX),
      first: all.slice(0, DRAWN_MAX),
      count: all.length,
    },
  };
}
