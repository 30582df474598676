/** Parses the options of a theory, and reports all errors together. */

import { Command } from 'commander';
import { quantileNamed } from '../../../kernel/text.js';
import { parseQuantity } from '../../../language/quantity.js';
import { readValue } from '../../../language/read-value.js';
import { isRequired, type Setting } from '../../../language/setting.js';
import { COMMANDER_OUTPUT } from '../../files/terminal.js';
import { UsageError } from '../exit.js';
import type { Found } from './catalogue.js';

export interface TheoryInput {
  readonly values: Readonly<Record<string, unknown>>;
  readonly quantiles: readonly number[];
  readonly json: boolean;
}

const QUANTILES = '50%,90%,95%,99%,99.9%';
const QUANTILES_MAX = 100;

export function readOptions(theoryName: string, found: Found, args: readonly string[]): TheoryInput {
  const given = parse(theoryName, found, args);
  const problems: string[] = [];
  const attempt = <T>(option: string, read: () => T): T | undefined => {
    try {
      return read();
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      problems.push(`${option} ${error.message}`);
      return undefined;
    }
  };
  const values = Object.fromEntries(
    Object.entries(found.definition.arguments).map(([name, argument]) => {
      const option = optionOf(name);
      const texts = textsOf(given[name]);
      const named = found.given.get(name);
      if (named !== undefined && texts.some((text) => text !== named))
        problems.push(`${theoryName} implies ${named}, but ${option} is ${texts.join(', ')}`);
      const all = named === undefined ? texts : [named];
      if (isRequired(argument) && all.length === 0) {
        problems.push(`${option} <${placeholderOf(argument)}> is missing: ${argument.doc}`);
        return [name, undefined];
      }
      return [name, attempt(option, () => readOption(all, argument))];
    }),
  );
  const quantiles = attempt('--quantiles', () => readQuantiles(String(given.quantiles)));
  if (problems.length > 0) {
    const example = `for example: foretell theory ${found.definition.example}`;
    throw new UsageError([...problems, example].join('\nforetell: '));
  }
  return { values, quantiles: quantiles ?? [], json: given.json === true };
}

/**
 * Parses an option. The last value is used, unless the option is repeatable. A thrown `UsageError` does not name the
 * option.
 */
function readOption(texts: readonly string[], argument: Setting): unknown {
  if (texts.length === 0) return undefined;
  const one = (text: string) => {
    const read = readValue(text.trim(), argument);
    if (read.ok) return read.value;
    const { expected, received, hint } = read.problem;
    throw new UsageError(`takes ${expected}, not "${received}"${hint === undefined ? '' : `; ${hint}`}`);
  };
  return argument.repeats ? texts.map(one) : one(texts.at(-1)!);
}

const PLACEHOLDERS: Readonly<Record<string, string>> = { count: 'n', number: 'x', ratio: 'share' };

/** The placeholder for the value in the help: `rate`, `n`, `fixed|geometric`. */
export const placeholderOf = ({ kind, placeholder, options }: Setting): string =>
  placeholder ?? options?.join('|') ?? PLACEHOLDERS[String(kind)] ?? String(kind);

/** The option for an argument: `--queue-limit` for `queueLimit`. */
export const optionOf = (name: string): string =>
  `--${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;

function parse(theoryName: string, { definition }: Found, args: readonly string[]): Record<string, unknown> {
  const command = new Command(`foretell theory ${theoryName}`)
    .description(definition.about)
    .configureHelp({ helpWidth: 80 })
    .addHelpText('after', `\nExample:\n  foretell theory ${definition.example}`)
    .configureOutput(COMMANDER_OUTPUT)
    .exitOverride();
  for (const [name, argument] of Object.entries(definition.arguments)) declare(command, name, argument);
  command
    .option('--quantiles <list>', 'percentiles to print, if the theory provides them', QUANTILES)
    .option('--json', 'print one JSON object');
  command.parse(args, { from: 'user' });
  return command.opts();
}

function declare(command: Command, name: string, argument: Setting): void {
  const flags = `${optionOf(name)} <${placeholderOf(argument)}>`;
  const about = `${argument.doc}${isRequired(argument) ? '' : ' (optional)'}${argument.repeats ? ' (repeatable)' : ''}`;
  command.option(flags, about, (text: string, before: string[] | undefined) => [...(before ?? []), text]);
}

const textsOf = (value: unknown): readonly string[] => (Array.isArray(value) ? value.map(String) : []);

/** Parses percentiles such as `99%, p99.9, 0.5`; sorted, without duplicates. */
function readQuantiles(text: string): readonly number[] {
  const quantiles = text.split(',').map((each) => {
    const written = each.trim();
    const read = parseQuantity('ratio', String(quantileNamed(written) ?? written));
    if (read.ok && read.value > 0 && read.value < 1) return read.value;
    throw new UsageError(`takes percentiles between 0% and 100% such as ${QUANTILES}, not "${written}"`);
  });
  const ascending = [...new Set(quantiles)].toSorted((a, b) => a - b);
  if (ascending.length <= QUANTILES_MAX) return ascending;
  throw new UsageError(`takes at most ${QUANTILES_MAX} percentiles`);
}
