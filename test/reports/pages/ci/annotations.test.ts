/** Annotations: one line each, escaped as GitHub's toolkit reads them, never more than GitHub shows. */
import { expect, test } from 'vitest';
import { annotationsOf } from '../../../../reports/pages/ci/annotations.js';
import { suiteOfHunt } from '../../../../reports/pages/ci/hunt-suite.js';
import { cleanHunt, failingHunt } from '../fixture-hunts.js';
import { EVIL, poisoned, suites } from './suites.js';

/** Parses a line as the GitHub runner does (actions/runner, ActionCommand). */
function read(line: string) {
  const match = /^::(\w+) (.*?)::(.*)$/s.exec(line);
  if (match === null) throw new Error(`not a command: ${line}`);
  const [, kind = '', properties = '', message = ''] = match;
  const plain = (text: string) => text.replace(/%0D/g, '\r').replace(/%0A/g, '\n').replace(/%25/g, '%');
  const pairs = properties.split(',').map((pair): [string, string] => {
    const at = pair.indexOf('=');
    return [
      pair.slice(0, at),
      plain(
        pair
          .slice(at + 1)
          .replace(/%3A/g, ':')
          .replace(/%2C/g, ','),
      ),
    ];
  });
  return { kind, ...Object.fromEntries(pairs), message: plain(message) } as Readonly<Record<string, string>>;
}

const linesOf = (text: string) => text.split('\n').filter((line) => line !== '');

test('the annotations of a failing hunt match the golden file', async () => {
  await expect(annotationsOf([suites['failing hunt']!()])).toMatchFileSnapshot(
    '../../../golden/hunt-annotations.txt',
  );
});

test('failed or inconclusive checks are errors with file and line, and unreached conditions are warnings', () => {
  const source = 'expect:\n  - linearizable(app)\n';
  const all = linesOf(annotationsOf([suiteOfHunt(failingHunt(), source)])).map(read);
  expect(all.map(({ kind, title, file, line }) => [kind, title, file, line])).toEqual([
    ['error', 'invariant(db): leader-completeness', 'scenarios/consensus/raft-hunt.yaml', undefined],
    ['error', 'linearizable(app)', 'scenarios/consensus/raft-hunt.yaml', '2'],
    ['error', 'every run has a verdict', 'scenarios/consensus/raft-hunt.yaml', undefined],
    ['error', 'a past failure has recurred', 'scenarios/regressions/lost-vote.yaml', undefined],
    ['error', 'db: a torn entry is found after a crash', 'scenarios/consensus/raft-hunt.yaml', undefined],
    ['warning', 'Raft, whatever goes wrong', 'scenarios/consensus/raft-hunt.yaml', undefined],
    ['warning', 'Raft, whatever goes wrong', 'scenarios/consensus/raft-hunt.yaml', undefined],
  ]);
  expect(all[0]!.message).toMatch(/\nReplay: foretell replay .*minimal\.yaml$/);
});

test('a clean result has no annotations', () => {
  expect(annotationsOf([suiteOfHunt(cleanHunt({ conditions: [], faults: [] }))])).toBe('');
});

test('texts survive escaping, on one line each', () => {
  const suite = poisoned(suites['failing hunt']!());
  const lines = linesOf(annotationsOf([suite]));
  expect(lines).toHaveLength(7);
  const clean = EVIL.replace('\u0000\u001b', '\ufffd\ufffd').replace('\ud800', '\ufffd');
  for (const line of lines) {
    // biome-ignore lint/suspicious/noControlCharactersInRegex: the test checks that these characters are absent
    expect(line).not.toMatch(/[\u0000-\u0008\u000a-\u001f]/);
    const { file, title, message } = read(line);
    for (const text of [file, title, message]) expect(text!.startsWith(clean)).toBe(true);
  }
});

test('control: a text that is not escaped would end the title early', () => {
  expect(read('::error file=a,title=b::c::d')).toMatchObject({ title: 'b', message: 'c::d' });
});

test('with more than ten of a kind, the last annotation summarises the rest', () => {
  const lines = linesOf(annotationsOf([suites['crowded hunt']!()])).map(read);
  const errors = lines.filter(({ kind }) => kind === 'error');
  expect(errors).toHaveLength(10);
  expect(errors[9]!.title).toMatch(/^and \d+ more$/);
  expect(errors[9]!.message).toContain('invariant(db): rule 14 of many');
});
