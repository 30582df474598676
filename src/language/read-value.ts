/** Parses the value of a setting, and reports what was expected if the value is invalid. */

import type { Json } from '../kernel/json.js';
import { COUNT_MAX } from '../model/params.js';
import { type Expression, fail, ok, show } from './expression.js';
import { expandSuffix } from './large-number.js';
import { NOTHING_OUTSIDE, type Outside } from './outside.js';
import { type Read, readEach } from './problem.js';
import { expectedQuantity, parseQuantity, type ReadKind } from './quantity.js';
import { countRange, isInRange, type Setting, type ValueOf } from './setting.js';
import { didYouMean, oneOf } from './suggest.js';

interface Place {
  /** The argument's name. Messages include it, because one expression may contain several numbers. */
  readonly name?: string;
  /** The kind of quantity that an `amount` argument has. The default is a duration. */
  readonly amount?: ReadKind | undefined;
  /** The data files and keywords that an expression may name. By default, there are none. */
  readonly outside?: Outside;
}

const NUMBER = /^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?$/;

/** Reads a part of an expression, or a whole text. */
export function readValue<const A extends Setting>(
  given: Expression | string,
  spec: A,
  place: Place = {},
): Read<ValueOf<A>> {
  const expression: Expression = typeof given === 'string' ? { kind: 'word', text: given, offset: 0 } : given;
  return read(expression, spec, place) as Read<ValueOf<A>>;
}

function read(given: Expression, spec: Setting, place: Place): Read<unknown> {
  const { kind, options } = spec;
  const text = show(given);
  const wrong = (hint?: string, received = text) => fail(given, expectedOf(spec, place), received, hint);
  if (text === spec.or) return ok(text);
  if (spec.unlimited && text === 'unlimited') return ok(Infinity);
  if (spec.none !== undefined && text === 'none') return ok(spec.none);
  if (typeof kind === 'function') {
    const own = kind(text, place.outside ?? NOTHING_OUTSIDE);
    return own.ok
      ? own
      : { ok: false, problem: { ...own.problem, expected: own.problem.expected + orKeyword(spec) } };
  }
  switch (kind) {
    case 'count':
    case 'number': {
      const digits = String(expandSuffix(text));
      if (NUMBER.test(digits) && isInRange(Number(digits), spec)) return ok(Number(digits));
      return Number(digits) > COUNT_MAX ? fail(given, expectedOf(spec, place, Infinity), text) : wrong();
    }
    case 'counts':
      return readEach(itemsOf(given), (item) =>
        read(item, { ...spec, kind: 'count', positive: true }, place),
      );
    case 'flag':
      return text === 'true' || text === 'false' ? ok(text === 'true') : wrong();
    case 'name':
      return given.kind === 'word' ? ok(text) : wrong();
    case 'choice': {
      if (spec.orPath && /^\.\.?\//.test(text)) return ok(text);
      const name = withVersion(text, options!);
      return options!.includes(name) ? ok(name) : wrong(didYouMean(text, options!));
    }
    case 'names':
      return readEach(text === 'none' ? [] : itemsOf(given), (item) =>
        read(item, options ? { kind: 'choice', options } : { kind: 'name' }, place),
      );
    case 'text':
      return ok(text);
    case 'json':
      return ok(given.kind === 'quoted' ? given.text : jsonOf(text));
    default: {
      const parsed = parseQuantity(quantityKind(kind, place), text, {
        signed: spec.signed === true,
        max: spec.max,
      });
      if (!parsed.ok) {
        const { expected, received, hint } = parsed.problem;
        return spec.unlimited || spec.none !== undefined
          ? wrong(hint, received)
          : fail(given, expected, received, hint);
      }
      return spec.positive && parsed.value <= 0 ? wrong('it must be more than zero') : parsed;
    }
  }
}

/**
 * Completes a name to the newest version that matches it: `rabbitmq@4.4` for `rabbitmq` or `rabbitmq@4`. Other names are
 * returned unchanged.
 */
export function withVersion(word: string, options: readonly string[]): string {
  const prefix = word.includes('@') ? `${word}.` : `${word}@`;
  if (options.includes(word)) return word;
  return (
    options
      .filter((option) => option.startsWith(prefix))
      .toSorted(byVersion)
      .at(-1) ?? word
  );
}

/** Compares number by number, so that 1.9 comes before 1.22. */
function byVersion(a: string, b: string): number {
  const [x = [], y = []] = [a, b].map((name) => name.split('@')[1]!.split(/\D+/).map(Number));
  return x.map((part, i) => part - (y[i] ?? 0)).find((step) => step !== 0) ?? x.length - y.length;
}

/**
 * The `expected` text of an error message, such as `a whole number from 1 to 10, or unlimited`.
 *
 * @param unstatedFrom a maximum from which it goes without saying
 */
export function expectedOf(spec: Setting, place: Place = {}, unstatedFrom = COUNT_MAX): string {
  if (spec.expected !== undefined) return spec.expected;
  return `${describe(spec, place, Math.min(unstatedFrom, Number.MAX_SAFE_INTEGER))}${orKeyword(spec)}`;
}

function orKeyword({ unlimited, none, or }: Setting): string {
  const keyword = unlimited ? 'unlimited' : none === undefined ? or : 'none';
  return keyword === undefined ? '' : `, or ${keyword}`;
}

function describe(spec: Setting, place: Place, unstatedFrom: number): string {
  const { kind, options } = spec;
  const name = place.name === undefined ? '' : `${place.name}, `;
  if (kind === 'count' || kind === 'counts')
    return `${name}a whole number${rangeText(countRange(spec), unstatedFrom)}`;
  if (kind === 'number') return `${name}a number${rangeText(spec, unstatedFrom)}`;
  if (kind === 'flag') return 'true or false';
  if (kind === 'name' || kind === 'choice' || kind === 'names')
    return options === undefined ? 'a name' : oneOf(options);
  if (kind === 'delay') return `${expectedQuantity('duration')}, or a distribution`;
  if (typeof kind === 'function' || kind === 'text' || kind === 'json' || kind === 'custom') return 'a value';
  return expectedQuantity(quantityKind(kind, place));
}

function rangeText(
  { min, max = Infinity, above = 0 }: Pick<Setting, 'min' | 'max' | 'above'>,
  unstatedFrom: number,
): string {
  if (min === undefined) return above === -Infinity ? '' : ` above ${above}`;
  return max >= unstatedFrom ? ` of at least ${min}` : ` from ${min} to ${max}`;
}

const quantityKind = (kind: Setting['kind'], { amount = 'duration' }: Place): ReadKind =>
  kind === 'amount' ? amount : (kind as ReadKind);

const itemsOf = (given: Expression): readonly Expression[] => (given.kind === 'list' ? given.items : [given]);

function jsonOf(text: string): Json {
  if (text === 'null') return null;
  if (text === 'true' || text === 'false') return text === 'true';
  const value = Number(text);
  return Number.isFinite(value) ? value : text;
}
