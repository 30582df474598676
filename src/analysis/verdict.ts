/** Verdicts with three values, so that an incomplete check never counts as passed. */

/** `unknown`: the check crashed, exceeded its budget or had nothing to judge. */
export type Verdict = 'valid' | 'invalid' | 'unknown';

/** As in Jepsen and Elle: `valid?`. */
export const validOf = (verdict: Verdict): boolean | 'unknown' =>
  verdict === 'unknown' ? verdict : verdict === 'valid';

/** The worst verdict: `invalid` before `unknown` before `valid`. */
export function worst(verdicts: readonly Verdict[]): Verdict {
  if (verdicts.includes('invalid')) return 'invalid';
  return verdicts.includes('unknown') ? 'unknown' : 'valid';
}
