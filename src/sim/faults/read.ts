/** Reads the `faults` list. A key names the kind of each entry, and repeated faults are expanded. */

import { SECOND } from '../../kernel/time.js';
import type { Node } from '../../language/document.js';
import { withKeyword } from '../../language/keyword.js';
import { durationNotation } from '../../language/quantity-format.js';
import { readSettings, type Section } from '../../language/read-settings.js';
import type { ParseContext } from '../../language/section.js';
import { itemsOf, join, received } from '../../language/section.js';
import type { Selector } from '../../language/selectors/selector.js';
import type { Setting, Settings } from '../../language/setting.js';
import { nearest, oneOf } from '../../language/suggest.js';
import { checkSelector, type Groups } from '../declared-groups.js';
import { printNodes } from './fault.js';
import {
  type AnyFault,
  FAULTS,
  FAULTS_MAX,
  type Fault,
  type FaultAction,
  faultsWith,
  isInstant,
  occurrencesOf,
} from './index.js';
import type { RecurringFault } from './recurring.js';
import { RATES } from './recurring.js';

const EXAMPLE = '- { at: 10s, for: 10s, partition: halves(db) }';

export function readFaults(
  context: ParseContext,
  node: Node | undefined,
  groups: Groups,
  duration: number | undefined,
): { readonly faults: readonly Fault[]; readonly recurring: readonly RecurringFault[] } {
  const keywords = faultsWith(context.keywords.fault);
  const faults: Fault[] = [];
  const recurring: RecurringFault[] = [];
  const items = itemsOf(context, node, 'faults', EXAMPLE);
  for (const [index, item] of items.entries()) {
    const path = join('faults', index);
    const keyword = keywordIn(context, item, path, keywords);
    if (keyword === undefined) continue;
    const section = readSettings(context, item, path, keysOfFault(keyword), item.offset);
    const read: Reading = { context, section, groups, path, item };
    if (
      section.node('mttr') !== undefined ||
      (items.some(hasRate) &&
        (hasRate(item) || !isFromStart(item) || section.node('for') || section.node('every')))
    ) {
      recurring.push(...readRecurring(read, keyword));
      continue;
    }
    const times = readTimes(read, duration, index === 0 && items.slice(1).every(isFromStart));
    const action = readAction(read, keyword);
    if (times === undefined || action === undefined) continue;
    // Without a duration, the repetitions of the first minute show whether there are too many.
    for (const fault of occurrencesOf({ ...times, action }, duration ?? times.at + 60 * SECOND)) {
      if (faults.length >= FAULTS_MAX) {
        const expected = `at most ${FAULTS_MAX} faults, including repetitions`;
        context.report(item, path, {
          expected,
          received: 'more',
          hint: 'increase "every", or stop the repetitions with "until"',
        });
        return { faults, recurring };
      }
      faults.push(fault);
    }
  }
  return { faults, recurring };
}

export const hasRate = (item: Node): boolean =>
  item.kind === 'map' && item.entries.some(({ key }) => key === 'mtbf');

/** Returns nothing if the entry is invalid. */
function readRecurring(read: Reading, keyword: AnyFault): RecurringFault[] {
  const { context, section, path, item } = read;
  const report = (key: string, expected: string, hint: string) => {
    const node = section.node(key);
    context.report(node ?? item, join(path, key), {
      expected,
      received: node ? received(node) : 'nothing',
      hint,
    });
    return [];
  };
  const action = readAction(read, keyword);
  const timed = Object.keys(lasting).find((key) => section.node(key) !== undefined);
  if (section.node('mtbf') === undefined)
    return report(
      'mtbf',
      'a mean time between failures, such as 30d',
      'the faults of a file have either rates (mtbf and mttr) or times (at and for), and Foretell assumes no rate; weekly maintenance is mtbf: constant(7d)',
    );
  if (timed !== undefined)
    return report(
      timed,
      `no "${timed}" beside mtbf`,
      'this fault begins at random times; for a fixed length, write mttr: constant(10min)',
    );
  if (action !== undefined && !isInstant(action) && section.node('mttr') === undefined)
    return report(
      'mttr',
      'a mean time to repair, such as 10min',
      'state how long it takes until the failed part is back',
    );
  const { mtbf, mttr = { kind: 'constant', value: 0 } } = section.values as Partial<RecurringFault>;
  return action && mtbf ? [{ action, mtbf, mttr }] : [];
}

