/** Charts the nodes by version, the events of the releases, and what users experienced, for one run. */
import {
  boundsOf,
  INK,
  type Line,
  notDrawn,
  type Panel,
  panelsOf,
  runFrame,
  SERIES,
  verdictTitle,
  windowPanels,
} from '../../../reports/charts/toolkit.js';
import { SECOND } from '../../../src/model/index.js';
import {
  courseOf,
  type DatasetRun,
  defineDataset,
  type ExpectationResult,
  eventsOf,
  type FamilyChart,
  type ReportData,
  type SizeCourse,
  type Span,
  sumOf,
} from '../../../src/plugin.js';
import { type ReleaseEvent, versionCounts, WORK_KINDS } from '../channels.js';
import { rollout } from '../rollout.js';
import { COURSE, courseIn, eventIn, type Released } from './course.js';
import { rolloutsOf, timeText } from './groups.js';

const GROUPS_MAX = 3;
/** The number of times at which the nodes are counted. */
const SAMPLES = 300;

interface Data {
  readonly releases: readonly Released[];
  readonly groups: readonly { readonly name: string; readonly by: string; readonly lines: readonly Line[] }[];
  readonly level: SizeCourse;
}

export const rolloutData = defineDataset<Data>({
  ...COURSE,
  name: 'rollout',
  needs: [...COURSE.needs, versionCounts],
  models: [rollout.name],
  detail(run) {
    const { scenario, record, metrics } = run;
    const { releases } = courseIn(record);
    const groups = rolloutsOf(scenario).map(({ controller, target }) => ({
      name: target.name,
      by: controller.name,
      lines: linesOf(controller.name, run),
    }));
    const ofClients = scenario.expect.filter(({ kind }) => kind === 'bound' || kind === 'in every');
    return releases.length === 0
      ? undefined
      : { releases, groups, level: courseOf(scenario, ofClients, metrics) };
  },
});

export const rolloutChart: FamilyChart = {
  name: 'rollout',
  title: 'Rollout',
  question: 'How did the release proceed, and what did users experience?',
  howToRead: () =>
    'The upper panel counts the ready nodes of each version in one run, and dotted lines mark the events of the release. The panels below it show what the clients measured in that run, in time windows that may begin before an event. Red shading marks the windows in which a metric was above its dashed bound.',
  needs: 'releases',
  dataset: rolloutData,
  applies: (data) => rolloutData.in(data) !== undefined,
  leads: (data, bound) => bound !== undefined && isAbout(data, bound),
  spec(data) {
    const { releases, groups, level } = rolloutData.in(data)!;
    const span: Span = [0, level.duration_s];
    const [lead] = boundsOf(data);
    const ends = releases.map(endText);
    const seed = data.result.seeds.length > 1 ? ` (seed ${data.detail.seed})` : '';
    const isAboutLead = lead !== undefined && isAbout(data, lead);
    const nodes = groups
      .slice(0, GROUPS_MAX)
      .map(
        ({ name, lines }): Panel => ({ title: `ready nodes of ${name}`, unit: 'count', height: 120, lines }),
      );
    return runFrame(
      data,
      {
        title: isAboutLead ? verdictTitle(lead) : `${ends[0]}${seed}`,
        subtitle: ends.slice(isAboutLead ? 0 : 1).map((text) => `${text}${seed}.`),
        notes: [notDrawn(groups.length - GROUPS_MAX, 'more group')],
        span,
        oneRun: true,
      },
      windowPanels({ ...data, marks: releases.flatMap(marksOf) }, span, [
        ...nodes,
        ...usersPanels(level, releases, 90),
      ]),
    );
  },
};

/**
 * The panels of client metrics. If nothing failed before the first release, the error line stays at zero until then.
 */
export function usersPanels(level: SizeCourse, [first]: readonly Released[], height: number): Panel[] {
  const onset = WORK_KINDS.every((kind) => first?.totals?.before[kind].failed === 0) && {
    zeroUntil_s: first!.events[0]!.at / SECOND,
  };
  return panelsOf(level, [level], '', height).map((panel) =>
    panel.unit === 'ratio' ? { ...panel, lines: panel.lines.map((line) => ({ ...line, ...onset })) } : panel,
  );
}

/**
 * Whether this chart illustrates the expectation. If a client bound fails for another reason than the release, such as
 * a fault, the standard charts show it.
 */
function isAbout(data: ReportData, { text, verdict, metric }: ExpectationResult): boolean {
  const { groups, level } = rolloutData.in(data)!;
  if (metric?.chart === 'dashboard') return false;
  if (groups.some(({ by }) => by === metric?.row.of)) return true;
  if (verdict !== 'fail') return level.metrics.some(({ expectation }) => expectation === text);
  const { cause, diagnosis } = data.result;
  const factors = diagnosis?.causes.flat() ?? [];
  if (factors.some(({ group }) => groups.some(({ by }) => by === group))) return true;
  return !cause?.faults.length && factors.every(({ group }) => groups.some(({ name }) => name === group));
}

function linesOf(by: string, { scenario, record }: DatasetRun): Line[] {
  const changes = eventsOf(record, versionCounts).filter(({ group }) => group === by);
  const step = scenario.duration / SAMPLES;
  const samples = Array.from({ length: SAMPLES }, (_, i) => ({
    time_s: (i * step) / SECOND,
    counts: changes.findLast(({ at }) => at <= (i + 0.5) * step)?.event.counts ?? {},
  }));
  const versions = [...new Set(changes.flatMap(({ event }) => Object.keys(event.counts)))];
  const line = (name: string, color: string, counted: readonly string[]): Line => ({
    name,
    color,
    step: step / SECOND,
    isFilled: counted.length === 1,
    points: samples.map(({ time_s, counts }) => ({
      time_s,
      value: sumOf(counted, (each) => counts[each]?.ready ?? 0),
    })),
  });
  const each = versions.map((version, i) => line(version, SERIES[i % SERIES.length]!, [version]));
  const all = line('all', INK.soft, versions);
  return new Set(all.points.map(({ value }) => value)).size > 1 ? [...each, all] : each;
}

const LABELS: Readonly<Record<ReleaseEvent['what'], (event: ReleaseEvent) => string | undefined>> = {
  begins: ({ version }) => `${version} begins`,
  bakes: () => undefined,
  passes: () => 'gate passes',
  fails: () => 'gate fails',
  stalls: () => 'stalled',
  'is complete': () => 'complete',
  'is rolled back': () => 'rolled back',
};

export const marksOf = ({ events }: Released) =>
  events.flatMap((event) => {
    const label = LABELS[event.what](event);
    return label === undefined ? [] : { from_s: event.at / SECOND, label };
  });

function endText(release: Released): string {
  const { version, of, at } = release.events[0]!;
  const end = eventIn(release, 'fails') ?? eventIn(release, 'is complete') ?? eventIn(release, 'stalls');
  const subject = `${version} of ${of}`;
  if (end === undefined) return `The release of ${subject} was not completed`;
  const after = `after ${timeText(end.at - at)}`;
  if (end.what === 'fails') return `The gate stopped ${subject} ${after}: ${end.detail}`;
  return `The release of ${subject} ${end.what === 'stalls' ? 'stalled' : 'was complete'} ${after}`;
}
