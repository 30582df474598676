/**
 * Runs one whole campaign. test/README.md describes each of them.
 *
 *     npm run campaign -- NAME [ARGUMENTS]
 */
import { runByName } from '../support/by-name.mjs';
import { CAMPAIGNS } from './commands.mjs';

const [name, ...args] = process.argv.slice(2);
process.exitCode = runByName(CAMPAIGNS, name, args);
