/**
 * Converts parsed EDN maps or JSON objects to history events.
 *
 * Uses Jepsen's names and meanings of fields.
 */
import { listed } from '../../kernel/text.js';
import { keyOf } from '../../language/table/table.js';
import { TIME_TITLES } from '../../language/table/titles.js';
import type { HistoryEvent, Json } from './history.js';
import { type HistoryProblem, PROBLEMS_MAX } from './problem.js';
import { readProcesses } from './processes.js';
import { inRealTime } from './real-time.js';
import {
  isDate,
  type RawTime,
  readTimes,
  TIME_UNITS,
  type TimeUnit,
  timeIn,
  warnOfNanoseconds,
} from './times.js';

export type Fields = { readonly [key: string]: Json };

/** A parsed history: its events and all problems. */
export interface HistoryText {
  /** The events in real-time order, as far as it is known. Events with the same index are unordered. */
  readonly events: readonly HistoryEvent[];
  readonly problems: readonly HistoryProblem[];
  /** Number of events with a value such as Jepsen's `#jepsen.independent/tuple [key value]`. */
  readonly tuples: number;
  /** The fields of clients' events that no checker knows. */
  readonly unusedFields?: readonly string[];
  /** Notes on ambiguous events and how they were interpreted. */
  readonly notes: readonly string[];
  /** A warning that durations may be wrong, because the unit of the times is uncertain. */
  readonly timesWarning?: string;
}

interface Draft {
  readonly fields: Fields;
  readonly line: number;
}

const TYPES = ['invoke', 'ok', 'fail', 'info'] as const;
const KNOWN: ReadonlySet<string> = new Set([
  'index',
  'type',
  'process',
  'f',
  'value',
  'time',
  'error',
  ...TIME_UNITS.map((unit) => `time_${unit}`),
]);

/** The further fields that a checker reads, or that a run writes. */
const UNDERSTOOD: ReadonlySet<string> = new Set([
  ...['key', 'node', 'final', 'final?', 'client', 'name', 'rank'],
  ...['redelivered', 'redelivered?', 'acknowledged', 'effects', 'seek-to-beginning?', 'rebalance-log'],
]);

/** The operations of a lock have no value. */
const VALUELESS: ReadonlySet<Json | undefined> = new Set(['acquire', 'release']);

/** Collects records in order, and converts them to events. */
export interface EventCollector {
  add(fields: Fields, line: number): void;
  addProblem(problem: HistoryProblem): void;
  /** Reports that the text ends within an event. */
  cutOff(line: number): void;
  finish(tuples: number): HistoryText;
}

/** @param unit the unit of the `time` fields, if the user specified it */
export function createEventCollector(unit?: TimeUnit): EventCollector {
  const drafts: Draft[] = [];
  const problems: HistoryProblem[] = [];
  const notes: string[] = [];
  const addProblem = (problem: HistoryProblem) => {
    if (problems.length < PROBLEMS_MAX) problems.push(problem);
  };
  return {
    add: (fields, line) => {
      drafts.push({ fields, line });
    },
    addProblem,
    cutOff: (line) => {
      notes.push(`the file ends in the middle of an event (line ${line}), which was left out`);
    },
    finish(tuples) {
      const read = toEvents(drafts, addProblem);
      if (problems.length === 0) reportMissingValues(drafts, addProblem);
      problems.sort((a, b) => (a.line ?? 0) - (b.line ?? 0) || (a.column ?? 0) - (b.column ?? 0));
      const times = readTimes(read.times, unit);
      const timed = read.events.map((event, at) => ({ ...event, time: times.at[at]! }));
      const ordered = inRealTime(
        timed,
        read.times.map((time) => time !== undefined),
      );
      const warnings =
        times.notes.length === 0 && unit === undefined ? warnOfNanoseconds(ordered.events) : times;
      return {
        events: ordered.events,
        problems,
        tuples,
        ...(read.unused.length > 0 && { unusedFields: read.unused }),
        notes: [...notes, ...read.notes, ...ordered.notes, ...warnings.notes],
        ...(warnings.warning !== undefined && { timesWarning: warnings.warning }),
      };
    },
  };
}

interface ReadEvents {
  /** The events, each with its recorded index or NaN if it has none. */
  readonly events: readonly HistoryEvent[];
  readonly times: readonly (RawTime | undefined)[];
  readonly unused: readonly string[];
  readonly notes: readonly string[];
}

