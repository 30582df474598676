/**
 * Parses an expectation that is added to a parsed scenario, for example by a test.
 *
 * Names are resolved as in the file's own expectations.
 */

import { isOwnKeys } from '../analysis/history/own-keys.js';
import type { Node } from '../language/document.js';
import { NOTHING_OUTSIDE } from '../language/outside.js';
import type { Read } from '../language/problem.js';
import { createParseContext, type PathProblem } from '../language/section.js';
import type { AnyModel } from '../model/model.js';
import { OperationKinds } from '../model/operations.js';
import type { Group, Groups } from '../sim/declared-groups.js';
import { keyClassesOf } from '../sim/workload/key-classes.js';
import type { Expectation } from './expectations/index.js';
import { keywordsOf } from './family.js';
import { versionsOf } from './node-group.js';
import { readExpectations } from './read/expectations.js';
import { summaryOf } from './read/transactions.js';
import type { Scenario } from './scenario.js';

export function readExpectation(
  text: string,
  scenario: Pick<
    Scenario,
    'operations' | 'nodes' | 'clients' | 'families' | 'duration' | 'keyClasses' | 'warmUp'
  >,
  models: ReadonlyMap<string, AnyModel>,
): Read<Expectation> {
  const found: PathProblem[] = [];
  const context = createParseContext({ ...NOTHING_OUTSIDE, keywords: keywordsOf(scenario.families) }, found);
  const item: Node = { kind: 'scalar', value: text, text, offset: 0, exact: true };
  const list: Node = { kind: 'list', items: [item], offset: 0 };
  const [value] = readExpectations(
    { ...context, keyClasses: scenario.keyClasses, operations: scenario.operations },
    list,
    groupsOf(scenario, models),
    scenario.nodes,
    scenario.duration - scenario.warmUp,
  );
  const [problem] = found;
  if (problem !== undefined) return { ok: false, problem };
  return { ok: true, value: value! };
}

function groupsOf(
  {
    operations: declared,
    nodes,
    clients,
    keyClasses,
  }: Pick<Scenario, 'operations' | 'nodes' | 'clients' | 'keyClasses'>,
  models: ReadonlyMap<string, AnyModel>,
): Groups {
  const kinds = new OperationKinds(declared);
  const none = {
    model: undefined,
    operations: undefined,
    target: undefined,
    object: undefined,
    history: undefined,
  };
  return new Map<string, Group>([
    ...nodes.map((group): [string, Group] => {
      const { name, count, model } = group;
      return [
        name,
        { ...none, name, kind: 'nodes', count, model: models.get(model), versions: versionsOf(group) },
      ];
    }),
    ...clients.map(({ operations, ...group }): [string, Group] => [
      group.name,
      {
        ...none,
        ...group,
        kind: 'clients',
        keyClasses: keyClassesOf(group, keyClasses),
        hasOwnKeys: isOwnKeys(group.keys),
        transactions: summaryOf(group.transactions),
        operations: operations.map(({ f }) => f),
        checkedAs: operations.map(({ f }) => kinds.kindOf(f)),
      },
    ]),
  ]);
}
