/**
 * Predicts a load of the TraceWeaver traces from lower ones, for docs/explanation/accuracy.md. It is not part of CI.
 *
 *     node test/peers/traceweaver.mjs FOLDER
 *
 * FOLDER is `data/media_microservices` of https://github.com/Sachin-A/TraceWeaver, with `media_load25` and so on.
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const [data] = process.argv.slice(2);
if (data === undefined) throw new Error('usage: node test/peers/traceweaver.mjs FOLDER');
const out = mkdtempSync(join(tmpdir(), 'foretell-traceweaver-'));
const file = join(out, 'media.yaml');
const at = (load) => join(data, `media_load${load}`);
const cli = new URL('../../dist/bundle/cli.js', import.meta.url).pathname;
const foretell = (...args) => spawnSync(process.execPath, [cli, ...args], { stdio: 'inherit' });
const calibrate = (...args) =>
  foretell('calibrate', file, '--jobs', '1', '--runs', '5', '--out', out, ...args);

foretell('import', at(25), '--out', file);
calibrate('--measured', at(25), at(150));
// This service does the most work.
const cores = [
  '--measured',
  ...[25, 50, 75, 150].map(at),
  '--fit',
  'nodes.compose-review-service.params.cores=1..8',
];
calibrate(...cores);
