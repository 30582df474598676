/** `invariant`: the rules that a model's monitor checks after every step. */
import { type Judgement, judgedNothing, judgement } from '../../analysis/check/judgement.js';
import { formatCount } from '../../analysis/format.js';
import { ok } from '../../language/expression.js';
import { didYouMean, oneOf } from '../../language/suggest.js';
import type { ClaimData, ClaimWord, Evidence } from './claim.js';

export interface Invariant extends ClaimData {
  readonly kind: 'invariant';
  readonly group: string;
  /** Name of one rule; all rules if `undefined`. */
  readonly rule: string | undefined;
}

export const invariant: ClaimWord<Invariant> = {
  name: 'invariant',
  about: 'The rules that the group’s model checks at every step; (db.RULE) is one of them.',
  example: 'invariant(db)',
  groups: 'nodes',
  read: ({ of, part, text }) => ok({ kind: 'invariant', text, group: of, rule: part }),
  groupOf: ({ group }) => group,
  misuse({ rule }, { model, name }) {
    if (model === undefined) return undefined;
    const { rules = [] } = model;
    if (rules.length === 0)
      return {
        word: name,
        expected: 'a group whose model has invariants',
        hint: `${model.name} has none`,
      };
    if (rule === undefined || rules.includes(rule)) return undefined;
    return {
      word: rule,
      expected: `a rule of ${model.name}: ${oneOf(rules)}`,
      hint: didYouMean(rule, rules),
    };
  },
  judge,
  tells: 'checks',
  needs: [],
};

function judge({ group, rule }: Invariant, { record }: Evidence): Judgement {
  const { rules, violations } = record;
  const matches = (each: { readonly group: string; readonly rule: string }) =>
    each.group === group && (rule === undefined || each.rule === rule);
  const judgedRules = rules.filter(matches);
  const judged = judgedRules.reduce((sum, each) => sum + each.judged, 0);
  const untested = judgedRules.filter((each) => each.judged === 0).map((each) => each.rule);
  const broken = violations.filter(matches);
  const first = broken[0];
  const seen = formatCount(judged, 'check');
  if (first !== undefined) {
    const observed = `${formatCount(broken.length, 'violation')} in ${seen}`;
    const reason = `${first.rule} broken on ${first.node}: ${first.explanation}`;
    return judgement('fail', observed, judged, { reason, untested });
  }
  const named = rule === undefined ? group : `${group}.${rule}`;
  if (judgedRules.length === 0) return judgedNothing(`${named} has no such rule`);
  if (judged === 0) return judgedNothing(`${named} was never checked`);
  return judgement('pass', seen, judged, { untested });
}
