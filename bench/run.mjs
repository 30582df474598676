/**
 * Builds the project and runs a benchmark. Without a name, it runs the standard set.
 *
 *     npm run bench -- NAME [ARGUMENTS]
 */
import { readdirSync, readFileSync } from 'node:fs';
import { BUILD, INSTALL_PROGRAMS, runByName } from '../test/support/by-name.mjs';

const STANDARD =
  `orders kernel mm1 memory sweep queue random histogram check transactions counting partitioning hunt spans
  placement raft capacity limiters key-limit swim monitoring pods caching programs`.split(/\s+/);

/** These benchmarks measure memory, which needs collections on demand, or no work on other threads. */
const NODE = {
  check: 'node --expose-gc',
  engine: 'node --expose-gc',
  programs: 'node --expose-gc',
  requests: 'node --single-threaded',
  sessions: 'node --expose-gc',
};

const commandOf = (name) => `${NODE[name] ?? 'node'} dist/bench/${name}.js`;

/** A benchmark states its command in its opening comment. The other files are shared code. */
const names = readdirSync('bench')
  .filter((file) => file.endsWith('.ts'))
  .map((file) => file.slice(0, -'.ts'.length))
  .filter((name) => readFileSync(`bench/${name}.ts`, 'utf8').includes(`npm run bench -- ${name}`));

const commands = Object.fromEntries(names.map((name) => [name, [BUILD, commandOf(name)]]));
commands.programs.unshift(INSTALL_PROGRAMS);
const [name = 'standard', ...args] = process.argv.slice(2);
process.exitCode = runByName(
  { ...commands, standard: [INSTALL_PROGRAMS, BUILD, ...STANDARD.map(commandOf)] },
  name,
  args,
);
