/** The commands of the files for Kubernetes and Slurm pass SIGTERM on to Foretell, and wait for it to end. */
import { once } from 'node:events';
import { chmodSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { CLI, freePort, hasRedis, localFleet, localProcesses, ROOT, SMALL, until } from './processes.js';

const BIN = 'node_modules/.bin/foretell';
const pathOf = (name: string) => join(ROOT, 'src/host/fleet', name);
const objectsOf = (name: string) =>
  parseAllDocuments(readFileSync(pathOf(name), 'utf8')).map((each) => each.toJS());
const containerOf = (name: string) => objectsOf(name)[0].spec.template.spec.containers[0];

function launch({ folder, start }: ReturnType<typeof localProcesses>, [program, ...args]: readonly string[]) {
  chmodSync(join(folder, BIN), 0o755);
  return start(program!, args);
}

describe.each([
  ['kubernetes-hunt.yaml', containerOf('kubernetes-hunt.yaml').command],
  ['slurm.sh', ['bash', pathOf('slurm.sh')]],
])('%s', (_, command) => {
  test('the hunt receives SIGTERM, and has time to save its results', async (context) => {
    const hunt = `#!/bin/sh
trap 'sleep 0.2; echo saved > result; exit 130' TERM
echo started
for _ in $(seq 100); do sleep 0.1; done`;
    const processes = localProcesses({ [BIN]: hunt, result: 'lost' }, context);
    const { child, output } = launch(processes, command);
    await until(() => output.stdout.includes('started'));
    child.kill('SIGTERM');
    const [code] = await once(child, 'exit');
    expect([code, readFileSync(join(processes.folder, 'result'), 'utf8')]).toEqual([143, 'saved\n']);
  });

  test.for([0, 1, 2, 64])(
    'only a pass and a failure are a success of the job: exit code %i',
    async (code, context) => {
      const processes = localProcesses({ [BIN]: `#!/bin/sh\necho "$@"; exit ${code}` }, context);
      Object.assign(processes.env, { JOB_COMPLETION_INDEX: '6', SLURM_ARRAY_TASK_ID: '7' });
      const ended = await launch(processes, command).ended;
      expect([ended.code === 0, ended.stdout]).toEqual([
        code <= 1,
        expect.stringContaining('--all --shard 7/100'),
      ]);
    },
  );
});

describe.skipIf(!hasRedis)('kubernetes.yaml', () => {
  const FILES = { ...SMALL, [BIN]: `#!/bin/sh\nexec '${process.execPath}' '${CLI}' "$@"` };
  const { command, env } = containerOf('kubernetes.yaml');
  const commandOn = (port: number) =>
    command.map((word: string) => word.replace('foretell-queue:6379', `127.0.0.1:${port}`));

  test('the worker takes any password from the secret, works off the list that KEDA watches, and receives SIGTERM', async (context) => {
    const fleet = await localFleet(FILES, context);
    const password = 'ab/cd+ef=';
    await fleet.client.config('SET', 'requirepass', password);
    fleet.env[env[0].name] = password;
    const sender = fleet.foretell(
      'run',
      'small.yaml',
      '--on',
      fleet.url.replace('secret', encodeURIComponent(password)),
    );
    await until(async () => (await fleet.client.keys('*:wait')).length > 0);
    const { listName, passwordFromEnv } = objectsOf('kubernetes.yaml')[1].spec.triggers[0].metadata;
    const lists = await fleet.client.keys(listName.replace('BUILD', '?'.repeat(12)));
    expect([lists.length, passwordFromEnv]).toEqual([1, env[0].name]);
    const worker = launch(fleet, commandOn(fleet.port));
    expect((await Promise.race([sender.ended, worker.ended])).code).toBe(0);
    expect(await worker.kill('SIGTERM')).toMatchObject({
      code: 0,
      stderr: expect.stringMatching(/completed [1-9]\d* runs/),
    });
  });

  test('a worker that still waits for Redis handles SIGTERM', async (context) => {
    const worker = launch(localProcesses(FILES, context), commandOn(await freePort()));
    await until(() => worker.output.stderr.includes('no connection'));
    worker.child.kill('SIGTERM');
    expect(await once(worker.child, 'exit')).toEqual([0, null]);
  });
});
