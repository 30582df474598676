/** Builds the guide's example family in a separate project with the packed package, and runs every command on it. */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { projectOutside } from '../support/outside.js';

const GUIDE = readFileSync(new URL('../../docs/how-to/add-a-family.md', import.meta.url), 'utf8');
const project = projectOutside({ isPacked: true, without: ['fast-check', 'vitest'] });
afterAll(project.remove);

const write = (name: string, text: string) => writeFileSync(join(project.folder, name), text);
const read = (name: string) => readFileSync(join(project.folder, name), 'utf8');
for (const [, name, text] of GUIDE.matchAll(/^```\w+ file=(\S+)\n([\s\S]*?)^```$/gm)) write(name!, text!);

const COMMANDS = [...GUIDE.matchAll(/^\$ (.+)\n(PASS|FAIL) /gm)].map(([, command, verdict]) => ({
  command: command!,
  verdict: verdict!.toLowerCase(),
}));

function resultOf(command: string) {
  const { output } = project.run(`${command} --json 2>/dev/null`);
  return JSON.parse(output);
}

const withThreads = (command: string) => resultOf(`${command} --jobs 2 --no-report`);

test('the guide runs, sweeps and hunts, with a passing and a failing verdict', () => {
  expect(COMMANDS.map(({ command, verdict }) => `${command.split(' ')[2]} ${verdict}`)).toEqual([
    'run pass',
    'sweep pass',
    'hunt fail',
    'hunt pass',
  ]);
});

describe.each(COMMANDS)('$command', ({ command, verdict }) => {
  test('has the printed verdict, and the same result with one thread and with two', () => {
    const two = withThreads(command);
    expect(two.verdict).toBe(verdict);
    expect(resultOf(`${command} --jobs 1 --no-report`)).toEqual(two);
  });
});

test('size takes the metric of a family as its goal', () => {
  const { answer, unit } = resultOf(`${/^\$ (npx foretell size .+)$/m.exec(GUIDE)![1]} --jobs 2`);
  // The gap between two grants is the lease time plus the wait for the next request.
  expect(unit).toBe('ms');
  expect(answer.number).toBeGreaterThan(800);
  expect(answer.value).toBeGreaterThan(answer.number);
  expect(answer.value).toBeLessThan(1000);
});

test('the charts show the events of the channel', () => {
  const leases = (command: string) => {
    resultOf(`${command} --jobs 2`);
    expect(read('out/lock/latest/charts/leases.svg')).toContain('Leases granted per run');
    const { data } = JSON.parse(read('out/lock/latest/charts/leases.vl.json'));
    return data.values.map((row: { leases: number }) => row.leases);
  };
  expect(leases(COMMANDS[0]!.command)).toEqual([10, 10, 10, 10]);
  expect(leases(`${COMMANDS[1]!.command} --runs 1`)).toEqual([20, 10, 5]);
});

test('the minimal scenario of the hunt loads the plugin and fails again', () => {
  resultOf(`${COMMANDS[2]!.command} --jobs 2`);
  const minimal = execFileSync('find', ['out', '-name', 'minimal.yaml'], {
    cwd: project.folder,
    encoding: 'utf8',
  });
  const { code, output } = project.run(`npx foretell replay ${minimal.split('\n')[0]}`);
  expect(output.replace(/\s+/g, ' ')).toContain('granted a lease before the previous one had expired');
  expect(code).toBe(1);
});

test('a family that defines the name of a built-in model is rejected', () => {
  write('clash.mjs', read('locks.mjs').replace("name: 'locks/server'", "name: 'service'"));
  write('clash.yaml', read('lock.yaml').replace('locks.mjs', 'clash.mjs'));
  expect(project.run('npx foretell run clash.yaml')).toEqual({
    code: 64,
    output: './clash.mjs: the model service is defined twice; choose another name\n',
  });
});
