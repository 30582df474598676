/** Draws the chart of `foretell size` with several `--vary`: the SLO's metric against the cost of each tested design. */

import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { CheapestResult, TestedDesign } from '../../src/analysis/results/cheapest.js';
import { otherAnswerText } from '../measured-inputs-text.js';
import { highest, metricsUpTo } from './axes.js';
import { byName, frame, sentences } from './frame.js';
import { type Box, freePlace } from './free-place.js';
import { dots, group, metricsIn } from './marks.js';
import { outlinedTextsAt, pixelOn } from './pixels.js';
import { SCALE_MAX, VERDICTS, verticalAxis } from './search-panel.js';
import { metricName, sloText, stoppedText } from './sizing.js';
import { counted, quantity, short, withUnit } from './text.js';
import { LABEL_SIZE, textWidth, WIDTH } from './theme.js';

export const cheapest: Chart<CheapestResult> = {
  name: 'cheapest-design',
  title: 'Cost against the SLO',
  question: 'Which design meets the SLO at the lowest cost, and what does more money buy?',
  howToRead: () =>
    sentences(
      'Each mark is a tested design, with the 95 % confidence interval of its metric. The ring marks the answer.',
      'Designs on the dotted line are off the scale, or are overloaded and have no value.',
    ),
  needs: 'tested designs',
  applies: ({ designs }) => designs.length > 0,
  finding: cheapestFinding,
  spec: (result) =>
    frame(
      result,
      {
        title: headline(result),
        subtitle: [`${result.designs.length} of ${counted(result.grid.designs, 'design')} were tested.`],
        notes: result.doubts.map((text) => `${text}.`),
      },
      panel(result),
    ),
};

export function cheapestFinding(result: CheapestResult): string {
  const { answer, designs, costUnit, interrupted } = result;
  if (answer === null && interrupted) return stoppedText(counted(designs.length, 'design'), result);
  if (answer === null)
    return `None of the ${counted(designs.length, 'design')} tested is shown to meet ${sloText(result)}`;
  const other = otherAnswerText(
    result.uncertainty,
    (end) => `${end.text}, at ${quantity(end.number, costUnit)},`,
  );
  return `The cheapest design ${interrupted ? 'so far ' : ''}that meets ${sloText(result)} is ${answer.text}, at ${quantity(answer.cost, costUnit)}${other}`;
}

const headline = (result: CheapestResult): string =>
  result.answer === null
    ? cheapestFinding(result)
    : `${result.answer.text} is the cheapest design ${result.interrupted ? 'so far' : 'shown to meet the SLO'}: ${quantity(result.answer.cost, result.costUnit)}`;

const HEIGHT = 300;
/** Half the size of a mark, of the ring around the answer, and of a line of text, in pixels. */
const MARK = 6;
const RING = 12;
const TEXT = 7;

