/** The session guarantees on minimal histories: satisfied, violated and undecidable cases. */
import { describe, expect, test } from 'vitest';
import {
  checkSessionGuarantee,
  type SessionOptions,
} from '../../../src/analysis/check/session-guarantees.js';
import { GUARANTEE_NAMES, type GuaranteeName } from '../../../src/analysis/history/guarantee-names.js';
import type { Json, Operation } from '../../../src/analysis/history/history.js';
import { history } from './sessions/history.js';

const [RYW, MR, MW, WFR] = GUARANTEE_NAMES;

/** Each session uses one server, unless a line names the node that responded. */
const server = ({ node, process }: Operation) => node ?? `the server of ${process}`;

function verdicts(lines: readonly string[], options: Partial<SessionOptions> = {}) {
  const object = lines.some((line) => line.split(' ')[1] === 'a') ? 'list-append' : 'cas-register';
  return GUARANTEE_NAMES.filter(
    (guarantee) =>
      checkSessionGuarantee(history(...lines), guarantee, { object, server, ...options }).verdict === 'fail',
  );
}

function failureOf(guarantee: GuaranteeName, ...lines: string[]) {
  const object = lines.some((line) => line.split(' ')[1] === 'a') ? 'list-append' : 'cas-register';
  return checkSessionGuarantee(history(...lines), guarantee, { object, server }).failure;
}

