/** Verdicts with three values, so that an incomplete check never counts as passed. */

/** `inconclusive`: the check crashed, exceeded its budget or had nothing to check. */
export type Verdict = 'pass' | 'fail' | 'inconclusive';

/** As in Jepsen and Elle: `valid?`. */
export const validOf = (verdict: Verdict): boolean | 'unknown' =>
  verdict === 'inconclusive' ? 'unknown' : verdict === 'pass';

/** The worst verdict: `fail` before `inconclusive` before `pass`. */
export function worst(verdicts: readonly Verdict[]): Verdict {
  if (verdicts.includes('fail')) return 'fail';
  return verdicts.includes('inconclusive') ? 'inconclusive' : 'pass';
}
