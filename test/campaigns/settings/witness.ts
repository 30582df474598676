/** A witness proves that a parameter has an effect: it names a scenario in which two values give different runs. */
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { builtinFamilies as families } from '../../../models/index.js';
import { simulate } from '../../../src/experiment/run/simulate.js';
import type { AnyModel } from '../../../src/model/index.js';
import { parseScenario, prepare } from '../../../src/scenario/parse.js';
import type { Scenario } from '../../../src/scenario/scenario.js';
import type { Models } from '../../../src/scenario/source.js';
import { ROOT } from '../../support/repository.js';

/** A node group in a scenario file, after some settings. */
export interface Place {
  /** The path from the root of the repository. */
  readonly file: string;
  readonly group: string;
  readonly settings: Readonly<Record<string, string>>;
}

export interface Witness extends Place {
  readonly values: readonly [string, string];
  /** The runs are cut off after this many events. */
  readonly events: number;
}

export interface Parameter {
  /** The names of the model and the parameter, as in `streaming/log linger`. */
  readonly id: string;
  readonly model: AnyModel;
  readonly name: string;
}

/** In place of a value, keeps the value that the file has. */
export const AS_WRITTEN = 'as written';

/** Parameters that cannot change a run, by their id, with the reason. */
export const PRESENTATION_ONLY: Readonly<Record<string, string>> = {
  'service kind': 'It selects the icon and the colour of the group in the system diagram.',
  'database like': 'The defaults are already those of its only preset.',
  'streaming/log like': 'Its only preset sets a retention of 7 days, which is longer than any witness.',
  'releases/monitoring like': 'It has one value, which names the program that the model always reproduces.',
  'scaling/node-controller like':
    'It has one value, which names the program that the model always reproduces.',
};

export const parametersOf = (models: Models): readonly Parameter[] =>
  [...models.values()].flatMap((model) =>
    Object.keys(model.params).map((name) => ({ id: `${model.name} ${name}`, model, name })),
  );

export const pathOf = ({ group }: Place, param: string): string => `nodes.${group}.params.${param}`;

const WITNESSES = join(ROOT, 'test/campaigns/settings/witnesses.jsonl');

/** The file has one sorted line for each parameter, so that changes to different models merge without conflict. */
export const readWitnesses = (): Map<string, Witness> =>
  new Map(
    readFileSync(WITNESSES, 'utf8')
      .split('\n')
      .filter((line) => line !== '')
      .map((line) => JSON.parse(line)),
  );

export function writeWitnesses(witnesses: ReadonlyMap<string, Witness>): void {
  const lines = [...witnesses].map((entry) => `${JSON.stringify(entry)}\n`);
  writeFileSync(WITNESSES, lines.sort().join(''));
}

export function readOrUndefined(file: string): string | undefined {
  try {
    return readFileSync(join(ROOT, file), 'utf8');
  } catch {
    return undefined;
  }
}

const prepared = new Map<string, { text: string; parts: ReturnType<typeof prepare> }>();

export function parse(models: Models, file: string, values: Place['settings']) {
  const readFile = (path: string) => readOrUndefined(join(dirname(file), path));
  if (!prepared.has(file)) {
    const text = readOrUndefined(file) ?? '';
    prepared.set(file, { text, parts: prepare(text, { file, readFile, families }) });
  }
  const { text, parts } = prepared.get(file)!;
  const settings = Object.entries(values).map(([path, value]) => ({ path, value }));
  return parseScenario(text, { file, models, readFile, families, settings }, parts);
}

/** These sections do not shape a run, and may refer to something that an extreme value removes. */
const WITHOUT_CHECKS = { expect: 'null', hunt: 'null' };

/** The scenario with the parameter set to `value`, or `undefined` if the parser refuses it. */
export function scenarioWith(models: Models, place: Place, param: string, value: string) {
  const own = value === AS_WRITTEN ? {} : { [pathOf(place, param)]: value };
  const parsed = parse(models, place.file, { ...WITHOUT_CHECKS, ...place.settings, ...own });
  return parsed.ok ? parsed.scenario : undefined;
}

/**
 * What happened in a run, as text. The records of resources and the theoretical values are left out, because they
 * repeat parameters such as the number of threads, whether or not the model uses them.
 */
export function outcomeOf(models: Models, scenario: Scenario, maxEvents: number): string {
  const { record } = simulate({ ...scenario, maxEvents }, models, { seed: scenario.seed, isShown: false });
  const { digest, events, counters, series, violations, costs, deployments } = record;
  const measures = record.measures.map((measure) => ({ ...measure, theory: undefined }));
  const observed = [...record.observed];
  return JSON.stringify([
    digest,
    events,
    measures,
    counters,
    series,
    violations,
    costs,
    deployments,
    observed,
  ]);
}

/** Whether both values are valid, and give different runs. */
export function holds(models: Models, { model, name }: Parameter, witness: Witness): boolean {
  const [low, high] = witness.values.map((value) => scenarioWith(models, witness, name, value));
  if (low === undefined || high === undefined) return false;
  if (low.nodes.find((group) => group.name === witness.group)?.model !== model.name) return false;
  return outcomeOf(models, low, witness.events) !== outcomeOf(models, high, witness.events);
}
