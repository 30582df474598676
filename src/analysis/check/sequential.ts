/**
 * Sequential consistency: a single order of all operations that respects each session's order explains every result;
 * real time does not matter (L. Lamport, "How to make a multiprocessor computer that correctly executes multiprocess
 * programs", 1979).
 *
 * All keys must be checked together, because two keys may each have a valid order but no common one. The problem is
 * NP-complete (P. Gibbons and E. Korach, 1997), so the checker tries three methods in turn:
 *
 * 1. It checks linearizability, which implies sequential consistency.
 * 2. If values are unique, it derives ordering constraints from the reads and looks for a contradiction (Gibbons and
 *    Korach, §4.2). For lists, this step always decides the result.
 * 3. It searches for an order. If the search exceeds its budget, the result is `inconclusive`.
 *
 * The checker supports all object types. An operation with an unknown outcome may have taken effect at any time after
 * its invocation, or not at all. A failed operation had no effect.
 */
import { InvariantViolation } from '../../kernel/invariant.js';
import type { Json, Operation } from '../history/history.js';
import { isObjectName, type ObjectName } from '../history/object-names.js';
import { explainFinding } from './causes/explain.js';
import { type Lanes, type Link, lanesOf, withAuxiliaryLanes } from './causes/lanes.js';
import { type ListResponses, listResponsesOf, wrongElements } from './causes/lists.js';
import { findCycle, pastOf } from './causes/past.js';
import { findInRegisters, forcedBy, type Registers, registersOf } from './causes/registers.js';
import type { Explanation } from './evaluation.js';
import { operationName } from './explain.js';
import { type GuaranteeOptions, type SessionResult, undecided, violated } from './guarantee.js';
import { checkLinearizable } from './linearizability.js';
import { specificationOf } from './objects/index.js';
import { ILLEGAL, type Specification, type State } from './objects/specification.js';
import { isList, jsonKey, showJson } from './objects/value.js';
import { type DeadEnd, searchOrder } from './sequential/search.js';
import { NONE, overlapping, readHistory, type SessionHistory } from './sessions/history.js';

/**
 * Options for any object type. All sessions must share one order, so `of` affects only the count of checked operations.
 */
export interface SequentialOptions extends GuaranteeOptions {
  /** Maximum number of steps of the search. */
  readonly stepsMax?: number;
}

/** Default step budget of the search, which takes a few seconds. */
const STEPS_MAX = 2_000_000;
/** Maximum number of steps of the linearizability check. */
const LINEARIZABLE_STEPS = 2_000_000;
/** Maximum number of rounds for adding constraints. */
const ROUNDS_MAX = 16;

/** Checks operations, which must be sorted by invocation. */
export function checkSequential(operations: readonly Operation[], options: SequentialOptions): SessionResult {
  const { object } = options;
  if (!isObjectName(object))
    return undecided(`sequential consistency is checked only for built-in objects, not for ${object}`);
  const { of = () => true } = options;
  const checked = operations.filter((each) => each.outcome !== 'fail' && of(each)).length;
  try {
    return evaluate(operations, specificationOf(object), { ...options, object, checked });
  } catch (error) {
    if (error instanceof InvariantViolation) throw error;
    return undecided(`the model ${object} failed: ${error instanceof Error ? error.message : String(error)}`);
  }
}

interface CheckContext extends SequentialOptions {
  readonly object: ObjectName;
  readonly checked: number;
}

function evaluate(
  operations: readonly Operation[],
  spec: Specification,
  options: CheckContext,
): SessionResult {
  const { object, checked, initial } = options;
  const first = spec.initial(initial);
  if (first === ILLEGAL)
    return undecided(`${showJson(initial ?? null)} cannot be the initial value of a ${object}`);
  const isList = object === 'list-append';
  const unsupported = operations.find(({ f }) => !spec.functions.includes(f));
  if (unsupported !== undefined)
    return undecided(`a ${object} has no operation ${unsupported.f}, only ${spec.functions.join(', ')}`);
  const history = readHistory(operations, options);
  if (history.overlap !== undefined) return undecided(overlapping(history, history.overlap));
  const seen = isList && initial === undefined ? evaluateLists(history) : undefined;
  if (seen === 'pass') return { verdict: 'pass', checked };
  if (seen !== undefined) return violated(checked, seen);
  const linearizable = checkLinearizable(operations, spec, {
    budget: { steps: LINEARIZABLE_STEPS },
    ...(initial === undefined ? {} : { initial }),
  });
  if (linearizable.verdict === 'pass') return { verdict: 'pass', checked };
  const known = REGISTERS.includes(object) ? evaluateRegisters(history, object) : [];
  if ('explanation' in known) return violated(checked, known);
  const ordering = {
    operations,
    spec,
    initial: first,
    key: history.key,
    keys: history.keys,
    links: known,
    lanes: lanesOf(history, wantedIn(operations, spec)),
    step: isList ? growingStep(operations, spec, first) : spec.step,
  };
  const found = searchOrder(ordering, options.stepsMax ?? STEPS_MAX);
  if (found.kind === 'found') return { verdict: 'pass', checked };
  const { deadEnd } = found;
  if (found.kind === 'none') return violated(checked, explainDeadEnd(deadEnd, ordering));
  const what = known.length > 0 ? ', and the observed dependencies contain no contradiction' : '';
  return undecided(
    `the search budget of ${options.stepsMax ?? STEPS_MAX} steps ran out. The longest order found explains ${deadEnd.explained} of ${deadEnd.of} operations${what}`,
  );
}

