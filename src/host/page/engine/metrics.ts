/** Prepares a result for the page: the answer, the report's blocks and the charts' specifications. */
import { withSubtitle } from '../../../../reports/charts/frame.js';
import { type Choice, choose, chooseCharts } from '../../../../reports/charts/index.js';
import { systemCharts } from '../../../../reports/charts/system.js';
import type { Source } from '../../../../reports/charts/text.js';
import { forPhone } from '../../../../reports/charts/width.js';
import { phaseTable } from '../../../../reports/pages/phase-table.js';
import { answerOf } from '../../../../reports/pages/run-answer.js';
import { checksOf } from '../../../../reports/pages/run-overview.js';
import { composePage } from '../../../../reports/pages/run-page.js';
import { variantsOfRun } from '../../../../reports/pages/system-page.js';
import { formatCount } from '../../../analysis/format.js';
import type { ReportData, Result } from '../../../analysis/results/result.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Answer, Metrics, Picture } from '../messages.js';

export function earlyAnswerOf(stage: Answer['stage'], result: Result): Answer {
  const data = { result, detail: {} };
  const { text, brief } = answerOf(data);
  const blocks = [
    { kind: 'answer', verdict: result.verdict, text, ...(brief && { brief }) } as const,
    ...checksOf(data).map((check) => ({ kind: 'check', ...check }) as const),
  ];
  return { kind: 'answer', stage, report: { result }, blocks };
}

export function metricsOf(stage: Metrics['stage'], scenario: Scenario, report: ReportData): Metrics {
  const { result, detail } = report;
  if (stage === 'preview') {
    const table = result.phases && phaseTable(result.phases)?.table;
    return { kind: 'metrics', stage, report: lightened(report), blocks: table ? [table] : [], charts: [] };
  }
  const source: Source = { ...result, seeds: [detail.seed] };
  const caveat =
    stage === 'partial' ? `Provisional result after ${formatCount(result.seeds.length, 'run')}.` : undefined;
  const charts = [
    ...pictures(
      chooseCharts(report, scenario.report.length > 0 ? scenario.report : undefined, scenario.families),
      report,
      caveat,
    ),
    ...(result.system
      ? pictures(
          choose(systemCharts(variantsOfRun(report), report.diagram), source, undefined),
          source,
          caveat,
        )
      : []),
  ];
  const { blocks } = composePage(report, { charts: [], missing: [] });
  return { kind: 'metrics', stage, report, blocks, charts };
}

/** Removes the data of charts and steps from a report, to keep the preview that is embedded in the page small. */
const lightened = ({
  result: { system: _, ...result },
  detail,
  dashboard: _panels,
  ...rest
}: ReportData): ReportData => ({
  ...rest,
  result,
  detail: { ...detail, operations: [], series: [], window: undefined },
  measures: [],
  latencyPercentiles: [],
});

/** @param caveat marks the charts as provisional. It is drawn in them, so that a saved image has it too. */
const pictures = <Data>({ drawn }: Choice<Data>, data: Data, caveat?: string): readonly Picture[] =>
  drawn.map(({ name, title, question, howToRead, spec: specOf }) => {
    const build = () => (caveat ? withSubtitle(specOf(data), caveat) : specOf(data));
    const spec = build();
    const { title: drawnTitle, usermeta } = spec as {
      title?: { text: string[] };
      usermeta?: { notes: string[] };
    };
    const notes = [howToRead(data), ...(usermeta?.notes ?? [])].join(' ');
    return {
      name,
      title,
      question,
      finding: [drawnTitle?.text ?? question].flat().join(' '),
      howToRead: notes,
      spec,
      phoneSpec: forPhone(build),
      isProvisional: caveat !== undefined,
    };
  });
