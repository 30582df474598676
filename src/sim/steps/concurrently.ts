/** Runs branches of steps concurrently for one request, and waits for all or for the first few that succeed. */
import type { CallResult } from '../../model/message.js';
import type { Process } from '../../model/process.js';
import type { Execution, RunStep } from './execution.js';

/** Runs branches concurrently. `need` is the number of branches that must succeed, by default all of them. */
export const concurrently =
  (branches: readonly RunStep[], need: number | undefined): RunStep =>
  (execution) =>
    execution.run(runBranches(execution, branches, need));

function* runBranches(execution: Execution, branches: readonly RunStep[], need: number | undefined): Process {
  const parts = branches.map((branch) => execution.branch(branch));
  const results = yield* execution.ctx.together(parts, need);
  for (const part of parts) {
    execution.changed ||= part.changed;
    execution.degraded ||= part.degraded;
  }
  execution.record(resultOf(results, need), false);
}

/** The last success if enough branches succeeded, else the first result that is not a success. */
function resultOf(results: readonly CallResult[], need = results.length): CallResult {
  const successes = results.filter(({ ok: succeeded }) => succeeded);
  return successes.length >= need ? successes.at(-1)! : results.find(({ ok: succeeded }) => !succeeded)!;
}
