/**
 * Pairs invocations with completions in recorded histories, where completions may be late, duplicated or lack an
 * invocation.
 *
 * A completion belongs to its process's pending invocation of the same operation. If there is none, one of three cases
 * applies: it is the late completion of an `info` operation, it is a duplicate, or its invocation is missing. A missing
 * invocation is placed just after the process's previous completion, so that it never causes a false violation. In a
 * history with only completions, each event is both invocation and completion.
 */

import { byStart } from '../../kernel/collect.js';
import { isSameJson } from '../../kernel/json.js';
import { formatCount } from '../format.js';
import type { HistoryEvent, Json } from './history.js';
import { type HistoryProblem, PROBLEMS_MAX } from './problem.js';

export interface Pair {
  /** The invocation, or `undefined` if the history does not contain it. */
  readonly invocation: HistoryEvent | undefined;
  /** The completion, or `undefined` if the history ends before the operation completes. */
  readonly completion: HistoryEvent | undefined;
  readonly start: number;
  /** The position of the completion if it is `ok` or `fail`, otherwise `Infinity`. */
  readonly end: number;
}

export interface PairedEvents {
  /** Sorted by start. */
  readonly pairs: readonly Pair[];
  readonly problems: readonly HistoryProblem[];
  /** Notes on ambiguous events. */
  readonly notes: readonly string[];
  /** Number of events of processes that are not clients. */
  readonly skippedEvents: number;
  /** Whether the history contains only completions. */
  readonly completionsOnly: boolean;
  /** Whether an operation was in progress when the recording began, so that the initial state is unknown. */
  readonly beginsInTheMiddle: boolean;
}

interface Draft {
  readonly invocation: HistoryEvent | undefined;
  completion: HistoryEvent | undefined;
  start: number;
  end: number;
}

interface Session {
  readonly open: Draft[];
  /** Operations that ended as `info`. */
  readonly unknown: Draft[];
  last: HistoryEvent | undefined;
}

/**
 * Identifies the client processes. A numbered process is a client, and so is a named process with an `invoke`, `ok` or
 * `fail` event. `nemesis` and named processes with only `info` events are not clients.
 */
export function findClients(events: readonly HistoryEvent[]): (process: number | string) => boolean {
  const active = new Set<string>();
  for (const { process, type } of events) {
    if (typeof process === 'string' && type !== 'info' && process !== 'nemesis') active.add(process);
  }
  return (process) => typeof process === 'number' || active.has(process);
}

/**
 * Pairs all events. Never throws: events that cannot be paired are reported as problems.
 *
 * @param writesReturn whether a write may complete with another value than the one that it was invoked with
 */
export function pairEvents(events: readonly HistoryEvent[], writesReturn = false): PairedEvents {
  const isClient = findClients(events);
  const own = events.filter(({ process }) => isClient(process));
  const skippedEvents = events.length - own.length;
  if (own.every(({ type }) => type !== 'invoke')) {
    const pairs = own.map((event) => ({
      invocation: undefined,
      completion: event,
      start: event.index,
      end: endOf(event),
    }));
    return { pairs, problems: [], notes: [], skippedEvents, completionsOnly: true, beginsInTheMiddle: false };
  }
  const problems: HistoryProblem[] = [];
  const warnings = createHistoryWarnings();
  const pairs: Draft[] = [];
  const sessions = new Map<number | string, Session>();
  const completions: HistoryEvent[] = [];
  const isRepeated = createRepeated(completions);
  let beginsInTheMiddle = false;
  for (const event of own) {
    const session = sessions.get(event.process) ?? { open: [], unknown: [], last: undefined };
    sessions.set(event.process, session);
    if (event.type === 'invoke') {
      const pair = invoke(event, session, warnings);
      if (pair !== undefined) pairs.push(pair);
      continue;
    }
    const invoked =
      (writesReturn ? takeOnSameKey(session, event) : undefined) ?? takeInvocation(session, event, warnings);
    if (invoked === undefined && isRepeated(session, event)) {
      warnings.add('repeated completion', event);
      continue;
    }
    const pair = invoked ?? takeAlike(session, event, warnings);
    if (pair !== undefined) {
      pair.completion = event;
      pair.end = endOf(event);
      if (event.type === 'info') session.unknown.push(pair);
      // Remember both events, because a duplicate completion may repeat the value of either.
      if (pair.invocation !== undefined) completions.push(pair.invocation);
      if (invoked !== undefined) completions.push(event);
    } else if (session.open.length > 0) {
      if (problems.length < PROBLEMS_MAX) problems.push(otherOperation(event, session.open[0]!));
    } else {
      warnings.add('no invocation', event);
      if (session.last === undefined) beginsInTheMiddle = true;
      // Place the missing invocation between the process's last event and the next event of any process.
      const start = session.last === undefined ? own[0]!.index : session.last.index + 0.5;
      pairs.push({ invocation: undefined, completion: event, start, end: endOf(event) });
    }
    session.last = event;
  }
  pairs.sort(byStart);
  return {
    pairs,
    problems,
    notes: warnings.sentences(),
    skippedEvents,
    completionsOnly: false,
    beginsInTheMiddle,
  };
}

