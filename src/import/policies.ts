/** Fills in the call policies that the measurements do not show, and records them as guesses. */
import { type Duration, SECOND } from '../kernel/time.js';
import type { Draft, Path } from './draft.js';
import { timeText } from './fit.js';

/** A guessed timeout must not end any request, so it is far above the slowest one that was measured. */
const TIMEOUT_MIN = 60 * SECOND;
const TIMEOUT_FACTOR = 10;

const groupsOf = (draft: Draft, model: string): string[] =>
  draft.keys(['nodes']).filter((group) => draft.get(['nodes', group, 'model']) === model);

export const autoscalersIn = (draft: Draft): string[] => groupsOf(draft, 'scaling/autoscaler');

/** All guesses of one kind have the same reason, so that an answer states it once. */
export function assumePolicies(draft: Draft, slowest: Duration): void {
  const assumeTimeout = (path: Path, value: string) => {
    if (draft.get([...path, 'timeout']) !== undefined) return;
    draft.set([...path, 'timeout'], value);
    draft.guess([...path, 'timeout'], 'No timeout was seen, so callers are assumed to keep waiting.');
  };
  for (const name of draft.keys(['clients'])) {
    const path = ['clients', name];
    assumeTimeout(path, timeText(Math.max(TIMEOUT_MIN, TIMEOUT_FACTOR * slowest), 2));
    draft.set([...path, 'balance'], 'round-robin', 'assumed');
    if (mayHaveSeveralNodes(draft, String(draft.get([...path, 'target']))))
      draft.guess([...path, 'balance'], 'Clients are assumed to use the nodes in turn.');
    if (draft.get([...path, 'keys']) !== undefined && groupsOf(draft, 'streaming/log').length > 0)
      draft.guess([...path, 'keys'], 'Keys are assumed to spread evenly over the partitions.');
  }
  for (const group of draft.keys(['nodes']))
    for (const callee of draft.keys(['nodes', group, 'calls']))
      assumeTimeout(['nodes', group, 'calls', callee], 'unlimited');
}

const mayHaveSeveralNodes = (draft: Draft, group: string): boolean =>
  Number(draft.get(['nodes', group, 'count']) ?? 1) > 1 ||
  draft.guesses.has(`nodes.${group}.count`) ||
  autoscalersIn(draft).some((name) => draft.get(['nodes', name, 'params', 'group']) === group);
