/** Detects the meaning of a text trace's columns from its first lines. */
import { BrokenTrace, type Format } from './requests.js';

/** The header names for each role, in lower case and without separators. If several match, the earlier name is used. */
const NAMES = {
  time: ['time', 'timestamp', 'ts', 'clocktime', 'optime', 'realtime'],
  key: ['key', 'anonymizedkey', 'cachekey', 'objid', 'objectid', 'object', 'obj', 'lbn', 'url', 'path', 'id'],
  size: ['size', 'objsize', 'objectsize', 'valuesize', 'sizebytes', 'bytes'],
  operation: ['operation', 'op', 'command', 'method'],
  ttl: ['ttl'],
  /** In CacheLib's traces, this column holds the number of identical requests that the line represents. */
  count: ['opcount'],
};

export type Role = keyof typeof NAMES;
export const ROLES = Object.keys(NAMES) as readonly Role[];

/** The column numbers for each role, counted from 1. Only the size may have several columns, which are added up. */
export type Columns = Readonly<Partial<Record<Role, readonly number[]>>>;

/** The properties of a trace that the user specifies; the rest is detected. */
export interface Stated {
  readonly format?: Format | undefined;
  readonly columns?: Columns | undefined;
}

export interface Layout {
  readonly format: Format;
  readonly columns: Columns;
  /** The field separator, or an empty string if each line consists of just a key. */
  readonly separator: string;
  /** Fields in each line. */
  readonly fields: number;
  /** Lines before the first request. */
  readonly skip: number;
}

/** The columns of github.com/twitter/cache-trace: timestamp, key, key size, value size, client, operation, TTL. */
const TWITTER: Columns = { time: [1], key: [2], size: [3, 4], operation: [6], ttl: [7] };
const TWITTER_FIELDS = 7;

/**
 * Detects the layout from `head`, the start of the text. Throws {@link BrokenTrace} with `hint` if the key's column
 * cannot be determined.
 */
export function layoutOf(head: string, stated: Stated, hint: string): Layout {
  if (stated.format === 'keys')
    return { format: 'keys', columns: { key: [1] }, separator: '', fields: 1, skip: 0 };
  const lines = head.split('\n');
  const first = lines.findIndex((line) => /^\s*[^#\s]/.test(line));
  const line = lines[first] ?? '';
  const spaced = stated.columns !== undefined || /^ *([\d.]+|time\w*) +\S/i.test(line);
  const separator = [...'\t,;'].find((each) => line.includes(each)) ?? (spaced ? ' ' : '');
  const split = (text: string) =>
    separator === ''
      ? [text]
      : separator === ' '
        ? unquoted(text).trim().split(/ +/)
        : unquoted(text).split(separator);
  const fields = split(line);
  // libCacheSim writes its header as a comment.
  const comment = split(lines[first - 1]?.replace('#', '') ?? '');
  const header = named(fields) ?? (comment.length === fields.length ? named(comment) : undefined);
  const twitter = stated.format === 'twitter' || (fields.length === TWITTER_FIELDS && header === undefined);
  const columns = stated.columns ?? (twitter ? TWITTER : (header ?? inOrder(fields)));
  const { time = [], size = [] } = columns;
  const hasWords = [...time, ...size].some((column) => /^\s*[a-z]/i.test(fields[column - 1] ?? ''));
  if (columns.key === undefined || (hasWords && header === undefined && stated.columns === undefined))
    throw new BrokenTrace(
      `expected time,key,size,operation or a header with "key", found "${line.trim().slice(0, 60)}"; ${hint}`,
    );
  return {
    format: columns === TWITTER ? 'twitter' : fields.length === 1 ? 'keys' : 'csv',
    columns,
    separator,
    fields: Math.max(fields.length, ...Object.values(columns).flat()),
    skip: first < 0 ? lines.length : first + Number(hasWords || named(fields) !== undefined),
  };
}

/** Removes the quotes around fields, and replaces separators inside quoted fields with underscores. */
const unquoted = (line: string): string =>
  line.replace(/(?<=^|[\t,; ])"(?:[^"]|"")*"/g, (field) => field.replace(/["\t,; ]/g, '_').slice(1, -1));

/** The columns of a header; `undefined` if the fields are not a header. */
function named(fields: readonly string[]): Columns | undefined {
  const names = fields.map((field) => field.toLowerCase().replace(/[\s_-]/g, ''));
  if (names.some((name) => /^\d/.test(name))) return undefined;
  const columns: Partial<Record<Role, number[]>> = {};
  for (const role of ROLES) {
    const name = NAMES[role].find((each) => names.includes(each));
    if (name !== undefined) columns[role] = [names.indexOf(name) + 1];
  }
  if (names.includes('keysize')) columns.size?.unshift(names.indexOf('keysize') + 1);
  return columns.key === undefined ? undefined : columns;
}

/**
 * Assigns columns when there is no header. A single column is the key; otherwise the order is time, key, size,
 * operation.
 */
function inOrder({ length }: readonly string[]): Columns {
  if (length === 1) return { key: [1] };
  return length > 4 ? {} : Object.fromEntries(ROLES.slice(0, length).map((role, i) => [role, [i + 1]]));
}

/** Formats columns as in `time=1,key=2,size=3+4`. */
export const columnsText = (columns: Columns): string =>
  Object.entries(columns)
    .map(([role, numbers]) => `${role}=${numbers.join('+')}`)
    .join(',');
