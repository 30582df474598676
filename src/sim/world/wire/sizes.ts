/** The sizes and bandwidths that a scenario states, and the operations to which they apply. */
import type { Distribution } from '../../../language/distributions/index.js';
import type { OperationKinds } from '../../../model/operations.js';

/** The size of a message that carries no larger payload. */
export const MESSAGE_BYTES = 256;

/** The key of a size that is stated without an operation. */
export const UNNAMED = '*';

/** Sizes in bytes, by operation. */
export type SizeTable = Readonly<Record<string, Distribution>>;

/** The sizes of the operations that a client group sends, or that a node group serves. */
export interface Sizes {
  readonly requestSize?: SizeTable;
  readonly responseSize?: SizeTable;
}

export const SIZE_KEYS = ['requestSize', 'responseSize'] as const;

/** The sizes of a group, including those that follow from the rest of the scenario. */
export interface GroupSizes extends Sizes {
  /** The size of a value that the group holds, if nothing else determines it. */
  readonly valueSize?: number;
  /** Whether a response without a value is a cache miss. */
  readonly mayMiss?: boolean;
}

/** The bandwidth of one node, in bytes per second. */
export interface Bandwidth {
  readonly in: number;
  readonly out: number;
}

/** The name under which a run records the traffic of nodes without a bandwidth. */
export const TRAFFIC_OF_NODES = 'traffic of nodes';

/** The names of the resources of a node's bandwidth. */
export const NETWORK = { in: 'network-in', out: 'network-out' } as const;

/** The name of the resource that the traffic from one zone or region to another shares. */
export const linkBetween = (from: string, to: string): string => `link from ${from} to ${to}`;

const STORING = ['write', 'put', 'set', 'append', 'cas', 'fill', 'publish', 'enqueue'];
const REMOVING = ['delete', 'invalidate'];

/** Whether the operation hands data to its receiver, which only acknowledges it. */
export const isStoring = (f: string, kinds: OperationKinds): boolean => kinds.isIn(STORING, f);

/** Whether the request, or the response, of an operation carries data unless the scenario says otherwise. */
export const carriesData = (key: keyof Sizes, f: string, kinds: OperationKinds): boolean =>
  !REMOVING.includes(f) && !(key === 'requestSize' ? kinds.isRead(f) : isStoring(f, kinds));

/** Whether a call of `f` fetches the data that the operation `parent` will return. */
export const fetchesFor = (f: string, parent: string, kinds: OperationKinds): boolean =>
  f === parent || kinds.isRead(f);

export function statedSize(
  sizes: Sizes,
  key: keyof Sizes,
  f: string,
  kinds: OperationKinds,
): Distribution | undefined {
  const table = sizes[key];
  if (table === undefined) return undefined;
  const name = [f, kinds.kindOf(f)].find((each) => Object.hasOwn(table, each));
  return name !== undefined || carriesData(key, f, kinds) ? table[name ?? UNNAMED] : undefined;
}
