/**
 * Finds the changes that improve a design most, and the hardware that it does not need.
 *
 * Changes are chosen on one seed and measured on others, so that luck in the choice does not reach the result.
 */

import type { Remedy } from '../../../analysis/results/advice.js';
import type { ExpectationResult, ReportData } from '../../../analysis/results/result.js';
import type { Gain, Headroom } from '../../../analysis/results/sensitivity.js';
import { greatest } from '../../../kernel/collect.js';
import { findBoundary, ordinalRange } from '../../explain/boundary-search.js';
import { cluesOf, effectOf } from '../../explain/interventions/advise.js';
import type { Candidate, Editable } from '../../explain/interventions/candidate.js';
import { candidatesOf } from '../../explain/interventions/candidates.js';
import type { Observation } from '../../explain/interventions/observation.js';
import { priorityIn } from '../../explain/interventions/priority.js';
import { remedyOf } from '../../explain/interventions/remedies.js';
import { scorerOf } from '../../explain/interventions/score.js';
import { extended, type Move, settingsOf } from '../../explain/interventions/search.js';
import type { Runner } from '../../run/runs.js';
import { usedBy } from '../../verdict/bounds/strain.js';
import { freshSeeds } from '../../verdict/until-ci.js';
import { createGauge, differenceOf, type Gauge, NO_METRIC } from './gauge.js';

/** The numbers of changes that are screened and measured, and of seeds for each. */
const SMALL_SAMPLE = { screened: 16, measured: 4, seeds: 4, seedsMax: 8 };
const LARGE_SAMPLE = { screened: 32, measured: 6, seeds: 8, seedsMax: 24 };
/** A scenario with at most this many events in a run gets the large sample. */
const CHEAP_EVENTS_MAX = 100_000;
/** A smaller relative change of a metric is negligible. */
const NEGLIGIBLE = 0.02;

interface Study extends Gauge {
  readonly sample: typeof SMALL_SAMPLE;
  /** The unchanged design, on the seed that screens changes and on the first fresh seeds. */
  readonly screen: Observation;
  readonly base: Observation;
}

export async function sensitivityOfRun(
  design: Editable,
  report: ReportData,
  runner: Runner,
): Promise<Headroom> {
  const { result, detail } = report;
  const subject = subjectIn(result.expectations)?.metric;
  const gauge = createGauge(design, subject?.name, runner);
  const study = gauge && (await studyOf(gauge, detail.seed));
  const interrupted = 'The search was interrupted';
  if (!study) return { gains: [], savings: [], runs: 0, notes: [gauge ? interrupted : NO_METRIC] };
  const { bench, index, screen } = study;
  const priorityOf = priorityIn({ ...cluesOf(bench.load([])!, report), failed: [index] }, screen);
  const candidates = candidatesOf(design).filter(({ factor }) => factor.role !== 'environment');
  const likeliest = candidates.toSorted((a, b) => priorityOf(b) - priorityOf(a));
  const gains = await gainsOf(likeliest, study);
  const costOf = ({ factor }: Candidate) =>
    result.rows.find(({ of, unit }) => of === factor.group && unit === screen.cost?.unit)?.value ?? 0;
  const canSave = result.verdict === 'pass' && subject !== undefined;
  const open = candidates
    .filter(({ factor, direction }) => canSave && factor.role === 'hardware' && direction === 'less')
    .sort((a, b) => costOf(b) - costOf(a));
  const savings: Remedy[] = [];
  while (open.length > 0 && (runner.budget?.left ?? Infinity) > 0)
    savings.push(...(await savingOf(open.shift()!, study)));
  savings.sort((a, b) => a.givesUp.length - b.givesUp.length || (a.cost?.after ?? 0) - (b.cost?.after ?? 0));
  const { name, unit, better, missing } = screen.expectations[index]!.metric!;
  const notes = [
    runner.stopped && interrupted,
    missing === 'too few' && `One run has too few operations to measure ${name}; raise the duration`,
    !canSave && 'Spare capacity is sought only in a design that has bounds and passes',
    open.length > 0 &&
      `The budget of work was spent before the search could reduce ${open.map(({ factor }) => factor.subject).join(', ')}`,
  ].filter((note) => note !== false);
  const bound = subject && { bound: subject.bound };
  return { metric: { name, unit, better }, ...bound, gains, savings, runs: bench.counts.runs, notes };
}

