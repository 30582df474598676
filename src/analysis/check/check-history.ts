/**
 * Checks recorded histories, given as text, for `foretell check`.
 *
 * Also reports how failed and incomplete operations were treated.
 */

import { formatCount } from '../format.js';
import {
  type ConsistencyName,
  GUARANTEE_OBJECTS,
  type GuaranteeName,
  type StalenessBound,
} from '../history/guarantee-names.js';
import type { HistoryEvent, Json, Operation } from '../history/history.js';
import { isObjectName, OBJECT_NAMES } from '../history/object-names.js';
import { type FailedMeaning, pairOperations } from '../history/pair.js';
import { type HistoryProblem, PROBLEMS_MAX } from '../history/problem.js';
import { type ReadHistory, type ReadOptions, readHistory } from '../history/read-history.js';
import type { HistorySummary } from '../results/check-result.js';
import type { Verdict } from '../verdict.js';
import { inferInitialWrites, initialAppends } from './check-history/initial-state.js';
import { isKeyed, overlookedKeys } from './check-history/keyed.js';
import { misfits, oneOfEach } from './check-history/misfits.js';
import { accessesOf, withMixedTypes } from './check-history/mixed-types.js';
import { whyVacuous } from './check-history/vacuous.js';
import { checkConsistency, checkStaleness } from './consistency.js';
import type { SessionResult } from './guarantee.js';
import {
  checkLinearizable,
  type LinearizabilityBudget,
  type LinearizabilityResult,
} from './linearizability.js';
import { specificationOf } from './objects/index.js';
import { ILLEGAL, type Specification } from './objects/specification.js';
import { isList, jsonKey } from './objects/value.js';
import { serversIn } from './recorded-faults.js';
import { checkSessionGuarantee } from './session-guarantees.js';
import { isRead } from './sessions/history.js';

export interface CheckHistoryOptions extends ReadOptions {
  /** One of {@link OBJECT_NAMES}. */
  readonly model: string;
  /** The user's own data type. `model` is then only its name in messages. */
  readonly specification?: Specification;
  /** The initial state, which applies to every key. */
  readonly initial?: Json;
  /** Whether the initial state is unknown; see `check-history/initial-state.ts`. */
  readonly initialUnknown?: boolean;
  readonly failed?: FailedMeaning;
  /**
   * Whether values are `[key, value]` pairs. With `auto`, they are always pairs for `kv` and never for
   * `multi-register`. For other models, they are pairs if every client's value is tagged `#jepsen.independent/tuple`,
   * if every event has a field `key`, or if all values are pairs and reads are invoked as `[key, null]`.
   */
  readonly keyed?: boolean | 'auto';
  readonly nullReads?: NullReads;
  readonly budget?: Partial<LinearizabilityBudget>;
}

export type CheckedHistory = Checked<LinearizabilityResult>;

/** A history with events that could not be parsed. */
export interface Rejected {
  readonly kind: 'rejected';
  readonly problems: readonly HistoryProblem[];
}

type Checked<R> =
  | Rejected
  | {
      readonly kind: 'checked';
      readonly result: R;
      readonly summary: HistorySummary;
    };

interface CheckOutcome {
  readonly verdict: Verdict;
  readonly reason?: string | undefined;
}

/**
 * Checks a history, given as text or already parsed, for linearizability. A history with an invalid event is rejected,
 * because skipping the event could change the verdict. Invalid text or options never cause an exception.
 */
export function checkHistory(text: string | ReadHistory, options: CheckHistoryOptions): CheckedHistory {
  return readAndEvaluate(text, options, (spec, history) => {
    const { initial, budget } = options;
    const result = checkLinearizable(history, spec, {
      failed: options.failed ?? 'dropped',
      ...(initial === undefined ? {} : { initial }),
      ...(budget === undefined ? {} : { budget }),
    });
    if (result.failure?.advice === undefined) return result;
    const { advice, ...failure } = result.failure;
    return { ...result, failure: { ...failure, explanation: `${failure.explanation} ${advice}` } };
  });
}

/** Guarantees other than linearizability. All except `sequential` apply only to {@link GUARANTEE_OBJECTS}. */
export type Guarantee =
  | { readonly kind: 'session'; readonly name: GuaranteeName }
  | { readonly kind: 'consistency'; readonly name: ConsistencyName }
  | { readonly kind: 'staleness'; readonly bound: StalenessBound };

export type GuaranteeResult = SessionResult & { readonly observed?: string };

