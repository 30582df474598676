/** The entries of a counterexample, and what is omitted if there are too many. */

import { formatCount, formatStepTime } from '../../../analysis/format.js';
import type { Chain, ChainStep } from '../../../analysis/results/chain.js';
import { STEPS_MAX } from '../../../analysis/results/chain-limits.js';
import type { Instant } from '../../../kernel/time.js';
import { withinLength } from './value-text.js';

/**
 * How an entry is connected with the violation. If a counterexample is too long, the last scope is omitted first.
 *
 * - `marked`: the violation, a crash, a restart, or a difference from the passing run.
 * - `disputed`: other faults, the steps that store or carry the values of the violation, those of its slot or term, and
 *   those with an effect that hardly any other step has.
 * - `own`: the work of the operations or on the rows that the violation names.
 * - `related`: other work on the same keys, and work that belongs to no key.
 * - `without effect`: other steps that change no protocol state and send no response.
 * - `idle`: periodic work without an effect, such as heartbeats and empty polls. Beside SQL statements, also the HTTP
 *   exchanges of other operations.
 * - `unrelated`: work on other keys.
 */
export const SCOPES = [
  'marked',
  'disputed',
  'own',
  'related',
  'without effect',
  'idle',
  'unrelated',
] as const;
export type Scope = (typeof SCOPES)[number];

/** What a node did, in a form that can be compared between two runs. */
export interface Action {
  readonly at: Instant;
  /** The node and its input. */
  readonly event: string;
  /** Its changes and messages, or its result. */
  readonly outcome: readonly string[];
}

/** One step, or several that are folded into one line. */
export interface Entry {
  readonly at: Instant;
  readonly scope: Scope;
  /** Empty for faults and idle work, which are not compared. */
  actions(): readonly Action[];
  /** @param numberOf returns the number of an entry, or 0 if it is omitted */
  describe(numberOf: (entry: Entry | undefined) => number): ChainStep;
}

/** A terminal lists every step that has an effect. The others only fill a list up to this length. */
const FILLED_TO = 16;

/** Describes all entries, or `STEPS_MAX` of them. `differences` has the marks from the passing run. */
export function described(entries: readonly Entry[], differences: ReadonlyMap<Entry, string>): Chain {
  const scopes = entries.map((entry) => (differences.has(entry) ? 'marked' : entry.scope));
  const ranked = byImportance(scopes);
  const shown = ranked.slice(0, STEPS_MAX).sort((a, b) => a - b);
  const effective = scopes.filter((scope) => SCOPES.indexOf(scope) < SCOPES.indexOf('without effect')).length;
  const onScreen = ranked.slice(0, Math.max(FILLED_TO, effective));
  const numbers = new Map<Entry | undefined, number>(shown.map((index, i) => [entries[index], i + 1]));
  const known = new Map<string, string>();
  return shown.map((index, i) => {
    const omittedBefore = index - (shown[i - 1] ?? -1) - 1;
    const difference = differences.get(entries[index]!);
    const { line, states = [], ...step } = entries[index]!.describe((entry) => numbers.get(entry) ?? 0);
    const changed = states.filter(({ node, fields }) => known.get(node) !== fields.join());
    for (const { node, fields } of changed) known.set(node, fields.join());
    return {
      ...step,
      ...(changed.length > 0 && { states: changed }),
      ...(onScreen.includes(index) && { line: line ?? withinLength(step.text) }),
      ...(difference !== undefined && { difference }),
      ...(omittedBefore > 0 && { omittedBefore }),
    };
  });
}

/** The indexes by scope, and then by their distance from a marked entry. The last entry counts as marked. */
function byImportance(scopes: readonly Scope[]): number[] {
  const all = [...scopes.keys()];
  const levels = scopes.map((scope) => SCOPES.indexOf(scope)).with(-1, 0);
  const distances = levels.map((level) => (level === 0 ? 0 : all.length));
  for (const order of [all, all.toReversed()])
    for (let i = 1; i < order.length; i++)
      distances[order[i]!] = Math.min(distances[order[i]!]!, distances[order[i - 1]!]! + 1);
  return all
    .filter((i) => all.length <= STEPS_MAX || SCOPES[levels[i]!] !== 'unrelated')
    .sort((a, b) => levels[a]! - levels[b]! || distances[a]! - distances[b]! || b - a);
}

/** The note on a line that stands for several steps. `lastEffect` is what the last of them did. */
export function repetitionText(steps: readonly { readonly at: Instant }[], lastEffect = ''): string {
  if (steps.length < 2) return '';
  const until = formatStepTime(steps.at(-1)!.at / 1e9);
  return ` [${formatCount(steps.length - 1, 'repetition')}, the last at ${until}${lastEffect && `: ${lastEffect}`}]`;
}

/** UUIDs, the ids of operations, dates, clock readings, and the instants that `valueText` prints. */
const VOLATILE =
  /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}|(?<=["'(])\d+-\d+(?=["',)])|\d{4}-\d\d-\d\d[ T][\d:.]+|\d{7,}(?:\.\d+)?|[\d.]+ s\b/gi;

/** Blanks the values that depend on the time or on chance, so that equal actions have equal texts. */
export const comparable = (text: string): string => text.replace(VOLATILE, '_');
