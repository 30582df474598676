/** The runner of long tests takes turns, keeps its budget, and continues where it stopped. */
import { appendFileSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { type Case, hasTopic, logOf, queueOf, runCases } from './runner.mjs';

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'foretell-soak-'));
  return () => rmSync(folder, { recursive: true });
});

const caseOf = (id: string, script = 'sleep 0.01'): Case => ({ id, command: ['sh', '-c', script] });
const orderOf = (cases: readonly Case[]) => queueOf(cases, folder).map(({ id }) => id);

async function run(cases: readonly Case[], more: Partial<Parameters<typeof runCases>[1]> = {}) {
  const options = { folder, budgetMs: Infinity, jobs: 1, revision: 'r', ...more };
  return (await runCases(queueOf(cases, folder), options)).map(({ id, outcome }) => `${id} ${outcome}`);
}

test('a failure is recorded with its output, and the other cases still run', async () => {
  expect(await run([caseOf('a', 'echo wrong >&2; exit 3'), caseOf('b')])).toEqual(['a failed', 'b passed']);
  expect(readFileSync(logOf(folder, 'a'), 'utf8')).toBe('wrong\n');
});

test('after an interrupt, the cases that have waited longest come first', async () => {
  const cases = ['a', 'b', 'c'].map((id) => caseOf(id));
  const interrupt = new AbortController();
  expect(await run(cases, { signal: interrupt.signal, onEnd: () => interrupt.abort() })).toEqual([
    'a passed',
  ]);
  expect(await run(cases)).toEqual(['b passed', 'c passed', 'a passed']);
  expect(orderOf([...cases, caseOf('new')])).toEqual(['new', 'b', 'c', 'a']);
});

test('the budget stops a long case, which keeps its place and does not block the others', async () => {
  const cases = [caseOf('long', 'sleep 600'), caseOf('short')];
  expect((await run(cases, { budgetMs: 200 }))[0]).toBe('long stopped');
  expect(await run(cases, { budgetMs: 200 })).toEqual([expect.stringMatching(/^short /)]);
  expect(orderOf(cases)).toEqual(['long', 'short']);
});

test('concurrent jobs run each case once', async () => {
  const cases = ['a', 'b', 'c'].map((id) => caseOf(id));
  expect((await run(cases, { jobs: 2 })).sort()).toEqual(['a passed', 'b passed', 'c passed']);
});

test('a half-written line of the journal loses no other result', async () => {
  const cases = ['a', 'b', 'c'].map((id) => caseOf(id));
  await run(cases.slice(0, 1));
  appendFileSync(join(folder, 'journal.jsonl'), '\n{"id":"c","outc');
  await run(cases.slice(1, 2));
  expect(orderOf(cases)).toEqual(['c', 'a', 'b']);
});

test('a topic matches whole parts of an id', () => {
  const topics = ['slow', 'caching', 'models/caching', 'cach', 'slow/caching'];
  expect(topics.filter((topic) => hasTopic({ id: 'slow/models/caching' }, topic))).toEqual(
    topics.slice(0, 3),
  );
});