describe('registers', () => {
  test.each<[string, readonly string[], readonly GuaranteeName[]]>([
    // Terry et al. §3.1: a password was changed, but the old one is still required.
    ['a session reads the initial value after its own write', ['A w x 1', 'A r x -'], [RYW]],
    ['a session reads the older of its two writes', ['A w x 1', 'A w x 2', 'A r x 1'], [RYW]],
    ['a session reads a value that it replaced', ['B w x 1', 'A c x 1 2', 'A r x 1'], [RYW]],
    [
      'a session reads the same value before and after its write',
      ['B w x 1', 'A r x 1', 'A w x 2', 'A r x 1'],
      [RYW],
    ],
    [
      'a session reads a value that its own cas replaced',
      ['A w x 1', 'B c x 1 2', 'C c x 2 3', 'B r x 1'],
      [RYW],
    ],
    ['a session wrote only to another key', ['A w x 1', 'A r y -'], []],
    ['a session reads a later write of another session', ['A w x 1', 'B w x 2', 'A r x 2'], []],
    ['an earlier write of another session may be ordered later', ['B w x 2', 'A w x 1', 'A r x 2'], []],
    ['a session misses its own failed write', ['A w x 1 !', 'A r x -'], []],
    ['a session misses its own write of unknown outcome', ['A w x 1 ?', 'A r x -'], []],
    // §3.2: an appointment disappears after it was read.
    ['a session reads the initial value after a written one', ['B w x 1', 'A r x 1', 'A r x -'], [MR]],
    [
      'a session reads a value again after a different one',
      ['B w x 1', 'C w x 2', 'A r x 1', 'A r x 2', 'A r x 1'],
      [MR],
    ],
    ['a session reads a write and then an older one', ['B w x 1', 'B w x 2', 'A r x 2', 'A r x 1'], [MR, MW]],
    [
      'a session reads a value older than the one that its cas expected',
      ['B w x 1', 'C c x 1 2', 'A c x 2 3', 'A r x 1'],
      [RYW, MR],
    ],
    [
      'two sessions see two writes in two orders',
      ['B w x 1', 'C w x 2', 'A r x 1', 'A r x 2', 'D r x 2', 'D r x 1'],
      [MR],
    ],
    ['different sessions read different versions', ['B w x 1', 'B w x 2', 'A r x 2', 'C r x 1'], []],
    // §3.3: a new version of a library, and a program that needs it.
    ['a later write is seen without the earlier', ['A w x 1', 'A w y 2', 'B r y 2', 'B r x -'], [MW]],
    [
      'a later write is seen with an overwritten value',
      ['A w x 0', 'A w x 1', 'A w y 2', 'B r y 2', 'B r x 0'],
      [MW],
    ],
    [
      'a later write is seen with a value that an earlier cas replaced',
      ['C w x 0', 'A c x 0 1', 'A w y 2', 'B r y 2', 'B r x 0'],
      [MW],
    ],
    ['the earlier write has an unknown outcome', ['A w x 1 ?', 'A w y 2', 'B r y 2', 'B r x -'], []],
    ['the earlier write was seen first', ['A w x 1', 'A w y 2', 'B r x -', 'B r y 2', 'B r x 1'], []],
    // §3.4: a reply is visible without the article that it replies to.
    [
      'a write is visible without the write that it depends on',
      ['A w x 1', 'B r x 1', 'B w y 2', 'C r y 2', 'C r x -'],
      [WFR],
    ],
    [
      'a write is visible together with the write that it depends on',
      ['A w x 1', 'B r x 1', 'B w y 2', 'C r x -', 'C r y 2', 'C r x 1'],
      [],
    ],
    [
      'a write is read, and then the write that it depends on',
      ['A w x 1', 'B r x 1', 'B w x 2', 'C r x 2', 'C r x 1'],
      [MR, WFR],
    ],
    [
      'a write was made before its session read the other write',
      ['A w x 1', 'B w y 2', 'B r x 1', 'C r y 2', 'C r x -'],
      [],
    ],
  ])('%s', (_, lines, violated) => {
    expect(verdicts(lines)).toEqual(violated);
  });

  test('a session that moves from one node to another may see a later write first', () => {
    const lines = (a: string, b: string) => ['A w x 1', 'A w y 2', `B r y 2 @${a}`, `B r x - @${b}`];
    expect(verdicts(lines('n1', 'n2'))).toEqual([]);
    expect(verdicts(lines('n1', 'n1'))).toEqual([MW]);
    let responses = 0;
    expect(verdicts(lines('n1', 'n1'), { server: () => `n1 ${responses++}` })).toEqual([]);
  });

  test('if servers are unknown, a later write may be seen first, because lagging replicas hold a prefix', () => {
    const unknownServers = { server: () => undefined };
    expect(verdicts(['A w x 1', 'A w x 2', 'B r x 2', 'B r x 1'])).toEqual([MR, MW]);
    expect(verdicts(['A w x 1', 'A w x 2', 'B r x 2', 'B r x 1'], unknownServers)).toEqual([MR]);
    expect(verdicts(['A w x 1', 'A w y 2', 'B r y 2', 'B r x -'], unknownServers)).toEqual([]);
    expect(verdicts(['A w x 1', 'B r x 1', 'B w x 2', 'C r x 2', 'C r x 1'], unknownServers)).toEqual([MR]);
    // A violation within a single result needs no comparison with another.
    expect(verdicts(['A a x 1', 'A a x 2', 'B r x [2]'], unknownServers)).toEqual([MW]);
  });

  test('a failed write that was read and then disappears violates monotonic reads', () => {
    const lines = ['A w x 1', 'B r x 1', 'A w x 2 !', 'B r x 2', 'B r x 1'];
    expect(verdicts(lines)).toEqual([MR]);
    expect(failureOf(MR, ...lines)?.explanation).toMatch(
      /"write 2" of process A .* failed at event 5: 2 was a dirty read\.$/,
    );
    expect(verdicts(['A w x 1', 'A w x 2 !', 'B r x 1', 'B r x 1'])).toEqual([]);
  });

  test('values that do not identify their write prove nothing', () => {
    expect(verdicts(['A w x 1', 'B w x 1', 'A w x 2', 'A r x 1'])).toEqual([]);
    expect(verdicts(['A w x -', 'A w x 2', 'A r x -'])).toEqual([]);
    expect(verdicts(['A w x 2', 'A r x 0'])).toEqual([]);
    expect(verdicts(['A w x 2', 'A r x 0'], { initial: 0 })).toEqual([RYW]);
  });

  test('only the selected sessions are checked, but all operations are used as evidence', () => {
    const lines = ['A w x 1', 'A r x -', 'B w x 2', 'B r x 2'];
    expect(verdicts(lines, { of: ({ process }) => process === 'A' })).toEqual([RYW]);
    expect(verdicts(lines, { of: ({ process }) => process === 'B' })).toEqual([]);
  });
});

