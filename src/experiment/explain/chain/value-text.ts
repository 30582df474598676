/** Short texts for messages, values and changes of state, with names in place of node ids. */

import { formatInstant } from '../../../analysis/format.js';
import { STEP_LENGTH_MAX } from '../../../analysis/results/chain-limits.js';
import type { Envelope } from '../../../model/maelstrom.js';
import type { Message, Received, Reply, RequestSpec } from '../../../model/message.js';
import { isObject, Omitted } from '../../../sim/journal/mirror.js';
import type { Change, PathPart } from '../../../sim/journal/step.js';
import { type NodeNames, numericKey, wordsOf } from '../../run/node-names.js';

const FIELDS_MAX = 8;
const ITEMS_MAX = 9;
const DEPTH_MAX = 5;
const TEXT_MAX = 60;
/** Longer lists are shortened. */
const LIST_MAX = 90;
const IMPORTANT_MAX = 2;
/** Numbers from this value on may be times. Nearly all times (in ns) are larger, and counters are smaller. */
const TIME_MIN = 1e6;

const RANGE_MIN = 3;

/** A text that is printed in place of a value. */
export class Verbatim {
  constructor(readonly text: string) {}
}

export const mayBeTime = (value: unknown): value is number =>
  typeof value === 'number' && Math.abs(value) >= TIME_MIN;
const TIME_FIELD =
  /(^| )(at|time|times|stamp|timestamp|clock|wall|until|since|deadline|expires|expiry|lease|timeout|heard|seen|now)( |$)/;

export const isOperation = (value: unknown): value is RequestSpec =>
  isObject(value) && typeof (value as RequestSpec).f === 'string';

/** A message, as in `accept {ballot: 1, value: 7}`, `request {write 7 to key 0}` or `reply {ok 7}`. */
export function messageText(message: Message, names: NodeNames): string {
  const content = contentText(message, names);
  return content === '' ? message.kind : `${message.kind} {${content}}`;
}

export function contentText(message: Message, names: NodeNames, depth = 0): string {
  if (message.kind === 'request' && isOperation(message)) return operationText(message, names);
  if (message.kind === 'reply') return replyText(message as Reply, names);
  return fieldsText(fieldsIn(message), names, depth);
}

/** The content of a message, without the fields that only route it. */
export function fieldsIn(message: Message): object {
  const { kind: _, from: __, ...fields } = message as Partial<Received<Envelope>>;
  if (!('src' in fields && fields.json)) return fields;
  const { type: _type, msg_id: _id, in_reply_to: _request, ...body } = fields.json;
  return body;
}

function operationText({ f, name = f, key, value }: RequestSpec, names: NodeNames): string {
  const what = value == null ? name : `${name} ${valueText(value, '', names, 1)}`;
  if (key == null) return what;
  return `${what} ${value == null ? '' : f === 'write' ? 'to ' : 'on '}key ${valueText(key, '', names, 1)}`;
}

function replyText({ status, value, error, to }: Reply, names: NodeNames): string {
  if (status === 'redirect') return to === undefined ? status : `redirect to ${names.one('owner', to) ?? to}`;
  if (status === 'ok') return value == null ? status : `ok ${valueText(value, '', names, 1)}`;
  return error === undefined ? status : `${status}: ${error}`;
}

/** @param field the name of the field that holds the value */
export function valueText(value: unknown, field: string, names: NodeNames, depth = 0): string {
  if (value === undefined) return 'none';
  if (typeof value === 'string')
    return shortened(/^[a-z][\w/-]*$/i.test(value) ? value : JSON.stringify(value));
  if (mayBeTime(value) && Number.isFinite(value) && TIME_FIELD.test(wordsOf(field)))
    return formatInstant(value);
  if (!isObject(value)) return names.one(field, value) ?? String(value);
  if (value instanceof Verbatim) return value.text;
  if (value instanceof Omitted) return `(${value.size} entries)`;
  if (depth >= DEPTH_MAX) return '…';
  if (isOperation(value)) return `{${operationText(value, names)}}`;
  if (value instanceof Map) {
    const keys = names.all(field, [...value.keys()], 'key');
    const entry = ([key, each]: [unknown, unknown], i: number) =>
      `${keys?.[i] ?? valueText(key, '', names, depth + 1)}: ${valueText(each, '', names, depth + 1)}`;
    return `{${itemsText([...value], entry, names)}}`;
  }
  if (Array.isArray(value) || value instanceof Set) {
    const items = [...value];
    const ids = names.all(field, items, value instanceof Set ? 'key' : 'item');
    const text = itemsText(items, (each, i) => ids?.[i] ?? valueText(each, '', names, depth + 1), names);
    return value instanceof Set ? `{${text}}` : `[${text}]`;
  }
  const owners = names.all(field, Object.keys(value).map(numericKey), 'key');
  if (owners !== undefined) {
    const byName = Object.fromEntries(Object.values(value).map((each, i) => [owners[i], each]));
    return `{${fieldsText(byName, names, depth + 1)}}`;
  }
  return typeof (value as Message).kind === 'string' && depth < DEPTH_MAX - 1
    ? `${(value as Message).kind} {${contentText(value as Message, names, depth + 1)}}`.replace(/ \{\}$/, '')
    : `{${fieldsText(value, names, depth + 1)}}`;
}

