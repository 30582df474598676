/** Checks steps against the whole file: which groups they call, and for which operations. */
import { pushTo, put } from '../../kernel/collect.js';
import type { ParseContext } from '../../language/section.js';
import { CALL_DEPTH_MAX, type OperationKinds } from '../../model/operations.js';
import type { Groups } from '../declared-groups.js';
import {
  callGraph,
  type Operation,
  type Routes,
  type ServiceOperation,
  type Services,
} from './call-graph.js';
import { OTHER } from './compile.js';
import { insideOf, keywordOf } from './keywords.js';
import { stepsInBatches } from './parts.js';
import type { Step } from './step.js';

/** Checks the steps of all services. `requested` holds the operations that clients send. Returns the messages that no steps handle. */
export function checkSteps(
  context: ParseContext,
  groups: Groups,
  services: Services,
  requested: readonly Operation[],
  kinds: OperationKinds,
  routes: Routes,
): readonly Operation[] {
  for (const operations of services.values())
    for (const { steps } of operations)
      for (const step of readsNothing(steps)) {
        const expected = `a call before this step, as in [ call database, ${step.kind}: [ … ] ]`;
        context.reportOn(step, {
          expected,
          received: `${step.kind} without a preceding call`,
          hint: undefined,
        });
      }
  const { graph, unhandled } = callGraph(context, groups, services, requested, kinds, routes);
  checkCycles(context, graph);
  checkDepth(context, graph);
  checkBulkCalls(context, graph);
  return unhandled;
}

/** Reports a chain of calls that is longer than a request may follow. The runs limit the depth of cycles. */
function checkDepth(context: ParseContext, graph: readonly ServiceOperation[]): void {
  const callers = new Map(graph.map((each) => [each, 0]));
  for (const { calls } of graph)
    for (const callee of calls.values()) callers.set(callee, (callers.get(callee) ?? 0) + 1);
  let level = graph.filter((each) => callers.get(each) === 0);
  for (let depth = 1; level.length > 0; depth++) {
    const calls = level.flatMap((each) => [...each.calls]);
    if (depth > CALL_DEPTH_MAX && calls.length > 0) {
      const [step, callee] = calls[0]!;
      const expected = `calls that are nested at most ${CALL_DEPTH_MAX} deep`;
      context.reportOn(step, {
        expected,
        received: `a call of ${nameOf(callee)} at depth ${depth}`,
        hint: undefined,
      });
      return;
    }
    level = calls.flatMap(([, callee]) =>
      put(callers, callee, callers.get(callee)! - 1) === 0 ? [callee] : [],
    );
  }
}

/** A batch makes one call for all its requests. If their operations differ, the call must name its own operation. */
function checkBulkCalls(context: ParseContext, graph: readonly ServiceOperation[]): void {
  const received = new Map<Step, string[]>();
  for (const { f, steps } of graph)
    for (const step of f === OTHER ? [] : stepsInBatches(steps)) {
      const callee = keywordOf(step).callee?.(step);
      if (callee !== undefined && callee.f === undefined) pushTo(received, step, f);
    }
  for (const [step, operations] of received)
    if (operations.length > 1)
      context.reportOn(step, {
        expected: `a call that names its operation, as in ${step.kind} ${keywordOf(step).callee!(step)!.group}.${operations[0]}`,
        received: `one call for a batch of ${operations.join(' and ')} requests`,
        hint: 'or give each operation its own steps, and so its own batches',
      });
}

/** Yields each `if` without a preceding call. `before`: whether a call precedes these steps. */
export function* readsNothing(steps: readonly Step[], before = false): Iterable<Step> {
  let called = before;
  for (const step of steps) {
    const { testsResult = false } = keywordOf(step);
    if (testsResult && !called) yield step;
    const { how, ways } = insideOf(step);
    const known = how !== 'at once' && (called || testsResult || (how === 'again' && calls(step)));
    for (const way of ways) yield* readsNothing(way, known);
    called ||= calls(step);
  }
}

/** Whether a following `if` has a result to test. */
const calls = (step: Step): boolean => {
  const { how, ways } = insideOf(step);
  return keywordOf(step).callee !== undefined || how === 'at once' || ways.some((way) => way.some(calls));
};

/**
 * The result of analysing steps: `end` if the operation can end there, `next` if execution can reach the next step, and
 * `nowhere` if every branch calls an operation that never ends.
 */
type Way = 'end' | 'next' | 'nowhere';

/** Reports each cycle once, at a call in it. */
function checkCycles(context: ParseContext, all: readonly ServiceOperation[]): void {
  const endless = endlessOf(all);
  const reported = new Set<ServiceOperation>();
  const calls = new Set<Step>();
  for (const one of endless) {
    const path: ServiceOperation[] = [];
    let at = one;
    while (!path.includes(at) && !reported.has(at)) {
      path.push(at);
      at = callOf(at, endless)[1];
    }
    for (const each of path) reported.add(each);
    const [call] = callOf(at, endless);
    if (!path.includes(at) || calls.has(call)) continue;
    calls.add(call);
    context.reportOn(call, {
      expected: 'steps without an endless cycle of calls',
      received: [...path.slice(path.indexOf(at)), at].map(nameOf).join(' → '),
      hint: 'every request causes another one; put a call under "by chance" or "if" so that the cycle can end',
    });
  }
}

const nameOf = ({ group, f }: ServiceOperation): string => (f === OTHER ? group : `${group}.${f}`);

/** Finds a step that calls an operation that never ends, and returns the step with that operation. */
const callOf = (
  { calls }: ServiceOperation,
  endless: ReadonlySet<ServiceOperation>,
): readonly [Step, ServiceOperation] => [...calls].find(([, callee]) => endless.has(callee))!;

/**
 * Finds the operations that never end. It starts with all operations, and repeatedly removes those that can end without
 * calling any of the remaining ones.
 */
function endlessOf(all: readonly ServiceOperation[]): ReadonlySet<ServiceOperation> {
  const endless = new Set(all);
  for (let before = Infinity; endless.size < before;) {
    before = endless.size;
    // Go backwards, because callees are listed after their callers and this order needs fewer passes.
    for (const one of all.toReversed())
      if (endless.has(one) && wayThrough(one.steps, one.calls, endless) !== 'nowhere') endless.delete(one);
  }
  return endless;
}

function wayThrough(
  steps: readonly Step[],
  calls: ServiceOperation['calls'],
  endless: ReadonlySet<ServiceOperation>,
): Way {
  for (const step of steps) {
    const way = wayPast(step, calls, endless);
    if (way !== 'next') return way;
  }
  return 'next';
}

function wayPast(step: Step, calls: ServiceOperation['calls'], endless: ReadonlySet<ServiceOperation>): Way {
  const callee = calls.get(step);
  if (callee !== undefined && endless.has(callee)) return 'nowhere';
  if (keywordOf(step).mayEnd?.(step) === true) return 'end';
  const { how, ways } = insideOf(step);
  const all = ways.map((way) => wayThrough(way, calls, endless));
  if (how === 'at once') return all.includes('nowhere') ? 'nowhere' : 'next';
  return (['end', 'next', 'nowhere'] as const).find((way) => all.includes(way)) ?? 'next';
}
