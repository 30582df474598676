/**
 * Converts parameter settings into the values that a model receives. Random delays become functions that draw from
 * the node's own random streams.
 *
 * The parser has checked the settings, so any mismatch here is a bug in Foretell.
 */

import { PROJECTION_HORIZON } from '../../../analysis/record/stocks.js';
import { copyOf } from '../../../kernel/collect.js';
import { invariant } from '../../../kernel/invariant.js';
import type { Stream } from '../../../kernel/random.js';
import type { Duration } from '../../../kernel/time.js';
import { type Distribution, isZero, lawOf } from '../../../language/distributions/index.js';
import type { DeclareEpisode } from '../../../model/episode.js';
import type { NodeId } from '../../../model/message.js';
import type { Draw, DrawByOperation, ParamSpec, Route } from '../../../model/params.js';
import type { NodeGroup, ParamSetting } from '../../../scenario/scenario.js';
import { pushingTo } from '../../../sim/sessions/sessions.js';
import { branchesOf } from '../../../sim/steps/branches.js';
import { failuresOf } from '../../../sim/steps/failures.js';
import { compileSteps } from '../../../sim/steps/index.js';
import { LongestTime } from '../../../sim/steps/longest.js';
import { spawn, stateOfTask } from '../../../sim/world/background.js';
import { compileDraw, type DrawFactory } from '../../../sim/world/draw.js';
import { exitIn } from '../../../sim/world/exit.js';
import type { World } from '../../../sim/world/world.js';

/** Creates a parameter for one node; `purpose` names its random streams. */
type Bind = (purpose: string, id: NodeId) => unknown;

/**
 * The parameters for each node of the group. `numbers` contains the nodes of each group.
 *
 * @param timers the times that the longest time of a step must not outlast untested
 */
export function compileParams(
  world: World,
  group: NodeGroup,
  specs: Readonly<Record<string, ParamSpec>>,
  numbers: ReadonlyMap<string, readonly NodeId[]>,
  timers: readonly Duration[] = [],
): (id: NodeId, name: string) => unknown {
  const shared: Record<string, unknown> = copyOf(group.params);
  const drawn: { readonly name: string; readonly bind: Bind }[] = [];
  for (const name in group.params) {
    const setting = group.params[name]!;
    const kind = specs[name]?.kind;
    if (kind === 'delay') drawn.push({ name, bind: bindDelay(world, setting) });
    else if (kind === 'delays') drawn.push({ name, bind: bindDelays(world, setting) });
    else if (kind === 'steps')
      drawn.push({ name, bind: bindOperations(world, group.name, setting, numbers, timers) });
    else if (typeof setting === 'object') shared[name] = sharedValue(kind, setting, numbers);
  }
  if (drawn.length === 0) return () => shared;
  return (id, node) => {
    const params = copyOf(shared);
    for (const { name, bind } of drawn) params[name] = bind(`params/${node}/${name}`, id);
    return params;
  };
}

function sharedValue(
  kind: ParamSpec['kind'] | undefined,
  setting: ParamSetting & object,
  numbers: ReadonlyMap<string, readonly NodeId[]>,
): unknown {
  const members = (group: string): readonly NodeId[] => numbers.get(group) ?? [];
  if (kind === 'nodes') {
    invariant('nodes' in setting, 'nodes are set by names of groups');
    return setting.nodes.flatMap(members);
  }
  if (kind === 'routes') {
    invariant('routes' in setting, 'routes are set by shares of groups');
    return setting.routes.map((route): Route => ({ ...route, members: members(route.group) }));
  }
  if ('durations' in setting) return setting.durations;
  if ('list' in setting) return setting.list;
  if ('counts' in setting) return setting.counts;
  if ('written' in setting) return setting.value;
  invariant(kind === 'names' && 'names' in setting, 'the setting has the kind that the parameter declares');
  return setting.names;
}

const NO_DELAY: Draw = Object.assign(() => 0, { isZero: true, constant: 0 });

function bindDelay(world: World, setting: ParamSetting): Bind {
  if (setting === Infinity) return () => () => Infinity;
  invariant(typeof setting === 'object' && 'distribution' in setting, 'a delay is set by a distribution');
  if (isZero(setting.distribution)) return () => NO_DELAY;
  const draw = compileDraw(setting.distribution);
  if (draw.constant) {
    const constant = draw.of(0);
    const always: Draw = Object.assign(() => constant, { isZero: false, constant });
    return () => always;
  }
  return (purpose): Draw => draw.bind(() => world.stream(purpose));
}

function bindDelays(world: World, setting: ParamSetting): Bind {
  invariant(typeof setting === 'object' && 'delays' in setting, 'delays are set by operation');
  const compiled = new Map<string, DrawFactory>(
    setting.delays.map((each): [string, DrawFactory] => [each.operation, compileDraw(each.distribution)]),
  );
  if (isZero(setting.other) && setting.delays.every((each) => isZero(each.distribution))) {
    const none: DrawByOperation = Object.assign(() => 0, { operations: [...compiled.keys()], isZero: true });
    return () => none;
  }
  const other = compileDraw(setting.other);
  return (purpose) =>
    byOperation([...compiled.keys()], (f) =>
      (compiled.get(f) ?? compiled.get(world.kinds.kindOf(f)) ?? other).bind(() =>
        world.stream(`${purpose}/${f}`),
      ),
    );
}

function bindOperations(
  world: World,
  own: string,
  setting: ParamSetting,
  numbers: ReadonlyMap<string, readonly NodeId[]>,
  timers: readonly Duration[],
): Bind {
  invariant(typeof setting === 'object' && 'steps' in setting, 'steps are set by operation');
  const compiled = new Map<Distribution, DrawFactory>();
  const exit = exitIn(world);
  return (node, id) =>
    compileSteps(setting.steps, {
      draw(distribution, purpose) {
        const draw = compiled.get(distribution) ?? compileDraw(distribution);
        compiled.set(distribution, draw);
        const bound = draw.bind(() => world.stream(`${node}/${purpose}`));
        if (timers.length === 0 || draw.constant) return bound;
        const create = (declare: DeclareEpisode) =>
          new LongestTime(
            { step: purpose, law: lawOf(distribution), timers, life: PROJECTION_HORIZON },
            world.kernel,
            declare,
          );
        return world.episodes.sharedBy(own, `longest ${purpose}`, create).watching(bound);
      },
      uniform(purpose) {
        let stream: Stream | undefined;
        return () => {
          stream ??= world.stream(`${node}/${purpose}`);
          return stream();
        };
      },
      choice: (step, shares) => branchesOf(world.episodes, own, step, shares),
      failures: (step, share) =>
        failuresOf(world.episodes, own, step, share, (request) => world.callers.calls.retriedAs(request)),
      members: (group) => numbers.get(group)!,
      paramsOf: (group) => world.nodes[numbers.get(group)![0]!]!.ctx.params,
      spawn: (process) => spawn(world, world.nodes[id]!, process),
      pushTo: (name) => pushingTo(world, id, name),
      exit,
      stateOf: (task) => stateOfTask(world, world.nodes[id]!, task),
    });
}

/** Creates the sampling function of each operation on first use, and caches the most recently used function. */
function byOperation(operations: readonly string[], make: (operation: string) => Draw): DrawByOperation {
  const draws = new Map<string, Draw>();
  let last: string | undefined;
  let draw: Draw = () => 0;
  const one = (operation: string) => {
    if (operation !== last) {
      const known = draws.get(operation);
      draw = known ?? make(operation);
      if (known === undefined) draws.set(operation, draw);
      last = operation;
    }
    return draw();
  };
  return Object.assign(one, { operations });
}
