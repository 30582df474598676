/** `money-is-kept` and `never-oversold`: of a participant of sagas, or of a store whose clients send transactions. */
import { judgeMoney, judgeStock } from '../../analysis/check/amounts.js';
import { judgePayments, judgeSales } from '../../analysis/check/sagas.js';
import { ok } from '../../language/expression.js';
import { type ClaimData, type ClaimWord, wholeGroup } from './claim.js';
import { transactionsAt, unseenWrites } from './client-claims.js';

export interface AmountClaim extends ClaimData {
  readonly kind: 'money-is-kept' | 'never-oversold';
  readonly group: string;
}

/** `needed`: the kind of transaction that is judged. `writer`: the only kind that may write. */
const claim = (
  name: AmountClaim['kind'],
  about: string,
  { needed, writer, role }: { readonly role: string; readonly needed: string; readonly writer: string },
  ofTransactions: typeof judgeMoney,
  ofSagas: typeof judgePayments,
): ClaimWord<AmountClaim> => ({
  name,
  about,
  example: `${name}(db)`,
  groups: 'nodes',
  read: (subject) =>
    wholeGroup(subject, 'a node group') ?? ok({ kind: name, text: subject.text, group: subject.of }),
  groupOf: ({ group }) => group,
  misuse({ group: word }, group, groups) {
    if (group.model === undefined || group.model.sagaRole === role) return undefined;
    // Clients with errors have been reported.
    if ([...groups.values()].some((each) => each.target === word && !each.operations)) return undefined;
    const sent = transactionsAt(word, groups);
    const other = sent.find(({ kind, data }) => data !== undefined && kind !== writer);
    if (other !== undefined)
      return { word, expected: `nodes that only ${writer} writes to`, hint: `${other.name} writes too` };
    if (sent.some(({ kind }) => kind === needed)) return unseenWrites({ ...group, target: word }, groups);
    const expected = `the target of clients with ${needed} among their transactions, or a transactions/${role}`;
    const front = [...groups.values()].find((each) =>
      each.transactions?.some(({ kind }) => kind === needed),
    )?.target;
    return { word, expected, hint: front && `did you mean ${name}(${front})?` };
  },
  judge: ({ group }, evidence) =>
    evidence.record.sagas?.some(({ groups }) => groups.includes(group))
      ? ofSagas(group, evidence.record)
      : ofTransactions(group, evidence),
  tells: 'checks',
  needs: [],
});

export const AMOUNT_CLAIMS = [
  claim(
    'money-is-kept',
    'No money appears or disappears: every audit finds the same total; a completed saga has paid its amount, and a compensated one nothing.',
    { needed: 'audit', writer: 'transfer', role: 'ledger' },
    judgeMoney,
    judgePayments,
  ),
  claim(
    'never-oversold',
    'No more units of an item are sold than its stock.',
    { needed: 'reserve', writer: 'reserve', role: 'stock' },
    judgeStock,
    judgeSales,
  ),
];
