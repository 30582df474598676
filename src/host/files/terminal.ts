/** Prints to stdout and stderr. Names from users' files reach both, so nothing that is printed can control a terminal. */
import process from 'node:process';

/** Control characters other than tabs and line feeds, and the marks that reorder a line. */
const CONTROLS = /[^\P{Cc}\t\n]|[\u202a-\u202e\u2066-\u2069]/gu;
/** Stands for ESC in Foretell's own colours. It is random, so that no file can contain it. */
export const INTRODUCER = `esc${Math.random()}`;

export const harmless = (text: string): string => text.replaceAll('\r\n', '\n').replace(CONTROLS, '\ufffd');

export function printText(text: string): void {
  process.stdout.write(harmless(text).replaceAll(INTRODUCER, '\u001b'));
}

/** Prints one line of JSON. It escapes the control characters that `JSON.stringify` leaves, so no value changes. */
export function printJson(value: unknown): void {
  const escaped = (character: string) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  process.stdout.write(`${JSON.stringify(value).replace(CONTROLS, escaped)}\n`);
}

export function printError(text: string): void {
  process.stderr.write(harmless(text));
}

/** For commander's `configureOutput`, whose errors quote the arguments. */
export const COMMANDER_OUTPUT = { writeOut: printText, writeErr: printError };
