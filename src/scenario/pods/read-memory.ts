/** Reads the key `runtime.memory` of a node group, and checks the leaks of its versions. */

import { childOf, type Node } from '../../language/document.js';
import { printMemory } from '../../language/pod-quantity.js';
import type { Section } from '../../language/read-settings.js';
import { join, received } from '../../language/section.js';
import { hostsNodes } from '../../model/control-plane.js';
import type { AnyModel } from '../../model/model.js';
import type { Group } from '../../sim/declared-groups.js';
import { entryCounterOf, type Leak, type MEMORY_USE, type MemoryUse } from '../../sim/pods/memory-use.js';
import type { ScenarioContext } from '../context.js';
import type { NODE, VERSION } from '../keys/node.js';
import { reportNoEffect } from '../read/no-effect.js';

const NOT_COUNTED = {
  needs: 'a model',
  hint: 'the requests that a program reads from its connections are not counted',
  causes: [],
};

/** `limit` is the memory limit of the group in bytes, if it has one. */
export function readMemoryUse(
  context: ScenarioContext,
  node: Node,
  read: Section<typeof MEMORY_USE>,
  {
    model,
    hasThreads,
    limit = Infinity,
  }: { readonly model: AnyModel; readonly hasThreads: boolean; readonly limit: number | undefined },
): MemoryUse {
  const { path } = read;
  const { base = 0, perRequest = 0, perWaiting, leak } = read.values;
  const report = (key: 'base' | 'perWaiting', expected: string, hint: string) =>
    context.report(read.node(key)!, join(path, key), { expected, received: received(read.node(key)!), hint });
  if (hostsNodes.of(model) !== undefined)
    reportNoEffect(context, node, path, {
      needs: 'a group of processes',
      hint: 'state the memory of the groups that run on these machines',
      causes: [],
    });
  // A search may lower the limit below the base. The processes are then killed as they start, which is its answer.
  const isLimitVaried = context.varied.some((each) =>
    each.startsWith(path.replace(/runtime\.memory$/, 'resources')),
  );
  if (base > limit && !isLimitVaried)
    report(
      'base',
      `at most the memory limit of ${printMemory(limit)}`,
      'every process would be killed as it starts; raise resources.limits.memory or lower the base',
    );
  else if (base > 0 && base < BASE_MIN)
    report('base', 'at least 1Mi', 'a number without a unit is in bytes; write it as in 128Mi');
  if (model.program !== undefined)
    reportNoEffect(context, read.node('perRequest'), join(path, 'perRequest'), NOT_COUNTED);
  if (entryCounterOf(model) === undefined)
    reportNoEffect(context, read.node('perEntry'), join(path, 'perEntry'), {
      needs: 'a cache or store that counts its entries, such as caching/cache or database',
      hint: `${model.name} counts none; include its data in base`,
      causes: [],
    });
  if (!hasThreads)
    reportNoEffect(context, read.node('perWaiting'), join(path, 'perWaiting'), {
      needs: 'a model with threads, such as service',
      hint: 'perRequest applies to all work of this group; remove this setting',
      causes: [],
    });
  else if (perWaiting !== undefined && perWaiting > perRequest)
    report('perWaiting', 'at most perRequest', 'perRequest is the whole memory of a running request');
  checkLeak(context, read.node('leak'), join(path, 'leak'), leak, model);
  return { ...read.values, base, perRequest } as MemoryUse;
}

const BASE_MIN = 1024 * 1024;

function checkLeak(
  context: ScenarioContext,
  node: Node | undefined,
  path: string,
  leak: Leak | undefined,
  model: AnyModel,
): void {
  if (model.program !== undefined && leak?.per === 'request')
    reportNoEffect(context, node, path, NOT_COUNTED);
}

export function checkLeakOfVersion(
  context: ScenarioContext,
  version: Section<typeof VERSION>,
  path: string,
  { name, model, memory }: Group,
): void {
  const node = version.node('leak');
  const at = join(path, 'leak');
  checkLeak(context, node, at, version.values.leak, model!);
  if (memory === undefined)
    reportNoEffect(context, node, at, {
      needs: 'a group whose memory is stated',
      hint: `add runtime: { memory: { base: 128Mi } } and resources: { limits: { memory: 512Mi } } to ${name}`,
      causes: [`nodes.${name}.runtime`],
    });
}

/** What other groups must know about the memory of a group before it has been read. */
export function sketchMemory(section: Section<typeof NODE>): Group['memory'] {
  const states = (key: string) => childOf(childOf(section.node('resources'), key), 'memory') !== undefined;
  return childOf(section.node('runtime'), 'memory') && { hasRequest: states('requests') || states('limits') };
}
