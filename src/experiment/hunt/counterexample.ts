/** Turns a failure of a hunt into its counterexample: the smallest case that replays, and what a result says about it. */

import type { Minimal } from '../../analysis/results/hunt.js';
import type { ReportData } from '../../analysis/results/result.js';
import type { NotRepeated } from '../../analysis/results/uncontrolled.js';
import { quoted } from '../../kernel/text.js';
import { hasRealServer, RealServerDiffers } from '../run/determinism/unrepeatable-runs.js';
import { networkConditionsOf } from '../run/network-conditions.js';
import { generateScenario } from './generate.js';
import { lostMemoryIn } from './lost-memory.js';
import { type Minimised, minimise } from './minimal.js';
import { repeatCase } from './repeat.js';
import type { Hunted } from './run.js';
import type { ShrinkOptions } from './shrink.js';
import type { Found } from './tracker.js';

/**
 * Shrinks a failure. If its run used something that the seed does not determine, both its case and the shrunk case must
 * replay several times. For other failures, the runs for the report are confirmation enough.
 */
export function confirmedMinimum(
  { cases, models, options }: Hunted,
  found: Found,
  goOn: ShrinkOptions['goOn'],
): Minimised | NotRepeated {
  const { signature, outcome } = found;
  const drawn = generateScenario(cases, models, outcome.seed);
  const ofCase =
    outcome.uncontrolled &&
    repeatCase(drawn, models, { ...found, digest: outcome.digest, events: outcome.events }, options);
  if (ofCase !== undefined) return ofCase;
  try {
    const minimised = minimise(cases, models, found, { ...options, goOn });
    const { scenario, minimal } = minimised;
    if (outcome.uncontrolled === undefined || minimal.tried === 0) return minimised;
    return (
      repeatCase(scenario, models, { signature, explanation: minimal.explanation }, options) ?? minimised
    );
  } catch (error) {
    if (error instanceof RealServerDiffers) return 'passes';
    throw error;
  }
}

/**
 * Describes a minimal case, unless its second run differs from the one that failed. Only a real server may make it differ.
 *
 * @param replayed the report of that second run
 * @param files the paths of the case's `scenario` file, and of its `report`
 */
export function counterexampleOf(
  { cases, models, options }: Hunted,
  signature: string,
  minimised: Minimised,
  { result, detail }: ReportData,
  files: { readonly scenario: string; readonly report?: string },
): Minimal | NotRepeated {
  const { scenario, minimal } = minimised;
  if (hasRealServer(scenario, models)) {
    if (result.verdict !== 'fail') return 'passes';
    if (result.notRepeated || result.digest !== minimal.digest) return result.notRepeated ?? 'differs';
  }
  const { cause } = result;
  const isIndirect =
    cause?.indirect && cause.faults.length + cause.alternatives.length === minimal.faults.length;
  const lostMemory = lostMemoryIn(minimised, signature, cases, models, options);
  return {
    ...minimal,
    ...(lostMemory && { lostMemory }),
    ...(isIndirect && { indirect: true }),
    network: networkConditionsOf(scenario.network),
    chain: detail.failure?.chain ?? [],
    replay: `foretell replay ${quoted(files.scenario)}`,
    files,
  };
}
