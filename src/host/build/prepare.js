/**
 * Builds the package when another project installs it from a git URL or from a folder.
 *
 * npm runs `prepare` for such a dependency, but not `prepack`. It also runs `prepare` after `npm install` in a clone,
 * where nothing is built, because `npm start` needs only the bundle.
 */
import { execSync } from 'node:child_process';

/** npm sets this variable to the project in which the user has called it. */
const isOwnProject = process.env.npm_config_local_prefix === process.cwd();

if (!isOwnProject) execSync('npm run -s build', { stdio: 'inherit' });
