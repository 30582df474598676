/** Draws the chart of `foretell size` with several `--vary`: the SLO's metric against the cost of each tested design. */

import type { Chart, Spec } from '../../src/analysis/results/chart.js';
import type { CheapestResult, TestedDesign } from '../../src/analysis/results/cheapest.js';
import { searchQuestionText, searchQuestionTitle } from '../fact-text.js';
import { otherAnswerText } from '../measured-inputs-text.js';
import { frame, sentences } from './frame.js';
import { scatterPanel } from './search-panel.js';
import { metricName, sloText, stoppedText } from './sizing.js';
import { counted, quantity } from './text.js';

export const cheapest: Chart<CheapestResult> = {
  name: 'cheapest-design',
  title: 'Cost against the SLO',
  question: 'Which design meets the SLO at the lowest cost, and what does more money buy?',
  howToRead: () =>
    sentences(
      'Each mark is a tested design, with the 95 % confidence interval of its metric.',
      'A mark above the panel is off the scale, or fails for another reason.',
    ),
  needs: 'tested designs',
  applies: ({ variants: designs }) => designs.length > 0,
  finding: cheapestFinding,
  spec: (result) =>
    frame(
      result,
      {
        title: headline(result),
        subtitle: [`${result.variants.length} of ${counted(result.grid.designs, 'design')} were tested.`],
        notes: result.doubts.map((text) => `${text}.`),
      },
      panel(result),
    ),
};

export function cheapestFinding(result: CheapestResult): string {
  const { answer, variants: designs, costUnit, interrupted } = result;
  if (result.unstated) return searchQuestionText(result.unstated);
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
  result.unstated
    ? searchQuestionTitle(result.unstated)
    : result.answer === null
      ? cheapestFinding(result)
      : `${result.answer.text} is the cheapest design ${result.interrupted ? 'so far' : 'shown to meet the SLO'}: ${quantity(result.answer.cost, result.costUnit)}`;

const HEIGHT = 300;

function panel(result: CheapestResult): Spec {
  const { variants: designs, answer, parameters, costUnit, budget = Infinity } = result;
  const byCost = (design: TestedDesign) => ({ ...design, number: design.cost });
  const search = {
    ...result,
    goal: 'smallest' as const,
    parameter: { ...parameters[0]!, label: 'cost', unit: costUnit },
    // The label of the answer goes to the first design with its cost.
    variants: [answer ?? [], designs.filter(({ text }) => text !== answer?.text)].flat().map(byCost),
    answer: answer && byCost(answer),
    nextCheaper: null,
  };
  const markers = [
    ...(answer ? [{ x: answer.cost, label: `answer: ${quantity(answer.cost, costUnit)}` }] : []),
    ...(designs.some(({ cost }) => cost >= budget)
      ? [{ x: budget, label: `budget: ${quantity(budget, costUnit)}` }]
      : []),
  ];
  return scatterPanel(search, metricName(result), markers, HEIGHT);
}
