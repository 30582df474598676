/** Says what the exhaustive search of a hunt has covered, and what it has not. */

import { formatCount } from '../../src/analysis/format.js';
import type { ExhaustiveResult } from '../../src/analysis/results/exhaustive.js';
import { listed } from '../charts/text.js';
import { remark } from './overview.js';
import type { Remark } from './page.js';

type Search = ExhaustiveResult['searches'][number];
type Bounds = Search['finished'][number];

/** The result file has all bounds. */
const FINISHED_MAX = 3;

export function searchRemarks(result: ExhaustiveResult | undefined): Remark[] {
  if (result === undefined || result.seed !== undefined) return [];
  const { searches, fixed = [], obstacle } = result;
  if (obstacle !== undefined)
    return [remark('Search', `The exhaustive search does not apply, because ${obstacle}.`)];
  const texts = searches.map(searchText);
  if (fixed.length > 0 && searches.some(({ finished }) => finished.length > 0))
    texts.push(`The search did not vary ${listed(fixed, Infinity)}.`);
  return [remark('Search', texts.join(' '))];
}

function searchText({ expectations, finished, unfinished: [next] }: Search): string {
  const names = listed(expectations, Infinity);
  // Beside larger cases, a single operation is not worth a mention.
  const least = Math.min(2, Math.max(...finished.map(({ operations }) => operations)));
  const largest = finished
    .filter(({ operations }) => operations >= least)
    .toSorted((a, b) => b.operations - a.operations || b.states - a.states)
    .slice(0, FINISHED_MAX);
  const covered = largest.map((each) => `all ${statesText(each.states)} with ${boundsText(each)}`);
  const open = next === undefined ? '' : ` Unfinished: ${boundsText(next)}.`;
  return covered.length === 0
    ? `The exhaustive search finished no bounds within which ${names} can be checked.${open}`
    : `${names} ${expectations.length > 1 ? 'hold' : 'holds'} in ${covered.join('; in ')}.${open}`;
}

const statesText = (states: number): string =>
  states < 1e6
    ? formatCount(states, 'state')
    : `${(Math.floor(states / 1e5) / 10).toFixed(1)} million states`;

/** As in `2 operations, 1 crash, no timeout and no overtake`. */
export function boundsText({ operations, crashes, timeouts, duplicates, overtakes }: Bounds): string {
  const some = (count: number | null, one: string, several = `${one}s`) =>
    count === 0 ? `no ${one}` : count === 1 ? `1 ${one}` : `${count ?? 'any'} ${several}`;
  const parts = [
    ...(operations > 0 ? [some(operations, 'operation')] : []),
    some(crashes, 'crash', 'crashes'),
    some(timeouts, 'timeout'),
    ...(duplicates > 0 ? [some(duplicates, 'duplicate')] : []),
    some(overtakes, 'overtake'),
  ];
  return listed(parts, Infinity);
}
