/** Draws the chart of `foretell size`: the SLO's metric at every tested value, with the bound and the chosen value. */

import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { Search, SizingStep } from '../../src/analysis/results/sweep.js';
import { highest, spreadsWidely, sweptAxis, valueScale } from './axes.js';
import { byName, frame, sentences } from './frame.js';
import { ARROWS_LEGEND, latencyOf, raised } from './lower-bounds.js';
import { dots, group, metricsIn } from './marks.js';
import { parameterTitle, setting } from './sweep-variants.js';
import { counted, listed, MAXIMUM_REPORTED, quantity, range, short, withUnit } from './text.js';
import { alignAt, INK, OKABE_ITO, textWidth, WIDTH } from './theme.js';

const VERDICTS = {
  pass: { label: 'PASS', color: OKABE_ITO.blue, shape: 'circle' },
  fail: { label: 'FAIL', color: OKABE_ITO.vermillion, shape: 'cross' },
  inconclusive: { label: 'INCONCLUSIVE', color: INK.line, shape: 'diamond' },
};

export const sizing: Chart<Search> = {
  name: 'sizing',
  title: 'Sizing',
  question: 'Which value meets the SLO, and by how much does the next cheaper one miss it?',
  howToRead: (result) =>
    sentences(
      `Each mark is a value of ${result.parameter.label} that was tested, with the metric of the SLO${
        result.steps.some(({ ciLow }) => ciLow !== null) ? ' and its 95 % confidence interval' : ''
      }.`,
      `The horizontal line is the bound. A value passes or fails only with at least ${quantity(result.confidence, 'ratio')} confidence.`,
      result.answer !== null && 'The ring marks the chosen value.',
      lastSteps(result).some(hasNoResponse) && ARROWS_LEGEND,
      lastSteps(result).some(isGrowing) && GROWING_REPORTED,
    ),
  needs: 'values that were tried and measured',
  applies: (result) => lastSteps(result).some(({ value }) => value !== null),
  finding: sizingFinding,
  spec,
};

const hasNoResponse = ({ at_least_ms }: SizingStep): boolean => at_least_ms !== undefined;
export const isGrowing = ({ missing }: SizingStep): boolean => missing === 'growing';
export const GROWING_REPORTED =
  'An arrow at the top means that the backlog grows without bound, and so does the metric.';

/** Formats the SLO, for example `p99(users) < 90ms despite crash(api/1)`. */
export const sloText = ({ slo, expected = [], surviving }: Search): string =>
  `${[slo, ...(expected.length > 2 ? ['the other expectations'] : expected)].join(' and ')}${survivingText(surviving)}`;

export const unevaluatedTexts = ({ unevaluated = [] }: Search): readonly string[] =>
  unevaluated.map((text) => `Not evaluated: ${text}`);

/** Suggests how many runs would turn an inconclusive value into a pass or a fail. */
export function runsNeededTexts(result: Search): readonly string[] {
  const { answer, nextCheaper, parameter } = result;
  const [step] = (answer === null ? lastSteps(result) : [nextCheaper])
    .flatMap((each) => (each?.runsNeeded === undefined ? [] : { ...each, runsNeeded: each.runsNeeded }))
    .sort((a, b) => a.runsNeeded - b.runsNeeded);
  if (step === undefined) return [];
  const { runs, runsNeeded } = step;
  return [
    `${counted(runs, 'run')} have too few operations to decide ${setting(parameter, step.number)}. About ${counted(runsNeeded, 'run')} are needed: use --runs ${runsNeeded}`,
  ];
}

/** The metric whose values are shown: `p99(users)`. */
export const metricName = ({ slo, deciding = slo }: Search): string =>
  short(deciding.split(/\s*[<>]=?\s*/)[0] ?? slo, 40);

const survivingText = (faults: Search['surviving']): string =>
  faults === undefined ? '' : ` despite ${listed(faults)}`;

/**
 * States the answer, for example `The smallest value that meets p99(users) < 90ms is servers = 4: 51.1 ms (49 to 53.1
 * ms), 99.93 % confidence`.
 */
