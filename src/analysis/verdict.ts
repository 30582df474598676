/** Verdicts with three values, so that an incomplete check never counts as passed. */

/** The result of a check. It is `inconclusive` if the check crashed, exceeded its budget or had nothing to check. */
export type Verdict = 'pass' | 'fail' | 'inconclusive';

/** Converts a verdict to the value of the `valid?` field of Jepsen and Elle. */
export const validOf = (verdict: Verdict): boolean | 'unknown' =>
  verdict === 'inconclusive' ? 'unknown' : verdict === 'pass';

/** The worst verdict: `fail` before `inconclusive` before `pass`. */
export function worst(verdicts: readonly Verdict[]): Verdict {
  if (verdicts.includes('fail')) return 'fail';
  return verdicts.includes('inconclusive') ? 'inconclusive' : 'pass';
}
