/**
 * Allows unquoted expressions inside YAML's braces: `{ timeout: uniform(150ms, 300ms), beat: 50ms }`.
 *
 * YAML would split `uniform(150ms, 300ms)` at the comma. Before YAML parses the text, special characters inside the
 * parentheses of calls are therefore replaced by placeholders. They are restored in all values afterwards. Each
 * placeholder is one character long, so the positions in error messages stay exact.
 *
 * The comma of a quantity such as `1,200/s` is replaced too, and so are the braces of a variable such as `${rate}`.
 *
 * Other YAML tools need such values quoted; `print.ts` does that.
 */
import { LOOSE_QUANTITY } from './loose-quantity.js';

const MEANINGFUL = [',', ':', '[', ']', '{', '}'];
const STAND_INS = ['\uE000', '\uE001', '\uE002', '\uE003', '\uE004', '\uE005'];
const WORDS = new RegExp(String.raw`\$\{[\w:./%-]+\}|${LOOSE_QUANTITY}`, 'g');

export interface Guarded {
  readonly text: string;
  /** Restores the original characters in a part of the text. */
  restore(part: string): string;
}

export function guardExpressions(text: string): Guarded {
  const plain: Guarded = { text, restore: (part) => part };
  if (STAND_INS.some((character) => text.includes(character))) return plain;
  const calls = callsIn(text);
  let guarded = '';
  let done = 0;
  for (const [from, to] of calls) {
    guarded += text.slice(done, from) + replaceAll(text.slice(from, to), MEANINGFUL, STAND_INS);
    done = to;
  }
  guarded = (guarded + text.slice(done)).replace(WORDS, (each) => replaceAll(each, MEANINGFUL, STAND_INS));
  if (guarded === text) return plain;
  return { text: guarded, restore: (part) => replaceAll(part, STAND_INS, MEANINGFUL) };
}

/** Maximum length of a call that spans several lines. */
const LONGEST_WRAPPED = 300;
const PLAIN_ARGUMENTS = /^(?:[\w\s.,%/=()µ+-]|\$\{[\w-]+\})*$/;

/**
 * Returns the ranges of the outermost `(…)` that follow a word. Calls inside quotes are included, because YAML ignores
 * quotes in the middle of a value such as `wait 'uniform(1ms, 2ms)'`.
 */
function callsIn(text: string): readonly (readonly [from: number, to: number])[] {
  let open: number[] = [];
  const found: [number, number][] = [];
  let lineStart = 0;
  for (let at = 0; at < text.length; at++) {
    const character = text[at] ?? '';
    if (character === '"' || character === "'") {
      const end = endOfQuoted(text, at);
      const inside = end > at ? callsIn(text.slice(at + 1, end)) : [];
      if (open.length === 0) for (const [from, to] of inside) found.push([at + 1 + from, at + 1 + to]);
      at = end;
    } else if (character === '(') open.push(at);
    else if (character === '\n') {
      open = isWrappedCall(text, open[0], at) ? open : [];
      lineStart = at + 1;
    } else if (character === ')') {
      const from = open.pop();
      if (from === undefined || !/[\w-] ?$/.test(text.slice(Math.max(0, from - 2), from))) continue;
      while (found.length > 0 && (found[found.length - 1]?.[0] ?? 0) > from) found.pop();
      if (from >= lineStart || isWrappedCall(text, from, at)) found.push([from, at]);
    }
  }
  return found;
}

function isWrappedCall(text: string, from: number | undefined, end: number): boolean {
  if (from === undefined || end - from > LONGEST_WRAPPED) return false;
  return PLAIN_ARGUMENTS.test(text.slice(from, end));
}

/** Returns the end of the quoted text that begins at `at` and ends on the same line, or `at` if no quote begins there. */
function endOfQuoted(text: string, at: number): number {
  const quote = text[at];
  if (at > 0 && !/[\s,:[{(=]/.test(text[at - 1] ?? '')) return at;
  for (let end = at + 1; end < text.length && text[end] !== '\n'; end++) {
    if (text[end] === '\\' && quote === '"') end += 1;
    else if (text[end] === quote) return end;
  }
  return at;
}

function replaceAll(text: string, from: readonly string[], to: readonly string[]): string {
  let result = '';
  for (const character of text) {
    const index = from.indexOf(character);
    result += index < 0 ? character : (to[index] ?? character);
  }
  return result;
}
