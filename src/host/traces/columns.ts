/** Detects the meaning of a text trace's columns from its first lines. */
import { linesOf } from '../../language/table/lines.js';
import { keyOf, type Layout, layoutOf, unitIn } from '../../language/table/table.js';
import { TIME_TITLES } from '../../language/table/titles.js';
import { BrokenTrace, type Format, shown } from './requests.js';

/** The header names for each role, in lower case and without separators. If several match, the earlier name is used. */
const NAMES = {
  time: [...TIME_TITLES, 'clocktime', 'optime', 'realtime'],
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

export interface TraceLayout extends Layout {
  readonly format: Format;
  readonly columns: Columns;
  /** Set if each line is a key, whichever quotes and separators it has. */
  readonly isRaw?: true;
}

/** The columns of github.com/twitter/cache-trace: timestamp, key, key size, value size, client, operation, TTL. */
const TWITTER: Columns = { time: [1], key: [2], size: [3, 4], operation: [6], ttl: [7] };
const TWITTER_FIELDS = 7;

/**
 * Detects the layout from `head`, the start of the text. Throws {@link BrokenTrace} with `hint` if the key's column
 * cannot be determined.
 */
export function traceLayoutOf(head: string, stated: Stated, hint: string): TraceLayout {
  if (stated.format === 'keys')
    return { ...layoutOf([], () => false), format: 'keys', columns: { key: [1] }, width: 1, isRaw: true };
  const lines = linesOf(head);
  const line = lines.find((each) => /^\s*[^#\s]/.test(each)) ?? '';
  const isSpaced = stated.columns !== undefined || /^ *([\d.]+|time\w*) +\S/i.test(line);
  const isHeader = (titles: readonly string[]): boolean =>
    named(titles) !== undefined || hasWords(titles, stated.columns);
  const layout = layoutOf(lines, isHeader, isSpaced ? ' ' : '');
  const fields = layout.first.slice(0, layout.width);
  const header = layout.titles && named(layout.titles);
  const twitter = stated.format === 'twitter' || (fields.length === TWITTER_FIELDS && header === undefined);
  const columns = stated.columns ?? (twitter ? TWITTER : (header ?? inOrder(fields)));
  if (columns.key === undefined || (layout.titles === undefined && hasWords(fields, columns)))
    throw new BrokenTrace(
      `expected time,key,size,operation or a header with "key", found ${shown(line.trim())}; ${hint}`,
    );
  return {
    ...layout,
    format: columns === TWITTER ? 'twitter' : fields.length <= 1 ? 'keys' : 'csv',
    columns,
    width: Math.max(fields.length, ...Object.values(columns).flat()),
    hasComments: columns.key[0] !== 1,
  };
}

/** Whether a row has words where numbers belong. */
const hasWords = (fields: readonly string[], { time = [], size = [] }: Columns = {}): boolean =>
  [...time, ...size].some((column) => /^@?[a-z]/i.test(fields[column - 1] ?? ''));

/** The columns of a header; `undefined` if the fields are not a header. */
function named(fields: readonly string[]): Columns | undefined {
  // A size may state its unit. The unit of a time is not read from its title, so such a title is not recognised.
  const names = fields.map((field) => keyOf(unitIn(field).unit?.endsWith('B') ? unitIn(field).bare : field));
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
  if (length <= 1) return { key: [1] };
  return length > 4 ? {} : Object.fromEntries(ROLES.slice(0, length).map((role, i) => [role, [i + 1]]));
}

/** Formats columns as in `time=1,key=2,size=3+4`. */
export const columnsText = (columns: Columns): string =>
  Object.entries(columns)
    .map(([role, numbers]) => `${role}=${numbers.join('+')}`)
    .join(',');
