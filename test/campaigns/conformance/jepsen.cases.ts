/** Checks the labelled histories of Jepsen and Maelstrom. */
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { checkHistory } from '../../../src/analysis/check/check-history.js';
import {
  type CountingHistoryOptions,
  checkCountingHistory,
} from '../../../src/analysis/check/counting/from-text.js';
import { mapWithVerdict } from '../../../src/analysis/check/counting.js';
import { DELIVERY_CHECKERS } from '../../../src/analysis/check/delivery.js';
import { COUNTING_CHECKER_NAMES } from '../../../src/analysis/history/counting-names.js';
import { readEdnHistory, writeEdnHistory } from '../../../src/analysis/history/edn.js';
import type { Json } from '../../../src/analysis/history/history.js';
import { readJsonlHistory } from '../../../src/analysis/history/jsonl.js';
import { locationOf } from './sources.mjs';

const CASES = locationOf('jepsen');

interface Case {
  readonly id: string;
  readonly checker: string;
  readonly history: readonly Readonly<Record<string, Json>>[];
  readonly expect: Readonly<Record<string, Json>>;
}

/** Extracts the expected fields whose name or representation differs from the result map. */
const EXTRACTORS: { readonly [name: string]: (map: Readonly<Record<string, Json>>) => unknown } = {
  valid: (map) => map['valid?'],
  lost_latencies_ms: (map) => map['lost-latencies'],
  stable_latencies_ms: (map) => map['stable-latencies'],
  error_values: ({ errors }) => (errors as unknown as { value: Json }[]).map(({ value }) => value),
  forks: ({ forks }) =>
    (forks as unknown as { index: number }[][]).map((pair) => pair.map(({ index }) => index)),
};

describe('labelled histories of Jepsen and Maelstrom', () => {
  const cases: readonly Case[] = JSON.parse(readFileSync(CASES, 'utf8')).cases;

  it('has cases for all of their checkers but five', () => {
    const names = new Set(cases.map(({ checker }) => checker.split(' ')[0]));
    expect(COUNTING_CHECKER_NAMES.filter((name) => !names.has(name) && !(name in DELIVERY_CHECKERS))).toEqual(
      ['comments', 'bank', 'kafka', 'echo', 'lag'],
    );
  });

  it.each(cases)('$id', ({ checker, history, expect: expected }) => {
    const name = COUNTING_CHECKER_NAMES.find((each) => each === checker.split(' ')[0])!;
    const size = /group size (\d+)/.exec(checker)?.[1];
    const options: CountingHistoryOptions = size === undefined ? {} : { groupSize: Number(size) };
    const json = readJsonlHistory(history.map((event) => `${JSON.stringify(event)}\n`).join(''));
    for (const read of [json, readEdnHistory(writeEdnHistory(json.events))]) {
      const checked = checkCountingHistory(read, name, options);
      if (checked.kind === 'rejected') throw new Error(JSON.stringify(checked.problems));
      const map = mapWithVerdict(checked.result);
      const actual = Object.keys(expected).map((key) => {
        const own = EXTRACTORS[key];
        return [key, own === undefined ? map[key.replaceAll('_', '-')] : own(map)];
      });
      // The cases give latencies for only some quantiles, so objects are matched partially.
      expect(Object.fromEntries(actual)).toMatchObject(expected);
      for (const [key, value] of actual)
        if (Array.isArray(value)) expect(value).toEqual(expected[key as string]);
    }
  });

  it.each(cases.filter(({ checker }) => checker.startsWith('queue')))(
    '$id, as an unordered queue',
    ({ history, expect: { valid } }) => {
      const text = history.map((event) => JSON.stringify(event)).join('\n');
      // Jepsen calls a history valid even if nothing is taken from the queue.
      const isTested = history.some(({ type, f }) => type === 'ok' && f === 'dequeue');
      expect(checkHistory(text, { model: 'unordered-queue' })).toMatchObject({
        result: { verdict: valid ? (isTested ? 'pass' : 'inconclusive') : 'fail' },
      });
    },
  );
});
