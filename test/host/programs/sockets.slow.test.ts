/** `node:net` and `node:http` emit the events of real Node. `CAMPAIGN=1` compares many more random programs. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { CODE, comparison } from './comparison.js';

const SEEDS = process.env.CAMPAIGN ? 1000 : 25;
const { differences, write, folder } = comparison();

function randomSuite(args: string): string {
  const source = JSON.stringify(join(CODE, 'random-sockets.mjs'));
  write({ 'random.mjs': `import { randomSuite } from ${source}; export const read = randomSuite(${args});` });
  return join(folder, 'random');
}

test('timeouts, back-pressure and unusual requests have the effects that they have in Node', () => {
  expect(differences('sockets').join('\n')).toBe('');
});

test(`${SEEDS} random programs for each module emit the events of Node`, { timeout: 600_000 }, () => {
  expect(differences(randomSuite(String(SEEDS))).join('\n')).toBe('');
});

test('the comparison notices objects that lose their event `finish` in the simulator', () => {
  const lose = `(trace) => {
    const note = trace.note.bind(trace);
    if (process.cwd() === '/app') trace.note = (name, text) => text === 'finish' || note(name, text);
  }`;
  expect(differences(randomSuite(`3, ${lose}`)).join()).toMatch(
    /netProgram.*httpProgram|httpProgram.*netProgram/,
  );
});