/**
 * Converts records to events. If no record has an `f` field, they are treated as transactions, as in Elle's examples.
 */
function toEvents(drafts: readonly Draft[], addProblem: (problem: HistoryProblem) => void): ReadEvents {
  const processes = readProcesses(drafts.map(({ fields }) => fields));
  const noF = drafts.every(({ fields }) => (fields.f ?? null) === null);
  const stamp = Object.keys(drafts[0]?.fields ?? {}).find(
    (name) =>
      TIME_TITLES.includes(keyOf(name)) &&
      drafts.every(({ fields }) => timeIn(fields) === 'none' && isDate(fields[name])),
  );
  const unused = new Set<string>();
  const events: HistoryEvent[] = [];
  const times: (RawTime | undefined)[] = [];
  for (const [position, { fields, line }] of drafts.entries()) {
    const wrong = (name: string, expected: string, hint: string) =>
      addProblem({
        line,
        index: position,
        expected: `${name} to be ${expected}`,
        received: fields[name] === undefined ? `no ${name}` : JSON.stringify(fields[name]),
        hint,
      });
    const type = TYPES.find((known) => known === fields.type);
    const process = processes.of(fields);
    const f = noF ? 'txn' : fields.f;
    const time = timeIn(stamp === undefined ? fields : { time: fields[stamp]! });
    if (type === undefined) wrong('type', 'invoke, ok, fail or info', '');
    if (process === undefined)
      wrong(
        'process',
        'a number or a name',
        'the process is needed to match a completion with its invocation',
      );
    if (typeof f !== 'string') wrong('f', 'the name of an operation', 'such as read, write or cas');
    if (time === undefined)
      wrong(
        'time',
        'a number, a date such as 2026-12-18T17:35:24.123Z, or absent',
        'use --time-unit to set the unit of numeric times',
      );
    if (type === undefined || process === undefined || typeof f !== 'string' || time === undefined) continue;
    const index = typeof fields.index === 'number' ? fields.index : Number.NaN;
    const extra = extraOf(fields);
    if (process !== 'nemesis')
      for (const name in extra) if (name !== stamp && !UNDERSTOOD.has(name)) unused.add(name);
    times.push(time === 'none' ? undefined : time);
    events.push({
      index,
      type,
      process,
      f,
      value: fields.value ?? null,
      time: 0,
      ...(fields.error === undefined ? {} : { error: fields.error }),
      ...(extra === undefined ? {} : { extra }),
    });
  }
  const note = `these fields were not used: ${listed([...unused], 8)}`;
  return {
    events,
    times,
    unused: [...unused],
    notes: [...processes.notes, ...(unused.size > 0 ? [note] : [])],
  };
}

/** Without any value, every read would return null, and most checks would pass. */
function reportMissingValues(drafts: readonly Draft[], addProblem: (problem: HistoryProblem) => void): void {
  const first = drafts.find(
    ({ fields }) => fields.type === 'ok' && !VALUELESS.has(fields.f) && fields.process !== 'nemesis',
  );
  if (
    first === undefined ||
    drafts.some(({ fields }) => fields.value !== undefined && fields.process !== 'nemesis')
  )
    return;
  const others = Object.keys(first.fields).filter((name) => !KNOWN.has(name));
  addProblem({
    line: first.line,
    expected: 'events with the field value',
    received: 'no event with a value',
    hint: others.length === 0 ? '' : `if ${listed(others, 5, 'or')} holds the values, rename it to value`,
  });
}

function extraOf(fields: Fields): Readonly<Record<string, Json>> | undefined {
  let extra: Record<string, Json> | undefined;
  for (const key in fields) {
    if (KNOWN.has(key)) continue;
    extra ??= {};
    // `defineProperty` works even for a field named `__proto__`.
    Object.defineProperty(extra, key, {
      value: fields[key] as Json,
      enumerable: true,
      configurable: true,
      writable: true,
    });
  }
  return extra;
}

/** The fields of an event in the order in which they are written. Absent fields are omitted. */
export function fieldsOf(event: HistoryEvent): [string, Json][] {
  const fields: [string, Json][] = [
    ['index', event.index],
    ['type', event.type],
    ['process', event.process],
    ['f', event.f],
    ['value', event.value],
    ['time', event.time],
  ];
  if (event.error !== undefined) fields.push(['error', event.error]);
  if (event.extra !== undefined) fields.push(...Object.entries(event.extra));
  return fields;
}
