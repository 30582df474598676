/** `--resume` reads what another version saved, leaves it alone, and says why it starts again. */
import { cpSync, readdirSync, realpathSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { HuntResult } from '../../src/analysis/results/hunt.js';
import { version } from '../../src/host/files/version.js';
import { FORMATS, project } from './formats.js';

type Project = ReturnType<typeof project>;

const HOME = 'out/failover';
/** Without random faults, the hunt finds nothing. */
const PASSING = '--as-is --runs 2';
const FAILING = '--all --runs 6';

function resume({ foretell }: Project, options: string) {
  const line = `hunt failover.yaml --resume --json --no-shrink --no-advice --no-report ${options}`;
  const { status, stdout, stderr } = foretell(...line.split(' '));
  return { status, stderr, result: JSON.parse(stdout || '{}') as HuntResult };
}

const checkpointsIn = ({ at }: Project) =>
  readdirSync(at(HOME)).flatMap((name) => (name.startsWith('.checkpoint-') ? `${HOME}/${name}` : []));

describe.for(FORMATS)('a checkpoint of format %s', (format) => {
  function withCheckpoint() {
    const here = project();
    cpSync(here.at(`${format}/checkpoint`), here.at(HOME), { recursive: true });
    const [path] = checkpointsIn(here) as [string];
    return { here, path, text: here.read(path) };
  }

  test('is read and kept, and its seeds run again', () => {
    const { here, path, text } = withCheckpoint();
    const { status, stderr, result } = resume(here, FAILING);
    expect(stderr).toContain(`${path} was written by an earlier version of Foretell`);
    expect(stderr).toContain(
      `completed 6 seeds, and seeds ${JSON.parse(text).failed.flat().join(', ')} failed`,
    );
    expect(stderr).toContain('its seeds run again');
    expect(stderr).not.toContain('already completed');
    expect(status).toBe(1);
    expect(result).toMatchObject({
      seeds: { done: 6 },
      failures: [{ signature: 'linearizable(app)' }],
      regressions: [],
    });
    expect(here.read(path)).toBe(text);
  });

  test('keeps a hunt from passing until it is deleted, if its failure does not recur', () => {
    const { here, path } = withCheckpoint();
    const reasons = [{ kind: 'regression', file: path, reasons: [{ kind: 'other version', version: null }] }];
    expect(resume(here, PASSING)).toMatchObject({ status: 2, result: { reasons } });
    // This time, the hunt has a checkpoint of its own.
    expect(resume(here, PASSING)).toMatchObject({ status: 2, result: { reasons } });
    rmSync(here.at(path));
    expect(resume(here, PASSING).status).toBe(0);
  });

  test('lets a hunt pass if it has no failure', () => {
    const { here, path } = withCheckpoint();
    here.edit(path, /"failed":.*/, '"failed":[]}');
    const { status, stderr } = resume(here, PASSING);
    expect([status, stderr]).toEqual([0, expect.stringContaining('completed 6 seeds, and none failed')]);
  });
});

describe('a new checkpoint', () => {
  function withCheckpoint() {
    const here = project();
    const { stderr } = resume(here, PASSING);
    return { here, stderr, path: checkpointsIn(here)[0]! };
  }

  test('records its version, and is continued with more runs', () => {
    const { here, stderr, path } = withCheckpoint();
    expect(stderr).toContain(`there is no checkpoint in ${HOME}`);
    expect(JSON.parse(here.read(path)).origin.version).toBe(version());
    expect(resume(here, '--as-is --runs 3')).toMatchObject({
      stderr: 'failover.yaml: 2 seeds already completed\n',
      result: { seeds: { done: 3 } },
    });
  });

  test.for([
    ['version', /"version":"[^"]+"/, '"version":"9.0.0"', `Foretell 9.0.0, not ${version()}`],
    ['build', /"build":"\w+"/, '"build":"0"', `another build of Foretell ${version()}`],
  ] as const)('is named by another %s, where its failure still counts', ([, from, to, writer]) => {
    const { here, path } = withCheckpoint();
    here.edit(path, from, to);
    here.edit(path, '"failed":[]', '"failed":[["2"]]');
    renameSync(here.at(path), here.at(`${HOME}/.checkpoint-0.json`));
    const { status, stderr } = resume(here, PASSING);
    expect(stderr).toContain(`was written by ${writer}. It had completed 2 seeds, and seed 2 failed`);
    expect(status).toBe(2);
    // The failure of another hunt is named, but does not decide this one.
    expect(resume(here, `${PASSING} --seed 7`)).toMatchObject({
      status: 0,
      stderr: expect.stringContaining('seed 2 failed'),
    });
  });

  test('is not used after a change of the options or of the scenario, and the hunt says which', () => {
    const { here, path } = withCheckpoint();
    expect(resume(here, `${PASSING} --set duration=5s`).stderr).toContain(
      `${path} belongs to another command (foretell hunt failover.yaml --seed 1 --as-is)`,
    );
    here.edit('failover.yaml', '50/s', '40/s');
    const { stderr } = resume(here, PASSING);
    expect(stderr).toContain(`${path} is from before a change to the scenario`);
    expect(stderr).toContain('the hunt starts with its first seed');
  });

  test.for(['{"done":2,', 'null', '{}'])('is refused if it is damaged: %s', (text) => {
    const { here, path } = withCheckpoint();
    writeFileSync(here.at(path), text);
    expect(resume(here, PASSING)).toMatchObject({ status: 64, stderr: expect.stringContaining('damaged') });
    expect(resume(here, `${PASSING} --seed 7`)).toMatchObject({
      status: 0,
      stderr: expect.stringContaining(`${path} is damaged`),
    });
  });
});

test('a sweep says why it has no points to resume', () => {
  const { foretell, at, read, edit } = project();
  const sweep = (cores: string) =>
    foretell('sweep', 'latency.yaml', '--resume', '--no-report', '--set', `nodes.api.params.cores=${cores}`)
      .stderr;
  const moveLatest = (to: string) => renameSync(realpathSync(at('out/latency/latest')), at(to));
  expect(sweep('1,2')).toContain('there are no saved points in out/latency');
  expect(sweep('1,2')).toContain('2 of 2 points already completed');
  expect(sweep('1,3')).toContain('belongs to another scenario or other options');

  const old = 'out/latency/sweep-old';
  moveLatest(old);
  edit(`${old}/result.json`, /"version": "[^"]+"/, '"version": "0.4.0"');
  const points = read(`${old}/points.jsonl`);
  expect(sweep('1,3')).toMatch(/sweep-old.points\.jsonl was written by Foretell 0\.4\.0.* run again/);
  expect(read(`${old}/points.jsonl`)).toBe(points);
});