export function sizingFinding(result: Search): string {
  const { answer, goal, parameter, unit } = result;
  const slo = sloText(result);
  if (answer !== null)
    return `The ${goal} value ${result.interrupted ? 'so far ' : ''}that meets ${slo} is ${setting(parameter, answer.number)}: ${metricOf(answer, result)}, ${confidenceText(answer.confidenceReached)}`;
  const gap = ({ value }: SizingStep) => Math.abs(value! - result.bound);
  const steps = lastSteps(result);
  const { violated } = steps.findLast((step) => step.violated !== undefined) ?? {};
  const [nearest] = steps.filter(({ value }) => value !== null).sort((a, b) => gap(a) - gap(b));
  const near =
    nearest === undefined
      ? ''
      : `; the closest result is ${quantity(nearest.value, unit)} at ${setting(parameter, nearest.number)}`;
  return `None of the ${counted(steps.length, 'value')} tested is shown to meet ${slo}${violated === undefined ? near : `; ${violated}`}`;
}

/** Describes the next cheaper value: `3 fails: 95.3 ms, more than 99.9 % confidence`; or says that there is none. */
export function nextCheaperText(result: Search): string | undefined {
  const { answer, nextCheaper, parameter } = result;
  if (answer === null) return undefined;
  // When the largest value is sought, the next value beyond the answer is called "larger" instead of "cheaper".
  const next = result.goal === 'smallest' ? 'cheaper' : 'larger';
  if (nextCheaper === null && result.interrupted) return `No ${next} value has been tested yet`;
  if (nextCheaper === null) return `The search range contains no ${next} value`;
  const value = quantity(nextCheaper.number, parameter.unit ?? 'count');
  const metric = metricOf(nextCheaper, result);
  const fails = nextCheaper.verdict === 'fail';
  const summary = `${value}, the next ${next} value${result.interrupted ? ' tested' : ''}, ${fails ? 'fails' : 'is inconclusive'}: ${metric}`;
  if (nextCheaper.confidenceReached === null) return summary;
  const confidence = confidenceText(nextCheaper.confidenceReached);
  return fails ? `${summary}, ${confidence}` : `${summary}; the runs reach only ${confidence}`;
}

/** The confidence, rounded down: `99.3 % confidence`. */
export function confidenceText(confidenceReached: number | null): string {
  if (confidenceReached === null) return 'unknown confidence';
  if (confidenceReached >= 0.9999) return 'more than 99.99 % confidence';
  return `${Number((Math.floor(confidenceReached * 10_000) / 100).toFixed(2))} % confidence`;
}

function metricOf({ value, ciLow, ciHigh, observed, violated }: SizingStep, result: Search): string {
  if (value === null || violated !== undefined) return observed;
  const { unit, deciding } = result;
  const metric = `${deciding === undefined ? '' : `${metricName(result)} is `}${quantity(value, unit)}`;
  return ciLow === null || ciHigh === null ? metric : `${metric} (${range(ciLow, ciHigh, unit)})`;
}

/** The steps of the search, sorted by value. If a value was tried repeatedly, only its last result is kept. */
export function lastSteps({ steps }: Search): readonly SizingStep[] {
  const last = new Map(steps.map((step) => [step.number, step]));
  return [...last.values()].sort((a, b) => a.number - b.number);
}

function spec(result: Search): Spec {
  const { confidence } = result;
  const all = lastSteps(result);
  const next = nextCheaperText(result);
  const unreported = all
    .filter((step) => latencyOf(step) === undefined && !isGrowing(step))
    .map(({ text, observed }) => `${text} (${observed})`);
  return frame(
    result,
    {
      title: sizingFinding(result),
      subtitle: [
        next !== undefined && `${next}.`,
        `Required confidence: ${quantity(confidence, 'ratio')}.`,
        result.maximum === true && MAXIMUM_REPORTED,
        all.some(hasNoResponse) && ARROWS_LEGEND,
        all.some(isGrowing) && GROWING_REPORTED,
        unreported.length > 0 && `Not shown: ${short(listed(unreported), 160)}.`,
      ],
    },
    searchPanel(result, 340),
  );
}

