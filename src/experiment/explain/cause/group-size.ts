/**
 * Tests whether the size of a group caused a bound to fail. The run is repeated with the same seed and with groups of a
 * fixed size: first the largest size that was desired, and then multiples of it.
 */

import { formatCount } from '../../../analysis/format.js';
import { resourcesIn } from '../../../analysis/metrics/resource.js';
import type { Result } from '../../../analysis/results/result.js';
import type { SizeCause } from '../../../analysis/results/sizes.js';
import type { DeploymentRecord } from '../../../analysis/run-record.js';
import { sumOf } from '../../../kernel/collect.js';
import { listed } from '../../../kernel/text.js';
import { groupsCalledBy, reachedFrom } from '../../../scenario/called-groups.js';
import { boundedBy } from '../../../scenario/expectations/bounded.js';
import { resizedBy, resizerOf } from '../../../scenario/resized.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { serviceLevelOf } from '../../evaluate/group-sizes/course.js';
import { behindQueues, queuesBefore } from '../../evaluate/steadiness/clients.js';
import { metricsOfRun, type RunSummary } from '../../run/summary.js';
import type { ShownRun } from '../cause.js';
import { diagnose, peakOf } from './scaling.js';
import { findInTurn } from './search.js';
import { ofExpectation } from './symptom.js';
import { ranToEnd, type Setup, trialOf } from './trial.js';

const FACTORS = [1, 2, 4];
const SATURATED_MIN = 0.9;
/** The units of the metrics that more nodes can improve. */
const OF_SERVICE: readonly unknown[] = ['duration', 'ratio', 'rate'];

export async function sizeCauseOf(
  setup: Setup,
  { record, evaluations }: ShownRun,
  result: Result,
): Promise<SizeCause | undefined> {
  const { scenario, models } = setup;
  const { nodes, expect } = scenario;
  const changing = (record.deployments ?? []).filter(({ group }) => isTestable(group, setup));
  const symptoms = expect.map((each, i) => ofExpectation(each, i, evaluations[i]!));
  const index = expect.findIndex(
    (each, i) =>
      result.expectations[i]!.verdict === 'fail' &&
      OF_SERVICE.includes(boundedBy(each)?.unit) &&
      symptoms[i]!.isIn({ evaluations, violations: [] }),
  );
  if (changing.length === 0 || index < 0 || record.stopped !== undefined) return undefined;
  const symptom = symptoms[index]!;
  const sizeOf = (deployment: DeploymentRecord, factor: number) => factor * Math.max(1, peakOf(deployment));
  let isStopped = false;
  /** Returns the repeated run if the bound does not fail in it. */
  const helps = async (fixed: readonly DeploymentRecord[], factor: number) => {
    if (fixed.every((each) => each.readyMin >= sizeOf(each, factor))) return undefined;
    const changed = nodes.map((group) => {
      const own = fixed.find((each) => each.group === group.name);
      if (own === undefined) return group;
      const lifecycle = { ...group.lifecycle!, machines: undefined, isFixed: true as const };
      return { ...group, count: sizeOf(own, factor), lifecycle };
    });
    const trial = await trialOf(setup, { nodes: changed });
    isStopped ||= !ranToEnd(trial);
    return trial === undefined || isStopped || symptom.isIn(trial) ? undefined : trial.summary;
  };
  let passed: RunSummary | undefined;
  const factor = await findInTurn(FACTORS, async (each) => {
    passed = await helps(changing, each);
    return passed;
  });
  if (isStopped) return undefined;
  const single =
    factor && changing.length > 1 ? await findInTurn(changing, (each) => helps([each], factor)) : undefined;
  const fixed = single ? [single] : changing;
  const groups = fixed.map(({ group }) => group);
  // If the group is saturated at the end of the run, this size may meet the bound only because the run is short.
  const isTight = passed !== undefined && factor! > 1 && endsSaturated(passed, groups);
  const cited = isTight && (await helps(fixed, 2 * factor!)) ? 2 * factor! : (factor ?? FACTORS.at(-1)!);
  const sizes = fixed.map((each) => `${each.group} fixed at ${formatCount(sizeOf(each, cited), 'node')}`);
  const seed = `(seed ${record.seed})`;
  if (factor === undefined && isUnrelated(scenario, expect[index]!, groups)) return undefined;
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
  const queue = findings[0]!.kind === 'too few' ? unobservedQueueOf(groups[0]!, setup) : undefined;
  return { ...findings[0]!, groups, ...(queue && { queue }), text: text.join(' ') };
}

/** Whether a resource of one of the groups is saturated in the last quarter of the run. */
function endsSaturated({ metrics }: RunSummary, groups: readonly string[]): boolean {
  return resourcesIn(metrics).some(({ group, windows }) => {
    const last = windows.slice(Math.floor(0.75 * windows.length));
    const capacity = sumOf(last, (each) => each.capacity ?? Infinity);
    return groups.includes(group) && sumOf(last, ({ busy }) => busy) > SATURATED_MIN * capacity;
  });
}

/** Whether the bound applies to clients that do not wait for any of the groups. */
function isUnrelated(
  scenario: Scenario,
  bound: Scenario['expect'][number],
  groups: readonly string[],
): boolean {
  const client = scenario.clients.find(({ name }) => bound.kind === 'bound' && name === bound.of);
  return client !== undefined && groups.every((group) => behindQueues(scenario, client).has(group));
}

/** Returns a queue that feeds the group, if the group's autoscaler observes none of the queues that feed it. */
function unobservedQueueOf(group: string, { scenario, models }: Setup): string | undefined {
  const resizer = resizerOf(group, scenario.nodes, models);
  const queues = queuesBefore(scenario, group);
  return resizer && !queues.some((each) => groupsCalledBy(resizer).includes(each)) ? queues[0] : undefined;
}

/**
 * Whether the group can be tested at a fixed size. Machines cannot, because their number follows their nodes. In a
 * group with several versions, more nodes would dilute a defective version. A model that starts nodes on demand, such
 * as a serverless function, cannot work with a fixed size.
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
