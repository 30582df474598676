/** A history that proves nothing, or that may have been misread, does not pass. */
import { expect, test } from 'vitest';
import { checkHistory, checkHistoryGuarantee } from '../../../../src/analysis/check/check-history.js';
import { checkCountingHistory } from '../../../../src/analysis/check/counting/from-text.js';
import { checkTransactionHistory } from '../../../../src/analysis/check/transactions/from-text.js';
import type { Json } from '../../../../src/analysis/history/history.js';
import { readHistory } from '../../../../src/analysis/history/read-history.js';

type Call = readonly [f: string, value: Json, fields?: object];

/** Operations of one process, one after the other. A `type` among the fields is that of the completion. */
const history = (...calls: readonly Call[]) =>
  readHistory(
    calls
      .flatMap(([f, value, fields]) => [
        { process: 0, f, value: f === 'read' ? null : value, ...fields, type: 'invoke' },
        { process: 0, f, value, type: 'ok', ...fields },
      ])
      .map((event) => JSON.stringify(event))
      .join('\n'),
  );

const register = (...calls: readonly Call[]) => checkHistory(history(...calls), { model: 'register' });
const PASSED = { result: { verdict: 'pass' } };
const inconclusive = (reason: string) => ({
  result: { verdict: 'inconclusive', reason: expect.stringContaining(reason) },
});

test.each([
  ['register', 'write', 1],
  ['counter', 'add', 1],
  ['set', 'add', [1]],
])('a %s needs a read with a result', (model, update, state) => {
  const check = (type: string) => checkHistory(history([update, 1], ['read', state, { type }]), { model });
  expect(check('ok')).toMatchObject(PASSED);
  expect(check('info')).toMatchObject(inconclusive('nothing to check'));
  expect(check('fail')).toMatchObject(inconclusive('nothing to check'));
});

test('a compare-and-set is a result', () => {
  expect(checkHistory(history(['write', 1], ['cas', [1, 2]]), { model: 'cas-register' })).toMatchObject(
    PASSED,
  );
});

test('a session guarantee needs a session to which it applies', () => {
  const check = (read: Call) =>
    checkHistoryGuarantee(
      history(['write', 1], read),
      { kind: 'session', name: 'read-your-writes' },
      { model: 'register' },
    );
  expect(check(['read', 1])).toMatchObject(PASSED);
  expect(check(['read', 1, { process: 1 }])).toMatchObject(inconclusive('no session'));
  expect(check(['read', '1'])).toMatchObject(
    inconclusive('the value 1 (event 0) and the value "1" (event 2)'),
  );
});

test('a number and its string are not silently different', () => {
  const keyed = (key: Json) =>
    register(['write', 1, { key: 1 }], ['write', 2, { key }], ['read', 1, { key: 1 }]);
  expect(keyed('2')).toMatchObject(PASSED);
  expect(keyed('1')).toMatchObject(inconclusive('the key "1"'));
  const ids = (id: Json) => checkCountingHistory(history(['generate', 7], ['generate', id]), 'unique-ids');
  expect(ids('07')).toMatchObject(PASSED);
  expect(ids('7')).toMatchObject(inconclusive('the value "7"'));
  const transactions = (key: Json) =>
    checkTransactionHistory(history(['txn', [['append', 1, 5]]], ['txn', [['r', key, []]]]), {
      model: 'list-append',
    });
  expect(transactions('5')).toMatchObject(PASSED);
  expect(transactions('1')).toMatchObject(inconclusive('the key "1"'));
});

test('a number in quotes is named as the mistake', () => {
  expect(checkCountingHistory(history(['add', 1], ['read', '1']), 'counter')).toMatchObject({
    problems: [{ received: '"1"', hint: 'write numbers without quotes' }],
  });
});

const withField = (name: string, ...values: readonly Json[]) =>
  history(
    ['write', 1, { [name]: values[0] }],
    ['write', 2, { [name]: values[1] }],
    ['read', 2, { [name]: values[2] }],
  );

test('an unknown field that acts as a key is refused, unless the history is declared to have no keys', () => {
  const read = withField('k', 'x', 'y', 'x');
  expect(checkHistory(read, { model: 'register' })).toMatchObject({
    problems: [{ received: expect.stringContaining('the field k') }],
  });
  expect(checkHistory(read, { model: 'register', keyed: false })).toMatchObject(PASSED);
});

test('a key in only some events is refused', () => {
  expect(register(['write', 1, { key: 'x' }], ['write', 2, { key: 'y' }], ['read', 2])).toMatchObject({
    problems: [{ index: 4, received: 'an event without key' }],
  });
});

test.each([
  ['id', 1, 2, 3],
  ['host', 'a', 'a', 'a'],
  ['method', 'PUT', 'PUT', 'GET'],
])('the unknown field %s is only named', (name, ...values) => {
  expect(checkHistory(withField(name, ...values), { model: 'register' })).toMatchObject({
    ...PASSED,
    summary: { notes: [`these fields were not used: ${name}`] },
  });
});

test('a refusal that is recorded as ok is not taken for a success', () => {
  const acquire = (result: boolean) => checkHistory(history(['acquire', result]), { model: 'mutex' });
  expect(acquire(true)).toMatchObject(PASSED);
  expect(acquire(false)).toMatchObject({
    problems: [{ expected: 'a refused acquire to have the type fail' }],
  });
});
