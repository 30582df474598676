/**
 * Prints the verdict of each design, and the events of all runs that `foretell run --no-advice` makes for it.
 *
 *     npm run campaign -- design-events                   measures all files in scenarios/designs
 *     npm run campaign -- design-events chat shop         selects those whose names contain one of these words
 *     npm run campaign -- design-events --checkout DIR    measures the build and the files of another checkout
 */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { openBuild, ROOT } from './build.mjs';

const {
  values: { checkout },
  positionals,
} = parseArgs({ allowPositionals: true, options: { checkout: { type: 'string', default: ROOT } } });

const printRow = (name, verdict, events) =>
  console.log(name.padEnd(24) + verdict.padEnd(13) + events.toLocaleString('en-US').padStart(12));

const build = await openBuild(checkout);
const folder = join(checkout, 'scenarios/designs');
let sum = 0;
for (const name of readdirSync(folder).sort()) {
  if (positionals.length > 0 && !positionals.some((word) => name.includes(word))) continue;
  const { value, events } = await build.countEvents(() => build.run(join(folder, name)));
  printRow(name, value.verdict.toUpperCase(), events);
  sum += events;
}
printRow('sum', '', sum);
