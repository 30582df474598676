/** Says how far the costs of garbage collection in a scenario rest on measurements. */
import type { Assumed } from '../../analysis/results/assumed.js';
import type { Assumption } from '../../analysis/results/assumption.js';
import { printMemory } from '../../language/pod-quantity.js';
import { MEASURED_HEAP, MIB } from '../../sim/pods/collectors.js';
import { collectorOf } from '../../sim/pods/gc-settings.js';
import { heapLimitOf } from '../../sim/pods/heap.js';
import type { Scenario } from '../scenario.js';

/** A result lists the costs of a larger heap among its assumptions. */
const HEAP_TRUSTED_MAX = 4 * MEASURED_HEAP;

const MEASURED = `only small heaps (${printMemory(MEASURED_HEAP)}) were measured`;

export const gcOmissions = ({ nodes }: Scenario): Assumption[] =>
  Array.from(new Set(nodes.flatMap(({ runtime }) => runtime?.gc?.like ?? [])), (like) => ({
    topic: like,
    lines: [`the behaviour of large heaps, because ${MEASURED}`, collectorOf({ like }).leavesOut],
    isOmission: true,
  }));

export const extrapolatedHeaps = ({ nodes }: Scenario): Assumed[] =>
  nodes.flatMap((group): Assumed | [] => {
    const heap = heapLimitOf(group) ?? 0;
    return heap > HEAP_TRUSTED_MAX
      ? {
          setting: `nodes.${group.name}.runtime.gc.heap`,
          value: printMemory(Math.round(heap / MIB) * MIB),
          effect: 'approximated',
          explanation: `the pauses and the CPU time of its collections are extrapolated, because ${MEASURED}. Compare them with a GC log`,
          amount: 1,
        }
      : [];
  });
