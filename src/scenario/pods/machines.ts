/** Checks the resources of a node group against the machines on which it runs. */

import { printCpu, printMemory } from '../../language/pod-quantity.js';
import type { Section } from '../../language/read-settings.js';
import { join, received } from '../../language/section.js';
import { hostsNodes } from '../../model/control-plane.js';
import type { AnyModel } from '../../model/model.js';
import type { Group } from '../../sim/declared-groups.js';
import { type PodSpec, requestsOf } from '../../sim/pods/resources.js';
import type { ScenarioContext } from '../context.js';
import type { NODE } from '../keys/node.js';
import { nodeIn } from '../settings.js';

interface Tenant extends PodSpec {
  readonly model: AnyModel;
  readonly machines: Group | undefined;
}

const PARAMS = { cpu: 'allocatableCpu', memory: 'allocatableMemory' };

/** Reports a node that fits on no machine, and `resources` on the machines themselves. */
export function checkFit(
  context: ScenarioContext,
  section: Section<typeof NODE>,
  ofGroup: string,
  tenant: Tenant,
): void {
  const node = section.node('resources');
  const path = join(ofGroup, 'resources');
  const { model, machines, resources } = tenant;
  if (node === undefined) return;
  if (hostsNodes.of(model) !== undefined)
    context.report(node, path, {
      expected: 'no resources, because machines request none',
      received: received(node),
      hint: 'state what a machine offers, as in params: { allocatableCpu: 4, allocatableMemory: 16Gi }',
    });
  const params = machines?.params?.();
  const allocatable = params && hostsNodes.of(machines!.model)?.(params);
  if (allocatable === undefined) return;
  for (const [key, print] of [['cpu', printCpu] as const, ['memory', printMemory] as const]) {
    if ((requestsOf(tenant)[key] ?? 0) <= allocatable[key]) continue;
    const isStated = resources!.requests[key] !== undefined;
    const stated = `${isStated ? 'requests' : 'limits'}.${key}`;
    const at = nodeIn(node, stated)!;
    context.report(at, `${path}.${stated}`, {
      expected: `a request of at most ${print(allocatable[key])}, which is what a machine of ${machines!.name} has`,
      received: received(at),
      hint: `the node fits on no machine, and would stay pending; ${isStated ? 'lower the request' : 'state a lower request, which otherwise equals the limit'}, or raise nodes.${machines!.name}.params.${PARAMS[key]}`,
    });
  }
}
