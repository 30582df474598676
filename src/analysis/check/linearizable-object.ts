/** Checks linearizability of an object type, for expectations. */
import type { Operation } from '../history/history.js';
import { isObjectName, OBJECT_NAMES } from '../history/object-names.js';
import type { LinearizabilityCheck, LinearizabilityOutcome } from './evaluation.js';
import { checkLinearizable } from './linearizability.js';
import { specificationOf } from './objects/index.js';
import type { Specification } from './objects/specification.js';

/** The modules of a scenario by their paths. */
type Modules = ReadonlyMap<string, { readonly specification?: object }>;

/** Checks linearizability for an object type, by its name or path. The operations must be sorted by invocation. */
export const linearizableIn =
  (modules: Modules): LinearizabilityCheck =>
  (operations, object) => {
    const spec = isObjectName(object)
      ? specificationOf(object)
      : (modules.get(object)?.specification as Specification | undefined);
    if (spec === undefined) return unknown(`there is no object "${object}"`);
    const unsupported = operations.find(({ f }) => !spec.functions.includes(f));
    if (unsupported !== undefined) {
      const known = spec.functions.join(', ');
      return unknown(`a ${spec.name} has no operation ${unsupported.f}, only ${known}${fitting(operations)}`);
    }
    const { verdict, checked, reason, failure } = checkLinearizable(operations, spec);
    const window = failure?.window.map(({ id }) => id) ?? [];
    return { verdict, checked, explanation: failure?.explanation ?? reason ?? '', window };
  };

/** Builds a hint that lists the object types that support all of these operations. */
function fitting(operations: readonly Operation[]): string {
  const functions = new Set(operations.map(({ f }) => f));
  const fit = OBJECT_NAMES.filter((name) =>
    [...functions].every((f) => specificationOf(name).functions.includes(f)),
  );
  return fit.length === 0
    ? ''
    : `; set the type in the client group with ${fit.map((name) => `object: ${name}`).join(' or ')}`;
}

const unknown = (explanation: string): LinearizabilityOutcome => ({
  verdict: 'inconclusive',
  checked: 0,
  explanation,
  window: [],
});
