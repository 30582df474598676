/** Gives each failure mode of a design its row. In a large design, only the unclear ones and the worst get a whole verdict. */

import type { DesignResult, FailureMode } from '../../../analysis/results/design.js';
import { mostHarmfulOf } from '../../../analysis/results/harm.js';
import { isOfSafety } from '../../../analysis/results/reason-kinds.js';
import type { Duration } from '../../../kernel/time.js';
import type { Override } from '../../../scenario/settings.js';
import { ifMistake, type LoadedScenario, type ScenarioFile } from '../../../scenario/source.js';
import type { Runner } from '../../run/runs.js';
import { decideVariant, sideBySide } from '../../verdict/study.js';
import type { SeedOptions } from '../../verdict/until-ci.js';
import { type Mode, modesOf, objectivesOf, settingsFor } from './list.js';
import { type Bench, type Effort, lengthOf, rowOf, THOROUGH, termsOf } from './row.js';
import { calmIfLarge, screen } from './screening.js';

export interface FailureStudy extends Pick<SeedOptions, 'seed' | 'runs'> {
  readonly source: ScenarioFile;
  readonly settings: readonly Override[];
  /** The expectations that the file fails as it is. */
  readonly failed: readonly string[];
}

/** `missing` names the modes that have no result. */
type Modes = Pick<DesignResult, 'failureModes' | 'missedAnyway' | 'missing'>;

/** The listener writes the whole result, which is slow for a large design. */
const UPDATES_MAX = 16;

/** Modes are missing only after an interrupt. The listener receives the modes so far from time to time. */
export async function runFailureModes(
  study: FailureStudy,
  runner: Runner,
  onMode?: (soFar: Modes) => void,
): Promise<Modes> {
  const { source, settings } = study;
  const base = await source.load(settings);
  const modes = modesOf(base);
  const missedAnyway = await missedWithoutFaults(study, base, runner).catch(ifMistake([]));
  const bench: Bench = { ...study, base, missedAnyway };
  // Whoever states the number of runs gets them for every mode.
  const isStated = (study.runs ?? base.scenario.runs) !== undefined;
  const calm = isStated
    ? undefined
    : await calmIfLarge(modes.length, bench, runner).catch(ifMistake(undefined));
  const found = new Map<Mode, FailureMode>();
  const lengths = new Map<Mode, Duration>();
  const soFar = (): Modes => ({
    failureModes: modes.flatMap((mode) => found.get(mode) ?? []).sort(byHarm),
    ...(missedAnyway.length > 0 && { missedAnyway }),
    missing: modes.flatMap((mode) => (found.has(mode) ? [] : mode.text)),
  });
  const keep = (mode: Mode, row: FailureMode | undefined) => {
    if (row === undefined) return;
    found.set(mode, row);
    if (found.size % Math.ceil(modes.length / UPDATES_MAX) === 0) onMode?.(soFar());
  };
  const decide = async (mode: Mode, effort: Effort, own: Runner) =>
    (await rowOf(mode, settingsFor(mode, lengths.get(mode)!, base), bench, effort, own))?.row;
  const status = () => `${found.size} of ${modes.length} failure modes, `;
  const whole = { label: source.file, scenario: base.scenario, status };
  await sideBySide(modes, whole, runner, async (mode, own) => {
    const { length, row } = calm
      ? await screen(mode, bench, calm, own)
      : { length: await lengthOf(mode, bench, own), row: undefined };
    lengths.set(mode, length);
    keep(mode, row ?? (await decide(mode, calm ? { ...THOROUGH, runsMin: 1 } : THOROUGH, own)));
  });
  // The summary describes the worst failure, with its recovery.
  const [worst] = mostHarmfulOf(soFar().failureModes);
  const thin = modes.filter(
    (mode) => calm && worst && found.get(mode) === worst && worst.runs < THOROUGH.runsMin,
  );
  if (thin.length > 0 && !runner.stopped)
    await sideBySide(thin, whole, runner, async (mode, own) => keep(mode, await decide(mode, THOROUGH, own)));
  return soFar();
}

/** No failure is to blame for an objective that the intact design misses too. */
async function missedWithoutFaults(
  { source, settings, failed }: FailureStudy,
  { scenario }: LoadedScenario,
  runner: Runner,
): Promise<readonly string[]> {
  const suspects = objectivesOf(scenario).filter((text) => failed.includes(text));
  if (suspects.length === 0 || scenario.faults.length === 0) return suspects;
  const intact = source.loadAgain([
    ...settings,
    { path: 'faults', value: '[]' },
    { path: 'expect', value: JSON.stringify(suspects) },
  ]);
  const point = { ...intact, name: `${source.file}: no failure` };
  const found = await decideVariant(point, termsOf({}, point, THOROUGH), runner);
  return (found?.decision?.expectations ?? []).flatMap(({ text, verdict, checked }) =>
    verdict === 'fail' && checked > 0 ? text : [],
  );
}

const harmOf = (mode: FailureMode): number[] => [
  Number(!mode.isHarmless && !mode.isIdle),
  Number(Boolean(mode.lostWrites?.value) || mode.reasons.some(isOfSafety)),
  Number(mode.recovery_s?.value === null),
  // Requests that wait out a shortened fault would fail in the whole one.
  Math.round(100 * Math.max(mode.errors.value ?? 0, mode.atLightLoad?.errors ?? 0)),
  Math.round(mode.recovery_s?.value ?? mode.noRecoveryIn_s ?? 0),
  Number(mode.verdict === 'fail'),
  1 - (mode.goodput?.value ?? 1),
];

const byHarm = (a: FailureMode, b: FailureMode): number =>
  harmOf(b)
    .map((harm, i) => harm - harmOf(a)[i]!)
    .find(Boolean) ?? 0;
