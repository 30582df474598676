/** Runs branches of steps concurrently for one request, and waits for all or for the first few that succeed. */
import type { CallResult } from '../../model/message.js';
import type { Process } from '../../model/process.js';
import type { Execution, RunStep } from './execution.js';

/**
 * Runs branches concurrently. `need` is the number of branches that must succeed, and `limit` the number that run at a
 * time. Both are all branches by default.
 */
export const concurrently =
  (branches: readonly RunStep[], need: number | undefined, limit?: number): RunStep =>
  (execution) =>
    execution.run(runBranches(execution, branches, need, limit));

function* runBranches(
  execution: Execution,
  branches: readonly RunStep[],
  need: number | undefined,
  limit: number | undefined,
): Process {
  const parts = branches.map((branch) => execution.branch(branch));
  const results = (yield { kind: 'together', work: parts, need, limit }) as readonly CallResult[];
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
