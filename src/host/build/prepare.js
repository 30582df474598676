/**
 * Builds the package when another project installs it from a git URL or from a folder.
 *
 * npm runs `prepare` for such a dependency, but not `prepack`. It also runs `prepare` after `npm install` in a clone,
 * where nothing is built, because `npm start` needs only the bundle.
 */
import { execSync } from 'node:child_process';
import { existsSync } from 'node:fs';

/** npm sets this variable to the project in which the user has called it. */
const isOwnProject = process.env.npm_config_local_prefix === process.cwd();

/** With `--global`, npm installs no tools for a git dependency, and would leave only a link to a deleted folder. */
const NO_TOOLS = `Foretell cannot be built, because npm has not installed its development dependencies.
To install a folder, first run npm install in that folder.
To install a git URL globally, run npm pack with that URL, and then npm install --global with the resulting file.`;

if (!isOwnProject) {
  if (existsSync('node_modules/typescript-native')) execSync('npm run -s build', { stdio: 'inherit' });
  else {
    console.error(NO_TOOLS);
    process.exitCode = 1;
  }
}
