/** Charts the connections of each node over time, and what the sessions on them experience. */
import {
  boundsOf,
  FAILING,
  type Line,
  notDrawn,
  OKABE_ITO,
  type Panel,
  runFrame,
  SERIES,
  tidy,
  verdictTitle,
  windowPanels,
} from '../../../reports/charts/toolkit.js';
import { windowStep } from '../../../src/analysis/toolkit.js';
import { MILLISECOND, SECOND } from '../../../src/model/index.js';
import {
  defineDataset,
  type FamilyChart,
  greatest,
  groupedBy,
  type MetricResult,
  type ReportData,
  type SeriesPoint,
  type Spec,
} from '../../../src/plugin.js';

const SESSION_MEASURES = ['connected', 'reconnect-time', 'delivery', 'missed'] as const;
const OPEN_CONNECTIONS = 'open-connections';

type Values = readonly (number | null)[];

interface Connections {
  readonly step_s: number;
  /** The highest number of connections of each node in each window, or `null` while the node is down. */
  readonly nodes: readonly { readonly name: string; readonly values: Values }[];
  /** The mean of each measure in each window, for the first client group with sessions. */
  readonly sessions: Readonly<Partial<Record<(typeof SESSION_MEASURES)[number], Values>>>;
}

const NODES_MAX = 40;
/** With more nodes, the labels of the lines would overlap. */
const NAMED_MAX = 8;

const connectionsData = defineDataset({
  name: 'connections-over-time',
  detail({ scenario, record }): Connections | undefined {
    const step = windowStep(scenario.duration);
    const points = record.series.filter(({ series }) => series === 'connections');
    const nodes = [...groupedBy(points, ({ node }) => node)].map(([name, own]) => ({
      name,
      values: highestByWindow(own, step, Math.ceil(scenario.duration / step)),
    }));
    if (nodes.length === 0) return undefined;
    const clients = scenario.clients.find(({ sessions }) => sessions !== undefined);
    const measured = record.measures.filter(({ group, windows }) => group === clients?.name && windows);
    const means = measured.map(({ key, windows }) => [
      key,
      windows!.map(({ count, sum }) => (count === 0 ? null : sum / count)),
    ]);
    return { step_s: step / SECOND, nodes, sessions: Object.fromEntries(means) };
  },
});

function highestByWindow(points: readonly SeriesPoint[], step: number, windows: number): Values {
  let next = 0;
  let current: number | null = null;
  let hasStopped = false;
  return Array.from({ length: windows }, (_, window) => {
    // A node that has stopped falls to 0 before its line ends.
    let highest = current ?? (hasStopped ? 0 : null);
    hasStopped = false;
    for (; next < points.length && points[next]!.at < (window + 1) * step; next++) {
      const { value } = points[next]!;
      current = typeof value === 'number' ? value : null;
      hasStopped = current === null;
      if (current !== null) highest = Math.max(highest ?? 0, current);
    }
    return highest;
  });
}

const isOfConnections = (metric: MetricResult | undefined): boolean =>
  [OPEN_CONNECTIONS, ...SESSION_MEASURES].some(
    (key) => key === (metric?.measured ?? metric?.percentile?.measured),
  );

export const connectionsChart: FamilyChart = {
  name: 'connections-over-time',
  title: 'Connections',
  question: 'Where are the connections, and what do their sessions experience?',
  howToRead: () =>
    'Each line in the top panel is one node, and falls to 0 when the node stops. A balancer chooses a node only when a connection opens, so a new node fills only as fast as connections close elsewhere.',
  needs: 'sessions, and no bounds on open-connections',
  dataset: connectionsData,
  applies: (data) => connectionsData.in(data) !== undefined,
  leads: (_data, bound) => isOfConnections(bound?.metric),
  spec,
};

function spec(data: ReportData): Spec {
  const { step_s, nodes, sessions } = connectionsData.in(data)!;
  const line = (name: string, color: string, values: Values, isFilled = false): Line => ({
    name,
    color,
    isFilled,
    step: step_s,
    points: values.map((value, i) => ({ time_s: tidy(i * step_s, 12), value: value && tidy(value) })),
  });
  const drawn = nodes.slice(0, NODES_MAX);
  const lines = drawn.map(({ name, values }, i) =>
    line(drawn.length > NAMED_MAX ? '' : name, SERIES[i % SERIES.length]!, values),
  );
  const below = (title: string, unit: string, color: string, values: Values = []): Panel[] =>
    values.some((value) => value)
      ? [{ title, unit, height: 70, lines: [line(title, color, values, unit === 'ratio')] }]
      : [];
  const panels = [
    { title: 'connections', unit: 'count', height: 150, lines },
    ...below(
      'disconnected',
      'ratio',
      OKABE_ITO.orange,
      sessions.connected?.map((value) => (value === null ? null : 1 - value)),
    ),
    ...below('missed', 'ratio', FAILING, sessions.missed),
    ...below(
      'mean delivery',
      'ms',
      OKABE_ITO.blue,
      sessions.delivery?.map((value) => value && value / MILLISECOND),
    ),
  ];
  const peakOf = ({ values }: Connections['nodes'][number]) => Math.max(...values.map((value) => value ?? 0));
  const busiest = greatest(nodes, peakOf)!;
  const finding = `${busiest.name} holds the most connections, up to ${peakOf(busiest).toLocaleString('en-US')}`;
  const [lead] = boundsOf(data);
  const isAboutLead = isOfConnections(lead?.metric);
  const span = [0, data.detail.duration_s] as const;
  return runFrame(
    data,
    {
      title: isAboutLead ? verdictTitle(lead!) : finding,
      subtitle: [isAboutLead && `${finding}.`],
      notes: [notDrawn(nodes.length - drawn.length, 'more node')],
      oneRun: true,
      span,
    },
    windowPanels(data, span, panels),
  );
}
