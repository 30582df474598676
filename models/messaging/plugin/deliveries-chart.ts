/** Charts each delivery of a message: its time, its consumer, and how long the consumer took to respond. */

import type { FamilyChart, ReportData, Spec } from '../../../src/plugin.js';
import {
  byName,
  counted,
  greatest,
  group,
  highest,
  metricsUpTo,
  notDrawn,
  runFrame,
  SERIES,
  type Span,
  timeAxis,
  timePanel,
} from '../../../src/plugin-private.js';
import { deliveriesData } from './deliveries-data.js';

export const deliveriesChart: FamilyChart = {
  name: 'deliveries',
  title: 'Deliveries',
  question: 'Which consumer received which message, when, and how often?',
  howToRead: () =>
    'Messages are numbered in the order of publishing. A dot is a delivery, and a cross is a delivery flagged as redelivered. Each line ends when the consumer responds.',
  needs: 'recorded deliveries (they need a broker, and "deliveries" in the report list of the scenario)',
  dataset: deliveriesData,
  applies: (data) => (deliveriesData.in(data)?.count ?? 0) > 0,
  spec,
};

function spec(data: ReportData): Spec {
  const { first, count } = deliveriesData.in(data)!;
  const nodes = [...new Set(first.map(({ node }) => node!))];
  const names = nodes.length > SERIES.length ? [...nodes.slice(0, SERIES.length - 1), 'others'] : nodes;
  const rows = first.map(({ time_s, responded_s = time_s, message, node, redelivered }) => ({
    series: names.includes(node!) ? node! : 'others',
    time_s,
    responded_s,
    message,
    redelivered,
  }));
  const span: Span = [
    0,
    Math.min(data.detail.duration_s, 1.05 * highest(rows.map(({ responded_s }) => responded_s)) || 1),
  ];
  const encoding = {
    x: timeAxis(span, 'time_s'),
    y: { ...metricsUpTo(highest(rows.map(({ message }) => message)), 'message'), field: 'message' },
    color: byName('series', names, null),
  };
  const shape = {
    field: 'redelivered',
    type: 'nominal',
    scale: { domain: [false, true], range: ['circle', 'cross'] },
    legend: null,
  };
  const layers = group(rows, encoding, [
    { mark: { type: 'rule', opacity: 0.5, clip: true }, encoding: { x2: { field: 'responded_s' } } },
    { mark: { type: 'point', size: 30, clip: true }, encoding: { shape } },
  ]);
  const flagged = rows.filter(({ redelivered }) => redelivered).length;
  const deliveries = `${counted(rows.length)} ${rows.length === 1 ? 'delivery' : 'deliveries'}`;
  const [busiest, own] = greatest([...Map.groupBy(first, ({ node }) => node!)], ([, each]) => each.length)!;
  const title =
    flagged > 0
      ? `${counted(flagged)} of ${deliveries} are flagged as redelivered`
      : `${busiest} receives ${counted(own.length)} of ${deliveries}, and none is a redelivery`;
  const subtitle = [
    `Each line runs from a delivery to the consumer’s response${flagged > 0 ? '; a cross marks a redelivery' : ''}.`,
    notDrawn(count - rows.length, 'later attempt'),
  ];
  return runFrame(data, { title, subtitle, span, oneRun: true }, timePanel(data, span, 270, true, layers));
}
