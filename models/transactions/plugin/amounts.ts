/**
 * The expectations `money-conserved` and `never-oversold`. They apply to a saga participant, or to a store whose
 * clients send transactions.
 */

import { TXN } from '../../../src/model/index.js';
import {
  type ExpectationData,
  type ExpectationKeyword,
  ok,
  type Scenario,
  wholeGroup,
} from '../../../src/plugin.js';
import { reachedFrom, transactionsAt, unseenWrites } from '../../../src/plugin-private.js';
import { sagaEvents, sagaRole } from '../api.js';
import { evaluateMoney, evaluateStock } from './check-amounts.js';
import { evaluatePayments, evaluateSales } from './check-sagas.js';
import { sagasOf } from './sagas.js';

export interface AmountExpectation extends ExpectationData {
  readonly kind: 'money-conserved' | 'never-oversold';
  readonly group: string;
}

/**
 * Creates an expectation. `needed` is the kind of transaction that clients must send for the check. `writer` is the
 * only kind of transaction that may write.
 */
const expectation = (
  name: AmountExpectation['kind'],
  about: string,
  { needed, writer, role }: { readonly role: string; readonly needed: string; readonly writer: string },
  ofTransactions: typeof evaluateMoney,
  ofSagas: typeof evaluatePayments,
): ExpectationKeyword<AmountExpectation> => ({
  name,
  about,
  example: `${name}(db)`,
  groups: 'nodes',
  needsSharedKeys: true,
  read: (subject) =>
    wholeGroup(subject, 'a node group') ?? ok({ kind: name, text: subject.text, group: subject.of }),
  groupOf: ({ group }) => group,
  misuse({ group: keyword }, group, groups) {
    if (group.model === undefined || sagaRole.of(group.model) === role) return undefined;
    const fronts = [
      ...new Set([...groups.values()].flatMap((each) => (each.transactions && each.target) ?? [])),
    ];
    // A store may receive the transactions through other groups.
    const target = fronts.length === 1 && TXN in (group.model.operations ?? {}) ? fronts[0]! : keyword;
    // Skip the check if a client group has no operations, because its errors have already been reported.
    if ([...groups.values()].some((each) => each.target === target && !each.operations)) return undefined;
    const sent = transactionsAt(target, groups);
    const other = sent.find(({ kind, data }) => data !== undefined && kind !== writer);
    if (other !== undefined)
      return {
        keyword,
        expected: `a node group whose only writing transaction is ${writer}`,
        hint: `the transaction ${other.name} also writes; remove it, or remove this expectation`,
      };
    if (sent.some(({ kind }) => kind === needed)) return unseenWrites({ ...group, target }, groups);
    const expected = `a node group to which clients send the transaction ${needed}, or a group with the model transactions/${role}`;
    const front = [...groups.values()].find((each) =>
      each.transactions?.some(({ kind }) => kind === needed),
    )?.target;
    return { keyword, expected, hint: front && `did you mean ${name}(${front})?` };
  },
  evaluate({ group }, evidence) {
    const sagas = sagasOf(evidence.record);
    return sagas.some(({ groups }) => groups.includes(group))
      ? ofSagas(group, sagas)
      : ofTransactions(frontOf(group, evidence.scenario), evidence);
  },
  summary: 'checks',
  needs: [sagaEvents],
});

/** Returns the group that receives the clients' transactions: the store itself, or a group in front of it. */
function frontOf(
  store: string,
  { nodes = [], clients }: Pick<Scenario, 'clients'> & Partial<Pick<Scenario, 'nodes'>>,
): string {
  const fronts = clients.flatMap(({ transactions, target }) => (transactions === undefined ? [] : target));
  return fronts.includes(store)
    ? store
    : (fronts.find((front) => reachedFrom(nodes, front).has(store)) ?? store);
}

export const AMOUNT_EXPECTATIONS = [
  expectation(
    'money-conserved',
    'No money appears or disappears. Every audit finds the same total. A completed saga has paid its amount, and a compensated saga has paid nothing.',
    { needed: 'audit', writer: 'transfer', role: 'ledger' },
    evaluateMoney,
    evaluatePayments,
  ),
  expectation(
    'never-oversold',
    'No more units of an item are sold than were in stock.',
    { needed: 'reserve', writer: 'reserve', role: 'stock' },
    evaluateStock,
    evaluateSales,
  ),
];