const endOf = ({ type, index }: HistoryEvent): number => (type === 'info' ? Infinity : index);

/** Opens an operation for an invocation. Returns `undefined` if the event is a duplicate line. */
function invoke(event: HistoryEvent, { open, last }: Session, warnings: HistoryWarnings): Draft | undefined {
  if (open.some(({ invocation }) => isSameLine(invocation!, event))) {
    warnings.add('repeated invocation', event);
    return undefined;
  }
  if (open.length > 0) warnings.add('several open', event);
  else if (last?.type === 'info') warnings.add('continued after info', event);
  const pair = { invocation: event, completion: undefined, start: event.index, end: Infinity };
  open.push(pair);
  return pair;
}

/**
 * Whether two events are duplicates. In a history without times, events whose values contain `null` never count as
 * duplicates, because two reads would look the same.
 */
const isSameLine = (one: HistoryEvent, other: HistoryEvent): boolean =>
  one.time === other.time &&
  one.f === other.f &&
  isSameJson(one.value, other.value) &&
  (one.time !== 0 || !JSON.stringify(one.value).includes('null'));

/** Removes and returns the operation that an event completes; `undefined` if there is none. */
function takeInvocation(
  { open, unknown }: Session,
  event: HistoryEvent,
  warnings: HistoryWarnings,
): Draft | undefined {
  const invoked = (pair: Draft) =>
    pair.invocation?.f === event.f && matchesInvocation(pair.invocation.value, event.value);
  const at = open.findIndex(invoked);
  if (at !== -1) {
    const [pair] = open.splice(at, 1) as [Draft];
    // If several equal invocations are open, the completion may belong to any, so the earliest start is used.
    for (const other of open) if (invoked(other)) other.start = pair.start;
    return pair;
  }
  const late = event.type === 'info' ? -1 : unknown.findLastIndex(invoked);
  if (late !== -1) {
    warnings.add('late completion', event);
    return unknown.splice(late, 1)[0];
  }
  return undefined;
}

/** Removes and returns the only open operation, if it has the name and the key of the event. */
function takeOnSameKey({ open }: Session, event: HistoryEvent): Draft | undefined {
  const keyOf = ({ extra, value }: HistoryEvent): Json =>
    extra?.key ?? (Array.isArray(value) ? value[0] : null);
  const invocation = open.length === 1 ? open[0]!.invocation : undefined;
  return invocation?.f === event.f && isSameJson(keyOf(invocation), keyOf(event)) ? open.pop() : undefined;
}

/** Removes and returns an open operation that has the same name as the event but a different value. */
function takeAlike({ open }: Session, event: HistoryEvent, warnings: HistoryWarnings): Draft | undefined {
  const at = open.findIndex(({ invocation }) => invocation?.f === event.f);
  if (at === -1) return undefined;
  const [pair] = open.splice(at, 1) as [Draft];
  const show = (value: Json) => `${event.f} ${excerptOf(value)}`;
  warnings.add(
    'mismatched completion',
    event,
    `invoked ${show(pair.invocation!.value)}, completed ${show(event.value)}`,
  );
  return pair;
}

const excerptOf = (value: Json): string => {
  const text = JSON.stringify(value);
  return text.length > 60 ? `${text.slice(0, 57)}…` : text;
};

