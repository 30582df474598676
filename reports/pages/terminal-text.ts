/** Wraps and colours text for a terminal. */
import type { Verdict } from '../../src/analysis/verdict.js';

export { short as clip, wrap } from '../charts/text.js';

export interface Paint {
  readonly bold: (text: string) => string;
  readonly dim: (text: string) => string;
  readonly red: (text: string) => string;
  readonly green: (text: string) => string;
  readonly yellow: (text: string) => string;
}

const ESCAPE = String.fromCharCode(27);

/** Adds colours as ANSI escapes (ECMA-48 SGR), or leaves text unchanged. */
export function painter(color: boolean, introducer = ESCAPE): Paint {
  const style = (code: number) => (text: string) =>
    color ? `${introducer}[${code}m${text}${introducer}[0m` : text;
  return { bold: style(1), dim: style(2), red: style(31), green: style(32), yellow: style(33) };
}

/** The colour of a verdict. */
export const toneOf = (verdict: Verdict | undefined, paint: Paint): ((text: string) => string) =>
  verdict === undefined
    ? (text) => text
    : { pass: paint.green, fail: paint.red, inconclusive: paint.yellow }[verdict];

/** Formats a verdict in capitals, so that it stands out even without colour. */
export const verdictLabel = (verdict: Verdict): string => verdict.toUpperCase();
