/** Reduces changes and messages to the fields that a model declares as its protocol state. Without that, all are kept. */

import type { NodeId } from '../../../model/message.js';
import { isObject } from '../../../sim/journal/mirror.js';
import type { Change } from '../../../sim/journal/step.js';
import type { Nodes } from '../../run/node-names.js';
import type { Merged } from './merge.js';
import { isEqual } from './merge.js';
import { isOperation } from './value-text.js';

type Fields = readonly string[] | undefined;

export const protocolFieldsOf = (node: NodeId, nodes: Nodes): Fields =>
  nodes[node]!.group.model?.protocolState;

const DEPTH_MAX = 5;

/** An object with only one such field stands for the value of that field. */
export function protocolPart(value: unknown, fields: Fields, depth = 0): unknown {
  if (fields === undefined || !isObject(value) || isOperation(value) || depth > DEPTH_MAX) return value;
  const inner = (each: unknown) => protocolPart(each, fields, depth + 1);
  if (Array.isArray(value)) return value.map(inner);
  if (value instanceof Map) return new Map(Array.from(value, ([key, each]) => [key, inner(each)]));
  const kept = Object.entries(value).filter(([name, each]) => fields.includes(name) && each !== undefined);
  if (kept.length === 0) return 'kind' in value ? value.kind : value;
  return kept.length === 1
    ? inner(kept[0]![1])
    : Object.fromEntries(kept.map(([name, each]) => [name, inner(each)]));
}

/** A path begins at its last name, or at the collection whose entry has that field. */
export function protocolChanges({ node, changes }: Merged, nodes: Nodes): Change[] {
  const fields = protocolFieldsOf(node, nodes);
  if (fields === undefined) return changes;
  return changes.flatMap(({ path, before, after }) => {
    const last = path.findLastIndex((part) => typeof part === 'string');
    const first =
      typeof path[last - 1] === 'object'
        ? path.slice(0, last).findLastIndex((part) => typeof part === 'string')
        : last;
    const own = {
      path: path.slice(first),
      before: protocolPart(before, fields),
      after: protocolPart(after, fields),
    };
    return [path[first], path[last]].every((name) => fields.includes(name as string)) &&
      !isEqual(own.before, own.after)
      ? own
      : [];
  });
}
