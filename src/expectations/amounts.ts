/**
 * `money-is-kept` and `never-oversold`. If the group's model has a rule of that name, its monitor decides; otherwise the
 * transactions of the group's clients do.
 */
import { judgeMoney, judgeStock } from '../check/amounts.js';
import { ok } from '../language/expression.js';
import { type ClaimData, type ClaimWord, wholeGroup } from './claim.js';
import { transactionsAt, withoutHistory } from './client-claims.js';
import { invariant } from './invariant.js';

export interface AmountClaim extends ClaimData {
  readonly kind: 'money-is-kept' | 'never-oversold';
  readonly group: string;
}

/** `needed`: the kind of transaction that is judged. `writer`: the only kind that may write. */
const claim = (
  name: AmountClaim['kind'],
  about: string,
  { needed, writer }: { readonly needed: string; readonly writer: string },
  judge: typeof judgeMoney,
): ClaimWord<AmountClaim> => ({
  name,
  about,
  example: `${name}(db)`,
  groups: 'nodes',
  read: (subject) =>
    wholeGroup(subject, 'a node group') ?? ok({ kind: name, text: subject.text, group: subject.of }),
  groupOf: ({ group }) => group,
  misuse({ group: word }, group, groups) {
    if (group.model === undefined || group.model.rules?.includes(name)) return undefined;
    // Clients with errors have been reported.
    if ([...groups.values()].some((each) => each.target === word && !each.operations)) return undefined;
    const sent = transactionsAt(word, groups);
    const other = sent.find(({ kind, data }) => data !== undefined && kind !== writer);
    if (other !== undefined)
      return { word, expected: `nodes that only ${writer} writes to`, hint: `${other.name} writes too` };
    if (sent.some(({ kind }) => kind === needed)) return withoutHistory({ ...group, target: word }, groups);
    const expected = `the target of clients with ${needed} among their transactions, or a model with the rule ${name}`;
    return { word, expected, hint: undefined };
  },
  judge: ({ group, text }, evidence) =>
    evidence.record.rules.some((each) => each.group === group && each.rule === name)
      ? invariant.judge({ kind: 'invariant', text, group, rule: name }, evidence)
      : judge(group, evidence),
  tells: 'checks',
  needs: [],
});

export const AMOUNT_CLAIMS = [
  claim(
    'money-is-kept',
    'No money appears or disappears: every audit finds the same total.',
    { needed: 'audit', writer: 'transfer' },
    judgeMoney,
  ),
  claim(
    'never-oversold',
    'No more units of an item are sold than its stock.',
    { needed: 'reserve', writer: 'reserve' },
    judgeStock,
  ),
];
