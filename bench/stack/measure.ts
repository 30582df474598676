/** The stages that run the real system: the recording of traces, and the measurements. */
import { mkdirSync, rmSync } from 'node:fs';
import { cpus } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';
import { mean } from '../../src/analysis/stats/interval.js';
import { UsageError } from '../../src/kernel/thrown.js';
import { CAPACITY, EXPERIMENTS, RECORDING } from './experiments.js';
import { invalidity, type Strain, watchCpu } from './machine.js';
import { findPrograms, versionsOf } from './programs.js';
import type { Answer, Conditions, Measurement, Results } from './results.js';
import type { Design } from './scenario.js';
import { NoMapping, settingsOf } from './settings.js';
import { answerOf, capacityOf, FINAL_PERIOD, type Level, p99Of, type Repetition } from './statistics.js';
import type { Action, System } from './system.js';

/** A remedy needs only a verdict. */
const REMEDY_REPETITIONS = 3;

export type Observed = Repetition & Pick<Answer, 'cpuMs'> & { readonly strain: Strain };

/** With `isBrief`, the stages only show that they work: the recording is shorter, and nothing is repeated. */
export async function record(
  system: System,
  results: Results,
  isBrief: boolean,
  load: Omit<Design, 'duration'> = RECORDING,
): Promise<void> {
  const design = { ...load, duration: RECORDING.duration / (isBrief ? 5 : 1) };
  results.write('recording', {});
  rmSync(results.traces, { recursive: true, force: true });
  mkdirSync(results.traces, { recursive: true });
  const start = await prepared(system, design);
  await system.exportTo(results.traces);
  const observed = await start();
  await system.exportTo();
  const conditions = conditionsOf([observed]);
  const versions = versionsOf(findPrograms());
  results.write('recording', {
    ...conditions,
    ...answerOf([observed]),
    ratePerS: load.ratePerS,
    cpuMs: observed.cpuMs,
    requests: observed.samples.length,
    cores: cpus().length,
    versions,
  });
  console.log(`Recorded ${observed.samples.length} traces. ${textOf(conditions)}`);
}

/** Skips what has a valid measurement, and stores each result at once, so that an interrupted stage resumes. */
export async function measure(system: System, results: Results, names: readonly string[], isBrief: boolean) {
  const unpredicted = names.filter((name) => !(name in results.read('first')));
  if (unpredicted.length > 0) throw new UsageError(`Predict ${unpredicted.join(', ')} before you measure.`);
  const store = (key: string, make: () => Promise<Measurement>) => storeIn(results, key, make);
  if (names.includes(CAPACITY.name))
    await store(CAPACITY.name, () => measureCapacity(system, isBrief ? 1 : CAPACITY.repetitions));
  for (const experiment of EXPERIMENTS.filter(({ name }) => names.includes(name))) {
    const count = isBrief ? 1 : experiment.repetitions;
    await store(experiment.name, () => measureDesign(system, experiment, count));
    for (const [key, { set }] of results.remedies(experiment.name)) {
      const repaired = { ...experiment, changes: { ...experiment.changes, ...set } };
      await store(key, () => measureDesign(system, repaired, Math.min(count, REMEDY_REPETITIONS))).catch(
        (error) => {
          if (!(error instanceof NoMapping)) throw error;
          console.log(`The remedy for ${experiment.name} has no mapping: ${error.message}.`);
        },
      );
    }
  }
}

/** Makes and stores a measurement, unless a valid one exists. */
export async function storeIn(
  results: Results,
  key: string,
  make: () => Promise<Measurement>,
): Promise<void> {
  if (results.measurement(key) !== undefined) return;
  const measurement = await make();
  results.write('measured', { ...results.read('measured'), [key]: measurement });
  console.log(`Measured ${key}. ${textOf(measurement)}`);
}

async function measureDesign(system: System, design: Design, count: number): Promise<Measurement> {
  return measurementOf(
    await repeatAll(system, design, count),
    design.asksCollapse ? design.duration : undefined,
  );
}

const cpuMsOf = (all: readonly Observed[]) => all[0]!.cpuMs && mean(all.map(({ cpuMs }) => cpuMs!));

