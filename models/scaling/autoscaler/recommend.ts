/**
 * Target tracking: the number of nodes that one metric asks for. These are the rules of the Kubernetes autoscaler, as
 * measured with version 1.34. They are cautious when some nodes have no usable reading.
 */

/** What the autoscaler knows about one node. Terminating nodes are left out. */
export interface NodeReading {
  /**
   * `unready` means that the node is pending or, for CPU, may still be starting. `missing` means that it has no
   * reading.
   */
  readonly state: 'counted' | 'unready' | 'missing';
  readonly value: number;
}

export type Reading =
  /** With `isOfRequest`, the values are percentages of the request for CPU or memory. */
  | { readonly kind: 'nodes'; readonly isOfRequest: boolean; readonly nodes: readonly NodeReading[] }
  /** An `average` is divided by the number of nodes, and a `value` is compared with the target as it is. */
  | { readonly kind: 'average' | 'value'; readonly value: number };

export interface Counts {
  /** The desired size, the number of existing nodes (including surplus nodes), and the number of ready nodes. */
  readonly current: number;
  readonly existing: number;
  readonly ready: number;
}

/**
 * Returns `undefined` if the metric has no usable value. The tolerances are the deviations above and below the target
 * that are ignored.
 */
export function recommend(
  reading: Reading,
  target: number,
  counts: Counts,
  toleranceUp: number,
  toleranceDown: number = toleranceUp,
): number | undefined {
  const { current, existing, ready } = counts;
  const isNear = (ratio: number) => ratio >= 1 - toleranceDown && ratio <= 1 + toleranceUp;
  if (reading.kind === 'nodes') return ofNodes(reading, target, current, isNear);
  const ratio = reading.value / target;
  if (reading.kind === 'average') return isNear(ratio / existing) ? existing : Math.ceil(ratio);
  if (current === 0) return Math.ceil(ratio);
  return isNear(ratio) ? current : Math.ceil(ratio * ready);
}

function ofNodes(
  { nodes, isOfRequest }: Reading & { kind: 'nodes' },
  target: number,
  current: number,
  isNear: (ratio: number) => boolean,
): number | undefined {
  const ratioOf = (values: readonly number[]) => {
    const mean = values.reduce((sum, value) => sum + value, 0) / values.length;
    // Add 1e-9, so that a floating-point error does not round a whole percentage down to the next lower integer.
    return (isOfRequest ? Math.floor(mean + 1e-9) : mean) / target;
  };
  const valuesOf = (state: NodeReading['state'], instead?: number) =>
    nodes.flatMap((node) => (node.state === state ? (instead ?? node.value) : []));
  const counted = valuesOf('counted');
  if (counted.length === 0) return undefined;
  const ratio = ratioOf(counted);
  const unready = ratio > 1 ? valuesOf('unready', 0) : [];
  const missing = valuesOf('missing', ratio > 1 ? 0 : isOfRequest ? Math.max(100, target) : target);
  if (unready.length + missing.length === 0)
    return isNear(ratio) ? current : Math.ceil(ratio * counted.length);
  const filled = [...counted, ...unready, ...(ratio === 1 ? [] : missing)];
  const cautious = ratioOf(filled);
  const wanted = Math.ceil(cautious * filled.length);
  const isContrary = cautious > 1 !== ratio > 1 || (cautious > 1 ? wanted < current : wanted > current);
  return isNear(cautious) || isContrary ? current : wanted;
}

/** Combines the recommendations of several metrics. A failed metric prevents a scale-down. */
export function largest(recommended: readonly (number | undefined)[], current: number): number | undefined {
  const known = recommended.flatMap((each) => each ?? []);
  const most = Math.max(...known);
  return known.length === 0 || (known.length < recommended.length && most < current) ? undefined : most;
}
