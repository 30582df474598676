/** User-facing text does not use the words that the glossary has retired: strings in code, scenarios and documents. */
import { readFileSync } from 'node:fs';
import ts from 'typescript';
import { expect, test } from 'vitest';
import { filesIn, ROOT } from '../support/repository.js';

/** Each retired word, as a pattern, with its replacement. Words that also have a standard meaning are matched in phrases. */
const RETIRED: Readonly<Record<string, string>> = {
  'figures?': 'metric, statistic or value',
  'judg(e|es|ed|ing|ements?)': 'check or evaluate',
  'claims?(?! (an|the|its) epoch)': 'expectation',
  INVALID: 'FAIL',
  '(gives?|gave) first|first to give': 'bottleneck',
  'stor(y|ies)': 'timeline or counterexample',
  'habits?': 'library defaults',
  dice: 'operation seed',
  '(?<!in[ -])doubts?': 'unknown outcome',
  patience: 'queue timeout',
  'mishaps?|troubles?': 'fault or problem',
  '(?<!dead[ -]|Research )letters(?! and digits|, digits)': 'messages',
  'tall(y|ies|ied)': 'counting checker, or counts',
  'sureness|% sure|how sure': 'confidence',
  touched: 'affected',
  'tells?|told': 'report or explain',
  '(some|no|every|any)body': 'the name of the node or client',
};
const PATTERN = new RegExp(`(?<![\\w/.<-])(${Object.keys(RETIRED).join('|')})(?![\\w/-])`, 'gi');

/** They record the past, list former names, or contain CSS. */
const EXEMPT = ['CHANGELOG.md', 'src/host/renames.ts', 'reports/pages/html-style.ts'];

/** The string literals of a source file that are prose: a single word is an identifier. */
function stringsIn(path: string, code: string): readonly string[] {
  const found: string[] = [];
  const visit = (node: ts.Node): void => {
    if (ts.isCallExpression(node) && node.expression.getText() === 'invariant') return;
    if ((ts.isStringLiteralLike(node) || ts.isTemplateLiteralToken(node)) && node.text.includes(' '))
      found.push(node.text);
    ts.forEachChild(node, visit);
  };
  visit(ts.createSourceFile(path, code, ts.ScriptTarget.Latest, true));
  return found;
}

function textsIn(path: string, content: string): readonly string[] {
  if (/^(src|models|reports)\/.*\.ts$/.test(path)) return stringsIn(path, content);
  if (/^scenarios\/.*\.yaml$/.test(path)) return content.match(/#.*|^(name|question):.*/gm) ?? [];
  return content.replace(/^```[\s\S]*?^```|`[^`\n]*`|\]\([^)]*\)/gm, '').split('\n');
}

const isUserFacing = (path: string): boolean =>
  /^((src|models|reports)\/.*\.(ts|md)|(docs|scenarios)\/.*\.(md|yaml)|[A-Z]+\.md)$/.test(path) &&
  !EXEMPT.includes(path);

/** `invalid` is a standard word for malformed input; only the former verdict is retired. */
const retiredIn = (text: string): readonly string[] =>
  (text.match(PATTERN) ?? []).filter((word) => !/^[Ii]nvalid$/.test(word));

const findingsIn = (path: string, content: string): readonly string[] =>
  textsIn(path, content).flatMap((text) =>
    retiredIn(text).map((word) => `${path}: "${word}" in: ${text.trim().slice(0, 120)}`),
  );

test('user-facing text has no retired word', () => {
  const paths = filesIn().filter(isUserFacing);
  expect(paths.length).toBeGreaterThan(500);
  const found = paths.flatMap((path) => findingsIn(path, readFileSync(`${ROOT}/${path}`, 'utf8')));
  expect(found.join('\n'), `use: ${[...new Set(Object.values(RETIRED))].join('; ')}`).toBe('');
});

test.each([
  ['src/a.ts', 'const text = `All figures were judged`;', 2],
  ['src/a.ts', "const key = 'patience'; // a figure", 0],
  ['scenarios/a.yaml', '# The pool gives first.\nduration: 1s', 1],
  ['docs/a.md', 'The verdict is INVALID, and the file is invalid.', 1],
  ['docs/a.md', 'A participant in doubt sends dead letters; `judge` is a former key.', 0],
])('the check reads %s: %s', (path, content, count) => {
  expect(findingsIn(path, content)).toHaveLength(count);
});
