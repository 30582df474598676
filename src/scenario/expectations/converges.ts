/** `converges` checks that all replicas become equal within a given time after the last write and the last fault. */
import { evaluateConvergence } from '../../analysis/check/converges.js';
import type { Duration } from '../../kernel/time.js';
import { andThen } from '../../language/arguments.js';
import { ok } from '../../language/expression.js';
import type { Group, Groups } from '../../sim/declared-groups.js';
import { type ExpectationData, type ExpectationKeyword, type Misuse, wholeGroup } from './keyword.js';
import { readWithin } from './within.js';

export interface Converges extends ExpectationData {
  readonly kind: 'converges';
  readonly group: string;
  readonly within: Duration;
}

const EXAMPLE = 'converges(db) within 2s';

export const converges: ExpectationKeyword<Converges> = {
  name: 'converges',
  about: 'All replicas have the same contents within the given time after the last write and the last fault.',
  example: EXAMPLE,
  groups: 'nodes',
  needsSharedKeys: true,
  allowsBulkCalls: true,
  read: (subject) =>
    wholeGroup(subject, 'a node group') ??
    andThen(readWithin(subject.rest, EXAMPLE), (within) =>
      ok({ kind: 'converges', text: subject.text, group: subject.of, within }),
    ),
  groupOf: ({ group }) => group,
  misuse,
  evaluate: evaluateConvergence,
  summary: 'the longest',
  needs: ['contents'],
};

/** Requires a model that reports its contents, and clients whose writes are recorded. */
function misuse(_: Converges, { name, model, count }: Group, groups: Groups): Misuse | undefined {
  if (model !== undefined && model.contents === undefined)
    return {
      keyword: name,
      expected: 'nodes whose model reports their contents',
      hint: `${model.name} does not report the contents of its replicas`,
    };
  if (count === 1)
    return {
      keyword: name,
      expected: 'a group of at least two nodes',
      hint: `${name} has only one node`,
    };
  const without = [...groups.values()].find((each) => each.target === name && each.history === false);
  return (
    without && {
      keyword: name,
      expected: 'a recorded history for all clients of this group, to find the time of the last write',
      hint: `remove history: false from the client group ${without.name}`,
    }
  );
}
