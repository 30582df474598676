/** Locks and snapshots when a statement finds no row, as measured on PostgreSQL. */
import { describe, expect, test } from 'vitest';
import { differences } from './scripted.js';

const GET_OR_CREATE = `
  begin; -- T1
  begin; -- T2
  select * from t where id = 5 for update; -- T1. Shows nothing
  select * from t where id = 5 for update; -- T2. Shows nothing
  insert into t values (5, 1); -- T1
  update t set value = 2 where id = 5; -- T2
  delete from t where id = 5; -- T2
  commit; -- T1
  commit; -- T2
  select * from t; -- Shows 5 => 1`;

describe.each(['read-committed', 'snapshot-isolation', 'serializable-snapshot'])('%s', (level) => {
  test('a missing row is not locked, and a write that finds no row does not wait', () => {
    expect(differences(GET_OR_CREATE, `isolation: ${level}`)).toBe('');
  });

  test('a duplicate key is reported immediately despite a row lock, but waits for a writer', () => {
    const script = `
      insert into t values (1, 10);
      begin; -- T1
      select * from t where id = 1 for update; -- T1. Shows 1 => 10
      insert into t values (1, 11); -- T2. ERROR
      update t set value = 12 where id = 1; -- T1
      insert into t values (1, 13); -- T2. BLOCKS, ERROR
      commit; -- T1`;
    expect(differences(script, `isolation: ${level}`)).toBe('');
  });
});

test('two-phase locking locks the gap of a missing row', () => {
  expect(differences(GET_OR_CREATE, 'isolation: two-phase-locking')).toContain('BLOCKS');
});

test.each(['select * from t where id = 2', 'delete from t where id > 7'])(
  '%s takes the snapshot',
  (first) => {
    const script = `
    insert into t values (1, 10);
    begin; -- T1
    ${first}; -- T1
    update t set value = 11 where id = 1; -- T2
    select * from t where id = 1; -- T1. Shows 1 => 10
    commit; -- T1`;
    expect(differences(script, 'isolation: snapshot-isolation')).toBe('');
    expect(differences(script, 'isolation: read-committed')).toContain('1 => 11');
  },
);

test('a write that waited for a deleted row does not change its replacement', () => {
  const script = `
    insert into t values (1, 10);
    begin; -- T1
    delete from t where id = 1; -- T1
    insert into t values (1, 11); -- T1
    update t set value = 12 where id = 1; -- T2. BLOCKS
    commit; -- T1
    select * from t; -- Shows 1 => 11`;
  expect(differences(script, 'isolation: read-committed')).toBe('');
});
