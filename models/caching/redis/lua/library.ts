/** The functions that Redis adds to Lua, and the functions of Lua 5.1 that fengari lacks or implements differently. */
import { exp, log } from '../../../../src/model/index.js';
import { refuse, unsupported } from '../errors.js';
import { DECIMAL, formatDouble } from '../numbers.js';
import { error, type Reply } from '../reply.js';
import { fromMessagePack } from './msgpack.js';
import { type Builtin, formatNumber, fromJson, fromReply, tableOf, toJson, type Value } from './values.js';

/** The Redis functions that are available to the running script. */
export interface Script {
  command(words: readonly string[]): Reply;
  random(): number;
  sha1(text: string): string;
}

/** An error that is a table, like the errors of `redis.call`. */
export class Raised {
  constructor(readonly value: Value) {}
}

/** Globals of Redis that are not simulated. Reading one ends the run. */
export const MISSING = [
  'bit',
  'struct',
  'coroutine',
  'getfenv',
  'setfenv',
  'loadstring',
  'load',
  'gcinfo',
  'collectgarbage',
];

const missing = (table: string, ...names: string[]) =>
  Object.fromEntries(names.map((name) => [name, () => unsupported(`a script that calls ${table}.${name}`)]));

/** The fields to set in each global table. */
export const libraryOf = (script: Script): Readonly<Record<string, Readonly<Record<string, Value>>>> => ({
  _G: { tonumber: toNumber, _VERSION: 'Lua 5.1' },
  string: { format },
  table: {
    getn: (list) =>
      list instanceof Map ? [...list.keys()].filter(Number.isInteger).length : refuse('table expected'),
    ...missing('table', 'maxn', 'foreach', 'foreachi'),
  },
  math: {
    floor: numeric(Math.floor),
    ceil: numeric(Math.ceil),
    exp: numeric(exp),
    log: numeric(log),
    random(...bounds) {
      const [low, high] = (bounds.length === 1 ? [1, ...bounds] : bounds).map((each) =>
        Math.trunc(numberOf(each)),
      );
      return low === undefined ? script.random() : low + Math.floor(script.random() * (high! - low + 1));
    },
    ...missing('math', 'randomseed', 'log10', 'ldexp', 'frexp', 'mod'),
  },
  cjson: { encode: toJson, decode: fromJson, null: null },
  cmsgpack: {
    unpack: (text) => fromMessagePack(textOf(text)),
    ...missing('cmsgpack', 'pack', 'unpack_one', 'unpack_limit'),
  },
  redis: {
    call(...args) {
      const value = call(script, args);
      if (value instanceof Map && value.has('err')) throw new Raised(value);
      return value;
    },
    pcall: (...args) => call(script, args),
    error_reply(text) {
      const message = textOf(text).replace(/^-/, '');
      return tableOf({ err: message.includes(' ') ? message : `ERR ${message}` });
    },
    status_reply: (text) => tableOf({ ok: text }),
    sha1hex: (text) => script.sha1(textOf(text)),
    replicate_commands: () => true,
    log: () => undefined,
    LOG_DEBUG: 0,
    LOG_VERBOSE: 1,
    LOG_NOTICE: 2,
    LOG_WARNING: 3,
    REDIS_VERSION: '7.0.15',
    REDIS_VERSION_NUM: 0x07000f,
    ...missing('redis', 'setresp', 'set_repl', 'acl_check_cmd'),
  },
});

function call(script: Script, args: readonly Value[]): Value {
  const words = args.map((each) => (typeof each === 'number' ? formatDouble(each, 17) : each));
  if (words.length === 0)
    return fromReply(error('ERR Please specify at least one argument for this redis lib call'));
  if (words.every((word) => typeof word === 'string')) return fromReply(script.command(words));
  return fromReply(error('ERR Lua redis lib command arguments must be strings or integers'));
}

function toNumber(value: Value, base?: Value): number | undefined {
  if (base !== undefined && base !== 10) {
    const parsed = Number.parseInt(textOf(value), numberOf(base));
    return Number.isNaN(parsed) ? undefined : parsed;
  }
  if (typeof value !== 'string') return typeof value === 'number' ? value : undefined;
  const text = value.trim();
  if (/^[+-]?inf(inity)?$/i.test(text)) return text[0] === '-' ? -Infinity : Infinity;
  return DECIMAL.test(text) || /^0x[\da-f]+$/i.test(text) ? Number(text) : undefined;
}

const numberOf = (value: Value): number => toNumber(value) ?? refuse('bad argument (number expected)');
const textOf = (value: Value): string =>
  typeof value === 'number'
    ? formatNumber(value)
    : typeof value === 'string'
      ? value
      : refuse('bad argument (string expected)');
const numeric =
  (f: (x: number) => number): Builtin =>
  (value) =>
    f(numberOf(value));

function wholeOf(value: Value): bigint {
  const number = numberOf(value);
  return Math.abs(number) < 2 ** 63 ? BigInt(Math.trunc(number)) : -(1n << 63n);
}

function fixed(value: number, places: number): string {
  if (!Number.isFinite(value)) return formatNumber(value);
  if (value < 0 || Object.is(value, -0)) return `-${fixed(-value, places)}`;
  if (value >= 1e21) return `${BigInt(value)}${(0).toFixed(places).slice(1)}`;
  // C rounds a tie to the even digit.
  const tie = /^(.*[02468])\.?50{29}$/.exec(value.toFixed(places + 30));
  return tie?.[1] ?? value.toFixed(places);
}

const CONVERSIONS: Readonly<Record<string, (value: Value, precision: number | undefined) => string>> = {
  d: (value, digits = 0) => String(wholeOf(value)).replace(/\d+/, (text) => text.padStart(digits, '0')),
  x: (value, digits = 0) => BigInt.asUintN(64, wholeOf(value)).toString(16).padStart(digits, '0'),
  f: (value, places = 6) => fixed(numberOf(value), places),
  g: (value, precision = 6) => formatDouble(numberOf(value), Math.max(1, precision)),
  s: (value, length) => textOf(value).slice(0, length),
};

function format(template: Value, ...args: Value[]): string {
  return textOf(template).replace(
    /%%|%([-0]?)(\d{0,2})(?:\.(\d{0,2}))?(.?)/gs,
    (part, flag, width, precision, letter) => {
      if (part === '%%') return '%';
      const convert =
        CONVERSIONS[letter === 'i' ? 'd' : letter] ?? unsupported(`a script that formats with ${part}`);
      const text = convert(args.shift(), precision === undefined ? undefined : Number(precision));
      if (flag === '-') return text.padEnd(Number(width));
      const sign = text[0] === '-' ? '-' : '';
      const isZeroPadded = flag === '0' && letter !== 's' && /\d|^[a-f]+$/.test(text);
      return isZeroPadded
        ? sign + text.slice(sign.length).padStart(Number(width) - sign.length, '0')
        : text.padStart(Number(width));
    },
  );
}
