/** Measures the options of a file side by side, for the table of a decision. */

import type { OptionResult, OptionsResult } from '../../../analysis/results/options.js';
import type { Runner } from '../../run/runs.js';
import { sideBySide } from '../../verdict/study.js';
import { type AsStated, type OptionStudy, runAsStated } from './as-stated.js';
import { type Intact, runIntact } from './intact.js';
import type { Option } from './list.js';

export type Compared = Pick<OptionsResult, 'variants' | 'missing'>;

const STOPPED = { unchecked: 'the command had not finished' };

/** Parts are missing only after an interrupt. */
export async function runOptions(
  options: readonly Option[],
  study: OptionStudy,
  runner: Runner,
): Promise<Compared> {
  const stated = new Map<Option, AsStated>();
  const intact = new Map<Option, Partial<Intact>>();
  const missingOf = (option: Option) => [
    ...(stated.has(option) ? [] : [`the verdict of ${option.text}`]),
    ...(intact.get(option)?.limit ? [] : [`the load limit of ${option.text}`]),
  ];
  const soFar = (): Compared => ({
    variants: options.flatMap((option): OptionResult[] => {
      const own = stated.get(option)?.entries;
      return own ? [{ ...own, latency: STOPPED, limit: STOPPED, ...intact.get(option) }] : [];
    }),
    missing: options.flatMap(missingOf),
  });
  const decide = async (option: Option, own: Runner) => {
    const found = await runAsStated(option, study, options.length, own);
    if (found) stated.set(option, found);
  };
  const measure = async (option: Option, own: Runner) => {
    for await (const part of runIntact(option, study, own))
      intact.set(option, { ...intact.get(option), ...part });
  };
  const { scenario } = options[0]!.loaded;
  const status = () => `${2 * options.length - soFar().missing.length} of ${2 * options.length} parts, `;
  const whole = { label: study.source.file, scenario, status };
  // The verdicts come first, because they are worth most if a time limit ends the command.
  await sideBySide(options, whole, runner, decide);
  // The costliest search begins first, so that it does not end alone on one core.
  const costliest = options.toSorted((a, b) => (stated.get(b)?.work ?? 0) - (stated.get(a)?.work ?? 0));
  if (!runner.stopped) await sideBySide(costliest, whole, runner, measure);
  return soFar();
}
