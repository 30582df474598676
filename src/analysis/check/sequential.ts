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
import type { Operation } from '../history/history.js';
import { isObjectName, type ObjectName } from '../history/object-names.js';
import { explainFinding } from './causes/explain.js';
import { type Link, lanesOf } from './causes/lanes.js';
import { listResponsesOf, wrongElements } from './causes/lists.js';
import { findCycle, pastOf } from './causes/past.js';
import { findInRegisters, forcedBy, type Registers, registersOf } from './causes/registers.js';
import type { Explanation } from './evaluation.js';
import { type GuaranteeOptions, type SessionResult, undecided, violated } from './guarantee.js';
import { checkLinearizable } from './linearizability.js';
import { specificationOf } from './objects/index.js';
import { ILLEGAL, type Specification } from './objects/specification.js';
import { showJson } from './objects/value.js';
import { explainDeadEnd } from './sequential/explain.js';
import { growingStep } from './sequential/growing.js';
import { linksOfLists } from './sequential/lists.js';
import { searchOrder } from './sequential/search.js';
import { overlapping, readHistory, type SessionHistory } from './sessions/history.js';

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
  if (!isObjectName(object)) return undecided(`there is no object "${object}"`);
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
  for (let before = -1; before !== named.size; ) {
    before = named.size;
    for (const i of open) {
      const left = leaves?.(operations[i]!);
      if (wanted[i] === 0 && (left === undefined || named.has(left))) want(i);
    }
  }
  return wanted;
}
