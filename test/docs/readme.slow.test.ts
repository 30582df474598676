/** Runs the code blocks of the README; see support/documents.ts. */
import { spawnSync } from 'node:child_process';
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import { blocksOf, matchesPrinted, mismatches, runAll } from '../support/documents.js';
import { effort } from '../support/effort.js';
import { LOST_WRITES } from '../support/lost-writes.js';
import { projectOutside, projectWithoutCode, WITH_ADVICE } from '../support/outside.js';
import { ROOT } from '../support/repository.js';

/** A row of the table of classics: its topic and its command. */
const CLASSIC = /^\| \[(.+?)\]\(\S+\) \| `(.+?)`/gm;

const propertyTest = (replication: string) => `import { assertHolds, loadScenario } from 'foretell/testing';
import { test } from 'vitest';

test('a failover loses no acknowledged write', { timeout: 60_000 }, () => {
  const design = loadScenario('lost-writes.yaml', { set: { 'nodes.db.params.replication': '${replication}' } });
  assertHolds(design, { runs: 50 });
});
`;

describe('the README', () => {
  const readme = readFileSync(join(ROOT, 'README.md'), 'utf8');
  const blocks = blocksOf('README.md');
  const project = projectOutside();
  afterAll(project.remove);

  test('its first commands match CI, and npm start writes a report', () => {
    const [first] = blocks.filter(({ language }) => language === 'sh');
    const commands = first!.text.split('\n').map((line) => line.replace(/\s*#.*/, ''));
    expect(commands).toEqual(['npm install && npm start', 'npm install && npm test', '']);
    expect(readFileSync(join(ROOT, '.ci/run'), 'utf8')).toMatch(
      /^npm install\n.*^npm run check\nnpm test\n.*^npm run test:gate$/ms,
    );
    const { scripts } = JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8'));
    // The build step of `npm start` is skipped: `npm test` has already built, and other tests are using dist/.
    const [build, run] = scripts.start.split(' && ');
    expect(build).toBe(scripts.bundle);
    const start = spawnSync('bash', ['-c', `${run} --jobs 1 --runs 1`], { cwd: ROOT, encoding: 'utf8' });
    expect(start.status).toBe(0);
    expect(start.stdout).toMatch(/^PASS {2}Web stack$/m);
    const report = start.stdout.match(/^ *Report: (\S+)$/m)![1]!;
    expect(readFileSync(join(ROOT, report), 'utf8')).toContain('Web stack');
  });

  test('it opens with the scenario of npm start, which is also the default template', () => {
    const { text } = blocks.find(({ language }) => language === 'yaml')!;
    expect(readFileSync(join(ROOT, 'scenarios/designs/web-stack.yaml'), 'utf8')).toContain(text);
    expect(project.run('npx foretell new mine').code).toBe(0);
    expect(readFileSync(join(project.folder, 'mine.yaml'), 'utf8')).toContain(
      text.replace(/^name: .*\n/, ''),
    );
  });

  test('the command of each classic works, and only the asynchronous failover fails', () => {
    const clone = projectWithoutCode();
    onTestFinished(clone.remove);
    symlinkSync(join(ROOT, 'scenarios'), join(clone.folder, 'scenarios'));
    const codes = [...readme.matchAll(CLASSIC)].map(([, topic, command]) => {
      const cheaply = command!.startsWith('npx foretell run') ? ' --jobs 1 --no-report' : '';
      return [topic, clone.run(command + cheaply).code];
    });
    expect(Object.fromEntries(codes)).toEqual({
      Raft: 0,
      'Leader/follower': 1,
      'Leaderless quorums': 0,
      'Consistent hashing': 0,
      'M/M/c': 0,
      "Little's law": 0,
    });
  });

  test('its example prints what it shows, fails under more load, and needs four database nodes for the stricter SLO', () => {
    const ran = runAll('README.md', project, { hasReports: true });
    expect([ran.map(({ code }) => code), mismatches(ran)]).toEqual([[0], []]);
    expect(matchesPrinted('FAIL  something else\n…', ran[0]!.output)).toBe(false); // negative control
    const busier = '--set "clients.users.arrivals=daily(480/s, peak=3, at=20:00)" --runs 1';
    expect(project.run(`npx foretell run web-stack.yaml ${busier} --no-report --jobs 1`).code).toBe(1);
    const size = project.run(`npx foretell ${/`(size .+?)`/.exec(readme)![1]} --jobs 1`);
    expect(size).toEqual({ code: 0, output: expect.stringMatching(/^ +4 .* PASS \(answer\)$/m) });
  });

  test('a hunt shrinks a lost write that a run misses, and a property test passes only with the fix', () => {
    writeFileSync(join(project.folder, 'lost-writes.yaml'), LOST_WRITES);
    expect(project.run('npx foretell run lost-writes.yaml --no-report').code).toBe(0);
    const hunt = project.run(`${WITH_ADVICE}npx foretell hunt lost-writes.yaml --jobs 1`);
    expect(hunt.code).toBe(1);
    expect(hunt.output.replace(/\s+/g, ' ')).toMatch(
      /Cause: partition isolate\(primary\(db\)\).* to 1 fault and 3 operations .* read key 0 returns null .*Next: Change the replication of db from async to semi-sync/,
    );
    const tested = (replication: string) => {
      writeFileSync(join(project.folder, 'database.test.js'), propertyTest(replication));
      return project.run('npx vitest run database.test.js');
    };
    expect(tested('semi-sync').code).toBe(0);
    expect(tested('async').output).toContain('linearizable(app) fails');
  });

  test('the table of replication guarantees matches the simulation', () => {
    const page = readFileSync(join(ROOT, 'docs/components/replication.md'), 'utf8').split('\n');
    const modes = ['leader async', 'semi-sync without fencing', 'R+W>N LWW'].slice(0, effort(1, 3));
    const ran = spawnSync('node', ['test/docs/guarantees-table.mjs', ...modes], {
      cwd: ROOT,
      encoding: 'utf8',
    });
    const lines = ran.stdout.trimEnd().split('\n');
    expect(lines.map((line) => line.split(' | ')[0])).toEqual(modes.map((mode) => `| ${mode}`));
    for (const line of lines) expect(page).toContain(line);
  });
});