/** Whether a completion's value is compatible with the invocation's value, in which `null` matches anything. */
function matchesInvocation(invoked: Json, reported: Json): boolean {
  if (invoked === null || reported === null || invoked === reported) return true;
  if (typeof invoked !== 'object' || typeof reported !== 'object') return false;
  if (Array.isArray(invoked) && Array.isArray(reported) && invoked.length > reported.length) return false;
  // In a log workload, the completion of a send has `[offset, value]` in place of the value.
  if (
    Array.isArray(invoked) &&
    invoked[0] === 'send' &&
    Array.isArray(reported) &&
    Array.isArray(reported[2])
  )
    return matchesInvocation(invoked, [reported[0], reported[1], reported[2][1] ?? null]);
  const response = reported as { readonly [key: string]: Json };
  return Object.entries(invoked).every(([name, each]) =>
    matchesInvocation(each as Json, response[name] ?? null),
  );
}

/**
 * Detects whether a process has already recorded the same completion. For events without a value, only the last
 * completion is compared, because a process may repeat the same operation.
 */
function createRepeated(
  completions: readonly HistoryEvent[],
): (session: Session, event: HistoryEvent) => boolean {
  const nameOf = ({ process, f, value }: HistoryEvent) => JSON.stringify([process, f, value]);
  const names = new Set<string>();
  let known = 0;
  return ({ last }, event) => {
    if (event.value === null) return last !== undefined && last.f === event.f && last.value === null;
    // Compute the names of completions lazily, because few histories need them.
    for (; known < completions.length; known++) names.add(nameOf(completions[known]!));
    return names.has(nameOf(event));
  };
}

function otherOperation(event: HistoryEvent, { invocation }: Draft): HistoryProblem {
  return {
    index: event.index,
    expected: `process ${event.process} to complete its ${invocation?.f} (event ${invocation?.index})`,
    received: `a completion of ${event.f}`,
    hint: 'an event seems to be missing',
  };
}

/** For each kind of ambiguity, builds a sentence that counts the `n` affected events and names the first of them. */
const SENTENCES = {
  'late completion': (n: number) =>
    `${formatCount(n, 'operation')} completed after an info event: the completion is used and the info event is ignored`,
  'repeated completion': (n: number) =>
    `${formatCount(n, 'completion')} without an open invocation ${n === 1 ? 'repeats' : 'repeat'} an earlier completion of the same process and ${n === 1 ? 'was' : 'were'} left out`,
  'no invocation': (n: number) =>
    `${formatCount(n, 'completion')} ${n === 1 ? 'has' : 'have'} no invocation in the file: the operation may have begun at any time after the previous operation of its process`,
  'repeated invocation': (n: number) =>
    `${formatCount(n, 'line')} ${n === 1 ? 'repeats' : 'repeat'} an invocation and ${n === 1 ? 'was' : 'were'} left out`,
  'several open': (n: number) =>
    `${formatCount(n, 'invocation')} occurred while the same process had an operation in progress, so completions were matched by operation and value. Give each concurrent client its own process`,
  'mismatched completion': (n: number) =>
    `${formatCount(n, 'completion')} ${n === 1 ? 'does' : 'do'} not match the invocation`,
  'continued after info': (n: number) =>
    `a process continued after an info event ${formatCount(n, 'time')}, so its unfinished operation is treated as concurrent with the later ones`,
} as const;

type HistoryWarning = keyof typeof SENTENCES;

interface HistoryWarnings {
  add(warning: HistoryWarning, event: HistoryEvent, detail?: string): void;
  sentences(): readonly string[];
}

/** Builds the notes that explain how ambiguous events in a history were interpreted. */
function createHistoryWarnings(): HistoryWarnings {
  const found = new Map<HistoryWarning, { count: number; readonly first: string }>();
  return {
    add(warning, { index, process, type, f }, detail = `${type} ${f}`) {
      const known = found.get(warning);
      if (known !== undefined) known.count++;
      else found.set(warning, { count: 1, first: `event ${index}, process ${process}: ${detail}` });
    },
    sentences: () =>
      [...found].map(([warning, { count, first }]) => `${SENTENCES[warning](count)} (first: ${first})`),
  };
}
