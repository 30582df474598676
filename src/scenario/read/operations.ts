/** Reads the operations of a client group with their shares, and the data type of its keys. */

import { WEIGHT_TOLERANCE } from '../../language/distributions/weighted.js';
import { flowText, type Node } from '../../language/document.js';
import { notation, percentNotation } from '../../language/quantity-format.js';
import { readNode } from '../../language/read-settings.js';
import { join, type ParseContext, quoted, received } from '../../language/section.js';
import { NAME } from '../../language/selectors/selector.js';
import type { AnyModel } from '../../model/model.js';
import type { ClientGroup } from '../../sim/workload/client-group.js';
import { WEIGHT } from '../keys/client.js';

type Operations = ClientGroup['operations'];

/** Reads `operations: { read: 50%, write: 50% }`; `undefined` after an error. By default, the `offered` ones have equal shares. */
export function readOperations(
  context: ParseContext,
  node: Node | undefined,
  path: string,
  offered: () => readonly string[],
): Operations | undefined {
  if (node === undefined || (node.kind === 'scalar' && node.value === null))
    return offered().map((f, _, { length }) => ({ f, weight: 1 / length }));
  if (node.kind !== 'map') {
    const expected = 'operations with their shares, such as { read: 90%, write: 10% }';
    context.report(node, path, { expected, received: received(node), hint: sharesHint(node) });
    return undefined;
  }
  let isValid = true;
  const operations = node.entries.map(({ key: f, keyOffset, value }) => {
    const weight = readNode(context, value, join(path, f), WEIGHT) as number | undefined;
    if (!NAME.test(f)) {
      const expected = 'a name that starts with a letter and has only letters, digits, - and _';
      context.reportAt(keyOffset, join(path, f), { expected, received: quoted(f), hint: undefined });
      isValid = false;
    }
    isValid &&= weight !== undefined;
    return { f, weight: weight ?? 0 };
  });
  if (!isValid) return undefined;
  const sum = operations.reduce((total, { weight }) => total + weight, 0);
  if (Math.abs(sum - 1) <= WEIGHT_TOLERANCE) return operations;
  const shares = operations.map(({ weight }) => notation('ratio', weight)).join(' + ');
  const received_ = operations.length === 0 ? 'nothing' : `${shares} = ${percentNotation(sum)}`;
  context.report(node, path, { expected: 'shares that sum to 100%', received: received_, hint: undefined });
  return undefined;
}

/** The hint for names without shares. The first operation takes the remainder of the division. */
function sharesHint(node: Node): string | undefined {
  const names = [...new Set((node.kind === 'list' ? node.items : [node]).map(flowText))];
  if (names.length === 0 || !names.every((name) => NAME.test(name))) return undefined;
  const share = Math.floor(100 / names.length);
  const shares = names.map((name, i) => `${name}: ${share + (i === 0 ? 100 % names.length : 0)}%`);
  return `${names.length === 1 ? 'write' : 'for example'}:\noperations: { ${shares.join(', ')} }`;
}

/** Returns the data type of the keys. It is inferred from the operations if `object` is not set. */
export function readObject(
  context: ParseContext,
  section: {
    readonly values: { readonly object?: string | undefined };
    node(key: 'object' | 'operations'): Node | undefined;
  },
  operations: Operations,
  path: string,
  at: number,
): string | undefined {
  const { object } = section.values;
  if (object !== undefined) return object;
  if (section.node('object') !== undefined) return undefined;
  const names = operations.map(({ f }) => f);
  if (!names.includes('append')) return 'cas-register';
  const registers = names.filter((f) => f === 'write' || f === 'cas');
  if (registers.length === 0) return 'list-append';
  context.reportAt(section.node('operations')?.offset ?? at, join(path, 'operations'), {
    expected: 'either list operations or register operations',
    received: `append together with ${registers.join(' and ')}`,
    hint: 'set object: kv if a key supports both',
  });
  return undefined;
}

/** Checks that a file under `object` exports a specification, and that this has the operations of the group. */
export function checkSpecification(
  context: ParseContext,
  node: Node,
  path: string,
  specification: AnyModel['specification'],
  operations: readonly string[],
): void {
  const missing = operations.find((f) => !specification?.functions.includes(f));
  if (missing === undefined) return;
  context.report(node, join(path, 'object'), {
    expected: specification
      ? `a specification with the operation ${missing}`
      : 'a file that exports a specification',
    received: received(node),
    hint: specification
      ? `it has ${specification.functions.join(', ')}`
      : 'make one with defineSpecification({ … }); paths are relative to the scenario file',
  });
}
