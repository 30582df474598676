/** `foretell maelstrom test`: writes the scenario of a Maelstrom test, and hunts it as it is. */

import { existsSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { simulate } from '../../../experiment/run/simulate.js';
import { withHuntDefaults } from '../../../scenario/defaults/apply.js';
import { statisticsText } from '../../../scenario/expectations/workload-statistics.js';
import { WORKLOAD_NAMES } from '../../../sim/workload/maelstrom/index.js';
import { openScenario } from '../../files/scenario-file.js';
import { printText } from '../../files/terminal.js';
import { writeFile } from '../../files/write/file.js';
import { EXIT, UsageError } from '../exit.js';
import { type MaelstromFlags, NEMESIS_SEEDS } from '../maelstrom/options.js';
import { HEAD, scenarioText } from '../maelstrom/scenario.js';
import { known } from '../option-values.js';
import { type HuntCommandOptions, hunt } from './hunt.js';

type Options = MaelstromFlags & Omit<HuntCommandOptions, 'shrink' | 'shrinkFor'>;

const SHRINK_FOR_MS = 60_000;

/** Returns the exit code. */
export async function maelstrom(_command: 'test', options: Options): Promise<number> {
  const { bin, out, nemesis, testCount = nemesis ? NEMESIS_SEEDS : 1, json } = options;
  const workload = known('workload', options.workload, WORKLOAD_NAMES);
  if (!existsSync(bin)) throw new UsageError(`--bin takes the path of a program, but ${bin} does not exist`);
  const file = join(out, `maelstrom-${workload}.yaml`);
  const path = relative(dirname(file), bin).replaceAll(sep, '/');
  const text = scenarioText({ ...options, workload }, path.startsWith('../') ? path : `./${path}`);
  writeFile(file, text, { own: new RegExp(`^${RegExp.escape(HEAD)}`) });
  const code = await hunt([file], { ...options, runs: testCount, shrink: true, shrinkFor: SHRINK_FOR_MS });
  if (json || code > EXIT.inconclusive) return code;
  printText(`${code === EXIT.pass ? await statisticsOf(file) : ''}\nScenario: ${file}\n`);
  return code;
}

/** A hunt keeps no statistics, so its first seed runs once more. */
async function statisticsOf(file: string): Promise<string> {
  const { scenario, models } = await openScenario(file).load([]);
  const { seed, clients } = scenario;
  const { record } = simulate(withHuntDefaults(scenario), models, { seed, hasOneWindow: true });
  return `\nStatistics of seed ${seed}\n${statisticsText(clients[0]!, record)}`;
}
