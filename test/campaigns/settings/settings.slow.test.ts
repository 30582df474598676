/**
 * Every parameter of every built-in model has an effect.
 *
 * `npm run campaign -- settings` reruns each witness, searches for those that are missing or no longer hold, and updates
 * `witnesses.jsonl`. With `-t PATTERN`, it does so only for the matching parameters. The test suite reruns a sample.
 */
import { describe, expect, test } from 'vitest';
import { count } from '../../../src/model/index.js';
import { effort } from '../../support/effort.js';
import { filesIn } from '../../support/repository.js';
import { models } from '../../support/small-scenario.js';
import { createSearch, PURPOSE_MADE } from './search.js';
import {
  holds,
  PRESENTATION_ONLY,
  parametersOf,
  readOrUndefined,
  readWitnesses,
  writeWitnesses,
} from './witness.js';

const SAMPLE_EVERY = 25;

/** Witnesses run without programs. The tests in test/host/postgres show the effect of this parameter. */
const OF_PROGRAMS = 'databases/postgres-server schema';

const parameters = parametersOf(models).filter(({ id }) => !(id in PRESENTATION_ONLY) && id !== OF_PROGRAMS);
const witnesses = readWitnesses();

describe.runIf(effort(false, true))('two values give different runs:', () => {
  const files = ['scenarios', 'test/scenarios', PURPOSE_MADE].flatMap((folder) =>
    filesIn().filter((file) => file.startsWith(folder) && file.endsWith('.yaml')),
  );
  const search = createSearch(models, files);
  const known = new Set(parameters.map(({ id }) => id));
  for (const parameter of parameters)
    test(parameter.id, () => {
      const stored = witnesses.get(parameter.id);
      const witness = stored && holds(models, parameter, stored) ? stored : search(parameter);
      if (witness === undefined) witnesses.delete(parameter.id);
      else witnesses.set(parameter.id, witness);
      writeWitnesses(new Map([...witnesses].filter(([id]) => known.has(id))));
      expect(witness, `fix or remove the parameter, or add a scenario to ${PURPOSE_MADE}`).toBeDefined();
    });
});

describe.runIf(effort(true, false))('the stored witnesses', () => {
  test('every parameter has a witness, and every witness has a parameter and a file', () => {
    const hint = 'run: npm run campaign -- settings -t MODEL';
    expect([...witnesses.keys()].sort(), hint).toEqual(parameters.map(({ id }) => id).sort());
    const files = new Set([...witnesses.values()].map(({ file }) => file));
    expect(
      [...files].filter((file) => readOrUndefined(file) === undefined),
      hint,
    ).toEqual([]);
  });

  test('a sample of the witnesses holds', () => {
    const sample = parameters.filter((_, i) => i % SAMPLE_EVERY === 0);
    const broken = sample.filter((each) => !holds(models, each, witnesses.get(each.id)!));
    expect(broken.map(({ id }) => id)).toEqual([]);
  });
});

test('the parameters that are listed as presentation only exist', () => {
  expect(parametersOf(models).map(({ id }) => id)).toEqual(
    expect.arrayContaining(Object.keys(PRESENTATION_ONLY)),
  );
});

test('a parameter that the model ignores has no witness, and one that it uses has', () => {
  const station = models.get('examples/station')!;
  const params = { ...station.params, ignored: count(1, 'The model never reads this') };
  const changed = new Map([...models, [station.name, { ...station, params }]]);
  const parameter = (name: string) =>
    parametersOf(changed).find(({ id }) => id === `${station.name} ${name}`)!;
  const search = createSearch(changed, ['scenarios/examples/station.yaml']);
  const witness = search(parameter('servers'))!;
  expect(holds(changed, parameter('servers'), witness)).toBe(true);
  expect(search(parameter('ignored'))).toBeUndefined();
  expect(holds(changed, parameter('ignored'), witness)).toBe(false);
});
