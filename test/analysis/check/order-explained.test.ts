/** Explanations for histories that violate sequential or causal consistency, and termination of the search. */
import { describe, expect, test } from 'vitest';
import { checkCausal } from '../../../src/analysis/check/causal.js';
import { checkSequential } from '../../../src/analysis/check/sequential.js';
import { history } from './sessions/history.js';

const causal = (object: string, ...lines: readonly string[]) => checkCausal(history(...lines), { object });
const sequential = (object: string, ...lines: readonly string[]) =>
  checkSequential(history(...lines), { object });

describe('causal', () => {
  test('an effect that is visible without its cause is explained', () => {
    const { failure } = causal('register', 'A w x 1', 'A w x 2', 'A w y 3', 'B r y 3', 'B r x 1');
    expect(failure?.explanation).toBe(
      '"read 1" of process B (event 8) on key "x", completed at event 9, returned 1, although the newer value 2 ' +
        'is in its causal past. "write 1" of process A (event 0) on key "x" came before "write 2" of process A (event 2) on ' +
        'key "x"; "write 2" of process A (event 2) on key "x" came before "write 3" of process A (event 4) on key "y"; ' +
        '"read 3" of process B (event 6) on key "y" saw 3; "read 3" of process B (event 6) on key "y" came before ' +
        '"read 1" of process B (event 8) on key "x".',
    );
    expect(failure?.window.map(({ id }) => id)).toEqual([0, 1, 2, 3, 4]);
  });

  test.each<[string, string, readonly string[], RegExp]>([
    ['a value that was never written', 'register', ['A r x 7'], /returned a value that was never written/],
    ['a causal cycle', 'register', ['A r x 1', 'A w y 2', 'B r y 2', 'B w x 1'], /causal cycle/],
    [
      'a read that misses its own session’s write',
      'register',
      ['A w x 1', 'A r x -'],
      /returned the initial value, although the newer value 1/,
    ],
    [
      'a list that lacks a causally earlier element',
      'list-append',
      ['A a x 1', 'A a y 2', 'B r y [2]', 'B r x []'],
      /lacks 1/,
    ],
    ['a list out of order', 'list-append', ['A a x 1', 'A a x 2', 'B r x [2,1]'], /returned 2 before 1/],
    ['a list with one element twice', 'list-append', ['A a x 1', 'B r x [1,1]'], /returned 1 twice/],
  ])('%s is explained', (_, object, lines, pattern) => {
    expect(causal(object, ...lines).failure?.explanation).toMatch(pattern);
  });

  test('concurrent writes may be seen in any order', () => {
    const lines = ['A w x 1', 'B w x 2', 'C r x 1', 'C r x 2', 'D r x 2', 'D r x 1'];
    expect(causal('register', ...lines)).toEqual({ verdict: 'pass', checked: 4 });
    expect(sequential('register', ...lines).failure?.explanation).toMatch(/must be before/);
  });

  test('a process with two concurrent operations is not a session', () => {
    const [one, two] = history('A w x 1', 'A w x 2');
    const overlapping = [{ ...one!, end: 9 }, two!];
    expect(checkCausal(overlapping, { object: 'register' }).verdict).toBe('inconclusive');
    expect(checkSequential(overlapping, { object: 'register' }).verdict).toBe('inconclusive');
  });
});

describe('sequential', () => {
  test('if no order exists, the longest legal prefix is reported', () => {
    // Neither session saw the other's write. The values are written twice, so only a search can decide.
    const lines = ['A w x 1', 'C w x 1', 'A r y -', 'B w y 1', 'C w y 1', 'B r x -'];
    expect(sequential('register', ...lines).failure?.explanation).toMatch(
      /^No total order .* \d of 6 operations.* would overwrite null/,
    );
  });

  test('fails if each key has a legal order but both keys together have none', () => {
    const lines = ['A w x 1', 'A r y -', 'B w y 2', 'B r x -'];
    expect(sequential('register', ...lines).verdict).toBe('fail');
    expect(sequential('register', ...lines.slice(0, 3)).verdict).toBe('pass');
  });

  test('real time is ignored', () => {
    expect(sequential('register', 'A w x 1', 'B r x -').verdict).toBe('pass');
    expect(sequential('stack', 'B r x -').verdict).toBe('inconclusive');
  });

  test('an exhausted budget gives an inconclusive verdict, which reports the progress made', () => {
    const lines = Array.from({ length: 40 }, (_, i) => `${'ABCDEFGH'[i % 8]} c x ${i % 3} ${(i * 7) % 3}`);
    const result = checkSequential(history('Z w x 0', ...lines, 'Y r x 9'), {
      object: 'cas-register',
      stepsMax: 300,
    });
    // A read of a value that was never written is found immediately. Without that read, a search is needed.
    expect(result.verdict).toBe('fail');
    const searched = checkSequential(history('Z w x 0', ...lines), { object: 'cas-register', stepsMax: 30 });
    expect(searched).toMatchObject({
      verdict: 'inconclusive',
      reason: expect.stringMatching(/budget of 30 steps.* \d+ of 41 operations/),
    });
  });
});
