/**
 * Exits with a clear message if Node is too old.
 *
 * Must be imported before all other modules.
 */
import { nodeNeeded } from '../files/version.js';

const needed = nodeNeeded();
const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);
const [majorMin = 0, minorMin = 0] = needed.split('.').map(Number);

if (major < majorMin || (major === majorMin && minor < minorMin)) {
  process.stderr.write(`foretell: needs Node ${needed} or later; this is Node ${process.versions.node}\n`);
  process.exit(64);
}