describe('lists', () => {
  test.each<[string, readonly string[], readonly GuaranteeName[]]>([
    [
      'all reads return all elements in order',
      ['A a x 1', 'A a x 2', 'B r x [1,2]', 'A r x [1,2]', 'B r x [1,2]'],
      [],
    ],
    ['a session misses its own element', ['A a x 1', 'A r x []'], [RYW]],
    [
      'a session sees other elements, but not its own',
      ['A a x 1', 'B a x 2', 'A r x [2]', 'B r x [1,2]'],
      [RYW],
    ],
    ['an element that was never acknowledged may be missing', ['A a x 1 ?', 'A r x []'], []],
    ['an element disappears', ['A a x 1', 'B r x [1]', 'B r x []'], [MR]],
    [
      'an element disappears while another appears',
      ['A a x 1', 'C a x 2', 'B r x [1]', 'B r x [2]', 'C r x [1,2]'],
      [MR],
    ],
    ['the elements of a session are reordered', ['A a x 1', 'A a x 2', 'B r x [2,1]'], [MW]],
    ['the second element is visible without the first', ['A a x 1', 'A a x 2', 'B r x [2]'], [MW]],
    [
      'the second element is visible without the first, which another session sees',
      ['A a x 1', 'A a x 2', 'B r x [2]', 'C r x [1,2]'],
      [MW],
    ],
    [
      'an element is visible without the element that it depends on',
      ['A a x 1', 'B r x [1]', 'B a x 2', 'C r x [2]'],
      [WFR],
    ],
    [
      'an element precedes the element that it depends on',
      ['A a x 1', 'B r x [1]', 'B a x 2', 'C r x [2,1]', 'C r x [2,1,3]', 'D a x 3'],
      [WFR],
    ],
    [
      'two keys that contradict each other',
      ['A a x 1', 'A a y 2', 'B a y 3', 'B a x 4', 'C r x [4,1]', 'D r y [2,3]'],
      [MW],
    ],
    ['an earlier append to another key is missing', ['A a x 1', 'A a y 2', 'B r y [2]', 'B r x []'], [MW]],
  ])('%s', (_, lines, violated) => {
    expect(verdicts(lines)).toEqual(violated);
  });
});

describe('where the order of writes is known', () => {
  const order = (values: readonly Json[]): Partial<SessionOptions> => ({ order: () => values });

  test('a read is stale if it returns a write older than the session’s own, but not a newer one', () => {
    const lines = ['B w x 2', 'A w x 1', 'A r x 2'];
    expect(verdicts(lines, order([2, 1]))).toEqual([RYW]);
    expect(verdicts(lines, order([1, 2]))).toEqual([]);
  });

  test('non-monotonic reads are distinguished from reordered writes', () => {
    const lines = ['B w x 1', 'B w x 2', 'A r x 2', 'A r x 1'];
    expect(verdicts(lines, order([1, 2]))).toEqual([MR]);
    expect(verdicts(lines, order([2, 1]))).toEqual([MW]);
    expect(verdicts(['A w x 1', 'B r x 1', 'B w x 2', 'C r x 2'], order([2, 1]))).toEqual([WFR]);
  });
});

