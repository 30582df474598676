/** Parses prices per unit, such as `$0.096/h`, `€0.20/million` or `£5k/month`. */
import { CURRENCIES, type Currency, SECONDS_PER_MONTH } from '../analysis/cost.js';
import { fail, ok } from '../language/expression.js';
import { expandSuffix } from '../language/large-number.js';
import type { Read } from '../language/problem.js';
import { oneOf } from '../language/suggest.js';

export interface Money {
  /** As written. */
  readonly text: string;
  readonly currency: Currency;
  /** The amount for one second, one request or one byte. */
  readonly each: number;
  /** The unit as written, such as `/h`, and its size in seconds, requests or bytes. */
  readonly per: { readonly text: string; readonly size: number };
}

const UNITS: Readonly<Record<'time' | 'requests' | 'bytes', Readonly<Record<string, number>>>> = {
  time: {
    '/h': 3600,
    '/day': 86_400,
    '/month': SECONDS_PER_MONTH,
    '/year': 12 * SECONDS_PER_MONTH,
    '/ms': 0.001,
    '/s': 1,
    '/min': 60,
    '/hour': 3600,
    '/d': 86_400,
  },
  requests: { '/million': 1e6, '/1000': 1000, '/request': 1, '/1k': 1000, '/1M': 1e6, '': 1 },
  bytes: { '/GB': 1e9, '/GiB': 2 ** 30, '/TB': 1e12, '/TiB': 2 ** 40, '/MB': 1e6, '/MiB': 2 ** 20 },
};

const MONEY = /^([^\d.+-]*)((?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d{1,2}|[kM])?)\s*(\/.*)?$/;

/** Returns a parser for prices per unit of this kind. `example` appears in error messages. */
export const moneyPer =
  (kind: keyof typeof UNITS, example: string) =>
  (written: string): Read<Money> => {
    const text = written.trim();
    const wrong = (hint?: string) => fail({ offset: 0 }, `an amount such as ${example}`, text, hint);
    const [, symbol, digits, unit = ''] = MONEY.exec(text) ?? [];
    if (digits === undefined) return wrong();
    const currency = CURRENCIES.find((each) => each === symbol);
    if (currency === undefined) return wrong(`begin the amount with ${oneOf(CURRENCIES)}`);
    const size = UNITS[kind][unit];
    if (size === undefined)
      return wrong(`end the amount with ${oneOf(Object.keys(UNITS[kind]).slice(0, 3))}`);
    const each = Number(expandSuffix(digits)) / size;
    return Number.isFinite(each) ? ok({ text, currency, each, per: { text: unit, size } }) : wrong();
  };
