/** Runs a suite under the simulator and on real Node, and lists the cases whose results differ. */
import { execFileSync } from 'node:child_process';
import { relative, resolve } from 'node:path';
import { expect } from 'vitest';
import { programFolder } from '../../support/programs.js';

export const CODE = new URL('code', import.meta.url).pathname;

type Results = Readonly<Record<string, unknown>>;

export function comparison() {
  const project = programFolder();
  const { folder, run } = project;
  const pathOf = (name: string) => `./${relative(folder, resolve(CODE, `${name}.mjs`))}`;

  /** Runs a suite as a driver. With `server`, the hosts of `code/suite.mjs` run that program. */
  function simulated(suite: string, server = 'server'): Results {
    const code = `{ code: ${pathOf(server)} }`;
    const { record, operations } = run(`
duration: 30s
nodes: { web: ${code}, down: ${code}, first: ${code}, second: ${code} }
clients:
  app: { target: web, driver: ${pathOf(suite)}, arrivals: constant(1/s), until: 1.5s, operations: { read: 100% }, timeout: 25s }
faults: [{ at: 0s, crash: down }]`);
    expect([record.stopped, record.violations, operations[0]?.outcome]).toEqual([undefined, [], 'ok']);
    return operations[0]!.output as Results;
  }

  function differences(...files: readonly [suite: string, server?: string]): readonly string[] {
    const ours = simulated(...files);
    const nodes = real(...(files as readonly string[]));
    expect(Object.keys(ours)).toEqual(Object.keys(nodes));
    // Two equal exceptions would hide the rest of a case.
    expect(Object.entries(nodes).filter(([, each]) => String(each).startsWith('the case threw'))).toEqual([]);
    return Object.keys(nodes).flatMap((name) => {
      const a = JSON.stringify(ours[name]);
      const b = JSON.stringify(nodes[name]);
      return a === b ? [] : `${name}: ${a}, but Node gives ${b}`;
    });
  }

  return { ...project, differences, simulated, real };
}

function real(...files: readonly string[]): Results {
  const args = ['real', ...files].map((name) => resolve(CODE, `${name}.mjs`));
  const env = { ...process.env, TZ: 'UTC', LC_ALL: 'en_US.UTF-8' };
  return JSON.parse(
    execFileSync(process.execPath, args, { encoding: 'utf8', env, timeout: 300_000, maxBuffer: 1 << 26 }),
  );
}