/** Objects whose reads can be matched with writes. */
const REGISTERS: readonly string[] = ['register', 'cas-register'];

/** Returns all constraints that follow from the reads, or an explanation if they contradict each other. */
function evaluateRegisters(history: SessionHistory, object: string): readonly Link[] | Explanation {
  const registers = registersOf(history);
  let links: readonly Link[] = registers.links;
  for (let round = 0; round < ROUNDS_MAX; round++) {
    const now: Registers = { ...registers, links };
    const found = findInRegisters(now, () => true);
    if (found === 'too large') break;
    if (found !== 'nothing') return explainFinding({ ...now, object }, found);
    const past = pastOf(registers.lanes, links);
    if (past.kind !== 'past') break;
    const forced = forcedBy(now, past);
    if (forced.length === 0) break;
    links = [...links, ...forced];
  }
  return links;
}

/** Decides sequential consistency for lists. Returns `undefined` if the values are not unique. */
function evaluateLists(history: SessionHistory): 'pass' | Explanation | undefined {
  const responses = listResponsesOf(history);
  const object = 'list-append';
  const { lists, lanes } = responses;
  const wrong = wrongElements(responses, () => true);
  if (wrong !== undefined) return explainFinding({ history, object, lanes, links: [] }, wrong);
  const [divergent] = lists.divergent;
  if (divergent !== undefined) {
    const other = lists.longest[history.key[divergent.operation]!]!.operation;
    return explainFinding(
      { history, object, lanes, links: [] },
      { kind: 'apart', read: divergent.operation, other },
    );
  }
  const known = linksOfLists(responses);
  if (known === undefined) return undefined;
  const cycle = findCycle(known.lanes, known.links);
  if (cycle === undefined) return 'pass';
  const nodes = cycle.filter((node) => node < history.operations.length);
  return explainFinding({ history, object, ...known }, { kind: 'cycle', nodes });
}

/**
 * Marks the operations that the order must contain. Also marks incomplete operations as allowed if another operation
 * needs their effect.
 */
function wantedIn(operations: readonly Operation[], spec: Specification): Uint8Array {
  const { needs, leaves } = spec;
  const wanted = new Uint8Array(operations.length);
  const open: number[] = [];
  const named = new Set<string | number>();
  const want = (i: number) => {
    wanted[i] = 1;
    const value = needs?.(operations[i]!);
    if (value !== undefined) named.add(value);
  };
  operations.forEach((operation, i) => {
    if (operation.outcome === 'ok') want(i);
    else if (operation.outcome === 'info' && spec.isRead?.(operation) !== true) open.push(i);
  });
  for (let before = -1; before !== named.size;) {
    before = named.size;
    for (const i of open) {
      const left = leaves?.(operations[i]!);
      if (wanted[i] === 0 && (left === undefined || named.has(left))) want(i);
    }
  }
  return wanted;
}

const SHOWN = 4;

/** Explains why there is no order of all operations: the longest order found, and the operations that cannot follow. */
function explainDeadEnd(
  { explained, of, next, states }: DeadEnd,
  { operations, spec, key }: { operations: readonly Operation[]; spec: Specification; key: Int32Array },
): Explanation {
  const reasons = next.slice(0, SHOWN).map((i) => {
    const on = operations[i]!.key === undefined ? '' : ` on key ${showJson(operations[i]!.key!)}`;
    const name = `${operationName(spec, operations[i]!)}${on}`;
    const state = states[key[i]!]!;
    const held = spec.describeState(state);
    return spec.step(state, operations[i]!) === ILLEGAL
      ? `${name} is not possible in the state ${held}`
      : `${name} would overwrite ${held}, which other operations have yet to read`;
  });
  const more = next.length > SHOWN ? `; ${next.length - SHOWN} other operations cannot come next either` : '';
  const explanation =
    "No total order that preserves each session's order explains all results. " +
    `The longest valid order covers ${explained} of ${of} operations. After it, ${reasons.join('; ')}${more}.`;
  return { explanation, window: [...next].sort((a, b) => a - b).map((i) => operations[i]!) };
}

