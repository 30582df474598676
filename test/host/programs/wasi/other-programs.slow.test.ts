/** These tests need Debian's golang-etcd-server-dev, and its clang, lld, wasi-libc and libclang-rt-dev-wasm32. */
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { assertHolds } from '../../../../src/host/testing/index.js';
import { effort } from '../../../support/effort.js';
import { once } from '../../../support/once.js';
import { logged, programFolder } from '../../../support/programs.js';

const CODE = join(import.meta.dirname, 'code');
const GOPATH = '/usr/share/gocode';
const { folder, load } = programFolder();

test.runIf(existsSync('/usr/include/wasm32-wasi'))('a C program blocks while it reads and sleeps', () => {
  execFileSync('clang', ['--target=wasm32-wasi', '--sysroot=/usr', '-o', join(folder, 'echo.wasm'), join(CODE, 'echo.c')]);
  const { operations } = logged(
    load(`{ duration: 1s, nodes: { n: { code: ./echo.wasm } }, network: { latency: 1ms },
      clients: { app: { target: n, workload: echo, arrivals: constant(10/s) } }, expect: [echo(app)] }`),
  );
  const { input, output, invokedAt, completedAt } = operations[5];
  expect(output).toEqual({ echo: input });
  expect(completedAt - invokedAt).toBe(5e6);
});

describe.runIf(existsSync(`${GOPATH}/src/go.etcd.io/etcd/raft`))('a store on the Raft library of etcd', () => {
  const built = once(() =>
    execFileSync('go', ['build', '-o', join(folder, 'store.wasm')], {
      cwd: join(CODE, 'raft-store'),
      env: { ...process.env, GO111MODULE: 'off', GOPATH, GOOS: 'wasip1', GOARCH: 'wasm' },
    }),
  );
  function hunt(flaw: string, runs: number) {
    built();
    const loaded = load(`{ duration: 3s, nodes: { n: { code: ./store.wasm, count: 3, env: { FLAW: ${flaw} } } },
      clients: { app: { target: n, workload: lin-kv, arrivals: poisson(30/s), timeout: 1s } }, expect: [linearizable(app)] }`);
    assertHolds(loaded, { runs, seed: 1, out: join(folder, 'out') });
  }

  test('the correct store passes', { timeout: 600_000 }, () => {
    expect(() => hunt('none', effort(30, 300))).not.toThrow();
  });

  test.each(['local-reads', 'no-sync'])('the flaw %s is found', { timeout: 600_000 }, (flaw) => {
    expect(() => hunt(flaw, 300)).toThrow(/FAIL/);
  });
});