/** Faults that begin with the run, such as those of `--surviving`, leave the time of the first one free. */
const isFromStart = (item: Node): boolean =>
  item.kind !== 'scalar' &&
  item.kind !== 'list' &&
  item.entries.some(({ key, value }) => key === 'at' && value.kind === 'scalar' && value.text === '0s');

const at: Setting = {
  kind: 'duration',
  optional: true,
  doc: 'When the fault begins. If there is only one fault, the default is a time after the warm-up. Before a PASS, other times are tried too, unless the fault is pinned.',
};
const pinned: Setting = {
  kind: 'flag',
  optional: true,
  doc: 'With true, the fault is tried only at the time in `at`.',
};
const duration: Setting = {
  kind: 'duration',
  positive: true,
  optional: true,
  doc: 'How long the fault lasts. By default it lasts until the end of the run.',
};
const every: Setting = {
  kind: 'time',
  positive: true,
  optional: true,
  doc: 'The interval at which the fault repeats, up to `until` or the end of the run. For rare faults and their cost per month or year, use `mtbf`.',
};
const until: Setting = { kind: 'duration', optional: true, doc: 'When the fault stops repeating.' };

const lasting = { at, for: duration, every, until, pinned };
const instant = { at, every, until, pinned };

/** The keys of an entry: those of its kind, and those that say when it happens. Instant faults have neither `for` nor `mttr`. */
export const keysOfFault = ({ fields, instant: isInstant }: AnyFault): Settings => ({
  ...fields,
  ...(isInstant ? { ...instant, mtbf: RATES.mtbf } : { ...lasting, ...RATES }),
});

interface Reading {
  readonly context: ParseContext;
  readonly section: Section<Settings>;
  readonly groups: Groups;
  readonly path: string;
  readonly item: Node;
}

/** Determines the kind of fault from the entry's keys. If `crash` is present, `disk` is its option and not a fault. */
function keywordIn(
  context: ParseContext,
  item: Node,
  path: string,
  keywords: readonly AnyFault[],
): AnyFault | undefined {
  const names = keywords.map(({ name }) => name);
  const report = (expected: string, received_: string, hint: string | undefined): undefined =>
    context.report(item, path, { expected, received: received_, hint }) as undefined;
  if (item.kind !== 'map') return report('a fault', received(item), `such as ${EXAMPLE}`);
  const keys = item.entries.map((entry) => entry.key);
  const crash = keys.includes('crash');
  const kinds = names.filter((kind) => keys.includes(kind) && !(crash && kind === 'disk'));
  const [kind, second] = kinds;
  if (kind === 'slow' && second === 'delay') {
    const delay = item.entries.find(({ key }) => key === 'delay')!;
    context.reportAt(delay.keyOffset, join(path, 'delay'), {
      expected: 'a slowdown factor, such as by: 3',
      received: 'a delay',
      hint: 'to delay each message, use a delay fault instead: { delay: db/1, by: 20ms }',
    });
    return undefined;
  }
  if (second !== undefined)
    return report(
      'one fault in each entry',
      kinds.join(' and '),
      'write each fault as a separate list entry',
    );
  if (kind !== undefined) return keywords.find(({ name }) => name === kind);
  const known = new Set(['at', 'for', 'every', 'until', 'pinned', 'mtbf', 'mttr']);
  const unknown = item.entries.find((entry) => !known.has(entry.key) && nearest(entry.key, names));
  const meant = unknown === undefined ? undefined : nearest(unknown.key, names);
  context.reportAt(
    unknown?.keyOffset ?? item.offset,
    unknown === undefined ? path : join(path, unknown.key),
    {
      expected: `a kind of fault: ${oneOf(names)}`,
      received: unknown?.key ?? oneOf(keys.filter((key) => !known.has(key))),
      hint: meant === undefined ? `such as ${EXAMPLE}` : `did you mean ${meant}?`,
      unknown: { kind: 'fault', name: unknown?.key ?? keys.find((key) => !known.has(key)) ?? '' },
    },
  );
  return undefined;
}