/** Checks whether the history satisfies a guarantee. */
export function checkHistoryGuarantee(
  text: string | ReadHistory,
  guarantee: Guarantee,
  options: Omit<CheckHistoryOptions, 'failed' | 'budget'>,
): Checked<GuaranteeResult> {
  const { model: object } = options;
  // Session guarantees assume empty lists, so initial elements are added as appends.
  const elements = object === 'list-append' && isList(options.initial) ? options.initial : undefined;
  const initial = elements === undefined ? options.initial : undefined;
  const checkOptions = { object, ...(initial === undefined ? {} : { initial }) };
  return readAndEvaluate(text, options, (_, operations, events): GuaranteeResult => {
    const history =
      elements === undefined ? operations : [...initialAppends(elements, operations), ...operations];
    switch (guarantee.kind) {
      case 'session': {
        const server = serversIn(events);
        const result = checkSessionGuarantee(history, guarantee.name, { ...checkOptions, server });
        if (result.verdict !== 'pass' || result.checked > 0) return result;
        const reason = `no session performed operations to which ${guarantee.name} applies`;
        return { ...result, verdict: 'inconclusive', reason };
      }
      case 'consistency':
        return checkConsistency(history, guarantee.name, checkOptions);
      case 'staleness':
        return checkStaleness(history, guarantee.bound, checkOptions);
    }
  });
}

type Checker<R> = (spec: Specification, history: readonly Operation[], events: readonly HistoryEvent[]) => R;

/** Parses a history, and checks it if all events are valid. */
function readAndEvaluate<R extends CheckOutcome>(
  text: string | ReadHistory,
  options: CheckHistoryOptions,
  evaluate: Checker<R>,
): Checked<R> {
  const { model: name } = options;
  const read = typeof text === 'string' ? readHistory(text, options) : text;
  const nullReads = nullReadsOf(read.events, options);
  const spec = isObjectName(name) ? specificationOf(name, nullReads) : options.specification;
  if (spec === undefined) return rejected(`one of the models ${OBJECT_NAMES.join(', ')}`, name);
  const failed = options.failed ?? 'dropped';
  const keyed = isKeyed(name, read, options.keyed ?? 'auto');
  const writesReturn = name === 'write-once-register';
  const paired = pairOperations(read.events, { keyed, failed: 'observed', writesReturn });
  const mayHaveKeys = !keyed && options.keyed !== false && name !== 'multi-register';
  const problems = [
    ...read.problems,
    ...oneOfEach(paired.problems),
    ...(mayHaveKeys ? overlookedKeys(read) : []),
  ];
  const counted = paired.operations.filter(({ outcome }) => failed === 'observed' || outcome !== 'fail');
  const all = problems.length > 0 ? problems : misfits(spec, counted);
  if (all.length > 0) return { kind: 'rejected', problems: all.slice(0, PROBLEMS_MAX) };
  if (spec.initial(options.initial) === ILLEGAL) {
    const what = INITIAL_STATE_FORMS[name] ?? 'a list, such as [1, 2]';
    const received = JSON.stringify(options.initial ?? null);
    return rejected(`the initial state of ${name} to be ${what}`, received, '--initial');
  }
  const known = paired.operations.filter((operation) => !isUnknownRead(operation, nullReads));
  const failObserved = known.filter(
    (one) => one.outcome === 'fail' && failed === 'observed' && spec.informativeWhenFailed?.(one) === true,
  );
  const informative = new Set(failObserved);
  const relevant = known.filter((one) => one.outcome !== 'fail' || informative.has(one));
  const isInitialUnknown =
    options.initialUnknown === true || (paired.beginsInTheMiddle && options.initial === undefined);
  const revealsState = GUARANTEE_OBJECTS.some((each) => each === name);
  const before = isInitialUnknown && revealsState ? inferInitialWrites(name, known) : [];
  const evaluated = evaluate(spec, before.length === 0 ? known : [...before, ...known], read.events);
  const qualified = {
    ...evaluated,
    ...doubtsOf(evaluated, spec, relevant, isInitialUnknown && !revealsState),
  };
  // The values of an own data type have no known roles, so only its keys are compared.
  const compared = isObjectName(name) ? known : known.map((one) => ({ ...one, input: null, output: null }));
  const counts = {
    format: read.format,
    events: read.events.length,
    operations: paired.counts.ok + paired.counts.fail + paired.counts.info,
    ...paired.counts,
    failObserved: failObserved.length,
    keyed,
    keys: keyed ? new Set(relevant.map(({ key }) => jsonKey(key ?? null))).size : 0,
    unknownReads: paired.operations.length - known.length,
  };
  const notes = [
    ...read.notes,
    ...paired.notes,
    ...notesOnInitialState(isInitialUnknown, before),
    ...notesOn(counts),
  ];
  return {
    kind: 'checked',
    result: withMixedTypes(qualified, accessesOf(compared)),
    summary: { ...counts, notes },
  };
}

