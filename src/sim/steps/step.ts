/**
 * Definition of a step: its syntax, its printed form, and how to run it.
 *
 * A step is a line such as `compute 3ms`, or a mapping such as `if failed: [ … ]`: a keyword, its arguments, and nested
 * steps if it takes any.
 */

import type { Json } from '../../kernel/json.js';
import type { Duration } from '../../kernel/time.js';
import type { Distribution } from '../../language/distributions/index.js';
import type { Node } from '../../language/document.js';
import type { Keyword } from '../../language/keyword.js';
import type { Read } from '../../language/problem.js';
import type { ParseContext } from '../../language/section.js';
import type { Demand, Load } from '../../model/demand.js';
import type { NodeId, Request } from '../../model/message.js';
import type { Draw, MeasuresSpec } from '../../model/params.js';
import type { BackgroundTask, Process } from '../../model/process.js';
import type { Groups } from '../declared-groups.js';
import type { Execution, RunStep } from './execution.js';

/** Data of a step; each keyword adds its own fields. */
export interface Step {
  readonly kind: string;
  /** The definition of the step, if a model family provides it. The parser sets this field. */
  readonly keyword?: Keyword;
}

/** A node group, and the operation that it is called for. */
export interface Callee {
  readonly group: string;
  /** The operation to call. If `undefined`, the step calls the operation of the current request. */
  readonly f: string | undefined;
}

/** Nested steps, and how they run: in order, repeatedly, concurrently, or one branch of several. */
export interface NestedSteps {
  readonly how: 'in turn' | 'again' | 'at once' | 'one of';
  readonly ways: readonly (readonly Step[])[];
  /** For `again`, the number of repetitions. */
  readonly times?: number;
  /** For `at once`, the most branches that run at a time. */
  readonly limit?: number | undefined;
}

export interface StepKeyword<S extends Step> extends Keyword {
  /** One or more words that begin the step; also the `kind` of its data. */
  readonly name: S['kind'];
  /** Whether it takes nested steps, after a colon. */
  readonly inside: boolean;
  /** Set if arguments in parentheses may follow the name, although `example` has none. */
  readonly hasOptionalArguments?: true;
  /** Parses the step; `undefined` after an error, which is reported. */
  read(phrase: Phrase): S | undefined;
  /** The callee, if the step itself calls one. */
  callee?(step: S): Callee | undefined;
  /** Set if the step chooses the timeout of its calls, so that they need no default. */
  readonly hasOwnTimeout?: true;
  /** The nested steps; none if omitted. */
  contains?(step: S): NestedSteps;
  /** Whether the operation can end at this step. */
  mayEnd?(step: S): boolean;
  /** Whether it tests the result of the last call. */
  readonly testsResult?: true;
  /** Whether it calls all nodes of its callee, which a cell must then keep. */
  readonly callsEveryNode?: true;
  /** Set if only some nodes pass the step. It describes a period in which none did, such as `no leader started it`. */
  readonly whenNonePass?: string;
  /** Roles that the step gives to nodes with `ctx.track('role', …)`. Faults can select them, as in `leader(workers)`. */
  readonly roles?: readonly string[];
  /** The measures that this step adds to its group, and the family's observer that records them in every run. */
  readonly measured?: {
    readonly measures: MeasuresSpec;
    readonly by: { readonly kind: 'observer'; readonly name: string };
  };
  /** Prints the arguments and the nested steps. */
  print(step: S, inner: (steps: readonly Step[]) => Json): { readonly args?: string; readonly inside?: Json };
  /** The mean work of the step, for `foretell estimate`. Without it, an estimate counts only nested steps that always run. */
  demand?(step: S, at: StepLoad): Demand;
  /** Compiles the step for one node. */
  compile(step: S, node: OnNode): RunStep;
  /** Compiles the concurrent branches of the step. If this method is omitted, the step itself is the only branch. */
  branches?(step: S, node: OnNode): readonly RunStep[];
  /** Number of concurrent branches; `undefined` if the callee is invalid. */
  size?(step: S, groups: Groups): number | undefined;
  /**
   * Returns a copy of the step with its parts replaced. Hunts use it to shrink steps. Omitted for steps without parts.
   */
  withParts?(step: S, other: OtherParts): S;
  /** Simpler forms of the step that `withParts` cannot make. Hunts use them to shrink steps. */
  simpler?(step: S): readonly S[];
}

