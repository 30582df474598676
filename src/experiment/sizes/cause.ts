/**
 * Tests whether the size of a group caused a bound to fail. The run is repeated with the same seed and with groups of a
 * fixed size: first the largest size that was desired, and then multiples of it.
 */

import { formatCount } from '../../analysis/format.js';
import type { Result } from '../../analysis/results/result.js';
import type { SizeCause } from '../../analysis/results/sizes.js';
import type { DeploymentRecord } from '../../analysis/run-record.js';
import { listed } from '../../kernel/text.js';
import { boundedBy } from '../../scenario/expectations/bounded.js';
import { resizedBy } from '../../scenario/resized.js';
import { ofExpectation } from '../cause/symptom.js';
import { type Setup, type ShownRun, trialOf } from '../cause.js';
import { reachedFrom } from '../hunt/called-groups.js';
import { metricsOfRun } from '../summary.js';
import { serviceLevelOf } from './course.js';
import { diagnose, peakOf } from './diagnosis.js';

const FACTORS = [1, 2, 4];
/** The units of the metrics that more nodes can improve. */
const OF_SERVICE: readonly unknown[] = ['duration', 'ratio', 'rate'];

export function sizeCauseOf(
  setup: Setup,
  { record, evaluations }: ShownRun,
  result: Result,
): SizeCause | undefined {
  const { scenario, models } = setup;
  const { nodes, expect } = scenario;
  const changing = (record.deployments ?? []).filter(({ group }) => isTestable(group, setup));
  const symptoms = expect.map((each, i) => ofExpectation(each, i, evaluations[i]!));
  const index = expect.findIndex(
    (each, i) =>
      result.expectations[i]!.verdict === 'fail' &&
      OF_SERVICE.includes(boundedBy(each)?.unit) &&
      symptoms[i]!.isIn({ record, evaluation: () => evaluations[i]!, timeline: () => [] }),
  );
  if (changing.length === 0 || index < 0 || record.stopped !== undefined) return undefined;
  const symptom = symptoms[index]!;
  const sizeOf = (deployment: DeploymentRecord, factor: number) => factor * Math.max(1, peakOf(deployment));
  let isStopped = false;
  const helps = (fixed: readonly DeploymentRecord[], factor: number): boolean => {
    if (fixed.every((each) => each.readyMin >= sizeOf(each, factor))) return false;
    const changed = nodes.map((group) => {
      const own = fixed.find((each) => each.group === group.name);
      if (own === undefined) return group;
      const lifecycle = { ...group.lifecycle!, machines: undefined, isFixed: true as const };
      return { ...group, count: sizeOf(own, factor), lifecycle };
    });
    const trial = trialOf({ ...setup, scenario: { ...scenario, nodes: changed } }, record, new Set(), false);
    isStopped ||= trial.record.stopped !== undefined;
    return !isStopped && !symptom.isIn(trial);
  };
  const factor = FACTORS.find((each) => helps(changing, each));
  if (isStopped) return undefined;
  const single = factor && changing.length > 1 ? changing.find((each) => helps([each], factor)) : undefined;
  const fixed = single ? [single] : changing;
  const sizes = fixed.map(
    (each) => `${each.group} fixed at ${formatCount(sizeOf(each, factor ?? FACTORS.at(-1)!), 'node')}`,
  );
  const groups = fixed.map(({ group }) => group);
  const seed = `(seed ${record.seed})`;
  if (factor === undefined)
    return { kind: 'other', groups, text: `With ${listed(sizes)}, ${symptom.text} still fails ${seed}.` };
  const level = serviceLevelOf(scenario, [expect[index]!], metricsOfRun(scenario, record));
  const maxima = nodes.flatMap(({ model, params }) => resizedBy(models.get(model), params) ?? []);
  const findings = fixed.map((each) =>
    diagnose(each, scenario, {
      ...{ level, isPeakEnough: factor === 1 },
      isAtMaximum: maxima.some(({ group, max }) => group === each.group && peakOf(each) >= max),
      oscillates: result.sizes?.find(({ group }) => group === each.group)?.oscillation !== undefined,
    }),
  );
  const text = [...findings.map((each) => each.text), `With ${listed(sizes)}, ${symptom.absent} ${seed}.`];
  return { ...findings[0]!, groups, text: text.join(' ') };
}

/**
 * Machines only follow their nodes. In a group with several versions, more nodes would dilute a defective one. A model that
 * starts nodes for the requests that it receives, such as a function, cannot work with a fixed size.
 */
function isTestable(group: string, { scenario: { nodes, clients }, models }: Setup): boolean {
  const isCalled = (name: string) =>
    clients.some(({ target }) => target === name || reachedFrom(nodes, target).has(name));
  return !nodes.some(
    ({ name, model, params, lifecycle, versions }) =>
      lifecycle?.machines === group ||
      (name === group && versions !== undefined) ||
      (resizedBy(models.get(model), params)?.group === group && isCalled(name)),
  );
}
