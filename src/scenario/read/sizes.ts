/** Reads `requestSize`, `responseSize` and `bandwidth`. */
import type * as z from 'zod';
import type { Node } from '../../language/document.js';
import { join, readFields, received, type Section } from '../../language/section.js';
import type { OperationKinds } from '../../model/operations.js';
import {
  type Bandwidth,
  carriesData,
  SIZE_KEYS,
  type Sizes,
  type SizeTable,
  UNNAMED,
} from '../../sim/world/wire/sizes.js';
import type { AllFields, ScenarioContext } from '../fields.js';
import { bandwidthFields, sizeField } from '../sizes.js';

interface Place {
  readonly context: ScenarioContext;
  readonly path: string;
  readonly kinds: OperationKinds;
  /** The operations that the group sends or serves, if they are known. */
  readonly operations: readonly string[] | undefined;
  /** Set if the file leaves the operations to their default, and so does not tell reads from writes. */
  readonly areAlike?: boolean;
}

export function readNodeSizes(
  place: Place,
  { node }: Section<AllFields['node']>,
): Sizes & { readonly bandwidth?: Bandwidth } {
  const requestSize = readTable(place, 'requestSize', node('requestSize'));
  const responseSize = readTable(place, 'responseSize', node('responseSize'));
  const bandwidth = readBandwidth(place, node('bandwidth'));
  return {
    ...(requestSize && { requestSize }),
    ...(responseSize && { responseSize }),
    ...(bandwidth && { bandwidth }),
  };
}

/** `size` stands for the response size of reads, and for the request size of other operations. */
export function readClientSizes(place: Place, { node }: Section<AllFields['client']>): Sizes {
  const { context, path, kinds, operations = [] } = place;
  for (const key of ['size', ...SIZE_KEYS] as const)
    if (node(key) && (node('driver') ?? node('script')))
      context.report(node(key)!, join(path, key), {
        expected: 'a group without a driver or a script; otherwise this setting has no effect',
        received: received(node(key)!),
        hint: `remove ${key}`,
      });
  const data = readTable(place, 'size', node('size'));
  const tables = SIZE_KEYS.flatMap((key) => {
    const entries = operations
      .filter((f) =>
        key === 'requestSize' ? carriesData(key, f, kinds) && f !== 'push' : kinds.isRead(f) || f === 'push',
      )
      .flatMap((f) => ((data?.[f] ?? data?.[UNNAMED]) ? [[f, data[f] ?? data[UNNAMED]!] as const] : []));
    const table =
      readTable({ ...place, areAlike: node('operations') === undefined }, key, node(key)) ??
      (entries.length > 0 && Object.fromEntries(entries));
    return table ? [[key, table]] : [];
  });
  return Object.fromEntries(tables);
}

function readTable(place: Place, key: keyof Sizes | 'size', node: Node | undefined): SizeTable | undefined {
  if (node === undefined) return undefined;
  const { context, path, kinds, areAlike } = place;
  const operations = place.operations?.filter(
    (f) => f !== 'push' || key !== 'requestSize' || areAlike === undefined,
  );
  if (operations?.length === 0)
    context.report(node, join(path, key), {
      expected: 'a group with operations; otherwise this setting has no effect',
      received: received(node),
      hint: 'the size of a pushed frame is the responseSize of its receivers',
    });
  const field = sizeField(context).optional();
  if (node.kind === 'map') {
    const names = operations
      ? [...kinds.extend(operations), ...operations.map((f) => kinds.kindOf(f))]
      : node.entries.map((each) => each.key);
    const { values } = readFields(
      context,
      node,
      join(path, key),
      Object.fromEntries(names.map((f) => [f, field])),
      node.offset,
    );
    return Object.fromEntries(Object.entries(values).flatMap(([f, size]) => (size ? [[f, size]] : [])));
  }
  const size = readScalar(place, key, node, field);
  // A size that would apply to no operation is meant for all of them.
  const isForAll =
    key !== 'size' && operations && (areAlike || operations.every((f) => !carriesData(key, f, kinds)));
  return size && Object.fromEntries((isForAll ? operations : [UNNAMED]).map((f) => [f, size]));
}

function readBandwidth(place: Place, node: Node | undefined): Bandwidth | undefined {
  if (node?.kind === 'map') {
    const { values } = readFields(
      place.context,
      node,
      join(place.path, 'bandwidth'),
      bandwidthFields,
      node.offset,
    );
    return { in: values.in ?? Infinity, out: values.out ?? Infinity };
  }
  const both = node && readScalar(place, 'bandwidth', node, bandwidthFields.in);
  return both === undefined ? undefined : { in: both, out: both };
}

function readScalar<T>(
  { context, path }: Place,
  key: string,
  value: Node,
  field: z.ZodType<T>,
): T | undefined {
  const { offset } = value;
  const section: Node = { kind: 'map', entries: [{ key, keyOffset: offset, value }], offset };
  return readFields(context, section, path, { [key]: field }, offset).values[key];
}