type Times = Omit<Fault, 'text' | 'action'>;

/** Reads the times. `at` is 0 if it is left out. A fault must start before the run ends, but may end later. */
function readTimes(
  { context, section, path, item }: Reading,
  runDuration: number | undefined,
  isAlone: boolean,
): Times | undefined {
  const { at = 0, for: lasts, every, until } = section.values as Partial<Record<string, number>>;
  const end = runDuration ?? Infinity;
  const report = (key: string, expected: string, hint?: string): undefined => {
    const node = section.node(key) ?? item;
    return context.report(node, join(path, key), { expected, received: received(node), hint }) as undefined;
  };
  const isPinned = section.values.pinned === true;
  if (section.node('at') !== undefined && section.values.at === undefined) return undefined;
  if (section.node('at') === undefined && (!isAlone || isPinned || until !== undefined)) {
    const subject = isAlone
      ? isPinned
        ? 'a pinned fault'
        : 'a fault with "until"'
      : 'each of several faults';
    const hint = `${subject} needs its time; add:\nat: 10s`;
    return context.report(item, join(path, 'at'), {
      expected: 'a duration such as 10s',
      received: 'nothing',
      hint,
    }) as undefined;
  }
  const once = { at, duration: lasts, ...(isPinned && { isPinned }) };
  if (at >= end)
    return report(
      'at',
      'a time before the end of the run',
      'increase duration, or remove all faults with --set faults=[]',
    );
  if (until !== undefined && every === undefined)
    return report(
      'until',
      '"every" when "until" is set',
      `to set how long a single fault lasts, use the key "for"${until > at ? `:\nfor: ${durationNotation(until - at)}` : ''}`,
    );
  if (every === undefined) return once;
  if (lasts !== undefined && lasts > every)
    return report(
      'for',
      'a duration no longer than the period in "every"',
      'shorten "for" or lengthen "every", so that the repetitions do not overlap',
    );
  if (until !== undefined && until <= at) return report('until', 'a time later than "at"');
  return { ...once, repeats: { every, until: until ?? Infinity, index: 0 } };
}

/** Reads the action; `undefined` if one of its values is invalid. */
function readAction(
  { context, section, groups, path, item }: Reading,
  keyword: AnyFault,
): FaultAction | undefined {
  const { name, oneOf: needed = [] } = keyword;
  if (needed.length > 0 && needed.every((key) => section.node(key) === undefined)) {
    const expected = `a ${name} fault that sets ${oneOf(needed)}`;
    context.report(section.node(name) ?? item, join(path, name), {
      expected,
      received: 'none of these keys',
      hint: undefined,
    });
    return undefined;
  }
  const data = keyword.read(section.values);
  if (data === undefined) return undefined;
  const printed: Readonly<Record<string, unknown>> = keyword.print(data);
  for (const selector of keyword.selectors(data) as readonly Selector[]) {
    // Report errors at the key whose printed value is this selector, or else at the key that names the fault.
    const key = Object.keys(printed).find((each) => same(printed[each], printNodes(selector))) ?? name;
    const allowed = { clients: keyword.hitsClients ?? false, roles: true, model: keyword.hitsModel };
    checkSelector(context, selector, groups, allowed, section.node(key) ?? item, join(path, key));
  }
  const misuse = keyword.misuse?.(data, groups);
  if (misuse !== undefined) context.report(section.node(misuse.key) ?? item, join(path, misuse.key), misuse);
  return withKeyword(FAULTS, keyword, data) as FaultAction;
}

const same = (a: unknown, b: unknown): boolean => JSON.stringify(a) === JSON.stringify(b);
