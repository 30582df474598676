/** Defines families of models, and looks up their models, keywords and datasets. */

import { isRecorded, type Observed } from '../analysis/observed.js';
import type { RunRecord } from '../analysis/run-record.js';
import { cached } from '../kernel/cached.js';
import type { AnyProcess } from '../language/arrivals/index.js';
import type { AnyKeyword } from '../language/distributions/index.js';
import type { AnyKeyChoice } from '../language/keys/index.js';
import { KEYWORD_KINDS, type OwnKeyword, type OwnKeywords } from '../language/outside.js';
import { didYouMean } from '../language/suggest.js';
import type { AnyModel } from '../model/model.js';
import type { AnyFault } from '../sim/faults/index.js';
import type { AnyStep } from '../sim/steps/keywords.js';
import type { AnyExpectation } from './expectations/index.js';
import type { Dataset, Family } from './scenario.js';

interface Definitions {
  readonly distribution: AnyKeyword;
  readonly arrivals: AnyProcess;
  readonly keys: AnyKeyChoice;
  readonly expectation: AnyExpectation;
  readonly fault: AnyFault;
  readonly step: AnyStep;
}

/** Defines one keyword. A plugin may export it in place of a family, and a family may list it under `keywords`. */
export const defineKeyword = <K extends keyof Definitions>(
  kind: K,
  definition: Definitions[K],
): OwnKeyword => ({
  ...definition,
  keyword: kind,
});

export interface FamilyDefinition extends Partial<Omit<Family, keyof OwnKeyword>> {
  /** A unique name. By convention it prefixes the names of the family's models, as in `locks/lease`. */
  readonly name: string;
  readonly steps?: readonly AnyStep[];
  readonly expectations?: readonly AnyExpectation[];
  readonly faults?: readonly AnyFault[];
}

const NO_PARTS: Required<Omit<FamilyDefinition, 'name'>> = {
  models: [],
  steps: [],
  expectations: [],
  faults: [],
  keywords: [],
  lowerings: [],
  preparations: [],
  observers: [],
  predictions: [],
  explanations: [],
  doubts: [],
  ineffective: [],
  warnings: [],
  products: [],
  charts: [],
  sweepCharts: [],
  proposals: [],
  safeguards: [],
};

/**
 * Defines a family. Built-in families are listed in `models/index.ts`. A custom family is exported by a module that a
 * scenario lists under `plugins`. Throws if the definition has an unknown key.
 */
export function defineFamily(definition: FamilyDefinition): Family {
  const unknown = Object.keys(definition).find((key) => key !== 'name' && !(key in NO_PARTS));
  if (unknown !== undefined) {
    const keys = Object.keys(NO_PARTS);
    throw new Error(
      `defineFamily has no key ${unknown}; ${didYouMean(unknown, keys) ?? `it has ${keys.join(', ')}`}`,
    );
  }
  const { name, steps, expectations, faults, keywords, ...parts } = { ...NO_PARTS, ...definition };
  return {
    keyword: 'family',
    name,
    about: '',
    example: name,
    ...parts,
    keywords: [
      ...keywords,
      ...steps.map((each) => defineKeyword('step', each)),
      ...expectations.map((each) => defineKeyword('expectation', each)),
      ...faults.map((each) => defineKeyword('fault', each)),
    ],
  };
}

/** Defines a dataset, and adds the method `in`, which reads the dataset from report data or from a sweep point. */
export const defineDataset = <Data, OfRun = never>(dataset: Dataset<Data, OfRun>) => ({
  ...dataset,
  in: (holder: object) => (holder as Readonly<Record<string, Data | undefined>>)[dataset.name],
});

/** The models of the families by name. */
export const modelsOf = (families: readonly Family[]): Map<string, AnyModel> =>
  new Map(families.flatMap(({ models }) => models.map((model) => [model.name, model])));

/** Groups the keywords of the families by kind. The families themselves are listed under the kind `family`. */
export const keywordsOf = cached((families: readonly Family[]): OwnKeywords => {
  const all = [...families, ...families.flatMap(({ keywords }) => keywords)];
  return Object.fromEntries(
    KEYWORD_KINDS.map((kind) => [kind, all.filter(({ keyword }) => keyword === kind)]),
  );
});

const chartsOf = (families: readonly Family[]) =>
  families.flatMap(({ charts, sweepCharts }) => [...charts, ...sweepCharts]);

/** The datasets of the named charts, or of all charts if `charts` is omitted. */
export const datasetsOf = (families: readonly Family[], charts?: readonly string[]): readonly Dataset[] => [
  ...new Set(
    chartsOf(families).flatMap(({ name, dataset }) =>
      charts?.includes(name) === false ? [] : (dataset ?? []),
    ),
  ),
];

const allDatasets = cached((families: readonly Family[]) => datasetsOf(families));

/** The datasets for which the run recorded all required data. A cell has none, because they would be in its own units. */
export const datasetsIn = (
  families: readonly Family[],
  record: Observed & Pick<RunRecord, 'timeSeries'>,
): readonly Dataset[] =>
  allDatasets(record.timeSeries.scale ? [] : families).filter(({ needs = [] }) =>
    needs.every((each) => isRecorded(record, each)),
  );
