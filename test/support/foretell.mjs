/**
 * Executes command lines in sequence, as if each ran in its own `foretell` process. `foretell.ts` starts this script.
 *
 *     node test/support/foretell.mjs REQUESTS RESPONSES      two named pipes, with one line of JSON per message
 *
 * It ends when the first pipe is closed, so it cannot outlive the process that started it.
 */
import { openSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import os from 'node:os';
import { fileURLToPath } from 'node:url';
import { readLine } from './read-line.mjs';

const requests = openSync(process.argv[2], 'r');
const responses = openSync(process.argv[3], 'w');
const cli = new URL('../../dist/bundle/cli.js', import.meta.url).href;

// Each thread would compile the simulator again, and the other cores run other tests.
os.availableParallelism = () => 1;
syncBuiltinESMExports();

for (let i = 0; ; i++) {
  const line = readLine(requests);
  if (line === undefined) process.exit();
  const { folder, env, args } = JSON.parse(line);
  process.chdir(folder);
  for (const name of Object.keys(process.env)) if (!(name in env)) delete process.env[name];
  Object.assign(process.env, env);
  const output = { stdout: '', stderr: '' };
  for (const name of ['stdout', 'stderr']) {
    process[name].write = (text, ...rest) => {
      output[name] += text;
      rest.find((each) => typeof each === 'function')?.();
      return true;
    };
  }
  process.argv = [process.execPath, fileURLToPath(cli), ...args];
  process.exitCode = undefined;
  // The command runs when its module is loaded. A different URL makes Node load it again.
  await import(`${cli}?${i}`);
  for (const stream of [process.stdout, process.stderr]) stream.removeAllListeners('error');
  process.removeAllListeners('uncaughtException');
  writeFileSync(responses, `${JSON.stringify({ status: process.exitCode ?? 0, ...output })}\n`);
}
