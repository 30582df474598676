/**
 * Reads and writes Jepsen's EDN histories, which have one map per event.
 *
 * Invalid text is reported as a list of problems and never causes an exception.
 */
import { EdnReader } from './edn-value.js';
import { createEventCollector, type Fields, fieldsOf, type HistoryText } from './event-fields.js';
import type { HistoryEvent, Json } from './history.js';
import { excerpt, PROBLEMS_MAX, placeOf } from './problem.js';
import type { TimeUnit } from './times.js';

/**
 * Reads a history: maps such as `{:type :invoke, :f :read, :value nil, :process 0, :time 123, :index 0}`, one after
 * another or in a vector or list. After an invalid map, continues at the next line that opens one, to report all
 * problems at once.
 *
 * @param unit the unit of the `time` fields, if the user specified it
 */
export function readEdnHistory(text: string, unit?: TimeUnit): HistoryText {
  const reader = new EdnReader(text);
  const collector = createEventCollector(unit);
  const lines = createLineCounter(text);
  let inVector = false;
  let errors = 0;
  let events = 0;
  const addProblem = (offset: number, expected: string, received: string, hint: string) => {
    errors++;
    if (errors <= PROBLEMS_MAX) collector.addProblem({ ...placeOf(text, offset), expected, received, hint });
  };
  const first = reader.skip();
  const open = text[first];
  if (open === '[' || open === '(') {
    inVector = true;
    reader.moveTo(first + 1);
  }
  for (;;) {
    const at = reader.skip();
    if (at >= text.length) break;
    if (inVector && (text[at] === ']' || text[at] === ')')) {
      inVector = false;
      reader.moveTo(at + 1);
      continue;
    }
    const form = reader.read();
    if (form === undefined) {
      const { offset, expected, hint, isCut } = reader.fault!;
      if (isCut && events > 0 && nextMap(text, at + 1) === -1) {
        collector.cutOff(lines(at));
        break;
      }
      addProblem(offset, expected, excerpt(text, offset), hint);
      // After a thousand invalid maps, the text is probably not a history.
      const next = errors > 1000 ? -1 : nextMap(text, at + 1);
      if (next === -1) break;
      reader.moveTo(next);
    } else if (isMap(form)) {
      events++;
      collector.add(form, lines(at));
    } else
      addProblem(
        at,
        'a map such as {:type :invoke, :f :read, …}',
        excerpt(text, at),
        'write each event as one map',
      );
  }
  return collector.finish(reader.tupleValues);
}

function isMap(form: Json): form is Fields {
  return typeof form === 'object' && form !== null && !Array.isArray(form);
}

/** Offset of the next line that opens a map (or a record such as `#jepsen.history.Op{`), or -1. */
function nextMap(text: string, from: number): number {
  for (let at = text.indexOf('\n', from); at !== -1; at = text.indexOf('\n', at + 1)) {
    const match = /^[\s,[(]*(?=\{|#[\w.]+\{)/.exec(text.slice(at + 1, at + 200));
    if (match !== null) return at + 1 + match[0].length;
  }
  return -1;
}

/** Returns line numbers for ascending offsets, in linear time overall. */
export function createLineCounter(text: string): (offset: number) => number {
  let line = 1;
  let next = text.indexOf('\n');
  return (offset) => {
    while (next !== -1 && next < offset) {
      line++;
      next = text.indexOf('\n', next + 1);
    }
    return line;
  };
}

/** Writes a history as EDN, one map per line. Parsing the output yields the same events. */
export function writeEdnHistory(events: readonly HistoryEvent[]): string {
  return events.map((event) => `${writeEvent(event)}\n`).join('');
}

const KEYWORD_NAME = /^[a-zA-Z*!_?<>=][\w*!?<>=.-]*$/;

function writeEvent(event: HistoryEvent): string {
  const parts = fieldsOf(event).map(([name, value]) => {
    const asKeyword = name === 'type' || name === 'f' || name === 'process';
    const written = asKeyword && typeof value === 'string' ? writeKey(value) : writeValue(value);
    return `${writeKey(name)} ${written}`;
  });
  return `{${parts.join(', ')}}`;
}

/** Writes a map key as a keyword if it is a valid keyword, and otherwise as a string. Both parse to the same string. */
function writeKey(key: string): string {
  return KEYWORD_NAME.test(key) ? `:${key}` : writeValue(key);
}

function writeValue(value: Json): string {
  if (value === null) return 'nil';
  if (typeof value === 'string') {
    // JSON's escapes are valid in EDN.
    return JSON.stringify(value);
  }
  if (typeof value === 'number') {
    // Large whole numbers would be read as strings; with an exponent they stay numbers.
    return Number.isInteger(value) && !Number.isSafeInteger(value) ? value.toExponential() : String(value);
  }
  if (typeof value !== 'object') return String(value);
  if (Array.isArray(value)) return `[${value.map(writeValue).join(' ')}]`;
  const entries = Object.entries(value as Fields);
  return `{${entries.map(([key, item]) => `${writeKey(key)} ${writeValue(item)}`).join(', ')}}`;
}
