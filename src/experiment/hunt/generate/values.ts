/**
 * Draws the values that the file varies within ranges, and parses the file again with them. Lists of values are already
 * expanded to variants.
 */

import { type Choose, oneOf, spread } from '../../../kernel/choose.js';
import { parseScenario } from '../../../scenario/parse.js';
import type { Family, Hunting, Scenario } from '../../../scenario/scenario.js';
import type { Override } from '../../../scenario/settings.js';
import type { ScenarioFile } from '../../../scenario/source.js';
import { textOf, type Varied } from '../../../scenario/vary.js';
import type { Models } from '../../run/simulate.js';

/** A scenario file with everything needed to parse it again. Plain data except for the families. */
export interface Readable {
  readonly file: string;
  /** The path and text of the scenario file, followed by those of its data files. */
  readonly texts: readonly (readonly [path: string, text: string])[];
  readonly settings: readonly Override[];
  readonly families: readonly Family[];
}

/** Maximum number of attempts to draw a valid combination. */
const TRIES = 20;

/** The data for parsing the file again, or `undefined` if it has no ranges. */
export function readableOf(
  source: Pick<ScenarioFile, 'file' | 'sources'>,
  vary: Hunting['vary'],
  settings: readonly Override[],
  families: readonly Family[],
): Readable | undefined {
  if (vary.every(({ range }) => range === undefined)) return undefined;
  return { file: source.file, texts: source.sources(), settings, families };
}

/** Draws the varied values and parses the scenario with them. Returns `undefined` if no valid combination was found. */
export function generateVariant(
  choose: (purpose: string) => Choose,
  vary: Hunting['vary'],
  { file, texts, settings, families }: Readable,
  models: Models,
): Scenario | undefined {
  const [[, text] = ['', '']] = texts;
  const readFile = (path: string) => texts.find(([each], i) => i > 0 && each === path)?.[1];
  const choices = vary.map((each) => ({ ...each, choose: choose(`vary/${each.path}`) }));
  for (let tries = 0; tries < TRIES; tries++) {
    const drawn = choices.map(({ path, values, range, choose: by }): Override => {
      return { path, value: range === undefined ? oneOf(by, values) : textOf(range, drawNumber(by, range)) };
    });
    const read = parseScenario(text, { file, models, families, readFile, settings: [...settings, ...drawn] });
    if (read.ok) return read.scenario;
  }
  return undefined;
}

/** Draws a number log-uniformly from the range, and rounds it to two significant digits. */
export function drawNumber(choose: Choose, { from, to, whole }: Varied): number {
  if (from <= 0) return whole ? choose.integer(from, to) : from + choose.share() * (to - from);
  const exact = whole ? Math.min(to, Math.floor(spread(choose, from, to + 1))) : spread(choose, from, to);
  return Math.min(to, Math.max(from, Number(exact.toPrecision(2))));
}
