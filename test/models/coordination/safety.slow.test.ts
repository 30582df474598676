/** The expectations `mutual-exclusion` and `fenced` with a real lock service, and the hunts that test them. */
import { expect, test } from 'vitest';
import { evaluated } from '../../support/evaluated.js';
import { hunted } from '../../support/hunted.js';
import { type Settings, textOf } from '../../support/small-scenario.js';

const FILE = 'coordination/paused-holder.yaml';
const FENCING = { 'nodes.db.params.fencing': 'true' };
const run = (settings: Settings = {}) => evaluated(textOf(FILE), settings);
const stepsOf = (steps: string) => ({ 'nodes.workers.params.operations.write': `[ ${steps} ]` });

test('a pause breaks both expectations, and the counterexamples name the holders and the fault', () => {
  const { evaluations, verdicts } = run();
  expect(verdicts).toEqual(['fail', 'fail']);
  for (const { reason } of evaluations)
    expect(reason).toMatch(/workers\/2 held lock 0 with token.*workers\/1 held lock 0.*pause workers\/2/);
});

test('fencing keeps the writes in order, but a pause still breaks mutual exclusion', () => {
  expect(run(FENCING).verdicts).toEqual(['pass', 'fail']);
});

test.each(['for: 1s, pause', 'for: 8s, crash'])('a holder with the fault "%s" violates nothing', (fault) => {
  expect(run({ faults: `[ { at: 10.2s, ${fault}: workers/2 } ]` }).verdicts).toEqual(['pass', 'pass']);
});

test('both expectations fail if no lock is taken', () => {
  for (const evaluation of run(stepsOf('call db.write')).evaluations)
    expect(evaluation).toMatchObject({ verdict: 'fail', checked: 0 });
});

test('a token passes through concurrent branches and through another service', () => {
  const settings = {
    ...stepsOf('{ with lock(locks): [ wait 400ms, { parallel: [ call api.write, wait 1ms ] } ] }'),
  };
  const text = textOf(FILE).replace(
    '  db:',
    '  api: { model: service, params: { operations: [ call db ] } }\n  db:',
  );
  expect(evaluated(text, settings).evaluations[0]!.observed).toContain('had a stale token');
  expect(evaluated(text, { ...settings, ...FENCING }).evaluations[0]!.observed).toContain(
    '1 stale request rejected',
  );
});

test('a hunt with default settings finds the lost write within 200 seeds, and none with fencing', () => {
  const settings = { faults: '[]', expect: '[ fenced(db) ]' };
  expect(hunted(FILE, settings, 200, { until: 'fenced(db)' }).failures).toEqual({ 'fenced(db)': 1 });
  const { failures, checked } = hunted(FILE, { ...settings, ...FENCING }, 40);
  expect([failures, [...checked]]).toEqual([{}, ['fenced(db)']]);
});