/** The SLO's metric for every value tried. */
export function searchPanel(result: Search, height: number): Spec {
  const { parameter, slo, answer } = result;
  const all = lastSteps(result);
  // Ratios are drawn in percent.
  const by = result.unit === 'ratio' ? 100 : 1;
  const place = (value: number | null) => (value === null ? null : by * value);
  const measured = raised(
    all.flatMap((step) => {
      const latency = latencyOf(step);
      if (latency === undefined) return [];
      const interval = { low: place(step.ciLow), high: place(step.ciHigh) };
      const { latency_ms, ...missing } = latency;
      const verdict = VERDICTS[step.verdict].label;
      return [{ x: step.number, y: by * latency_ms, ...interval, verdict, ...missing }];
    }),
    'y',
  );
  const bound = { y: by * result.bound, label: `SLO: ${short(result.deciding ?? slo, 60)}` };
  const metrics = [...metricsIn(measured, 'y'), bound.y];
  const log = spreadsWidely(metrics);
  // Place the arrows high enough that a label fits between them and the bound.
  const top = (log ? 4 : 1.3) * highest(metrics);
  const growing = all
    .filter(isGrowing)
    .map((step) => ({ x: step.number, y: top, verdict: VERDICTS.fail.label, missing: 'growing' as const }));
  const rows = [...measured, ...growing].sort((a, b) => a.x - b.x);
  // Leave room for labels above the highest point and below the lowest point.
  const roomy = [...metrics, ...metricsIn(growing, 'y')].flatMap((value) =>
    log ? [value / 1.6, 1.6 * value] : [1.12 * value],
  );
  const xs = rows.map((row) => row.x);
  const x = sweptAxis(xs, parameterTitle(parameter), parameter.unit);
  const y = { ...valueScale(roomy, axisTitle(result), log), field: 'y' };
  const kinds = Object.values(VERDICTS);
  const byVerdict = (channel: 'color' | 'shape') =>
    byName(
      'verdict',
      kinds.map(({ label }) => label),
      null,
      kinds.map((kind) => kind[channel]),
    );
  const layer = [
    ...group([bound], { y }, [
      { mark: { type: 'rule', strokeDash: [6, 4], strokeWidth: 1.5, color: INK.text } },
      {
        mark: { type: 'text', align: 'right', baseline: 'bottom', dy: -3, fontSize: 12 },
        encoding: { x: { value: WIDTH - 4 }, text: { field: 'label' } },
      },
    ]),
    ...group(measured, { x, y }, [{ mark: { type: 'line', strokeWidth: 1, color: INK.line, opacity: 0.7 } }]),
    ...dots(
      rows,
      { x, y, color: byVerdict('color'), shape: byVerdict('shape') },
      { along: 'y', statistic: 'y', mark: { size: 110 } },
    ),
    ...group(
      rows.filter((row) => row.x === answer?.number),
      { x, y },
      [{ mark: { type: 'point', style: 'ring', size: 420 } }],
    ),
    ...labels(result, xs, { by, top }, { x, y }),
  ];
  return { width: WIDTH, height, layer };
}

/** Returns the name of the SLO's metric with its unit, such as `p99(users) (ms)`. */
const axisTitle = (result: Search): string => withUnit(metricName(result), result.unit);

/** Labels of the chosen value and the next cheaper one, on opposite sides of the bound so that they do not collide. */
function labels(
  result: Search,
  xs: readonly number[],
  { by, top }: { readonly by: number; readonly top: number },
  encoding: Spec,
): Spec[] {
  const { answer, nextCheaper, parameter, unit, bound } = result;
  const [low, high] = [xs[0]!, xs.at(-1)!];
  const isOver = (answer?.value ?? 0) > bound;
  const labelled = [
    { step: answer, keyword: 'chosen', above: isOver },
    {
      step: nextCheaper,
      keyword: nextCheaper?.verdict === 'fail' ? 'fails' : 'is inconclusive',
      above: !isOver,
    },
  ];
  return labelled.flatMap(({ step, keyword, above }): Spec[] => {
    if (step === null || (step.value === null && !isGrowing(step))) return [];
    const metric = step.value === null ? 'the backlog grows' : quantity(step.value, unit);
    const text = `${quantity(step.number, parameter.unit ?? 'count')} ${keyword}: ${metric}`;
    const share = high === low ? 0.5 : (step.number - low) / (high - low);
    const side =
      step.value === null
        ? { baseline: 'top', dy: 24 }
        : above
          ? { baseline: 'bottom', dy: -14 }
          : { baseline: 'top', dy: 14 };
    const align = alignAt(share, textWidth(text, 12) / 2 / WIDTH);
    const y = step.value === null ? top : by * ((above ? step.ciHigh : step.ciLow) ?? step.value);
    return group([{ x: step.number, y, text }], encoding, [
      {
        mark: { type: 'text', align, ...side, fontSize: 12, fontWeight: 'bold' },
        encoding: { text: { field: 'text' } },
      },
    ]);
  });
}
