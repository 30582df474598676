/**
 * How long a user waits with default options, in this build and in that of another commit. It needs an idle machine.
 *
 *     npm run bench -- elapsed [ROW ...] [--commit f98f4ad8d] [--seeds 5] [--only new]
 *
 * The other build gets stated durations. The rows of the web stack are sums over several first seeds, because the number
 * of runs depends on luck. Peak memory is read from `/proc`, so the command needs Linux.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { sumOf } from '../src/kernel/collect.js';
import { buildOf } from './beside/build.js';

interface Row {
  readonly args: readonly string[];
  /** The further arguments of the other build. */
  readonly stated: readonly string[];
  /** The output that the user waits for. */
  readonly answer: RegExp;
  /** Whether the command is ended as soon as it has printed that. */
  readonly endsEarly?: true;
}

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const TIMELINE = `${ROOT}bench/beside/timeline.yaml`;
const WEB_STACK = `${ROOT}scenarios/designs/web-stack.yaml`;
const VERDICT = /^(PASS|FAIL|INCONCLUSIVE)/m;

const set = (...settings: readonly string[]) => settings.flatMap((each) => ['--set', each]);
const restart = (time: string) =>
  set(`faults=[{ ${time}, crash: redis/1 }]`, 'expect=[p99(users) < 200ms in every 10s]');
const STATED_RESTART = [...restart('at: 20s, for: 5s'), ...set('duration=60s', 'warmUp=5s')];
const web = (command: string, ...args: readonly string[]) => ({
  args: [command, WEB_STACK, ...args],
  stated: set('duration=40s', 'warmUp=5s'),
});

const ROWS: Readonly<Record<string, Row>> = {
  steady: { args: ['run', TIMELINE], stated: set('warmUp=5s'), answer: VERDICT },
  restart: { args: ['run', TIMELINE, ...restart('for: 5s')], stated: STATED_RESTART, answer: VERDICT },
  'one-seed': {
    args: ['run', TIMELINE, ...STATED_RESTART, '--runs', '1', '--no-report'],
    stated: [],
    answer: VERDICT,
  },
  run: { ...web('run'), answer: VERDICT },
  remedy: {
    ...web('run', ...set('clients.users.arrivals=daily(480/s, peak=3, at=20:00)')),
    answer: /Confirmed:|Next:/,
  },
  size: {
    ...web('size', '--vary', 'nodes.postgres.count=3..5', '--slo', 'p99(users) < 100ms in every 10s'),
    answer: /Answer:/,
    endsEarly: true,
  },
  limit: { ...web('limit'), answer: /Answer:/, endsEarly: true },
};

const SAMPLE_EVERY_MS = 100;

async function measure(build: string, args: readonly string[], { answer, endsEarly }: Row) {
  const cwd = mkdtempSync(join(tmpdir(), 'foretell-bench-'));
  const began = performance.now();
  const seconds = () => (performance.now() - began) / 1000;
  const child = spawn(process.execPath, [`${build}/bundle/cli.js`, ...args], { cwd });
  let output = '';
  let answer_s: number | undefined;
  let peak_MB = 0;
  const sampling = setInterval(async () => {
    const status = await readFile(`/proc/${child.pid}/status`, 'utf8').catch(() => '');
    peak_MB = Math.max(peak_MB, Number(/VmHWM:\s*(\d+)/.exec(status)?.[1] ?? 0) / 1024);
  }, SAMPLE_EVERY_MS);
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (text) => {
      output += text;
      if (answer.test(output)) answer_s ??= seconds();
      if (answer_s !== undefined && endsEarly) child.kill();
    });
  await once(child, 'close');
  clearInterval(sampling);
  rmSync(cwd, { recursive: true });
  if (answer_s === undefined) throw new Error(`${args.join(' ')}: ${output}`);
  return { answer_s, end_s: seconds(), peak_MB };
}

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    commit: { type: 'string', default: 'f98f4ad8d' },
    seeds: { type: 'string', default: '5' },
    only: { type: 'string' },
  },
});

for (const name of positionals.length > 0 ? positionals : Object.keys(ROWS)) {
  const row = ROWS[name]!;
  const sides = [values.only ?? ['old', 'new']]
    .flat()
    .map((side) => ({ side, all: [] as Awaited<ReturnType<typeof measure>>[] }));
  for (let i = 0; i < (row.args.includes(WEB_STACK) ? Number(values.seeds) : 1); i++)
    for (const { side, all } of sides) {
      const args = [...row.args, '--seed', `${1 + 100 * i}`, ...(side === 'old' ? row.stated : [])];
      all.push(await measure(side === 'old' ? buildOf(values.commit, ROOT) : `${ROOT}dist`, args, row));
    }
  for (const { side, all } of sides) {
    const [answer, end] = (['answer_s', 'end_s'] as const).map((key) =>
      sumOf(all, (each) => each[key]).toFixed(1),
    );
    const peak = Math.max(...all.map(({ peak_MB }) => peak_MB)).toFixed(0);
    console.log(
      `${name.padEnd(9)} ${side}: answer after ${answer} s${row.endsEarly ? '' : `, end after ${end} s, ${peak} MB`}`,
    );
  }
}
