/** `foretell maelstrom test`: writes the scenario of a Maelstrom test, and hunts it as it is. */

import { existsSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import type { HuntResult } from '../../../analysis/results/hunt.js';
import { WORKLOAD_NAMES } from '../../../sim/workload/maelstrom/index.js';
import { printText } from '../../files/terminal.js';
import { writeFile } from '../../files/write/file.js';
import { UsageError } from '../exit.js';
import { type MaelstromFlags, NEMESIS_SEEDS } from '../maelstrom/options.js';
import { HEAD, scenarioText } from '../maelstrom/scenario.js';
import { known } from '../option-values.js';
import { type HuntCommandOptions, hunt } from './hunt.js';

type Options = MaelstromFlags & Omit<HuntCommandOptions, 'shrink' | 'shrinkFor'>;

const SHRINK_FOR_MS = 60_000;

/** Returns the exit code. */
export function maelstrom(_command: 'test', options: Options): Promise<number> {
  const { bin, out, nemesis, testCount = nemesis ? NEMESIS_SEEDS : 1, json } = options;
  const workload = known('workload', options.workload, WORKLOAD_NAMES);
  if (!existsSync(bin)) throw new UsageError(`--bin takes the path of a program, but ${bin} does not exist`);
  const file = join(out, `maelstrom-${workload}.yaml`);
  const path = relative(dirname(file), bin).replaceAll(sep, '/');
  const text = scenarioText({ ...options, workload }, path.startsWith('../') ? path : `./${path}`);
  writeFile(file, text, { own: new RegExp(`^${RegExp.escape(HEAD)}`) });
  const onResult = ({ verdict, activity }: HuntResult) => {
    if (!json) printText(`${verdict === 'pass' ? statisticsText(activity) : ''}\nScenario: ${file}\n`);
  };
  const plan = { asIs: true, runs: testCount, shrink: true, shrinkFor: SHRINK_FOR_MS };
  return hunt([file], { ...options, ...plan, onResult });
}

function statisticsText({ statistics }: HuntResult['activity']): string {
  if (statistics === undefined) return '';
  const lines = statistics.values.map(({ name, text }) => `  ${name.padEnd(30)}${text}\n`);
  return `\nStatistics of seed ${statistics.seed}\n${lines.join('')}`;
}
