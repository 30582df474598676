/** Runs `foretell check` on the labelled histories of a Git checkout, and compares the outcome with the accuracy page. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { foretellIn } from '../../support/foretell.js';

export interface Labelled {
  /** The path in the checkout. */
  readonly file: string;
  /** The file to check in its place, if `foretell check` does not read its format. */
  readonly converted?: string;
  readonly options: readonly string[];
  /** The label that the other project gives to the history. */
  readonly isValid: boolean;
}

const PAGE = new URL('../../../docs/explanation/accuracy.md', import.meta.url);

/** Knossos and elle-cli both have this history. It was missing from the copies on which the page's results were measured. */
const UNMEASURED = 'mutex/bad/hazelcast.edn';

const OUTCOMES = ['agree', 'disagree', 'inconclusive', 'rejected'] as const;

/** Prints the counts and every history without agreement. The accuracy page must have the same paragraph. */
export function expectDocumentedVerdicts(
  project: string,
  folder: string,
  histories: readonly Labelled[],
): void {
  const commit = execFileSync('git', ['rev-parse', 'HEAD'], { cwd: folder, encoding: 'utf8' }).slice(0, 10);
  const results = histories
    .filter(({ file }) => !file.endsWith(UNMEASURED))
    .map((history) => ({ ...history, outcome: outcomeOf(history, folder) }));
  const invalid = results.filter(({ isValid }) => !isValid).length;
  const counts = OUTCOMES.map(
    (name) => `${results.filter(({ outcome }) => outcome === name).length} ${name}`,
  );
  const report = [
    `${project} at ${commit}: ${results.length} histories, of which ${invalid} are labelled invalid`,
    counts.join(', '),
    ...results
      .filter(({ outcome }) => outcome !== 'agree')
      .map(({ outcome, file, isValid }) => `${outcome}: ${file} (labelled ${isValid ? 'valid' : 'invalid'})`),
  ].join('\n  ');
  console.log(`${report}\n`);
  const documented = new RegExp(`^${project} at .*(\n  .*)*`, 'm').exec(readFileSync(PAGE, 'utf8'))?.[0];
  expect(report, 'the commit or the verdicts differ from those on the accuracy page').toBe(documented);
}

function outcomeOf(
  { file, converted, options, isValid }: Labelled,
  folder: string,
): (typeof OUTCOMES)[number] {
  const { stdout, stderr } = foretellIn(folder)('check', converted ?? file, ...options, '--json');
  if (stdout === '') {
    console.error(stderr);
    return 'rejected';
  }
  const { verdict } = JSON.parse(stdout);
  if (verdict === 'inconclusive') return verdict;
  return verdict === (isValid ? 'pass' : 'fail') ? 'agree' : 'disagree';
}
