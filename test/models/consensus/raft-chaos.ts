/** Runs Raft through the chaos scenario and reports the first violation. */
import { checkLinearizable } from '../../../src/analysis/check/linearizability.js';
import { casRegister } from '../../../src/analysis/check/objects/register.js';
import type { RunRecord } from '../../../src/analysis/run-record.js';
import { simulate } from '../../../src/experiment/run/simulate.js';
import { once } from '../../support/once.js';
import { chaos, models } from './raft-scenarios.js';

const READS = ['read-index', 'lease', 'log'] as const;

/** The first violation in the run with this seed. The seed also chooses the read mode. */
export function chaosVerdict(seed: number): string | undefined {
  const record = chaosRecord(seed);
  const violation = record.violations[0];
  if (violation !== undefined) return `seed ${seed}, ${violation.rule}: ${violation.explanation}`;
  const result = checkLinearizable(record.clients[0]!.operations, casRegister());
  if (result.verdict === 'pass') return undefined;
  return `seed ${seed}, ${result.verdict}: ${result.reason ?? result.failure?.explanation}`;
}

export const runChaos = (seed: number): RunRecord =>
  simulate(chaos({ reads: READS[seed % READS.length]! }), models(), { seed: String(seed), freeze: true })
    .record;

/** A cached result that all tests share. */
export const chaosRecord = once(runChaos);
