/** `foretell resolve`: prints a scenario as one file, with all that it includes and extends. */

import { openScenario } from '../../files/scenario-file.js';
import { printText } from '../../files/terminal.js';
import { settingsOf } from '../settings.js';

export async function resolve(file: string, { set }: { readonly set?: readonly string[] }): Promise<void> {
  const source = openScenario(file);
  const settings = settingsOf(set);
  await source.load(settings);
  printText(source.resolved(settings));
}
