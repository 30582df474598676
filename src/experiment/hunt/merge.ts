/**
 * Merges the shards of a hunt (`--shard 2/5`) into the result that a single hunt would have, byte for byte, except for
 * the paths of files.
 *
 * Shards may be given in any order, because counts and digests are sums and all lists are sorted. The merge is
 * refused if the shards do not belong to the same hunt.
 */

import { conditionName } from '../../analysis/format.js';
import type { FailureGroup, HuntResult } from '../../analysis/results/hunt.js';
import { sumDigests } from '../../kernel/digest.js';
import { seedIndex } from '../run/seeds.js';
import { keyOfPart } from './exercised-parts.js';
import { type MergeProblem, mergeProblems, type Part } from './parts.js';
import { createTotals } from './totals.js';
import { huntResult, requiredOf } from './verdict.js';

export type Merged =
  | { readonly ok: true; readonly result: HuntResult }
  | { readonly ok: false; readonly problems: readonly MergeProblem[] };

/** Merges the results of the shards, which may be given in any order. */
export function mergeHunts(results: readonly HuntResult[]): Merged {
  const problems = mergeProblems(results);
  if (problems.length > 0) return { ok: false, problems };
  const parts = (results as readonly Part[]).toSorted((a, b) => a.shard.index - b.shard.index);
  return { ok: true, result: whole(parts) };
}

function whole(parts: readonly Part[]): HuntResult {
  const [head] = parts as readonly [Part];
  const place = (seed: string) => seedIndex(head.seeds.first, seed);
  const totals = createTotals(place);
  for (const part of parts)
    totals.add({ ...part, outlasted: part.ownTimes.map(({ outlasted }) => outlasted) });
  const { outlasted, ...counted } = totals.sum();
  const { conditions } = counted;
  const { scenario, question, version, file, source } = head;
  return huntResult({
    scenario,
    question,
    version,
    file,
    source,
    shard: null,
    ...counted,
    ...(parts.some(({ interrupted }) => interrupted) && { interrupted: true }),
    ...(head.exhaustive && { exhaustive: head.exhaustive }),
    ...(head.ignored && { ignored: head.ignored }),
    ...(head.fileOperations && { fileOperations: head.fileOperations }),
    seeds: { ...head.seeds, done: parts.reduce((sum, { seeds }) => sum + seeds.done, 0) },
    digest: sumDigests(parts.map(({ digest }) => digest)),
    failures: failuresOf(parts, place),
    regressions: [...new Map(parts.flatMap((part) => part.regressions.map((it) => [it.file, it]))).values()],
    required: requiredOf(requiredNames(parts, conditions), conditions),
    unexercised: (head.unexercised ?? []).filter((each) =>
      parts.every(({ unexercised }) => unexercised?.some((other) => keyOfPart(other) === keyOfPart(each))),
    ),
    ownTimes: head.ownTimes.map((time, i) => ({ ...time, outlasted: outlasted[i]! })),
    rerun: head.shard.rerunAll,
    files: {},
  });
}

/**
 * Lists the required conditions. Conditions that the file names keep their order. If all conditions are required, each
 * shard lists only the conditions that it saw.
 */
function requiredNames(parts: readonly Part[], conditions: HuntResult['conditions']): readonly string[] {
  const lists = parts.map(({ required }) => required.map(({ condition }) => condition));
  const names = new Set(lists.flat());
  if (lists.every(({ length }) => length === names.size)) return [...names];
  return conditions.map(conditionName).filter((name) => names.has(name));
}

/** Merges the failures of all shards by signature. The earliest seed supplies the explanation and minimal scenario. */
function failuresOf(parts: readonly Part[], place: (seed: string) => number): readonly FailureGroup[] {
  const merged = new Map<string, FailureGroup>();
  const all = parts.flatMap(({ failures }) => failures);
  for (const group of all.toSorted((a, b) => place(a.seeds[0]!) - place(b.seeds[0]!))) {
    const known = merged.get(group.signature) ?? { ...group, seeds: [] };
    const seeds = [...known.seeds, ...group.seeds].toSorted((a, b) => place(a) - place(b));
    merged.set(group.signature, { ...known, seeds });
  }
  return [...merged.values()];
}
