/** Puts into words why an expectation does not pass. */
import type { ExpectationResult } from '../src/analysis/results/result.js';

/** The explanation alone, without the text of the expectation. */
export const expectationReasonText = ({ reason, observed }: ExpectationResult): string => reason ?? observed;
