/** Finds a bound on latency that work and network alone exceed, so that no capacity can meet it. */

import type { Diagnosis } from '../../../analysis/results/advice.js';
import { sumOf } from '../../../kernel/collect.js';
import { withoutWindow } from '../../../scenario/expectations/index.js';
import { usedBy } from '../../verdict/bounds/strain.js';
import { addsCapacity, type Candidate } from './candidate.js';
import type { Observation } from './observation.js';
import type { Clues } from './priority.js';
import { extended, isApart, type Move, relieves, type Screen, settingsOf } from './search.js';

type Unloaded = Diagnosis['unloaded'];

/** The critical paths must show this for every failed bound, and one variant with more of every resource must confirm it. */
export async function unloadedPath(
  candidates: readonly Candidate[],
  clues: Clues,
  screen: Screen,
): Promise<Unloaded> {
  // Faults and contention lengthen the work itself.
  if (clues.isOfSafety || clues.faulted || candidates.some(({ hasOptimum }) => hasOptimum)) return undefined;
  const paths = clues.failed.map((i) => pathBeyond(i, clues, screen.base.observation));
  if (paths.length === 0 || paths.includes(undefined)) return undefined;
  const [ample] = await screen.score([settingsOf(allCapacities(candidates, screen))]);
  if (ample === undefined || candidates.some((each) => relieves(each, ample))) return undefined;
  return clues.failed.every((i) => usedBy(ample.observation.expectations[i]!) > 1) ? paths[0] : undefined;
}

/** A stated setting against an overload, such as a TTL, can also take work off the path. */
export const mayShortenPath = (candidate: Candidate): boolean =>
  !addsCapacity(candidate) &&
  candidate.against.some((kind) => kind === 'latency' || (kind === 'overload' && candidate.isStated));

/** The critical path that exceeds the expectation with this index even without its waits. */
function pathBeyond(index: number, { scenario, system }: Clues, { expectations }: Observation): Unloaded {
  const bound = withoutWindow(scenario.expect[index]!);
  const { metric, text } = expectations[index]!;
  if (bound.kind !== 'bound' || bound.comparison.startsWith('>') || metric?.unit !== 'ms') return undefined;
  for (const { client, operation, among, isEndToEnd, hops, mean_ms } of system?.paths ?? []) {
    if (client !== bound.of || operation !== (bound.operation ?? 'all') || isEndToEnd) continue;
    if (among === 'failed' || (among === 'slowest' && bound.metric.kind === 'mean')) continue;
    const own = hops.filter(({ part }) => part === 'work' || part === 'network');
    const unloaded = sumOf(own, (hop) => hop.mean_ms);
    // A mean says little about a percentile, so the metric must also exceed the bound by more than the waits.
    if (Math.min(unloaded, (metric.value ?? 0) - (mean_ms - unloaded)) <= metric.bound) continue;
    const largest = { hop: own[0]!.hop, mean_ms: own[0]!.mean_ms };
    return { expectation: text, among, mean_ms: unloaded, largest };
  }
  return undefined;
}

/** Every resource at its largest size. Groups are only doubled, because nodes also add work, as replicas do. */
const allCapacities = (candidates: readonly Candidate[], screen: Screen): readonly Move[] =>
  candidates.filter(addsCapacity).reduce<readonly Move[]>((moves, candidate) => {
    const { group, resource } = candidate.factor;
    const by = group !== undefined && resource === undefined && !candidate.relieves ? 2 : Infinity;
    return (isApart(moves, candidate) && extended(moves, candidate, screen, by)) || moves;
  }, []);
