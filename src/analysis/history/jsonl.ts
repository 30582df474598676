/**
 * Reads and writes histories as JSON lines: one object per line, or one array.
 *
 * Invalid text is reported as a list of problems and never causes an exception.
 */
import { createLineCounter } from './edn.js';
import {
  createEventCollector,
  type EventCollector,
  type Fields,
  fieldsOf,
  type HistoryText,
} from './event-fields.js';
import type { HistoryEvent, Json } from './history.js';
import { findJsonFault } from './json-fault.js';
import { DEPTH_MAX, excerpt } from './problem.js';
import type { TimeUnit } from './times.js';

/**
 * Reads a history: objects such as `{"type":"invoke","f":"read","value":null,"process":0,"time":5,"index":0}`, one per
 * line or in an array. Ignores blank lines.
 *
 * @param unit the unit of the `time` fields, if the user specified it
 */
export function readJsonlHistory(text: string, unit?: TimeUnit): HistoryText {
  const collector = createEventCollector(unit);
  const start = text.search(/[^\s\ufeff]/);
  if (start !== -1) {
    if (text[start] === '[') readArray(text, start, collector);
    else readLines(text, collector);
  }
  return collector.finish(0);
}

function readLines(text: string, collector: EventCollector): void {
  let line = 0;
  for (let from = text.charCodeAt(0) === 0xfeff ? 1 : 0; from < text.length;) {
    const newline = text.indexOf('\n', from);
    const end = newline === -1 ? text.length : newline;
    line++;
    const piece = text.slice(from, end);
    if (line > 1 && isCutOff(piece) && text.slice(end).trim() === '') collector.cutOff(line);
    else readPiece(piece, line, 1, collector);
    from = end + 1;
  }
}

const isCutOff = (piece: string): boolean =>
  piece.trimStart().startsWith('{') && !piece.trimEnd().endsWith('}');

/** Splits an array into its elements, so that one invalid element is a single problem. */
function readArray(text: string, open: number, collector: EventCollector): void {
  const lines = createLineCounter(text);
  const columnOf = (offset: number) => offset - text.lastIndexOf('\n', offset - 1);
  let depth = 0;
  let from = open + 1;
  for (let at = open; at < text.length; at++) {
    const char = text[at];
    if (char === '"') at = endOfString(text, at);
    else if (char === '[' || char === '{') depth++;
    else if (char === ']' || char === '}') depth--;
    if (depth > 1 || (depth === 1 && char !== ',')) continue;
    if (depth < 0) break;
    const begin = from + (text.slice(from, at).match(/^\s*/)?.[0].length ?? 0);
    const piece = text.slice(begin, at);
    // `[]` and a trailing comma leave an empty element at the end, which is accepted.
    if (piece.trim() !== '' || depth === 1) readPiece(piece, lines(begin), columnOf(begin), collector);
    from = at + 1;
    if (depth === 0) {
      reportTrailingText(text, from, lines, columnOf, collector);
      return;
    }
  }
  // Only the last event may be incomplete; more than one means that a bracket is missing earlier.
  if (from > open + 1 && text.slice(from).split('"type"').length <= 2) {
    collector.cutOff(lines(from));
    return;
  }
  collector.addProblem({
    line: lines(text.length),
    expected: 'a closing ] for the array of events',
    received: 'the end of the text',
    hint: 'the file may be truncated',
  });
}

function reportTrailingText(
  text: string,
  from: number,
  lines: (offset: number) => number,
  columnOf: (offset: number) => number,
  collector: EventCollector,
): void {
  const rest = text.slice(from).search(/\S/);
  if (rest === -1) return;
  const at = from + rest;
  const place = { line: lines(at), column: columnOf(at) };
  const received = excerpt(text, at);
  collector.addProblem({
    ...place,
    expected: 'nothing after the array',
    received,
    hint: '',
  });
}

function endOfString(text: string, open: number): number {
  for (let at = open + 1; at < text.length; at++) {
    if (text[at] === '\\') at++;
    else if (text[at] === '"' || text[at] === '\n') return at;
  }
  return text.length;
}

function readPiece(piece: string, line: number, column: number, collector: EventCollector): void {
  const trimmed = piece.trimEnd();
  if (trimmed === '' && column === 1) return;
  const value = parsed(piece);
  if (value === undefined) {
    const fault = findJsonFault(piece) ?? { offset: 0, expected: 'a JSON object' };
    const before = piece.slice(0, fault.offset).split('\n');
    const inLine = before.at(-1)?.length ?? 0;
    collector.addProblem({
      line: line + before.length - 1,
      column: before.length === 1 ? column + inLine : inLine + 1,
      expected: fault.expected,
      received: excerpt(piece, fault.offset),
      hint: piece.includes('{:')
        ? 'the file looks like EDN, not JSON'
        : 'write each event as one JSON object',
    });
    return;
  }
  if (typeof value === 'object' && value !== null && !Array.isArray(value)) {
    collector.add(value as Fields, line);
    return;
  }
  const received = excerpt(trimmed.trimStart(), 0);
  const expected = 'an object such as {"type":"invoke","f":"read",…}';
  collector.addProblem({
    line,
    column,
    expected,
    received,
    hint: 'write each event as one JSON object',
  });
}

/** Returns `undefined` if the text is invalid or nested too deeply. */
function parsed(piece: string): Json | undefined {
  try {
    const value = JSON.parse(LONG_DIGITS.test(piece) ? keepLongIntegers(piece) : piece) as Json;
    return piece.length > 2 * DEPTH_MAX && isDeeper(value, DEPTH_MAX) ? undefined : value;
  } catch {
    return undefined;
  }
}

const isDeeper = (value: Json, levels: number): boolean =>
  typeof value === 'object' &&
  value !== null &&
  (levels === 0 || Object.values(value).some((each) => isDeeper(each, levels - 1)));

const LONG_DIGITS = /\d{16}/;

/** Converts integers that a double cannot hold to strings, so that different ones stay different. */
function keepLongIntegers(piece: string): string {
  return replaceUnsafeIntegers(piece, (token) => `"${token}"`);
}

/** Replaces integers beyond 2^53 in a JSON text, except inside strings. */
function replaceUnsafeIntegers(text: string, replace: (token: string) => string): string {
  return text.replace(/"(?:[^"\\]|\\.)*"|-?\d[\d.eE+-]*/g, (token) =>
    /^-?\d{16,}$/.test(token) && !Number.isSafeInteger(Number(token)) ? replace(token) : token,
  );
}

/** Writes a history as JSON lines. Parsing the output yields the same events. */
export function writeJsonlHistory(events: readonly HistoryEvent[]): string {
  return events.map((event) => `${writeEvent(event)}\n`).join('');
}

function writeEvent(event: HistoryEvent): string {
  const parts = fieldsOf(event).map(([name, value]) => `${JSON.stringify(name)}:${JSON.stringify(value)}`);
  const text = `{${parts.join(',')}}`;
  // Large doubles get an exponent, so that they are read back as numbers.
  return LONG_DIGITS.test(text)
    ? replaceUnsafeIntegers(text, (token) => Number(token).toExponential())
    : text;
}