/** Maximum total length of the longest reads. */
const ELEMENTS_MAX = 20_000;

/**
 * Speeds up the search for lists with duplicate elements. Elements are never removed, so the search can reject any
 * append that deviates from the longest read of its key.
 *
 * Wraps the specification's `step` to reject appends that deviate from the longest read. Every read must be a prefix of
 * the longest read.
 */
function growingStep(
  operations: readonly Operation[],
  spec: Specification,
  initial: State,
): (state: State, call: Operation) => unknown {
  const longest = new Map<string | number | undefined, readonly Json[]>();
  for (const { key, output, outcome, f } of operations) {
    const name = key === undefined ? undefined : jsonKey(key);
    if (outcome !== 'ok' || f === 'append' || !isList(output)) continue;
    if (output.length > (longest.get(name)?.length ?? 0)) longest.set(name, output);
  }
  const { step } = spec;
  if ([...longest.values()].reduce((sum, { length }) => sum + length, 0) > ELEMENTS_MAX) return step;
  /** For each key, maps every prefix of the longest read to its length. */
  const prefixesByKey = new Map(
    [...longest].map(([name, list]) => [
      name,
      { prefixes: prefixesOf(list, spec, initial), length: list.length },
    ]),
  );
  return (state, call) => {
    const next = step(state, call);
    const known = prefixesByKey.get(call.key === undefined ? undefined : jsonKey(call.key));
    if (next === ILLEGAL || call.f !== 'append' || known === undefined) return next;
    const before = known.prefixes.get(spec.key(state));
    if (before === undefined || before === known.length) return next;
    return known.prefixes.has(spec.key(next)) ? next : ILLEGAL;
  };
}

function prefixesOf(
  list: readonly Json[],
  spec: Specification,
  initial: State,
): Map<string | number, number> {
  const prefixes = new Map([[spec.key(initial), 0]]);
  let state = initial;
  for (const [i, input] of list.entries()) {
    const next = spec.step(state, { f: 'append', input, output: null, outcome: 'ok' });
    if (next === ILLEGAL) break;
    state = next;
    prefixes.set(spec.key(state), i + 1);
  }
  return prefixes;
}

/**
 * Sequential consistency of lists: each read determines its position in the order, so no search is needed.
 *
 * Elements are ordered as in the longest read. A read comes after its last element and before the next element.
 * Elements that no read contains come after the longest read. If these constraints have no cycle, any order that
 * respects them is valid.
 *
 * Returns the ordering constraints, or `undefined` if values are not unique. Reads must be prefixes of the longest
 * read.
 */
function linksOfLists({
  history,
  lists,
  lanes,
  written,
  length,
  rank,
}: ListResponses): { readonly lanes: Lanes; readonly links: readonly Link[] } | undefined {
  const { operations, key, writes } = history;
  if (lists.longest.some((longest) => longest?.elements.includes(NONE))) return undefined;
  if (operations.some(({ f, outcome }, i) => f === 'append' && outcome === 'ok' && writes[i] === 0))
    return undefined;
  const links: Link[] = [];
  const forced = (from: number, to: number) => links.push({ from, to, forced: true });
  for (const longest of lists.longest)
    longest?.elements.forEach((element, i, all) => {
      if (i > 0) forced(all[i - 1]!, element);
    });
  // Each key has an auxiliary node. It comes after the key's longest reads and before the elements that were never
  // read.
  const after = (k: number) => lanes.nodes + k;
  for (let i = 0; i < operations.length; i++) {
    const longest = lists.longest[key[i]!]?.elements;
    if (length[i] === NONE || longest === undefined) continue;
    if (length[i]! > 0) links.push({ from: longest[length[i]! - 1]!, to: i });
    forced(i, longest[length[i]!] ?? after(key[i]!));
  }
  for (const [k, own] of written.entries())
    for (const { operations: appends } of own)
      for (const append of appends) if (rank[append] === Infinity) forced(after(k), append);
  return {
    lanes: withAuxiliaryLanes(
      lanes,
      written.map(() => 1),
    ),
    links,
  };
}
