/** Charts the burst credits of a disk, and extrapolates the line until the credits run out. */
import { group, metricsUpTo, runFrame, SERIES, tidy, WIDTH } from '../../../reports/charts/toolkit.js';
import { windowStep } from '../../../src/analysis/toolkit.js';
import { formatDuration, SECOND } from '../../../src/model/index.js';
import { defineDataset, type FamilyChart, type ReportData, type Spec } from '../../../src/plugin.js';
import { type Credits, creditsOf } from './credits.js';

const UNITS = [
  ['h', 3600 * SECOND],
  ['min', 60 * SECOND],
  ['s', SECOND],
] as const;

/** The data of the group whose credits run out first. */
const creditsData = defineDataset({
  name: 'burstCredits',
  detail: ({ scenario, record }): Credits | undefined =>
    creditsOf(record.measures, windowStep(scenario.duration)).sort((a, b) => a.endsAt - b.endsAt)[0],
});

export const burstCredits: FamilyChart = {
  name: 'burst-credits',
  title: 'Burst credits',
  question: 'When does the disk use up its burst credits?',
  howToRead: (data) =>
    `The solid line is the mean balance of the group's disks.${
      creditsData.in(data)!.isEmpty ? '' : ' The dashed line continues it at the same load.'
    } Without credits, a disk is limited to its sustained IOPS.`,
  needs: 'disks that use up their burst credits',
  dataset: creditsData,
  applies: (data) => creditsData.in(data) !== undefined,
  leads: (_data, bound) => bound === undefined,
  spec,
};

function spec(data: ReportData): Spec {
  const { group: name, points, endsAt, isEmpty } = creditsData.in(data)!;
  const last = points.at(-1)!;
  const end = Math.max(endsAt, last.at);
  const [unit, size] = UNITS.find(([, each]) => end >= 2 * each) ?? UNITS[2];
  const rowsOf = (all: Credits['points']) =>
    all.map(({ at, balance }) => ({ time: tidy(at / size), credits: tidy(balance) }));
  const encoding = {
    x: { ...metricsUpTo(end / size, `time (${unit})`), field: 'time' },
    y: { ...metricsUpTo(points[0]!.balance, 'burst credits (operations)'), field: 'credits' },
  };
  const line = { type: 'line', color: SERIES[0]! };
  const ahead = rowsOf([last, { at: endsAt, balance: 0 }]);
  return runFrame(
    data,
    {
      title: `The disks of ${name} use up their burst credits after ${formatDuration(endsAt)}`,
      subtitle: [!isEmpty && 'The run ends before that. The dashed line continues at the same load.'],
      oneRun: true,
    },
    {
      width: WIDTH,
      height: 250,
      layer: [
        ...(isEmpty ? [] : group(ahead, encoding, [{ mark: { ...line, strokeDash: [4, 4] } }])),
        ...group(rowsOf(points), encoding, [{ mark: { ...line, strokeWidth: 4 } }]),
      ],
    },
  );
}
