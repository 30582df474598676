/**
 * Reads parameters that are mappings or lists: delays and steps by operation, routes, names, durations.
 *
 * Problems are reported at their position within the value.
 */
import { parseDistribution } from '../../../language/distributions/index.js';
import { type Entry, flowText, type Node } from '../../../language/document.js';
import type { Outside } from '../../../language/outside.js';
import { expectedQuantity, parseQuantity } from '../../../language/quantity.js';
import { notation, percentNotation } from '../../../language/quantity-format.js';
import type { Reported } from '../../../language/section.js';
import {
  createParseContext,
  join,
  type ParseContext,
  plain,
  quoted,
  received,
} from '../../../language/section.js';
import { NAME } from '../../../language/selectors/selector.js';
import { didYouMean, oneOf } from '../../../language/suggest.js';
import { type ParamSpec, SHARE_TOLERANCE } from '../../../model/params.js';
import { type Groups, namesOf } from '../../../sim/declared-groups.js';
import { OTHER, readSteps } from '../../../sim/steps/index.js';
import type { ParamSetting } from '../../scenario.js';

type DelaysSetting = Extract<ParamSetting, { delays: unknown }>;

const NAMED = 'a name that starts with a letter and has only letters, digits, - and _';

/** The kinds of parameter whose value is a mapping or a list. */
export type SectionSpec = Extract<ParamSpec, { kind: 'delays' | 'routes' | 'names' | 'durations' | 'steps' }>;

export const isSection = (spec: ParamSpec): spec is SectionSpec => SECTIONS.includes(spec.kind);

const SECTIONS: readonly ParamSpec['kind'][] = ['delays', 'routes', 'names', 'durations', 'steps'];

export function defaultSection(spec: SectionSpec, outside: Outside): ParamSetting | undefined {
  if (spec.kind === 'routes') return { routes: [] };
  if (spec.kind === 'names') return { names: [] };
  if (spec.kind === 'durations') return { durations: [] };
  if (spec.kind === 'steps') {
    const text = spec.default;
    const node: Node = { kind: 'scalar', value: text, text, offset: 0, exact: true };
    return readOperations(createParseContext(outside, []), node, '', new Map());
  }
  const read = parseDistribution(spec.default, { ...outside, of: 'duration' });
  return read.ok ? { delays: [], other: read.value } : undefined;
}

/** Reads a mapping or a list; `undefined` after an error, which is reported. */
export function readSection(
  context: ParseContext,
  kind: SectionSpec['kind'],
  node: Node,
  path: string,
  groups: Groups,
): ParamSetting | undefined {
  if (kind === 'delays') return readDelays(context, node, path);
  if (kind === 'routes') return readRoutes(context, node, path, groups);
  if (kind === 'steps') return readOperations(context, node, path, groups);
  return kind === 'names' ? readNames(context, node, path) : readDurations(context, node, path);
}

/** Reads `5ms`, or `{ read: 1ms, write: exponential(2ms), other: 5ms }`. `other` defaults to the delay of `write`. */
function readDelays(context: ParseContext, node: Node, path: string): DelaysSetting | undefined {
  if (node.kind !== 'map') {
    const or = ', or a mapping from operations to delays';
    const other = readDelay(context, node, path, or);
    return other === undefined ? undefined : { delays: [], other };
  }
  let isValid =
    node.entries.filter(({ key, keyOffset }) => !isName(context, key, keyOffset, path)).length === 0;
  const delays = node.entries.flatMap(({ key, value }) => {
    const distribution = readDelay(context, value, join(path, key), '');
    if (distribution === undefined) isValid = false;
    return distribution === undefined ? [] : [{ operation: key, distribution }];
  });
  const named = (name: string) => delays.find(({ operation }) => operation === name);
  const other = named(OTHER) ?? named('write');
  if (!node.entries.some(({ key }) => key === OTHER || key === 'write')) {
    const expected = `the key ${OTHER}, which sets the delay of all unlisted operations`;
    const stated = node.entries.map(({ key, value }) => `${key}: ${flowText(value)}`);
    context.report(node, path, {
      expected,
      received: 'nothing',
      hint: `for example:\n${path.split('.').at(-1)}: { ${[...stated, `${OTHER}: 5ms`].join(', ')} }`,
    });
  }
  return isValid && other !== undefined
    ? { delays: delays.filter(({ operation }) => operation !== OTHER), other: other.distribution }
    : undefined;
}

function readDelay(context: ParseContext, node: Node, path: string, or: string) {
  const value = plain(node);
  const expected = `${expectedQuantity('duration')}, or a distribution${or}`;
  if (typeof value !== 'string' && typeof value !== 'number') {
    context.report(node, path, { expected, received: received(node), hint: undefined });
    return undefined;
  }
  const read = parseDistribution(String(value), { ...context, of: 'duration' });
  if (read.ok) return read.value;
  context.report(node, path, read.problem);
  return undefined;
}

