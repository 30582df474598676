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

/** `pattern` is a regular expression for names. The shard `2/3` is every third of the matches, from the second on. */
export function selected(cases: readonly Case[], pattern = '', shard = '1/1'): Case[] {
  const [index = 0, count = 0] = shard.split('/').map(Number);
  if (!(index >= 1 && index <= count)) throw new Error(`expected a shard such as 1/2, but received ${shard}`);
  return cases.filter(({ name }) => new RegExp(pattern).test(name)).filter((_, i) => i % count === index - 1);
}
