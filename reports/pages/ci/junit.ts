/**
 * Formats results as JUnit XML, compatible with Jenkins (xunit plugin, junit-10.xsd) and Maven Surefire.
 *
 * Each scenario is a test suite, and each check a test case. FAIL becomes a `failure`, and INCONCLUSIVE an `error`.
 * The checks of a scenario share its runs, so each gets an equal part of its time. Tools that add them up then show the whole.
 */
import type { Verdict } from '../../../src/analysis/verdict.js';
import { sumOf } from '../../../src/kernel/collect.js';
import { escapeHtml } from '../escape-html.js';
import { type Check, type Suite, verdictOf } from './suite.js';

export function junitOf(suites: readonly Suite[]): string {
  const all = suites.flatMap(({ checks }) => checks);
  return [
    '<?xml version="1.0" encoding="UTF-8"?>',
    `<testsuites${attributes({ name: 'foretell', ...counts(all), time: timeOf(sumOf(suites, ({ elapsed_s = 0 }) => elapsed_s)) })}>`,
    ...suites.flatMap(suiteLines),
    '</testsuites>',
    '',
  ].join('\n');
}

function suiteLines(suite: Suite): readonly string[] {
  const { checks, title, properties, warnings, elapsed_s = 0 } = suite;
  return [
    ` <testsuite${attributes({ name: title, ...counts(checks), skipped: '0', time: timeOf(elapsed_s) })}>`,
    '  <properties>',
    ...[['file', suite.file] as const, ...properties].map(
      ([name, value]) => `   <property${attributes({ name, value })}/>`,
    ),
    ...warnings.map((value) => `   <property${attributes({ name: 'warning', value })}/>`),
    '  </properties>',
    ...checks.flatMap((check) => caseLines(suite, check)),
    ' </testsuite>',
  ];
}

function caseLines({ file, checks, elapsed_s = 0 }: Suite, { name, problems }: Check): readonly string[] {
  const head = `  <testcase${attributes({ name, classname: classOf(file), time: timeOf(elapsed_s / checks.length) })}`;
  if (problems.length === 0) return [`${head}/>`];
  // Report only the worst result of each case, because JUnit tools count cases and not problems.
  const verdict = verdictOf({ name, problems });
  const element = verdict === 'fail' ? 'failure' : 'error';
  const shown = problems.filter((problem) => problem.verdict === verdict);
  const [first] = shown;
  const texts = shown.map(({ title, timeline, replay }) =>
    [
      ...(shown.length > 1 ? [title] : []),
      ...timeline,
      ...(replay === undefined ? [] : [`Replay: ${replay}`]),
    ].join('\n'),
  );
  const more = shown.length > 1 ? ` (and ${shown.length - 1} more)` : '';
  const message = `${first!.message}${more}`;
  return [
    `${head}>`,
    `   <${element}${attributes({ message, type: first!.title })}>${escapeText(texts.join('\n\n'))}</${element}>`,
    '  </testcase>',
  ];
}

/** Both schemas allow three decimals at most. */
const timeOf = (seconds: number): string => String(Number(seconds.toFixed(3)));

/** Converts a file path to a class name. Slashes become dots, so that JUnit tools show folders as packages. */
const classOf = (file: string): string =>
  file
    .replace(/\.ya?ml$/, '')
    .replace(/^(\.\.?\/)+/, '')
    .replace(/[/\\]/g, '.');

function counts(checks: readonly Check[]): Readonly<Record<'tests' | 'failures' | 'errors', string>> {
  const of = (verdict: Verdict) => String(checks.filter((check) => verdictOf(check) === verdict).length);
  return { tests: String(checks.length), failures: of('fail'), errors: of('inconclusive') };
}

const attributes = (values: Readonly<Record<string, string>>): string =>
  Object.entries(values)
    .map(([name, value]) => ` ${name}="${escapeAttribute(value)}"`)
    .join('');

/** Escapes carriage returns, which XML parsers convert to line feeds. */
const escapeText = (text: string): string => escapeHtml(text).replace(/\r/g, '&#13;');

/** Escapes line ends and tabs, which XML parsers convert to spaces. */
const escapeAttribute = (text: string): string =>
  escapeHtml(text).replace(/[\t\n\r]/g, (space) => `&#${space.charCodeAt(0)};`);
