/** Reads the lines that a program prints as messages. Integers keep all their digits, because ids often have 64 bits. */
import type { Json } from '../../../kernel/json.js';
import type { Body } from '../../../model/maelstrom.js';

export interface Line {
  readonly src: string;
  readonly dest: string;
  readonly body: Body;
}

const { rawJSON, isRawJSON } = JSON as unknown as {
  rawJSON(text: string): Json;
  isRawJSON(value: unknown): value is { readonly rawJSON: string };
};

const LONG_NUMBER = /\d{16}/;

function exact(_: string, value: unknown, context?: { readonly source?: string }): unknown {
  const isInexact = Number.isInteger(value) && !Number.isSafeInteger(value);
  return isInexact ? rawJSON(context!.source!) : value;
}

const isRecord = (value: unknown): value is Body =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Returns the message, or what is wrong with it. */
export function readLine(text: string): Line | string {
  let line: unknown;
  try {
    line = LONG_NUMBER.test(text) ? JSON.parse(text, exact) : JSON.parse(text);
  } catch {
    return 'is not JSON';
  }
  if (!isRecord(line)) return 'is not a JSON object';
  const missing = ['src', 'dest'].find((field) => typeof line[field] !== 'string');
  if (missing !== undefined) return `has no ${missing}`;
  return isRecord(line.body) ? (line as unknown as Line) : 'has no body';
}

/** Converts a body to plain data for a history. A long integer becomes the text of its digits. */
export const plainOf = (text: string, body: Body): Json =>
  LONG_NUMBER.test(text) ? withDigits(body as Json) : (body as Json);

function withDigits(value: Json): Json {
  if (isRawJSON(value)) return value.rawJSON;
  if (Array.isArray(value)) return value.map(withDigits);
  if (!isRecord(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, withDigits(each!)]));
}
