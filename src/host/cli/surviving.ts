/** `--surviving zone` and `--surviving region`: repeats a search once for the loss of each zone or region. */

import type { Search } from '../../analysis/results/sweep.js';
import { isAnyPlace, placesOf } from '../../experiment/search/losses.js';
import type { Loss, Sizing, SizingRequest } from '../../experiment/search/size/run.js';
import type { Scenario } from '../../scenario/scenario.js';
import { UsageError } from './exit.js';
import { fixedOf } from './sizing.js';

/** The cases that a design must survive. Without `zone` or `region`, there is one. */
export async function lossesOf(
  source: Sizing['source'],
  request: SizingRequest,
  expected: readonly string[],
  scenario: Scenario,
): Promise<readonly Loss[]> {
  const { surviving = [] } = request;
  const [kind, second] = surviving.filter(isAnyPlace);
  if (kind === undefined) return [{ fixed: await fixedOf(source, request, expected) }];
  if (second !== undefined) throw new UsageError('--surviving takes zone or region only once');
  const places = placesOf(scenario, kind);
  if (places.length === 0) throw new UsageError(`--surviving ${kind} needs a scenario with regions`);
  const losses: Loss[] = [];
  for (const place of places) {
    const faults = surviving.with(surviving.indexOf(kind), `${kind}(${place})`);
    losses.push({ place, fixed: await fixedOf(source, { ...request, surviving: faults }, expected) });
  }
  return losses;
}

interface Found {
  readonly result: Search;
  readonly undecided: boolean;
  readonly interrupted: boolean;
}

/** Runs the search for each loss, and returns the one with the worst answer. */
export async function worstOf<F extends Found>(
  losses: readonly Loss[],
  search: (fixed: Loss['fixed']) => Promise<F | undefined>,
): Promise<(F & Loss) | undefined> {
  let worst: (F & Loss) | undefined;
  for (const loss of losses) {
    const found = await search(loss.fixed);
    if (found === undefined) return undefined;
    const result = { ...found.result, ...(loss.place && { worstPlace: loss.place }) };
    if (worst === undefined || badnessOf(found) > badnessOf(worst)) worst = { ...found, ...loss, result };
    if (found.interrupted) return withoutRest(worst, losses.slice(losses.indexOf(loss)));
  }
  return worst;
}

/** Marks a search as interrupted, and adds a note that lists the zones or regions whose loss was not tested. */
function withoutRest<F extends Found>(worst: F, rest: readonly Loss[]): F {
  const places = rest.flatMap(({ place }) => place ?? []);
  const note = `The search did not finish for the loss of ${places.join(', ')}, so the answer may not survive every loss`;
  const notes = [...(places.length > 0 ? [note] : []), ...(worst.result.notes ?? [])];
  return { ...worst, interrupted: true, result: { ...worst.result, ...(notes.length > 0 && { notes }) } };
}

function badnessOf({ result: { answer, goal }, undecided }: Found): number {
  if (answer === null) return undecided ? Number.MAX_VALUE : Infinity;
  return goal === 'smallest' ? answer.number : -answer.number;
}
