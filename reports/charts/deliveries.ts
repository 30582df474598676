/** Each delivery of a message: when, to which consumer, and until its answer. */
import type { ReportData } from '../../src/analysis/results/result.js';
import { figuresUpTo, highest, timeAxis } from './axes.js';
import type { Chart, Span, Spec } from './chart.js';
import { timePanel } from './fault-bands.js';
import { byName, notDrawn, runFrame, stacked } from './frame.js';
import { group } from './marks.js';
import { SERIES } from './theme.js';
import { counted } from './words.js';

export const deliveries: Chart = {
  name: 'deliveries',
  title: 'Deliveries',
  question: 'Which consumer got which message, when, and how often?',
  howToRead: () =>
    'Messages are numbered in the order of publishing. A dot is a delivery, a cross one that is flagged as redelivered. Its line ends when the consumer answers.',
  needs: 'messages of a broker, and its name in report',
  applies: ({ detail }) => (detail.deliveries?.count ?? 0) > 0,
  spec,
};

function spec(data: ReportData): Spec {
  const { first, count } = data.detail.deliveries!;
  const nodes = [...new Set(first.map(({ node }) => node!))];
  const names = nodes.length > SERIES.length ? [...nodes.slice(0, SERIES.length - 1), 'others'] : nodes;
  const rows = first.map(({ time_s, answered_s = time_s, message, node, redelivered }) => ({
    series: names.includes(node!) ? node! : 'others',
    time_s,
    answered_s,
    message,
    redelivered,
  }));
  const span: Span = [
    0,
    Math.min(data.detail.duration_s, 1.05 * highest(rows.map(({ answered_s }) => answered_s)) || 1),
  ];
  const encoding = {
    x: timeAxis(span, 'time_s'),
    y: { ...figuresUpTo(highest(rows.map(({ message }) => message)), 'message'), field: 'message' },
    color: byName('series', names, null),
  };
  const shape = {
    field: 'redelivered',
    type: 'nominal',
    scale: { domain: [false, true], range: ['circle', 'cross'] },
    legend: null,
  };
  const layers = group(rows, encoding, [
    { mark: { type: 'rule', opacity: 0.5, clip: true }, encoding: { x2: { field: 'answered_s' } } },
    { mark: { type: 'point', size: 30, clip: true }, encoding: { shape } },
  ]);
  const flagged = rows.filter(({ redelivered }) => redelivered).length;
  const title = `Deliveries: ${counted(rows.length)}, of which ${counted(flagged)} flagged as redelivered`;
  const subtitle = [
    flagged > 0 && 'Crosses: flagged as redelivered.',
    notDrawn(count - rows.length, 'later one'),
  ];
  return runFrame(
    data,
    { title, subtitle, span, oneRun: true },
    stacked([timePanel(data, span, 300, true, layers)], 'shared'),
  );
}
