/** A size or a limit that rests on unlimited processors describes no real machine, so a search asks for their number. */
import { formatNumber } from '../../../analysis/format.js';
import { UsageError } from '../../../kernel/thrown.js';
import type { SizeEvaluation } from './evaluate.js';

/**
 * Throws {@link UsageError} if a node uses more than one unit of hardware that the file does not state.
 *
 * @param tested the value under test, such as `nodes.api.count=3`
 */
export function requireHardware(file: string, tested: string, { assumed = [] }: SizeEvaluation): void {
  const missing = assumed.filter(({ effect }) => effect === 'used hardware');
  if (missing.length === 0) return;
  const lines = [
    `${file}: the answer depends on hardware that the file does not state`,
    ...missing.map(
      ({ setting, amount }) =>
        `  ${setting} is unlimited, and a node uses ${formatNumber(amount)} on average with ${tested}`,
    ),
    `hint: state the number per node in the file, or as in ${missing.map(({ setting }) => `--set ${setting}=4`).join(' ')}; write unlimited for a group whose capacity is not your concern`,
  ];
  throw new UsageError(lines.join('\n'));
}