export function measurementOf(all: readonly Observed[], stalled?: number): Measurement {
  return {
    ...conditionsOf(all),
    ...answerOf(all, stalled),
    requests: all.flatMap(({ samples }) => samples).length,
    repetitions: all.map((each) => ({ ...answerOf([each], stalled), cpuMs: each.cpuMs })),
    cpuMs: cpuMsOf(all),
  };
}

export async function measureCapacity(
  system: System,
  count: number,
  rangePerS: readonly [number, number] = CAPACITY.rangePerS,
  design: Omit<Design, 'ratePerS'> = CAPACITY,
): Promise<Measurement> {
  let [low, high] = rangePerS;
  const levels: (Level & { readonly repetitions: readonly Observed[] })[] = [];
  while (levels.length < CAPACITY.bisections) {
    const ratePerS = Math.round(Math.sqrt(low * high));
    const repetitions = await repeatAll(system, { ...design, ratePerS }, count);
    levels.push({ ratePerS, repetitions });
    if (answerOf(repetitions).slo === 'pass') low = ratePerS;
    else high = ratePerS;
  }
  const observed = levels.flatMap(({ repetitions }): readonly Observed[] => repetitions);
  const isAtEdge = low === rangePerS[0] || high === rangePerS[1];
  const { all, each } = capacityOf(levels);
  return {
    ...conditionsOf(observed),
    ...(isAtEdge && { invalid: 'the capacity is outside the range of the search' }),
    capacityPerS: all,
    cpuMs: cpuMsOf(observed),
    requests: observed.flatMap(({ samples }) => samples).length,
    repetitions: each.map((value) => ({ capacityPerS: { value } })),
    levels: levels.map(({ ratePerS, repetitions }) => ({ ratePerS, p99Ms: answerOf(repetitions).p99Ms })),
  };
}

export async function repeatAll(system: System, design: Design, count: number): Promise<readonly Observed[]> {
  const all: Observed[] = [];
  while (all.length < count) all.push(await repeat(system, design));
  return all;
}

export const repeat = async (system: System, design: Design): Promise<Observed> =>
  (await prepared(system, design))();

/** Resets the system, and returns the function that starts the load. */
async function prepared(system: System, design: Design): Promise<() => Promise<Observed>> {
  const { changes, faults = [] } = design;
  await system.reset(settingsOf(changes), faults);
  const actions = await Promise.all(faults.map((fault) => system.prepare(fault)));
  return () => observe(system, design, actions);
}

async function observe(system: System, design: Design, actions: readonly Action[]): Promise<Observed> {
  const { duration } = design;
  await system.pinnedUse();
  await system.pauseMs();
  const cpuUse = watchCpu();
  const began = performance.now();
  const until = (seconds: number) => sleep(Math.max(0, began + 1000 * seconds - performance.now()));
  // In other experiments, a service may be down at that time.
  const backlogAt = (seconds: number) =>
    design.asksCollapse ? until(seconds).then(() => system.backlog()) : 0;
  const [samples, before, after] = await Promise.all([
    system.load(design),
    backlogAt(duration - FINAL_PERIOD),
    backlogAt(duration),
    ...actions.map((action) => action(until)),
  ]);
  const latenessMsP99 = p99Of(samples.map(({ latenessMs }) => latenessMs));
  const { ownCores, otherCores } = cpuUse();
  const pinned = await system.pinnedUse();
  const strain = {
    ownCores: ownCores - (pinned?.cores ?? 0),
    otherCores,
    latenessMsP99,
    pauseMsMax: await system.pauseMs(),
  };
  return { samples, backlog: [before, after], strain, cpuMs: pinned?.cpuMs };
}

export function conditionsOf(all: readonly Observed[]): Conditions {
  const worst = (key: keyof Strain) => Math.max(...all.map(({ strain }) => strain[key]));
  const strain = {
    ownCores: worst('ownCores'),
    otherCores: worst('otherCores'),
    latenessMsP99: worst('latenessMsP99'),
    pauseMsMax: worst('pauseMsMax'),
  };
  return { at: new Date().toISOString(), strain, invalid: invalidity(strain) };
}

const textOf = ({ strain, invalid }: Conditions) =>
  `CPU: ${strain.ownCores.toFixed(2)} cores; p99 of the lateness: ${strain.latenessMsP99.toFixed(1)} ms.${invalid === undefined ? '' : ` INVALID: ${invalid}.`}`;
