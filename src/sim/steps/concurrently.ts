/** Runs branches of steps concurrently for one request, and waits for all or for the first few that succeed. */
import type { CallResult } from '../../model/message.js';
import type { Process } from '../../model/process.js';
import { newExecution, outcomeOf, recordResult } from './execution.js';
import type { Execution, RunStep } from './step.js';

/** Runs branches concurrently. `need` is the number of branches that must succeed, by default all of them. */
export const concurrently = (branches: readonly RunStep[], need: number | undefined): RunStep =>
  function* (execution) {
    const parts = branches.map(() =>
      newExecution(execution.request, execution.ctx, execution.caller, execution.rounds),
    );
    const results = yield* execution.ctx.together(
      branches.map((branch, i) => through(branch, parts[i]!, execution)),
      need,
    );
    for (const part of parts) {
      execution.changed ||= part.changed;
      execution.degraded ||= part.degraded;
    }
    recordResult(execution, resultOf(results, need), false);
  };

function* through(branch: RunStep, part: Execution, { value }: Execution): Process<CallResult> {
  part.value = value;
  yield* branch(part);
  return outcomeOf(part);
}

/** The last success if enough branches succeeded, else the first result that is not a success. */
function resultOf(results: readonly CallResult[], need = results.length): CallResult {
  const successes = results.filter(({ ok: succeeded }) => succeeded);
  return successes.length >= need ? successes.at(-1)! : results.find(({ ok: succeeded }) => !succeeded)!;
}