const rejected = (expected: string, received: string, hint = '') =>
  ({ kind: 'rejected', problems: [{ expected, received, hint }] }) as const;

/** Downgrades an unreliable verdict to `inconclusive`. */
function doubtsOf(
  { verdict }: CheckOutcome,
  spec: Specification,
  operations: readonly Operation[],
  isInitialUnknown: boolean,
): Partial<CheckOutcome> {
  const ofFailure = verdict === 'fail' && isInitialUnknown ? BEGINS_IN_THE_MIDDLE : undefined;
  const reason = verdict === 'pass' ? whyVacuous(spec, operations) : ofFailure;
  return reason === undefined ? {} : { verdict: 'inconclusive', reason };
}

const BEGINS_IN_THE_MIDDLE =
  'no order of the operations explains the results from an empty initial state, but the file starts in the middle of an operation, so the initial state is unknown. Set it with --initial';

/** The form of the initial state, for objects that restrict it. */
const INITIAL_STATE_FORMS: { readonly [object: string]: string } = {
  'multi-register': 'a map from keys to values, such as {"x": 7}',
  counter: 'a number',
  mutex: 'true (locked) or false (unlocked)',
};

/**
 * The meaning of a read that returned `null`. With `value`, the read saw `null`. With `unknown`, its result is not
 * known, as in Jepsen's models. `auto` chooses `unknown` if the initial state is not `null` and no operation writes
 * `null`. Otherwise it chooses `value`.
 */
type NullReads = 'value' | 'unknown' | 'auto';

interface NullReadsOptions {
  readonly model: string;
  readonly initial?: Json;
  readonly nullReads?: NullReads;
}

function nullReadsOf(events: readonly HistoryEvent[], options: NullReadsOptions): 'value' | 'unknown' {
  const { model, initial, nullReads = 'auto' } = options;
  if (nullReads !== 'auto') return nullReads;
  if (initial === undefined || initial === null) return 'value';
  if (model === 'multi-register') return 'unknown';
  if (model !== 'register' && model !== 'cas-register') return 'value';
  const writesNull = ({ type, f, value }: HistoryEvent) =>
    type === 'invoke' && !isRead(f) && (value === null || (Array.isArray(value) && value.includes(null)));
  return events.some(writesNull) ? 'value' : 'unknown';
}

function isUnknownRead({ f, outcome, output }: Operation, nullReads: 'value' | 'unknown'): boolean {
  return nullReads === 'unknown' && isRead(f) && outcome === 'ok' && output === null;
}

/** Notes on the initial state, if it was not given. */
function notesOnInitialState(isInitialUnknown: boolean, before: readonly Operation[]): string[] {
  if (!isInitialUnknown) return [];
  const values = before
    .slice(0, 3)
    .map(({ key, input }) => JSON.stringify(key === undefined ? input : [key, input]));
  const more = before.length > 3 ? ', …' : '';
  return [
    before.length === 0
      ? 'the initial state of the store is unknown'
      : `the initial state of the store was inferred from the first reads: ${values.join(', ')}${more}`,
  ];
}

function notesOn(counts: Omit<HistorySummary, 'notes'>): string[] {
  const { info, fail, failObserved, skippedEvents, unknownReads } = counts;
  const notes: string[] = [];
  const were = (count: number, noun: string) => `${formatCount(count, noun)} ${count === 1 ? 'was' : 'were'}`;
  if (info > 0) {
    const each = info === 1 ? 'it' : 'each';
    notes.push(
      `${formatCount(info, 'operation')} never completed (info): ${each} may have taken effect at any time after its invocation, or not at all`,
    );
  }
  if (failObserved > 0)
    notes.push(`${were(failObserved, 'failed operation')} treated as an observation of the state`);
  if (fail > failObserved)
    notes.push(
      `${formatCount(fail - failObserved, 'failed operation')} had no effect and ${fail - failObserved === 1 ? 'was' : 'were'} dropped`,
    );
  if (unknownReads > 0)
    notes.push(
      `${were(unknownReads, 'read')} skipped because the result was null, which is neither the initial value nor a written value`,
    );
  if (skippedEvents > 0)
    notes.push(`${were(skippedEvents, 'event')} skipped for coming from non-client processes`);
  return notes;
}
