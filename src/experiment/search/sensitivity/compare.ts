/** Sensitivity analysis for `compare`. An input that both designs share is changed in both. */

import type { Answer, Sensitivity } from '../../../analysis/results/sensitivity.js';
import { boundedSubjectOf, counterpart } from '../../../analysis/results/subject.js';
import type { ComparisonResult } from '../../../analysis/results/sweep.js';
import { formatResult, UNITS } from '../../../scenario/expectations/units.js';
import type { Override } from '../../../scenario/settings.js';
import type { Runner } from '../../run/runs.js';
import type { ScenarioPair } from '../compare.js';
import { createGauge, differenceOf, type Gauge, NO_METRIC } from './gauge.js';
import { type Design, inputsIn, type VariedInput } from './inputs.js';
import { distance, rankInputs } from './ranking.js';

export async function sensitivityOfComparison(
  designs: ScenarioPair<Design>,
  { a, b, seeds }: ComparisonResult,
  runner: Runner,
): Promise<Sensitivity> {
  const all = [a.expectations, b.expectations];
  const subject = boundedSubjectOf(all.map((own, i) => own.filter((each) => counterpart(each, all[1 - i]))));
  const [ofA, ofB] = designs.map((design) => createGauge(design, subject?.metric?.name, runner));
  if (!ofA || !ofB) return { statistic: '', unit: '', base: null, guesses: [], notes: [NO_METRIC] };
  const measure = async (changes: readonly Override[], side?: string) => {
    const [first] = await ofA.bench.observe([side === 'B' ? [] : changes], seeds);
    const [second] = await ofB.bench.observe([side === 'A' ? [] : changes], seeds);
    return first && second && differenceOf(ofA.read(first), ofB.read(second));
  };
  const base = await measure([]);
  return rankInputs(
    {
      statistic: `B − A in ${ofA.name}`,
      unit: UNITS[ofA.unit].unit,
      base: base ? answerOf(base, ofA) : null,
      guesses: await inputsOfBoth(designs),
      notes: seeds.length === 1 ? ['One run cannot distinguish an effect from noise; use --runs 5'] : [],
      async answer(settings, { side }) {
        const found = base && (await measure(settings, side));
        if (!base || !found) return undefined;
        // A lighter load may leave too few operations for a value. That does not count as an effect.
        const flip = found.value === null && found.sign === 0 ? 0 : Math.abs(found.sign - base.sign);
        const shown = flip > 0 || differenceOf(base, found).sign !== 0;
        return { ...answerOf(found, ofA), shown, effect: [flip, distance(base.value, found.value)] };
      },
    },
    runner,
  );
}

async function inputsOfBoth(
  designs: ScenarioPair<Design>,
): Promise<readonly (VariedInput & { readonly side?: string })[]> {
  const ofA = await inputsIn(designs[0]);
  const ofB = await inputsIn(designs[1]);
  const isShared = (input: VariedInput) =>
    [ofA, ofB].every((own) => own.some((other) => JSON.stringify(other) === JSON.stringify(input)));
  // A value that the command sets is the design decision under test, so it is not varied.
  const only = (side: string, inputs: readonly VariedInput[]) =>
    inputs
      .filter((input) => !isShared(input) && !designs[1].settings.some(({ path }) => path === input.path))
      .map((input) => ({ ...input, side, label: `${side}: ${input.label}` }));
  return [...ofA.filter(isShared), ...only('A', ofA), ...only('B', ofB)];
}

const answerOf = ({ value, sign }: ReturnType<typeof differenceOf>, { unit }: Gauge): Answer => ({
  value,
  text: value === null ? 'no finite value' : `${value < 0 ? '−' : '+'}${formatResult(Math.abs(value), unit)}`,
  verdict: sign === 0 ? 'no difference shown' : `B is ${sign < 0 ? 'lower' : 'higher'}`,
});
