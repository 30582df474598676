/** Runs the programs of this folder under a workload. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { runCase } from '../../../../src/experiment/hunt/case.js';
import { WORKLOADS, type WorkloadName } from '../../../../src/sim/workload/maelstrom/index.js';
import { programFolder } from '../../../support/programs.js';

const PROGRAMS = join(import.meta.dirname, 'programs');

export const PROGRAM_OF: Readonly<Record<WorkloadName, string>> = {
  echo: 'local.js',
  'unique-ids': 'local.js',
  broadcast: 'set.js',
  'g-set': 'set.js',
  'g-counter': 'counter.js',
  'pn-counter': 'counter.js',
  kafka: 'log.js',
  'lin-kv': 'kv.js',
  'txn-list-append': 'txn.js',
  'txn-rw-register': 'txn.js',
};

export interface Options {
  readonly flaw?: string;
  readonly clients?: string;
  readonly expect?: string;
  readonly more?: string;
}

export function cluster() {
  const project = programFolder(
    Object.fromEntries(
      readdirSync(PROGRAMS).map((name) => [name, readFileSync(join(PROGRAMS, name), 'utf8')]),
    ),
  );
  const load = (workload: WorkloadName, options: Options = {}) => {
    const { flaw = 'none', clients = 'arrivals: poisson(60/s)', more = '' } = options;
    const topology = workload === 'broadcast' ? ', topology: total' : '';
    return project.load(`
duration: 2s
nodes:
  n: { code: ./${PROGRAM_OF[workload]}, count: 3, protocol: maelstrom, env: { FLAW: ${flaw} }${topology} }
  lin-kv: { model: maelstrom/lin-kv }
network: { latency: "uniform(2ms, 10ms)" }
clients:
  app: { target: n, workload: ${workload}, ${clients} }
expect: [${options.expect ?? `${WORKLOADS[workload].check}(app)`}]
${more}`);
  };
  /** The explanation of the failure of one run, or else how many operations it has checked. */
  const outcome = (workload: WorkloadName, options?: Options): string | number => {
    const { scenario, models } = load(workload, options);
    const { failures, unknown, expectations } = runCase(scenario, models);
    return failures[0]?.explanation ?? unknown ?? expectations.at(-1)!.checked;
  };
  return { ...project, load, outcome };
}
