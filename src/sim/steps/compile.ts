/** Compiles steps, once for each node, into the linked instructions that an `Execution` runs. */

import type { Distribution } from '../../language/distributions/index.js';
import type { StepsByOperation } from '../../model/context.js';
import type { NodeId, Request } from '../../model/message.js';
import type { OperationKinds } from '../../model/operations.js';
import type { Caller, Draw } from '../../model/params.js';
import type { BackgroundTask } from '../../model/process.js';
import { Execution, type Instruction, type RunStep, type Sequence } from './execution.js';
import { keywordOf } from './keywords.js';
import type { OnNode, Step } from './step.js';

/** What steps need from their node. */
export interface StepsPort extends Pick<OnNode, 'paramsOf' | 'spawn' | 'pushTo'> {
  /** `purpose` names the random stream. */
  readonly draw: (distribution: Distribution, purpose: string) => Draw;
  readonly uniform: (purpose: string) => () => number;
  readonly choice: (step: string, shares: readonly number[]) => ReturnType<OnNode['choice']>;
  readonly failures: (step: string, share: number) => ReturnType<OnNode['failures']>;
  readonly members: (group: string) => readonly NodeId[];
  readonly exit: OnNode['exit'];
  readonly stateOf: (task: BackgroundTask) => unknown;
}

export interface OperationSteps {
  readonly operation: string;
  readonly steps: readonly Step[];
}

/** The key whose steps handle every operation that has no steps of its own. */
export const OTHER = 'other';

/**
 * Finds the steps for a request, and the operation `f` as which they run it. A group with only one operation runs every
 * message as that operation, because the consumer of a queue does not choose the names of its messages.
 */
export function handlerFor(
  all: readonly OperationSteps[],
  f: string,
  kinds: OperationKinds,
): (OperationSteps & { readonly f: string }) | undefined {
  const named = (name: string) => all.find(({ operation }) => operation === name);
  const own = named(f) ?? named(kinds.kindOf(f)) ?? named(OTHER);
  if (own !== undefined) return { ...own, f };
  const [first] = all;
  return first && all.every(({ operation }) => operation === first.operation)
    ? { ...first, f: first.operation }
    : undefined;
}

/** Compiles the steps of one node. */
export function compileSteps(operations: readonly OperationSteps[], port: StepsPort): StepsByOperation {
  const tasks: BackgroundTask[] = [];
  const all = new Map(
    operations.map(({ operation, steps }) => [
      operation,
      inOrder(steps, { operation, port, tasks, seen: new Map(), counters: 0 }, undefined),
    ]),
  );
  const other = all.get(OTHER);
  const run = (request: Request, ctx: Execution['ctx'], caller?: Caller, work?: Execution['work']) => {
    const own = all.get(request.f) ?? all.get(ctx.kinds.kindOf(request.f)) ?? other;
    if (own !== undefined) return new Execution(own, request, ctx, caller, work);
    const { f } = handlerFor(operations, request.f, ctx.kinds) ?? request;
    return new Execution(all.get(f) ?? missing, { ...request, f }, ctx, caller, work);
  };
  return Object.assign(run, { operations: [...all.keys()], tasks });
}

const missing: RunStep = (execution) => {
  execution.response = { ok: false, status: 'failed', error: `no operation ${execution.request.f}` };
  return undefined;
};

/** The state of compiling one operation. */
interface Program {
  readonly operation: string;
  readonly port: StepsPort;
  readonly tasks: BackgroundTask[];
  /** Counts the steps so far by keyword. The counts are used to name random streams. */
  readonly seen: Map<string, number>;
  /** The number of counters that steps have reserved. */
  counters: number;
}

/** Compiles steps into a linked sequence of instructions. After the last one, execution continues after `parent`. */
function inOrder(
  steps: readonly Step[],
  program: Program,
  parent: Instruction | undefined,
  repeats?: Sequence['repeats'],
): RunStep {
  const sequence: Sequence = { kind: 'sequence', first: undefined, parent, repeats };
  let previous: Instruction | undefined;
  for (const step of steps) {
    const { compile, testsResult = false } = keywordOf(step);
    const instruction: Instruction = { run: missing, testsResult, sequence, next: undefined };
    instruction.run = compile(step, onNode(step, program, instruction));
    if (previous === undefined) sequence.first = instruction;
    else previous.next = instruction;
    previous = instruction;
  }
  return () => sequence;
}

function onNode({ kind }: Step, program: Program, instruction: Instruction | undefined): OnNode {
  const { operation, port, seen } = program;
  const nth = (seen.get(kind) ?? 0) + 1;
  seen.set(kind, nth);
  const name = `${operation}/${kind}/${nth}`;
  return {
    name,
    operation: operation === OTHER ? undefined : operation,
    nth,
    counter: () => program.counters++,
    draw: (distribution, purpose) =>
      port.draw(distribution, purpose === undefined ? name : `${name}/${purpose}`),
    uniform: port.uniform(name),
    choice: (shares) => port.choice(name, shares),
    failures: (share) => port.failures(name, share),
    members: port.members,
    paramsOf: port.paramsOf,
    spawn: port.spawn,
    pushTo: port.pushTo,
    exit: port.exit,
    background(task) {
      program.tasks.push(task);
      return () => port.stateOf(task) as never;
    },
    inOrder: (inner, repeats) => inOrder(inner, program, instruction, repeats),
    apart: (inner) => inOrder(inner, program, undefined),
    branches: (inner) =>
      inner.flatMap(
        (step) =>
          keywordOf(step).branches?.(step, onNode(step, program, undefined)) ?? [
            inOrder([step], program, undefined),
          ],
      ),
  };
}
