/** Lists the options of a file: the named alternatives under `sweep` that meet the same load with different systems. */

import { UsageError } from '../../../kernel/thrown.js';
import { TOP } from '../../../scenario/keys/top.js';
import type { SweptPath } from '../../../scenario/read/sweep.js';
import type { Override } from '../../../scenario/settings.js';
import { type LoadedScenario, type ScenarioFile, sweepOf } from '../../../scenario/source.js';
import { loadOf } from '../../run/load.js';
import { isSameData } from '../../run/same-data.js';
import { settingText } from '../../run/seeds.js';

export interface Option {
  readonly text: string;
  /** The settings that select it, followed by those of the command. */
  readonly settings: readonly Override[];
  /** The values in which it differs from the file, as `path=value`. */
  readonly changes: readonly string[];
  readonly loaded: LoadedScenario;
}

/** More rows make no table for a decision, and more lines no chart. */
const OPTIONS_MAX = 12;

/**
 * Returns each combination of the alternatives that `settings` leave open, or nothing if there is no choice.
 * Throws {@link UsageError}.
 */
export async function optionsOf(source: ScenarioFile, settings: readonly Override[]): Promise<Option[]> {
  const choices: SweptPath[] = [];
  for (const swept of await sweepOf(source))
    if (settings.every(({ path }) => path !== swept.path) && (await isChoice(source, swept)))
      choices.push(swept);
  if (choices.length === 0) return [];
  const all = choices.reduce<Override[][]>(
    (earlier, { path, values }) =>
      earlier.flatMap((each) => values.map((value) => [...each, { path, value }])),
    [[]],
  );
  if (all.length > OPTIONS_MAX)
    throw new UsageError(
      `${source.file} has ${all.length} options, but a document compares at most ${OPTIONS_MAX}; choose some of them, as in --set ${settingText(all[0]![0]!)}`,
    );
  const stated = new Set(source.values([]).map(settingText));
  return Array.fromAsync(all, async (chosen) => ({
    text: chosen.map(({ value }) => nameOf(value)).join(', '),
    settings: [...chosen, ...settings],
    changes: source
      .values(chosen)
      .map(settingText)
      .filter((each) => !stated.has(each)),
    loaded: await source.load([...chosen, ...settings]),
  }));
}

/** Alternatives with different loads are environments or stages of growth. Those with the same system are situations, such as faults. */
async function isChoice(source: ScenarioFile, { path, values }: SweptPath): Promise<boolean> {
  if (path.includes('.') || Object.hasOwn(TOP, path)) return false;
  const all = await Array.fromAsync(values, async (value) => (await source.load([{ path, value }])).scenario);
  const systems = all.map(({ nodes, clients, network, regions }) => [
    nodes,
    clients.map(({ until: _, ...group }) => group),
    network,
    regions,
  ]);
  return (
    new Set(all.map((each) => loadOf(each)?.stated)).size === 1 &&
    systems.some((each) => !isSameData(each, systems[0]))
  );
}

/** A name is quoted in a setting if it would otherwise be read as something else. */
const nameOf = (value: string): string => (value.startsWith('"') ? JSON.parse(value) : value);