/** The work that reaches a step. */
export interface StepLoad extends Load, Pick<OnNode, 'nth'> {
  /** The operation that the step belongs to; `undefined` for the steps of all other operations. */
  readonly listedAs: string | undefined;
  /** The demand of nested steps, which run in order. */
  of(steps: readonly Step[]): Demand;
}

/** Replacements for the parts of a step; each function returns the new part. */
export interface OtherParts {
  /** Replaces nested steps. */
  steps(inside: readonly Step[]): readonly Step[];
  /** Replaces the callee. */
  group(name: string): string;
  /** Replaces a duration. */
  time(time: Distribution): Distribution;
}

/** The text of a step in a file. */
export interface Phrase {
  readonly context: ParseContext;
  readonly groups: Groups;
  /** The arguments. */
  readonly args: string;
  /** Parses the arguments and reports errors. */
  text<T>(read: (args: string) => Read<T>): T | undefined;
  /** The nested steps, not parsed yet, and their path in the file. */
  readonly inside: Node;
  readonly path: string;
  /** Parses nested steps. */
  steps(inside: Node, path: string): readonly Step[] | undefined;
  /** The number of concurrent branches that these steps create; `undefined` if unknown. */
  size(steps: readonly Step[]): number | undefined;
}

/** Sends messages for a request to the sessions of its key. Implemented in `sim/sessions/pushes.ts`. */
export interface Pushing {
  push(request: Request): void;
  /** Begins a message that goes through a broker. Returns its id, which `ended` needs when the call is over. */
  publish(request: Request): number;
  ended(id: number, request: Request): void;
}

/** Draws a time for the step that an execution has reached. */
export type StepDraw = (execution?: Execution) => Duration;

/** The services of a node that compiled steps use. */
export interface OnNode {
  /** The name of the step and of its random stream. It is unique within the operation and the same on every node. */
  readonly name: string;
  /** The operation that the step belongs to; `undefined` for the steps of all other operations. */
  readonly operation: string | undefined;
  /** The number of the step among the steps of its operation that have the same keyword, from 1. */
  readonly nth: number;
  /** Draws durations from the step's own stream. A second distribution needs a `purpose`, which names its stream. */
  draw(distribution: Distribution, purpose?: string): Draw;
  /** Returns a uniform number in [0, 1) from the step's own random stream. */
  readonly uniform: () => number;
  /** The step's choice among branches with these shares, which is the same on every node. */
  choice(shares: readonly number[]): { choose(operationSeed: number, purpose: number): number };
  /** Decides by a uniform number whether an attempt is among this share of failures, and counts them as an episode. */
  failures(share: number): { hits(draw: number, request: Request): boolean };
  members(group: string): readonly NodeId[];
  /** The parameters of a node group, as its first node sees them. They exist once the run has started. */
  paramsOf(group: string): unknown;
  /** Starts a process that belongs to no request, so it continues if the request is cancelled. */
  spawn(process: Process): void;
  /** Gives access to the sessions of a client group. */
  pushTo(sessions: string): Pushing;
  /** Crashes the node after the current event, and keeps it down for `down` ns. */
  exit(node: NodeId, down: number): void;
  /** Declares a background task. Returns a function that gets the task's state in the node's current incarnation. */
  background<State>(task: BackgroundTask<State, Execution['ctx']>): () => State;
  /** Reserves a counter that each request has for this step, and returns its index for `Execution.count`. */
  counter(): number;
  /** Compiles nested steps to run in order. They run again for as long as `repeats` returns true after the last step. */
  inOrder(steps: readonly Step[], repeats?: (execution: Execution) => boolean): RunStep;
  /** Compiles nested steps to run in order, in an execution of their own. */
  apart(steps: readonly Step[]): RunStep;
  /** Compiles nested steps to run concurrently. */
  branches(steps: readonly Step[]): readonly RunStep[];
}
