/** Compiles steps into the function that a node runs for each operation. */

import type { Distribution } from '../../language/distributions/index.js';
import type { StepsByOperation } from '../../model/context.js';
import type { CallResult, NodeId, Request } from '../../model/message.js';
import type { Caller, Draw } from '../../model/params.js';
import type { Process } from '../../model/process.js';
import { newExecution, responseOf } from './execution.js';
import { keywordOf } from './keywords.js';
import type { Execution, OnNode, RunStep, Step } from './step.js';

/** What steps need from their node. */
export interface StepsPort {
  /** `purpose` names the random stream. */
  readonly draw: (distribution: Distribution, purpose: string) => Draw;
  readonly uniform: (purpose: string) => () => number;
  readonly members: (group: string) => readonly NodeId[];
  readonly exit: OnNode['exit'];
}

export interface OperationSteps {
  readonly operation: string;
  readonly steps: readonly Step[];
}

/** The key whose steps handle every operation that has no steps of its own. */
export const OTHER = 'other';

/** Compiles the steps of one node. */
export function compileSteps(operations: readonly OperationSteps[], port: StepsPort): StepsByOperation {
  const all = new Map(
    operations.map(({ operation, steps }) => [operation, inOrder(steps, operation, port, new Map())]),
  );
  const other = all.get(OTHER);
  const run = (request: Request, ctx: Execution['ctx'], caller?: Caller) =>
    runOperation(all.get(request.f) ?? other, request, ctx, caller);
  return Object.assign(run, { operations: [...all.keys()] });
}

/**
 * Runs the steps of one operation. It is a top-level generator and not a closure, because V8 is slow to resume
 * generators that come from many different closures.
 */
function* runOperation(
  go: RunStep | undefined,
  request: Request,
  ctx: Execution['ctx'],
  caller: Caller | undefined,
): Process<CallResult> {
  if (go === undefined) return { ok: false, status: 'failed', error: `no operation ${request.f}` };
  const execution = newExecution(request, ctx, caller);
  yield* go(execution);
  return responseOf(execution);
}

/** The response to a request whose deadline passed before its next step. */
const LATE: CallResult = { ok: false, status: 'failed', error: 'deadline exceeded' };

/**
 * Compiles a sequence of steps. `seen` counts the operation's earlier steps by keyword, and is used to name random
 * streams.
 */
function inOrder(
  steps: readonly Step[],
  operation: string,
  port: StepsPort,
  seen: Map<string, number>,
): RunStep {
  const all = steps.map((step) => {
    const { compile, testsResult = false } = keywordOf(step);
    const go = compile(step, onNode(step, operation, port, seen));
    return { testsResult, go };
  });
  return (execution) => runInOrder(all, execution);
}

interface CompiledStep {
  readonly testsResult: boolean;
  readonly go: RunStep;
}

function* runInOrder(steps: readonly CompiledStep[], execution: Execution): Process {
  for (let i = 0; i < steps.length; i++) {
    const { testsResult, go } = steps[i]!;
    if (execution.open && !testsResult) execution.response = execution.last;
    else if (execution.response === undefined && execution.ctx.timeLeft(execution.request) === 0)
      execution.response = LATE;
    if (execution.response !== undefined) return;
    yield* go(execution);
  }
}

function onNode({ kind }: Step, operation: string, port: StepsPort, seen: Map<string, number>): OnNode {
  const nth = (seen.get(kind) ?? 0) + 1;
  seen.set(kind, nth);
  const name = `${operation}/${kind}/${nth}`;
  return {
    name,
    draw: (distribution) => port.draw(distribution, name),
    uniform: port.uniform(name),
    members: port.members,
    exit: port.exit,
    inOrder: (inner) => inOrder(inner, operation, port, seen),
    branches: (inner) =>
      inner.flatMap((step) => {
        const { branches } = keywordOf(step);
        return (
          branches?.(step, onNode(step, operation, port, seen)) ?? [inOrder([step], operation, port, seen)]
        );
      }),
  };
}