describe('the number of checked operations', () => {
  const evaluated = (guarantee: GuaranteeName, ...lines: string[]) =>
    checkSessionGuarantee(history(...lines), guarantee, { object: 'cas-register' });

  test('includes operations that the guarantee constrains', () => {
    const lines = ['A w x 1', 'A r x 1', 'A r x 1', 'A w y 2', 'B r y 2'];
    expect(GUARANTEE_NAMES.map((guarantee) => evaluated(guarantee, ...lines).checked)).toEqual([2, 1, 1, 1]);
  });

  test('is zero if the guarantee constrains no operation', () => {
    for (const guarantee of GUARANTEE_NAMES)
      expect(evaluated(guarantee, 'A w x 1', 'B r x 1')).toMatchObject({ verdict: 'pass', checked: 0 });
    expect(evaluated(MW, 'A w x 1', 'A w x 2', 'B r x 1').checked).toBe(0); // no read saw the second write
  });

  test('excludes a process with two concurrent operations', () => {
    const [write, read] = history('A w x 1', 'A r x -');
    const both = [write!, { ...read!, start: 0.5 }];
    expect(checkSessionGuarantee(both, RYW, { object: 'register' })).toMatchObject({
      verdict: 'inconclusive',
      reason: expect.stringContaining('process A invokes another operation') as string,
    });
  });
});

describe('explanations', () => {
  test('name sessions, operations, values and the responding nodes', () => {
    expect(failureOf(RYW, 'A w x 1 @n1', 'A w x 2 @n1', 'A r x 1 @n3')!.explanation).toBe(
      '"read 1" of process A (event 4) on key "x", completed by n3 at event 5, misses a write of its own ' +
        'session: "write 2" of process A (event 2) on key "x", completed by n1 at event 3, came before it, and 1 is ' +
        'older than 2. Process A wrote 1 before it wrote 2.',
    );
    expect(failureOf(MR, 'B w x 1', 'C c x 1 2', 'A r x 2', 'A r x 1')!.explanation).toBe(
      '"read 1" of process A (event 6) on key "x", completed at event 7, goes back in time: its session had seen 2 ' +
        'before ("read 2" of process A (event 4) on key "x", completed at event 5), and 1 is older. "cas 1 -> 2" of process C (event 2) on key "x" replaced 1 with 2.',
    );
    expect(failureOf(MW, 'A w x 1', 'A w y 2', 'B r y 2', 'B r x -')!.explanation).toBe(
      '"read 2" of process B (event 4) on key "y", completed at event 5, shows a write, but the later "read null" of process B ' +
        '(event 6) on key "x", completed at event 7, lacks an earlier write. Process A had written 1 on key "x" ' +
        'before it wrote 2 on key "y": "write 1" of process A (event 0) on key "x", completed at event 1, came before ' +
        '"write 2" of process A (event 2) on key "y". A server that has the later write must have the earlier one.',
    );
    expect(failureOf(WFR, 'A a x 1', 'B r x [1]', 'B a x 2', 'C r x [2,1]')!.explanation).toBe(
      '"append 2" of process B (event 4) on key "x" took effect before a write that its session had seen: the session had read 1 on key "x", yet 2 is older than that. "read [2,1]" of process C (event 6) on key "x", completed at event 7, shows 2 before 1.',
    );
    expect(failureOf(MW, 'A a x 1', 'A a x 2', 'B r x [2]', 'C r x [1,2]')!.explanation).toBe(
      '"read [2]" of process B (event 4) on key "x", completed at event 5, lacks 1, although it shows 2, which process ' +
        'A appended later.',
    );
  });

  test('show the relevant operations in order of invocation', () => {
    const ids = (lines: readonly string[], guarantee: GuaranteeName) =>
      failureOf(guarantee, ...lines)!.window.map(({ id }) => id);
    expect(ids(['C w x 9', 'A w x 1', 'C r x 9', 'A w x 2', 'A r x 1'], RYW)).toEqual([1, 3, 4]);
    expect(ids(['A w x 1', 'B r x 1', 'B w y 2', 'C r y 2', 'C r x -'], WFR)).toEqual([0, 1, 2, 3, 4]);
  });
});
