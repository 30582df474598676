/** Runs the code blocks of the README; see support/documents.ts. */
import { spawnSync } from 'node:child_process';
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import { blocksOf, matchesPrinted, runAll } from '../support/documents.js';
import { effort } from '../support/effort.js';
import { projectOutside, projectWithoutCode } from '../support/outside.js';
import { ROOT } from '../support/repository.js';

/** A row of the table of classics: its topic and its command. */
const CLASSIC = /^\| \[(.+?)\]\(\S+\) \| `(.+?)`/gm;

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

  test('it has at most ten links outside the table of classics', () => {
    expect(readme.replace(CLASSIC, '').match(/\]\(/g)!.length).toBeLessThanOrEqual(10);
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

  test('its console blocks match the real output, and its property test passes only with the fix', () => {
    // The search for a remedy takes too long for the gate. `guides.slow.test.ts` checks one for a smaller design.
    const shorter = { 'daily(480/s': '--no-advice --no-report --runs 1' };
    const ran = runAll('README.md', project, { hasReports: true, shorter });
    expect(ran.map(({ code }) => code)).toEqual([0, 1, 0, 1]);
    for (const { output, printed } of ran)
      expect(matchesPrinted(printed, output) ? printed : output).toBe(printed);
    expect(matchesPrinted('FAIL  something else\n…', ran[0]!.output)).toBe(false); // negative control
    expect(project.run('npx foretell run lost-writes.yaml --no-report').code).toBe(0);
    expect(project.run('npx vitest run database.test.js').code).toBe(0);
    const { text } = blocks.find(({ file }) => file === 'database.test.js')!;
    writeFileSync(join(project.folder, 'database.test.js'), text.replace('semi-sync', 'async'));
    expect(project.run('npx vitest run database.test.js').output).toContain('linearizable(app) fails');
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
