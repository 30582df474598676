/** `--surviving zone` and `--surviving region`: repeats a search for the loss of each place. */
import type { Search } from '../../analysis/results/sweep.js';
import type { SizingRequest } from '../../experiment/size/run.js';
import type { Scenario } from '../../scenario/scenario.js';
import { UsageError } from './exit.js';

export const isAnyPlace = (text: string): boolean => text === 'zone' || text === 'region';

/** The requests to try. In each, `zone` or `region` is replaced by one particular place. */
export function requestsOf<R extends SizingRequest>(request: R, { regions = [] }: Scenario): readonly R[] {
  const { surviving = [] } = request;
  const [kind, second] = surviving.filter(isAnyPlace);
  if (kind === undefined) return [request];
  if (second !== undefined) throw new UsageError('--surviving takes zone or region only once');
  if (regions.length === 0) throw new UsageError(`--surviving ${kind} needs a scenario with regions`);
  return regions
    .flatMap(({ name, zones }) => (kind === 'zone' ? zones : [name]))
    .map((place) => ({
      ...request,
      surviving: surviving.with(surviving.indexOf(kind), `${kind}(${place})`),
    }));
}

interface Found {
  readonly result: Search;
  readonly undecided: boolean;
  readonly interrupted: boolean;
}

/** Runs the search for each request, and returns the one with the worst answer. */
export async function worstOf<R extends SizingRequest, F extends Found>(
  requests: readonly R[],
  search: (request: R) => Promise<F | undefined>,
): Promise<F | undefined> {
  let worst: F | undefined;
  for (const request of requests) {
    const found = await search(request);
    if (found === undefined || found.interrupted || requests.length === 1) return found;
    if (worst === undefined || badnessOf(found) > badnessOf(worst)) worst = found;
  }
  const { surviving = [], notes = [] } = worst!.result;
  const note = `Each of ${requests.length} places was lost in turn, and no case is worse than ${surviving.join(' and ')}`;
  return { ...worst!, result: { ...worst!.result, notes: [...notes, note] } };
}

function badnessOf({ result: { answer, goal }, undecided }: Found): number {
  if (answer === null) return undecided ? Number.MAX_VALUE : Infinity;
  return goal === 'smallest' ? answer.number : -answer.number;
}
