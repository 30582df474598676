/** Charts what a dashboard would show beside what users experienced, with the periods in which alerts fire, for one run. */
import {
  boundsOf,
  type Line,
  loadPanel,
  notDrawn,
  OKABE_ITO,
  type Panel,
  runFrame,
  verdictTitle,
  windowPanels,
} from '../../../reports/charts/toolkit.js';
import { MILLISECOND, SECOND } from '../../../src/model/index.js';
import {
  courseOf,
  defineDataset,
  eventsOf,
  type FamilyChart,
  groupedBy,
  type SizeCourse,
  type Span,
} from '../../../src/plugin.js';
import { dashboard } from '../channels.js';
import { MONITORING } from '../monitoring/params.js';
import { COURSE, type Course, courseIn } from './course.js';
import { timeText } from './groups.js';
import { marksOf, usersPanels } from './rollout-chart.js';

const COLORS = [OKABE_ITO.blue, OKABE_ITO.green, OKABE_ITO.sky];
const POINTS_MAX = 600;

interface Data {
  readonly course: Course;
  /** For each scraped group, the dashboard's lines, keyed by the unit of their panel. */
  readonly targets: readonly Readonly<Record<'1/s' | 'ratio' | 'ms', Omit<Line, 'color'>>>[];
  readonly level: SizeCourse;
}

export const dashboardData = defineDataset<Data>({
  ...COURSE,
  name: 'dashboard',
  needs: [...COURSE.needs, dashboard],
  models: [MONITORING],
  detail({ scenario, record, metrics }) {
    const shown = eventsOf(record, dashboard).filter(({ at }) => at <= scenario.duration);
    const byTarget = [...groupedBy(shown, ({ group: by, event }) => `${by} ${event.of}`).values()];
    const targets = byTarget.map((all) => {
      const kept = all.filter((_, i) => i % Math.ceil(all.length / POINTS_MAX) === 0);
      const step = ((kept[1]?.at ?? scenario.duration) - kept[0]!.at) / SECOND;
      const line = (metric: 'rate' | 'errors' | 'p99', scale = 1) => ({
        name: byTarget.length === 1 ? 'dashboard' : `dashboard of ${all[0]!.event.of}`,
        step,
        points: kept.map(({ at, event: { [metric]: value } }) => ({
          time_s: at / SECOND - step / 2,
          value: value === undefined ? null : value / scale,
        })),
      });
      return { '1/s': line('rate'), ratio: line('errors'), ms: line('p99', MILLISECOND) };
    });
    if (targets.length === 0) return undefined;
    return { course: courseIn(record), targets, level: { ...courseOf(scenario, [], metrics), missed: [] } };
  },
});

export const dashboardChart: FamilyChart = {
  name: 'dashboard',
  title: 'Dashboard',
  question: 'Does the monitoring show what users experience?',
  howToRead: () =>
    'The lines of the dashboard are computed from the last four scrapes, and have a gap where there is no data. The line for users shows what the clients measured in the same run. Alerts were firing in any shaded red periods.',
  needs: 'monitored groups',
  dataset: dashboardData,
  applies: (data) => dashboardData.in(data) !== undefined,
  spec(data) {
    const { course, targets, level } = dashboardData.in(data)!;
    const span: Span = [0, level.duration_s];
    const periods = course.pages.map(({ alert, from, to = Infinity }) => ({
      from_s: from / SECOND,
      to_s: Math.min(span[1], to / SECOND),
      label: `${alert} fires`,
    }));
    const shaded = { ...level, missed: periods };
    const load = loadPanel([shaded]);
    const ofUsers = [load, ...usersPanels(shaded, course.releases, 0)];
    const panel = (title: string, unit: keyof Data['targets'][number], height: number): Panel => {
      const own = ofUsers.find((each) => each.unit === unit);
      // If no request failed, the service level has no error panel, so use a line of zeros instead.
      const line = (own ?? load).lines[0]!;
      const points = line.points.map((point) =>
        own ? point : { ...point, value: point.value && unit === 'ratio' ? 0 : null },
      );
      // If there are few requests, the users' line shows a lower percentile than the dashboard, so name that
      // percentile.
      const [percentile = title] = (unit === 'ms' && own?.lines[0]?.name.split('(')) || [];
      const name = percentile === title ? 'users' : `${percentile} of users`;
      const users = { ...line, points, name, color: OKABE_ITO.orange, isFilled: false };
      const shown = targets.slice(0, COLORS.length).map((each, i) => ({ ...each[unit], color: COLORS[i]! }));
      return { title, unit, height, lines: [...shown, users], behind: (own ?? load).behind! };
    };
    const [first] = course.pages;
    const paged = first ? `The alert ${first.alert} fired at ${timeText(first.from)}` : 'No alert fired';
    const seed = data.result.seeds.length > 1 ? ` (seed ${data.detail.seed})` : '';
    const lead = boundsOf(data).find(({ metric }) => metric.chart === 'dashboard');
    const marks = [...course.releases.flatMap(marksOf), ...periods];
    return runFrame(
      data,
      {
        title: lead ? verdictTitle(lead) : 'What the dashboard shows, and what users experience',
        subtitle: [(first ?? lead) !== undefined && `${paged}${seed}.`],
        notes: [notDrawn(targets.length - COLORS.length, 'more target')],
        span,
        oneRun: true,
      },
      windowPanels({ ...data, marks }, span, [
        panel('requests/s', '1/s', 60),
        panel('errors', 'ratio', 100),
        panel('p99', 'ms', 100),
      ]),
    );
  },
};