function panel(result: CheapestResult): Spec {
  const { designs, answer, unit, costUnit, budget = Infinity } = result;
  const by = unit === 'ratio' ? 100 : 1;
  const bound = by * result.bound;
  const top =
    SCALE_MAX *
    highest([bound, ...designs.map((each) => (each.verdict === 'pass' ? by * (each.value ?? 0) : 0))]);
  const isOnScale = ({ value }: TestedDesign) => value !== null && by * value <= (top || Infinity);
  const place = (value: number | null) => (value === null ? null : Math.min(top || Infinity, by * value));
  const rowOf = (each: TestedDesign) => ({
    x: each.cost,
    value: place(each.value),
    low: place(each.ciLow),
    high: place(each.ciHigh),
    verdict: VERDICTS[each.verdict].label,
  });
  const measured = designs.filter(isOnScale).map(rowOf);
  const values = [...metricsIn(measured), bound];
  const hasOthers = measured.length < designs.length;
  const y = verticalAxis(values, metricName(result), result, hasOthers ? HEIGHT / 1.4 : HEIGHT);
  // Designs that are off the scale or have no value are drawn on a line at the top of the panel.
  const [floor, ceiling] = (y.scale as unknown as { domain: [number, number] }).domain;
  const edge = ceiling - ((ceiling - floor) * RING) / HEIGHT;
  const others = designs
    .filter((each) => !isOnScale(each))
    .map((each) => ({ ...rowOf(each), value: edge, low: null, high: null }));
  const rows = [...measured, ...others];
  const x = {
    ...metricsUpTo(highest(designs.map(({ cost }) => cost)), withUnit('cost', costUnit)),
    field: 'x',
  };
  const levelOf = (value: number) => HEIGHT - pixelOn(y, value, HEIGHT);
  const budgets = designs.some(({ cost }) => cost >= budget) ? [{ x: budget }] : [];
  const label = labelsAvoiding([
    ...budgets.map(() => verticalLine(pixelOn(x, budget, WIDTH))),
    ...[bound, ...(hasOthers ? [edge] : [])].map((value) => horizontalLine(levelOf(value))),
    ...rows.map(({ x: cost, value, low, high }) =>
      markBox(
        pixelOn(x, cost, WIDTH),
        levelOf(high ?? value!),
        levelOf(low ?? value!),
        cost === answer?.cost ? RING : MARK,
      ),
    ),
  ]);
  const chosen = answer !== null && isOnScale(answer) ? [rowOf(answer)] : [];
  const rule = (value: number, mark: Spec) =>
    group([{ y: value }], { y: { ...y, field: 'y' } }, [{ mark: { type: 'rule', ...mark } }]);
  const layer = [
    ...rule(bound, { style: 'bound' }),
    ...group(budgets, { x }, [{ mark: { type: 'rule', style: 'bound' } }]),
    ...(hasOthers ? rule(edge, { strokeDash: [1, 3], opacity: 0.5 }) : []),
    ...dots(
      rows,
      { x, y, color: byVerdict(rows, 'color'), shape: byVerdict(rows, 'shape') },
      { along: 'y', mark: { size: 90 } },
    ),
    ...group(chosen, { x, y: { ...y, field: 'value' } }, [
      { mark: { type: 'point', style: 'ring', size: 360 } },
    ]),
    ...chosen.flatMap((row) =>
      label(short(answer!.text, 60), pixelOn(x, row.x, WIDTH), levelOf(row.value!), 'bold'),
    ),
    ...label(`SLO: ${short(result.deciding, 60)}`, 0, levelOf(bound) - TEXT),
    ...budgets.flatMap(() =>
      label(`budget: ${quantity(budget, costUnit)}`, pixelOn(x, budget, WIDTH) + RING, HEIGHT - RING),
    ),
    ...(hasOthers ? label('overloaded or off the scale', WIDTH, levelOf(edge) + TEXT) : []),
  ];
  return { width: WIDTH, height: HEIGHT, layer };
}

const verticalLine = (x: number): Box => ({ x: x - 3, x2: x + 3, y: 0, y2: HEIGHT });
const horizontalLine = (y: number): Box => ({ x: 0, x2: WIDTH, y: y - 1, y2: y + 1 });
const markBox = (x: number, top: number, bottom: number, half: number): Box => ({
  x: x - half,
  x2: x + half,
  y: top - half,
  y2: bottom + half,
});

/** Places each label where it covers neither these boxes nor an earlier label. */
function labelsAvoiding(taken: Box[]) {
  return (text: string, left: number, level: number, weight: 'normal' | 'bold' = 'normal') => {
    const size = { width: textWidth(text, LABEL_SIZE, weight), height: 2 * TEXT };
    // Keep the answer's label near its mark, and a line's label beside that line.
    const distance = (box: Box) =>
      Math.max(0, box.x - left, left - box.x2) +
      (weight === 'bold' ? 1 : 10) * Math.abs(box.y + TEXT - level) +
      Math.abs((box.x + box.x2) / 2 - left) / 20;
    const box = freePlace(size, { width: WIDTH, height: HEIGHT }, taken, [], distance);
    taken.push(box);
    return outlinedTextsAt([{ text, x: box.x, y: box.y + TEXT }], { fontWeight: weight });
  };
}

function byVerdict(rows: readonly { readonly verdict: string }[], channel: 'color' | 'shape') {
  const kinds = Object.values(VERDICTS).filter(({ label }) => rows.some(({ verdict }) => verdict === label));
  const names = kinds.map(({ label }) => label);
  return byName(
    'verdict',
    names,
    null,
    kinds.map((kind) => kind[channel]),
  );
}
