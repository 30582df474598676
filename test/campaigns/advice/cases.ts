/** The failing scenarios on which advice is measured. */
import { stringify } from 'yaml';
import { openScenario } from '../../../src/host/files/scenario-file.js';
import type { ScenarioFile } from '../../../src/scenario/source.js';
import { type Decoyed, decoyedOf } from '../../generator/decoys.js';
import { sourceOfText } from '../../support/advice.js';
import { ROOT } from '../../support/repository.js';
import { FAILURES, type Overrides } from './designs.js';

export interface Case {
  /** Starts with `generated` or `design`. */
  readonly name: string;
  readonly settings: Overrides;
  open(): ScenarioFile;
  readonly yaml?: string;
  readonly decoyed?: Decoyed;
}

export const generatedCases = (length: number): Case[] =>
  Array.from({ length }, (_, number) => {
    const decoyed = decoyedOf(number);
    const yaml = stringify(decoyed.system.scenario, { aliasDuplicateObjects: false });
    return { name: `generated ${decoyed.name}`, settings: {}, open: () => sourceOfText(yaml), yaml, decoyed };
  });

export const designCases: readonly Case[] = Object.entries(FAILURES).flatMap(([design, ways]) =>
  Object.entries(ways).map(([way, settings]) => ({
    name: `design ${design}: ${way}`,
    settings,
    open: () => openScenario(`${ROOT}scenarios/designs/${design}.yaml`),
  })),
);
