/** Resolves the scenario of a tool call, given as a file or as text, and lists its problems. */
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import * as z from 'zod';
import type { ValidationResult } from '../../analysis/results/command-results.js';
import { UsageError } from '../../kernel/thrown.js';
import { hashOf } from '../cli/results.js';
import { inPackage } from '../files/version.js';
import { writeFile } from '../files/write/file.js';
import { runCommand } from './child.js';

/** The prefix that distinguishes the ids of the package's examples from the user's files. */
export const EXAMPLE = 'example:';
const VALIDATE_SECONDS = 15;

export const scenarioInput = {
  file: z
    .string()
    .min(1)
    .optional()
    .describe('Path of a scenario file, or the id of an example from search.'),
  scenario: z.string().optional().describe('The YAML text of a scenario, instead of file.'),
};

/**
 * Returns a path that cannot be mistaken for an option. Scenario text is saved to a file, so that the command can be
 * repeated.
 */
export function fileOf(file: string | undefined, scenario: string | undefined): string {
  if (file !== undefined && scenario === undefined) {
    if (file.startsWith(EXAMPLE))
      return join(fileURLToPath(inPackage('scenarios')), file.slice(EXAMPLE.length));
    return file.startsWith('-') ? `./${file}` : file;
  }
  if (file !== undefined || scenario === undefined)
    throw new UsageError('specify either a file or the text of a scenario');
  const path = join('out', 'scenarios', `scenario-${hashOf([scenario])}.yaml`);
  writeFile(path, scenario);
  return path;
}

export async function validate(file: string, signal: AbortSignal): Promise<ValidationResult> {
  const { lines, stderr } = await runCommand(['validate', '--json', file], {
    seconds: VALIDATE_SECONDS,
    signal,
  });
  const line = lines.findLast((each) => each.startsWith('{"file":'));
  if (line === undefined) throw new UsageError(`${file}: validation did not finish\n${stderr}`);
  return JSON.parse(line);
}

export const problemsText = (problems: ValidationResult['problems']): string =>
  problems
    .map(
      ({ file, line, column, expected, received, hint }) =>
        `${file}:${line}:${column}: expected ${expected}; received ${received}${hint === null ? '' : `; hint: ${hint}`}`,
    )
    .join('\n');
