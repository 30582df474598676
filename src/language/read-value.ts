/** Parses the value of a declared argument, and reports what was expected if the value is invalid. */
import type { Json } from '../kernel/json.js';
import { type ArgumentSpec, countRange, isInRange, type ValueOf } from './argument-spec.js';
import { type Expression, fail, ok, show } from './expression.js';
import { expandSuffix } from './large-number.js';
import { type Read, readEach } from './problem.js';
import { expectedQuantity, parseQuantity, type ReadKind } from './quantity.js';
import { didYouMean, oneOf } from './suggest.js';

interface Place {
  /** The argument's name. Messages include it, because one expression may contain several numbers. */
  readonly name?: string;
  /** The kind of quantity that an `amount` argument has. The default is a duration. */
  readonly amount?: ReadKind | undefined;
}

const NUMBER = /^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?$/;

/** Reads a part of an expression, or a whole text. */
export function readValue<const A extends ArgumentSpec>(
  given: Expression | string,
  spec: A,
  place: Place = {},
): Read<ValueOf<A>> {
  const expression: Expression = typeof given === 'string' ? { kind: 'word', text: given, offset: 0 } : given;
  return read(expression, spec, place) as Read<ValueOf<A>>;
}

function read(given: Expression, spec: ArgumentSpec, place: Place): Read<unknown> {
  const { is, options } = spec;
  const text = show(given);
  const wrong = (hint?: string, received = text) => fail(given, expectedOf(spec, place), received, hint);
  if (text === spec.or) return ok(text);
  if (spec.unlimited && text === 'unlimited') return ok(Infinity);
  if (typeof is === 'function') return is(text);
  switch (is) {
    case 'count':
    case 'number': {
      const digits = String(expandSuffix(text));
      return NUMBER.test(digits) && isInRange(Number(digits), spec) ? ok(Number(digits)) : wrong();
    }
    case 'counts':
      return readEach(itemsOf(given), (item) => read(item, { ...spec, is: 'count', positive: true }, place));
    case 'flag':
      return text === 'true' || text === 'false' ? ok(text === 'true') : wrong();
    case 'name':
      if (options === undefined) return given.kind === 'word' ? ok(text) : wrong();
      return options.includes(text) ? ok(text) : wrong(didYouMean(text, options));
    case 'names':
      return readEach(text === 'none' ? [] : itemsOf(given), (item) =>
        read(item, { is: 'name', options }, place),
      );
    case 'text':
      return ok(text);
    case 'json':
      return ok(given.kind === 'quoted' ? given.text : jsonOf(text));
    default: {
      const parsed = parseQuantity(quantityKind(is, place), text, {
        signed: spec.signed === true,
        max: spec.max,
      });
      if (!parsed.ok) {
        const { expected, received, hint } = parsed.problem;
        return spec.unlimited ? wrong(hint, received) : fail(given, expected, received, hint);
      }
      return spec.positive && parsed.value <= 0 ? wrong('it must be more than zero') : parsed;
    }
  }
}

/** The `expected` text of an error message, such as `a whole number from 1 to 10, or unlimited`. */
export function expectedOf(spec: ArgumentSpec, place: Place = {}): string {
  if (spec.expected !== undefined) return spec.expected;
  const other = spec.unlimited ? 'unlimited' : spec.or;
  return `${describe(spec, place)}${other === undefined ? '' : `, or ${other}`}`;
}

function describe(spec: ArgumentSpec, place: Place): string {
  const { is, options } = spec;
  const name = place.name === undefined ? '' : `${place.name}, `;
  if (is === 'count' || is === 'counts') return `${name}a whole number${rangeText(countRange(spec))}`;
  if (is === 'number') return `${name}a number${rangeText(spec)}`;
  if (is === 'flag') return 'true or false';
  if (is === 'name' || is === 'names') return options === undefined ? 'a name' : oneOf(options);
  if (typeof is === 'function' || is === 'text' || is === 'json') return 'a value';
  return expectedQuantity(quantityKind(is, place));
}

function rangeText({ min, max = Infinity, above = 0 }: Pick<ArgumentSpec, 'min' | 'max' | 'above'>): string {
  if (min === undefined) return above === -Infinity ? '' : ` above ${above}`;
  return max >= Number.MAX_SAFE_INTEGER ? ` of at least ${min}` : ` from ${min} to ${max}`;
}

const quantityKind = (is: ReadKind | 'amount', { amount = 'duration' }: Place): ReadKind =>
  is === 'amount' ? amount : is;

const itemsOf = (given: Expression): readonly Expression[] => (given.kind === 'list' ? given.items : [given]);

function jsonOf(text: string): Json {
  if (text === 'null') return null;
  if (text === 'true' || text === 'false') return text === 'true';
  const value = Number(text);
  return Number.isFinite(value) ? value : text;
}
