/**
 * Finds the first syntax error in a JSON text. The messages of `JSON.parse` differ between Node versions, so this module
 * parses a rejected text again to produce a stable message.
 */

import { type JSONVisitor, printParseErrorCode, visit } from 'jsonc-parser';
import { DEPTH_MAX } from './problem.js';

export interface JsonFault {
  readonly offset: number;
  readonly expected: string;
}

const VALUE = 'a JSON value';
const NAME = 'a name in double quotes';
const IN_A_STRING = ['UnexpectedEndOfString', 'InvalidUnicode', 'InvalidEscapeCharacter', 'InvalidCharacter'];

/** The first syntax error in a text that should be one JSON value; `undefined` if it is valid. */
export function findJsonFault(text: string): JsonFault | undefined {
  const closers: string[] = [];
  // The parser's error codes do not name the expected token, so this code tracks the grammar itself.
  let expected = VALUE;
  let fault: JsonFault | undefined;
  const stop = (offset: number, what: string): never => {
    fault = { offset, expected: what };
    throw new SyntaxError(what);
  };
  const afterValue = () => {
    expected = closers.length === 0 ? 'nothing more' : `a comma or ${closers.at(-1)}`;
  };
  const open = (closer: string, first: string) => (offset: number) => {
    if (closers.push(closer) > DEPTH_MAX) stop(offset, `at most ${DEPTH_MAX} levels of nesting`);
    expected = first;
  };
  const close = (offset: number) => {
    if (text[offset] !== closers.pop()) stop(offset, expected);
    afterValue();
  };
  const visitor: JSONVisitor = {
    onObjectBegin: open('}', NAME),
    onArrayBegin: open(']', VALUE),
    onObjectEnd: close,
    onArrayEnd: close,
    onLiteralValue: afterValue,
    onObjectProperty() {
      expected = 'a colon';
    },
    onSeparator(sign) {
      expected = sign === ',' && closers.at(-1) === '}' ? NAME : VALUE;
    },
    onError(code, offset) {
      const inString = expected === VALUE && IN_A_STRING.includes(printParseErrorCode(code));
      stop(offset, inString ? 'a valid string with a closing quote on the same line' : expected);
    },
  };
  try {
    visit(text, visitor, { disallowComments: true });
  } catch (error) {
    if (fault === undefined) throw error;
  }
  return fault;
}
