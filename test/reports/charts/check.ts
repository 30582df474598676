/** The check of all charts of a run: each is legible, and agrees with the result. */
import type { Spec } from '../../../reports/charts/index.js';
import { systemCharts } from '../../../reports/charts/system.js';
import { forPhone } from '../../../reports/charts/width.js';
import { createRenderer } from '../../../reports/pages/render.js';
import { variantsOfRun } from '../../../reports/pages/system-page.js';
import type { ReportData } from '../../../src/analysis/results/result.js';
import { chooseCharts } from '../../support/charts.js';
import { once } from '../../support/once.js';
import { disagreements, titleIn } from './agreement.js';
import { legibilityProblems } from './legibility.js';

/** These have a row for each step of a counterexample or of a trace. */
const LISTS = ['space-time', 'hop-by-hop'];

const renderer = once(createRenderer);

export async function problemsOfRun(data: ReportData): Promise<string[]> {
  const problems: string[] = [];
  for (const [name, spec] of specsOf(data))
    problems.push(...(await problemsOfChart(name, spec, data)).map((problem) => `${name}: ${problem}`));
  // The diagram is divided into parts for a page, and a phone shows the same parts.
  for (const [name, spec] of specsOf(data, forPhone))
    problems.push(
      ...(await problemsOfChart(name, spec, data, true)).map((problem) => `${name} on a phone: ${problem}`),
    );
  return problems;
}

export function specsOf(data: ReportData, layOut = (build: () => Spec) => build()): Map<string, Spec> {
  const source = { ...data.result, seeds: [data.detail.seed] };
  const system = systemCharts(variantsOfRun(data), data.diagram).filter(({ applies }) => applies(source));
  return new Map([
    ...chooseCharts(data, undefined).drawn.map(({ name, spec }) => [name, layOut(() => spec(data))] as const),
    ...system.map(({ name, spec }) => [name, layOut(() => spec(source))] as const),
  ]);
}

export async function problemsOfChart(
  name: string,
  spec: Spec,
  data: ReportData,
  isPhone = false,
): Promise<string[]> {
  const svg = await (await renderer()).svg(name, spec);
  const { system: _, phases: __, ...printed } = data.result;
  return [
    ...disagreements(spec, printed, evidenceOf(name, spec, data)),
    ...(name === 'operations' ? failureProblems(titleIn(spec), data) : []),
    ...legibilityProblems(svg, isPhone || LISTS.includes(name)),
  ];
}

/** What a chart shows besides the metrics over all runs. Less evidence makes a match by chance less likely. */
function evidenceOf(name: string, spec: Spec, data: ReportData): unknown {
  const { result, detail } = data;
  if (name.startsWith('system-graph')) return data.diagram;
  if (name.startsWith('latency-')) return data.latencyPercentiles;
  if (name === 'operations' && !detail.failure?.operations.length) return { shown_s: timeDomainOf(spec) };
  if (name === 'dashboard') return data.dashboard;
  if (name === 'critical-path')
    return result.system!.paths.map(({ hops, mean_ms }) => ({
      quantile: 0.99,
      share: (hops[0]?.mean_ms ?? 0) / mean_ms,
    }));
  if (name === 'hop-by-hop')
    return result.system!.traces.map(({ spans }) => {
      const { duration_ms } = spans[0]!;
      const parts = Map.groupBy(
        spans.flatMap(({ critical }) => critical),
        ({ part }) => part,
      );
      const times = [...parts.values()].map((own) => own.reduce((sum, each) => sum + each.duration_ms, 0));
      return { duration_ms, share: times.map((time) => time / duration_ms) };
    });
  if (name === 'measures')
    return data.measures.map((row) => ({ ...row, share: (row.unfinished ?? 0) / row.samples }));
  return [detail, data.tables];
}

const timeDomainOf = (spec: Spec): number[] =>
  JSON.parse(/"field":"from_s",[^{]*"scale":\{"domain":(\[.*?\])/.exec(JSON.stringify(spec))![1]!);

/** Operations after the warm-up can fail in the chart only if the result has errors. */
function failureProblems(title: string, { result }: ReportData): string[] {
  const from_s = /^[1-9]\d* of .* from ([\d.]+) s .* times? out/.exec(title)?.[1];
  const errors = result.rows.filter(({ metric }) => metric === 'errors');
  const isFlawless = errors.length > 0 && errors.every(({ value }) => value === 0);
  return Number(from_s) >= result.period.warmUp_s && isFlawless
    ? [`the result has no errors, but "${title}"`]
    : [];
}
