/** Finds cycles of calls: operations whose steps always lead back to themselves, so that no request ever ends. */
import type { ParseContext } from '../../language/section.js';
import type { ServiceOperation } from './call-graph.js';
import { OTHER } from './compile.js';
import { insideOf, keywordOf } from './keywords.js';
import type { Step } from './step.js';

/**
 * The result of analysing steps: `end` if the operation can end there, `next` if execution can reach the next step, and
 * `nowhere` if every branch calls an operation that never ends.
 */
type Way = 'end' | 'next' | 'nowhere';

/** Reports each cycle once, at a call in it. */
export function checkCycles(context: ParseContext, all: readonly ServiceOperation[]): void {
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
  for (let before = Infinity; endless.size < before; ) {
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