/** The failed or else the tightest bound. Rates and counts come last, because they are often near their bounds by design. */
function subjectIn(expectations: readonly ExpectationResult[]): ExpectationResult | undefined {
  const bounds = expectations.filter((each) => each.metric !== undefined && usedBy(each) >= 0);
  const elastic = bounds.filter(({ metric }) => ['ms', 'ratio'].includes(metric!.unit) && !metric!.missing);
  return bounds.find(({ verdict }) => verdict === 'fail') ?? greatest(elastic, usedBy) ?? bounds[0];
}

async function studyOf(gauge: Gauge, seed: string): Promise<Study | undefined> {
  const [screen] = await gauge.bench.observe([[]], [seed]);
  const sample = screen && screen.events <= CHEAP_EVENTS_MAX ? LARGE_SAMPLE : SMALL_SAMPLE;
  const [base] = await gauge.bench.observe([[]], freshSeeds(sample.seeds));
  return screen && base && { ...gauge, sample, screen, base };
}

async function gainsOf(candidates: readonly Candidate[], study: Study): Promise<Gain[]> {
  const { bench, sample, screen, base, read, index } = study;
  const doubled = candidates
    .slice(0, sample.screened)
    .map((each) => extended([], each, { accepts: (changes) => bench.load(changes) !== undefined }, 2))
    .filter((moves) => moves !== undefined);
  const best = (await improving(doubled, screen, study)).slice(0, sample.measured).map(({ moves }) => moves);
  const isLowerBetter = base.expectations[index]!.metric!.better === 'lower';
  return (await improving(best, base, study)).flatMap(({ moves, after }) => {
    const [low, high] = isLowerBetter ? [after, base] : [base, after];
    const { sign, interval } = differenceOf(read(low), read(high));
    return sign > 0 ? { ...changeOf(moves, after, study), ...(interval && { interval }) } : [];
  });
}

/** Runs variants on the seeds of `before`. Returns those that improve the metric and do no harm, the best first. */
async function improving(variants: readonly (readonly Move[])[], before: Observation, study: Study) {
  const loss = ({ expectations }: Observation) => {
    const { value, better, unit } = expectations[study.index]!.metric!;
    return value === null ? Infinity : better === 'lower' ? value : unit === 'ratio' ? 1 - value : 1 / value;
  };
  return (await study.bench.observe(variants.map(settingsOf), before.seeds))
    .flatMap((after, i) => (after && isHarmless(before, after) ? { moves: variants[i]!, after } : []))
    .filter(({ after }) => loss(after) < (1 - NEGLIGIBLE) * loss(before))
    .sort((a, b) => loss(a.after) - loss(b.after));
}

function isHarmless(before: Observation, after: Observation): boolean {
  const score = scorerOf(before, [], false);
  return !score(after).isHarmful && (score(after).isMet || !score(before).isMet);
}

/** Whether every bound has a clear margin, or else the margin that it had before. */
function keepsMargins(before: Observation, after: Observation | undefined): boolean {
  if (!after || !isHarmless(before, after) || (after.isUnsettled && !before.isUnsettled)) return false;
  return before.expectations
    .map((_, i) => scorerOf(before, [i], false))
    .every((score) => score(after).tightness <= Math.max(1, (1 + NEGLIGIBLE) * score(before).tightness));
}

/** Finds the least hardware. One seed can make that too little, so the next size also gets a chance on fresh seeds. */
async function savingOf(candidate: Candidate, study: Study): Promise<Remedy[]> {
  const { bench, sample, screen, base } = study;
  const sizes = candidate.steps.map((_, step) => [{ candidate, step }]);
  const valid = sizes.filter((moves) => bench.load(settingsOf(moves)));
  const beyond = valid.length + 1;
  const crossing = await findBoundary(
    ordinalRange(0, beyond),
    'largest',
    [
      [0, true],
      [beyond, false],
    ],
    async (steps) => {
      const [after] = await bench.observe([settingsOf(valid[steps - 1]!)], screen.seeds);
      return keepsMargins(screen, after);
    },
  );
  const passing = crossing!.answer!;
  for (const moves of valid.slice(0, passing).slice(-2).reverse()) {
    const [after] = await bench.observe([settingsOf(moves)], freshSeeds(sample.seedsMax), {
      wanted: ({ wanted }) => Math.max(sample.seeds, wanted),
    });
    const costsMore = (after?.cost?.value ?? 0) > (1 + NEGLIGIBLE) * (base.cost?.value ?? 0);
    if (after?.verdict === 'pass' && keepsMargins(base, after) && !costsMore)
      return [changeOf(moves, after, study)];
  }
  return [];
}

const changeOf = (moves: readonly Move[], after: Observation, { base, index }: Study): Remedy =>
  remedyOf({ moves, effect: effectOf(base, after, { failed: [index], isOfSafety: false }) });
