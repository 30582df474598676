/** Mutations of a text that ignore its syntax. */
import type { Dice } from './mutant.js';

const NUMBER = /(?<![\w.])\d+(\.\d+)?/g;
const NUMBERS = [
  '0',
  '0',
  '0',
  '1',
  '1',
  '2',
  '3',
  '7',
  '100',
  '-1',
  '0.5',
  '0.001',
  '0.000000001',
  '1e-300',
  '1000',
  '100000',
  '1000000',
  '100000000',
  '4294967296',
  '9007199254740991',
  '1000000000000000000000',
  '1e308',
  '1e999',
];
const PIECES = [
  ...'()[]{},:"\'#|\\%-\t\n\r\0é😀',
  '&a ',
  '*a',
  '!x ',
  '#{',
  '#_',
  '---\n',
  'nil',
  'NaN',
  '\ufeff',
];

/** An extreme value, or a multiple of the original. */
export const otherNumber = (number: string, dice: Dice): string =>
  dice.chance(0.3) ? String(Number(number) * dice.pick([0.01, 0.1, 0.5, 2, 10, 100])) : dice.pick(NUMBERS);

/** Replaces one match of a global pattern, if there is any. */
export function replaceOne(text: string, pattern: RegExp, dice: Dice, by: (match: string) => string): string {
  const match = dice.pick([...text.matchAll(pattern)]);
  if (match === undefined) return text;
  return text.slice(0, match.index) + by(match[0]) + text.slice(match.index + match[0].length);
}

export const withOtherNumber = (text: string, dice: Dice): string =>
  replaceOne(text, NUMBER, dice, (number) => otherNumber(number, dice));

const ofLines =
  (change: (lines: string[], at: number, dice: Dice) => unknown) => (text: string, dice: Dice) => {
    const lines = text.split('\n');
    change(lines, dice.below(lines.length), dice);
    return lines.join('\n');
  };

const CHANGES: Readonly<Record<string, (text: string, dice: Dice) => string>> = {
  'delete lines': ofLines((lines, at, dice) => lines.splice(at, dice.pick([1, 1, 2, 10]))),
  'duplicate a line': ofLines((lines, at, dice) => lines.splice(at, 0, dice.pick(lines))),
  'swap lines': ofLines((lines, at, dice) => {
    const other = dice.below(lines.length);
    [lines[at], lines[other]] = [lines[other]!, lines[at]!];
  }),
  indent: ofLines((lines, at, dice) => {
    lines[at] = dice.pick(['', ' ', '  ', '      ', '\t']) + lines[at]!.trimStart();
  }),
  truncate: (text, dice) => text.slice(0, dice.below(text.length)),
  'replace characters': (text, dice) => {
    const at = dice.below(text.length);
    return (
      text.slice(0, at) + dice.pick(PIECES).repeat(dice.pick([0, 1, 1, 50])) + text.slice(at + dice.below(8))
    );
  },
  'replace a number': withOtherNumber,
  'replace a word': (text, dice) =>
    replaceOne(text, /[a-z][\w-]*/gi, dice, () =>
      dice.pick(['constructor', ...(text.match(/[\w-]+/g) ?? [])]),
    ),
};

/** Makes one to three changes, and appends their names to `log`. */
export function mutateText(original: string, dice: Dice, log: string[]): string {
  let text = original;
  for (let left = 1 + dice.below(3); left > 0; left--) {
    const [name, change] = dice.pick(Object.entries(CHANGES));
    log.push(name);
    text = change(text, dice);
  }
  return text;
}