/** Reads `{ disk: 30%, cpu: 20% }`. */
function readRoutes(
  context: ParseContext,
  node: Node,
  path: string,
  groups: Groups,
): ParamSetting | undefined {
  const known = namesOf(groups, 'nodes');
  const refuse = (problem: Reported): undefined => {
    context.report(node, path, problem);
  };
  if (node.kind !== 'map') {
    const expected = 'node groups with their shares, such as { disk: 30%, cpu: 20% }';
    const name = plain(node);
    const hint =
      typeof name === 'string' && known.includes(name) ? `did you mean { ${name}: 100% }?` : undefined;
    return refuse({ expected, received: received(node), hint });
  }
  const routes = node.entries.flatMap((entry) => {
    const share = readShare(context, entry, path);
    const exists = known.includes(entry.key);
    if (!exists)
      context.reportAt(entry.keyOffset, join(path, entry.key), {
        expected: `a node group: ${oneOf(known)}`,
        received: quoted(entry.key),
        hint: didYouMean(entry.key, known),
      });
    return share === undefined || !exists ? [] : [{ group: entry.key, share }];
  });
  if (routes.length < node.entries.length) return undefined;
  const sum = routes.reduce((total, { share }) => total + share, 0);
  if (sum <= 1 + SHARE_TOLERANCE) return { routes };
  const shares = routes.map(({ share }) => notation('ratio', share)).join(' + ');
  return refuse({
    expected: 'shares that sum to at most 100% (the remainder is not forwarded)',
    received: `${shares} = ${percentNotation(sum)}`,
    hint: undefined,
  });
}

function readShare(context: ParseContext, { key, value }: Entry, path: string): number | undefined {
  const written = plain(value);
  const isText = typeof written === 'string' || typeof written === 'number';
  const read = isText ? parseQuantity('ratio', String(written)) : undefined;
  if (read?.ok) return read.value;
  const expected = expectedQuantity('ratio');
  const problem = read?.problem ?? { expected, received: received(value), hint: undefined };
  context.report(value, join(path, key), problem);
  return undefined;
}

/** Reads `[gold, silver]`, or a single name. */
function readNames(context: ParseContext, node: Node, path: string): ParamSetting | undefined {
  const items = node.kind === 'list' ? node.items : [node];
  const seen = new Set<string>();
  let isValid = true;
  for (const [index, item] of items.entries()) {
    const name = plain(item);
    const where = node.kind === 'list' ? join(path, index) : path;
    if (typeof name === 'string' && NAME.test(name) && !seen.has(name)) {
      seen.add(name);
      continue;
    }
    isValid = false;
    const again = typeof name === 'string' && seen.has(name);
    const expected = node.kind === 'list' ? NAMED : `a list of names, such as [gold, silver]`;
    context.report(item, where, {
      expected: again ? 'unique names' : expected,
      received: again ? `${name} a second time` : received(item),
      hint: undefined,
    });
  }
  return isValid ? { names: [...seen] } : undefined;
}

/** Reads `5ms`, or `[0ms, 5ms, 20ms]`. */
function readDurations(context: ParseContext, node: Node, path: string): ParamSetting | undefined {
  const items = node.kind === 'list' ? node.items : [node];
  const read: number[] = [];
  let isValid = true;
  for (const [index, item] of items.entries()) {
    const given = plain(item);
    const single = typeof given === 'string' || typeof given === 'number';
    const parsed = single ? parseQuantity('duration', String(given)) : undefined;
    if (parsed?.ok) {
      read.push(parsed.value);
      continue;
    }
    isValid = false;
    const expected = `${expectedQuantity('duration')}, or a list of them`;
    const problem = { expected, received: received(item), hint: undefined };
    context.report(item, node.kind === 'list' ? join(path, index) : path, parsed?.problem ?? problem);
  }
  return isValid ? { durations: read } : undefined;
}

/** Reads `[compute 1ms, call db]`, or `{ read: [compute 1ms], other: [compute 5ms] }`. */
function readOperations(
  context: ParseContext,
  node: Node,
  path: string,
  groups: Groups,
): ParamSetting | undefined {
  if (node.kind !== 'map') {
    const other = readSteps(context, node, path, groups);
    return other && { steps: [{ operation: OTHER, steps: other }] };
  }
  const steps = node.entries.flatMap(({ key, keyOffset, value }) => {
    const isValid = isName(context, key, keyOffset, path);
    const read = readSteps(context, value, join(path, key), groups);
    return isValid && read !== undefined ? [{ operation: key, steps: read }] : [];
  });
  return steps.length === node.entries.length ? { steps } : undefined;
}

function isName(context: ParseContext, key: string, at: number, path: string): boolean {
  if (NAME.test(key)) return true;
  context.reportAt(at, join(path, key), { expected: NAMED, received: quoted(key), hint: undefined });
  return false;
}