/** Shortens a long list to its important items, or else to its last item, which is usually the newest. */
function itemsText<T>(
  items: readonly T[],
  textOf: (item: T, index: number) => string,
  { isImportant }: NodeNames,
): string {
  const whole = items.length <= ITEMS_MAX ? items.map(textOf).join(', ') : undefined;
  if (whole !== undefined && (whole.length <= LIST_MAX || items.length === 1)) return whole;
  const important = [...items.keys()].filter((i) => isImportant?.(items[i])).slice(-IMPORTANT_MAX);
  const kept = important.length > 0 ? important : [items.length - 1];
  const gap = (count: number) => (count > 0 ? [`(${count} more)`] : []);
  const texts = kept.flatMap((at, i) => [...gap(at - (kept[i - 1] ?? -1) - 1), textOf(items[at]!, at)]);
  return [...texts, ...gap(items.length - 1 - kept.at(-1)!)].join(', ');
}

function fieldsText(fields: object, names: NodeNames, depth: number): string {
  const given = Object.entries(fields).filter(
    ([, value]) => value !== undefined && typeof value !== 'function',
  );
  const texts = given
    .slice(0, FIELDS_MAX)
    .map(([name, value]) => `${name}: ${valueText(value, name, names, depth)}`);
  return [...texts, ...(given.length > FIELDS_MAX ? ['…'] : [])].join(', ');
}

const shortened = (text: string) => (text.length <= TEXT_MAX ? text : `${text.slice(0, TEXT_MAX - 1)}…`);

/** One text for each changed field, or for each object with several changed fields: `accepted {ballot 9 → 1, value 3 → 7}`. */
export function changeTexts(changes: readonly Change[], names: NodeNames): string[] {
  const parentOf = ({ path }: Change, i: number) =>
    path.length > 1 && typeof path.at(-1) === 'string' ? pathText(path.slice(0, -1), names) : i;
  const groups = Map.groupBy(changes.entries(), ([i, change]) => parentOf(change, i));
  return [...groups].map(([parent, own]) => {
    const texts = own.map(([, change]) => changeText(change, own.length > 1 ? -1 : 0, names));
    return own.length > 1 ? `${parent} {${texts.join(', ')}}` : texts[0]!;
  });
}

/** Combines the changes of neighbouring items of a list, as in `log[5…8] removed`. */
export function withRanges(changes: readonly Change[]): Change[] {
  const runs: Change[][] = [];
  const indexOf = ({ path }: Change) => {
    const last = path.at(-1);
    return typeof last === 'object' && last.isIndex ? (last.key as number) : Number.NaN;
  };
  const keyOf = (part: PathPart | undefined) => (typeof part === 'object' ? part.key : part);
  const isAlike = (a: Change, b: Change) =>
    a.path.length === b.path.length &&
    a.path.slice(0, -1).every((part, i) => keyOf(part) === keyOf(b.path[i])) &&
    (a.before === undefined) === (b.before === undefined) &&
    (a.after === undefined) === (b.after === undefined);
  for (const change of changes) {
    const last = runs.at(-1)?.at(-1);
    if (last !== undefined && indexOf(last) + 1 === indexOf(change) && isAlike(last, change))
      runs.at(-1)!.push(change);
    else runs.push([change]);
  }
  return runs.flatMap((run) => {
    if (run.length < RANGE_MIN) return run;
    const side = (name: 'before' | 'after') =>
      run[0]![name] === undefined ? undefined : run.map((each) => each[name]);
    const key = new Verbatim(`${indexOf(run[0]!)}…${indexOf(run.at(-1)!)}`);
    return {
      path: [...run[0]!.path.slice(0, -1), { key, isIndex: true }],
      before: side('before'),
      after: side('after'),
    };
  });
}

function changeText({ path, before, after }: Change, from: number, names: NodeNames): string {
  const last = path.at(-1);
  const isEntry = typeof last === 'object';
  const text = (value: unknown) => valueText(value, isEntry ? '' : (last ?? ''), names);
  const where = pathText(path.slice(from), names) || 'state';
  if (isEntry && after === undefined) return `${where} removed (was ${text(before)})`;
  if (before === undefined) return `${where} = ${text(after)}`;
  const old = text(before);
  return `${where} ${old[0] === '{' && old.length > REPLACED_LENGTH_MAX ? '{…}' : old} → ${text(after)}`;
}

/** A longer object that is replaced as a whole is not spelt out. */
const REPLACED_LENGTH_MAX = 120;

function pathText(path: readonly PathPart[], names: NodeNames): string {
  return path
    .map((part, i) => {
      const field = path[i - 1];
      if (typeof part === 'string') {
        const owner = typeof field === 'string' ? names.all(field, [numericKey(part)], 'key') : undefined;
        if (owner !== undefined) return `[${owner[0]}]`;
        if (i === 0) return part;
        return /^[\w$]+$/.test(part) ? `.${part}` : `[${JSON.stringify(part)}]`;
      }
      const node =
        typeof field === 'string' ? names.all(field, [part.key], part.isIndex ? 'index' : 'key') : undefined;
      return `[${node?.[0] ?? valueText(part.key, '', names, 1)}]`;
    })
    .join('');
}

/** Cuts out the middle of a long text, because both ends of a statement or a change matter. */
export function withinLength(text: string, length = STEP_LENGTH_MAX): string {
  const line = text.replace(/\s+/g, ' ');
  const head = Math.ceil(0.55 * length);
  return line.length <= length ? line : `${line.slice(0, head)}…${line.slice(head + 1 - length)}`;
}
