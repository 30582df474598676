/** Histories whose times are in a field with another name. */
import { expect, test } from 'vitest';
import { checkHistory } from '../../../src/analysis/check/check-history.js';

/** The logs of two processes, one after the other. By their times, the read is stale. */
const verdictWith = (field: string, from: number) => {
  const events = [
    { process: 1, type: 'invoke', f: 'read', value: null, [field]: from + 20 },
    { process: 1, type: 'ok', f: 'read', value: null, [field]: from + 30 },
    { process: 0, type: 'invoke', f: 'write', value: 1, [field]: from },
    { process: 0, type: 'ok', f: 'write', value: 1, [field]: from + 10 },
  ];
  const checked = checkHistory(events.map((each) => JSON.stringify(each)).join('\n'), { model: 'register' });
  return checked.kind === 'checked' && checked.result.verdict;
};

test.each(['timestamp', '@timestamp', 'ts'])('Unix times under %s order the events', (field) => {
  expect(verdictWith(field, Date.UTC(2027, 0, 9))).toBe('fail');
});

test('a logical timestamp is no time', () => {
  expect(verdictWith('ts', 1)).toBe('pass');
});
