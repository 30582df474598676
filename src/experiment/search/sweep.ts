/** Sweeps: the grid of parameter values, and the result of all its points. */

import type { Provenance, SweepParameter, SweepPoint, SweepResult } from '../../analysis/results/sweep.js';
import { type Verdict, worst } from '../../analysis/verdict.js';
import { combineDigests } from '../../kernel/digest.js';
import { invariant } from '../../kernel/invariant.js';
import type { SweptPath } from '../../scenario/read/sweep.js';
import type { Scenario } from '../../scenario/scenario.js';
import { sweptNumbers } from '../../scenario/swept-number.js';
import { indexOf, listedPoints, sizeOf } from './sweep/grid.js';
import { scalabilityOf } from './sweep/scalability.js';

type Groups = readonly Pick<Scenario['nodes'][number], 'name' | 'model'>[];

/** Describes the swept parameters in the form that results use. */
export function parametersOf(swept: readonly SweptPath[], groups: Groups = []): readonly SweepParameter[] {
  const labels = labelsOf(
    swept.map(({ path }) => path),
    groups,
  );
  return swept.map(({ path, values }, i): SweepParameter => {
    const { unit, numbers } = sweptNumbers(values, path);
    const label = labels[i]!;
    return { path, label, unit, values: values.map((text, k) => ({ text, number: numbers[k]! })) };
  });
}

/** Describes a point by the parameters that vary: `servers 2, users arrivals poisson(100/s)`. */
export function describePoint(parameters: readonly SweepParameter[], at: readonly number[]): string {
  const all = parameters.map(({ label, values }, i) => `${label} ${values[at[i]!]!.text}`);
  const changing = all.filter((_, i) => parameters[i]!.values.length > 1);
  return (changing.length > 0 ? changing : all).join(', ');
}

/**
 * Short unique labels: the last words of each path, as many as necessary. The label of a model's parameter names the
 * group if another of `groups` has the same model, and therefore the same parameter.
 */
export function labelsOf(paths: readonly string[], groups: Groups = []): readonly string[] {
  const words = paths.map((path) => wordsOf(path, groups));
  const lengths = words.map(({ least }) => least);
  const labelAt = (i: number) => words[i]!.words.slice(-lengths[i]!).join(' ');
  for (let round = 0; round < LONGEST_LABEL; round++) {
    const labels = paths.map((_, i) => labelAt(i));
    const clash = labels.map((label, i) => labels.some((other, k) => k !== i && other === label));
    if (!clash.includes(true)) return labels;
    for (const [i, clashes] of clash.entries()) if (clashes) lengths[i]! += 1;
  }
  return paths;
}

const LONGEST_LABEL = 10;

/** A setting in words, such as `lb attempts = 2` or `no faults`. */
export function settingText({ path, value }: { readonly path: string; readonly value: string }): string {
  const label = wordsOf(path, []).words.join(' ');
  return value === '[]' ? `no ${path.includes('.') ? label : path}` : `${label} = ${value}`;
}

/** The informative words of a path, and the minimum number of them for a label. */
function wordsOf(
  path: string,
  groups: Groups,
): { readonly words: readonly string[]; readonly least: number } {
  const steps = path.split(/[.[\]]+/).filter((step) => step !== '');
  const [section, group] = steps;
  const spoken = steps.map((step) => (/^\d+$/.test(step) ? String(Number(step) + 1) : spaced(step)));
  if (section === 'nodes' && steps[2] === 'params') {
    const own = groups.find(({ name }) => name === group);
    const isShared = groups.some((other) => other !== own && other.model === own?.model);
    return {
      words: [group ?? '', ...spoken.slice(3)],
      least: Math.max(1, steps.length - (isShared ? 2 : 3)),
    };
  }
  const [, , key, bound, amount] = steps;
  if (section === 'nodes' && key === 'resources' && amount !== undefined)
    return { words: [group!, amount === 'cpu' ? 'CPU' : amount, bound!.replace(/s$/, '')], least: 3 };
  if (section === 'nodes' || section === 'clients')
    return { words: [group ?? '', ...spoken.slice(2)], least: steps.length - 1 };
  if (section === 'vars') return { words: spoken.slice(1), least: 1 };
  if (section === 'faults') return { words: ['fault', ...spoken.slice(1)], least: steps.length };
  return { words: spoken, least: steps.length };
}

/** Splits camel case: `electionTimeout` -> `election timeout`. */
const spaced = (word: string): string =>
  word.replace(/([a-z\d])([A-Z])/g, (_, before: string, after: string) => `${before} ${after.toLowerCase()}`);

export interface SweepParts extends Omit<Provenance, 'seeds'>, Pick<SweepResult, 'file' | 'rerun'> {
  /** All seeds that a point may use, in order. */
  readonly seeds: readonly string[];
  readonly parameters: readonly SweepParameter[];
  /** Completed points, in the order of the grid. */
  readonly points: Iterable<SweepPoint>;
  /** Client groups with a closed loop, whose number is the concurrency. */
  readonly closed?: readonly string[];
  readonly limits?: SweepResult['limits'];
}

/** A large sweep lists only a sample of its points. This is how many other non-passing points the result names. */
const FAILING_MAX = 100;

/** Builds the result of a sweep. If points are missing, the verdict is at best inconclusive. */
export function sweepResult(parts: SweepParts): SweepResult {
  const { scenario, question, version, file, parameters, rerun } = parts;
  const listed = new Set(listedPoints(parameters));
  const points: SweepPoint[] = [];
  const unlisted = { points: 0, runs: 0, fail: 0, inconclusive: 0 };
  const failing: Pick<SweepPoint, 'at' | 'reasons'>[] = [];
  const digests: string[] = [];
  const used = new Set<string>();
  const verdicts = new Set<Verdict>();
  let last = -1;
  for (const point of parts.points) {
    const { at, verdict, reasons, seeds, digest } = point;
    const index = indexOf(parameters, at);
    invariant(index > last, 'points come in the order of the grid');
    last = index;
    digests.push(digest);
    verdicts.add(verdict);
    for (const seed of seeds) used.add(seed);
    if (listed.has(index)) {
      points.push(point);
      continue;
    }
    unlisted.points += 1;
    unlisted.runs += seeds.length;
    if (verdict === 'pass') continue;
    unlisted[verdict] += 1;
    if (failing.length < FAILING_MAX) failing.push({ at, reasons });
  }
  const pointsAll = sizeOf(parameters);
  if (digests.length < pointsAll) verdicts.add('inconclusive');
  return {
    kind: 'sweep',
    scenario,
    question,
    version,
    seeds: parts.seeds.filter((seed) => used.has(seed)),
    file,
    parameters,
    points,
    pointsAll,
    ...(unlisted.points > 0 && { unlisted: { ...unlisted, failing } }),
    verdict: worst([...verdicts]),
    digest: combineDigests(digests),
    scalability: scalabilityOf(parameters, points, parts.closed ?? []),
    ...(parts.limits && { limits: parts.limits }),
    rerun,
    files: {},
  };
}
