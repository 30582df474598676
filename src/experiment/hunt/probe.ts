/**
 * Observes the models of a scenario in a short run before the hunt: which groups exchange messages, read wall clocks or
 * sync disks.
 *
 * The hunt then skips faults that could have no effect, such as a partition between nodes that never communicate.
 */

import { put, sumOf } from '../../kernel/collect.js';
import type { Duration } from '../../kernel/time.js';
import type { Context } from '../../model/context.js';
import type { Message } from '../../model/message.js';
import type { AnyModel } from '../../model/model.js';
import { tcpServer } from '../../model/tcp-server.js';
import { groupsInSteps } from '../../scenario/called-groups.js';
import { stepsOf } from '../../scenario/node-group.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { SentKind } from '../../sim/faults/generate/cluster.js';
import type { World } from '../../sim/world/world.js';
import { hasRealServer } from '../run/determinism/unrepeatable-runs.js';
import type { Models, SimulateOptions } from '../run/simulate.js';
import { ownTimes } from './own-times.js';
import { countsAllNodes } from './probe-liveness.js';
import { sentKindsOf } from './probe-messages.js';
import { reactionTimeOf } from './probe-reaction.js';
import { probeRun } from './probe-run.js';

/** Observed behaviour of one node group. */
export interface ProbedBehaviour {
  readonly group: string;
  readonly readsWallClock: boolean;
  readonly syncsDisk: boolean;
  /** Node groups that it sends messages to, possibly including itself. */
  readonly sendsTo: readonly string[];
  readonly sends: readonly SentKind[];
  /** The longest delay of each kind of timer. These delays reveal timeouts that are not parameters. */
  readonly timers: readonly Duration[];
  /** For replicas without time parameters: how long the system took to react to the loss of one, if it did. */
  readonly reaction?: Duration;
  /** Set if the model states no `goneMax`, and a liveness condition is about all nodes. */
  readonly needsAll?: true;
}

/** Observed behaviour of all groups. Plain data. */
export interface ProbeResults {
  readonly groups: readonly ProbedBehaviour[];
  /** The event rate of a run without clients, as a share of the event rate with clients. */
  readonly idleShare: number;
  /** The number of events in a whole run without generated faults, extrapolated from its beginning. */
  readonly events: number;
  /** The same for the operations of clients, and for the messages that real servers send. */
  readonly operations: number;
  readonly responses: number;
}

/** Maximum number of variants to observe. */
const VARIANTS_MAX = 10;

type Act = 'wall clock' | 'sync' | `to ${string}`;
type Timers = ReadonlyMap<string, Map<string, Duration>>;
// biome-ignore lint/suspicious/noExplicitAny: each model has its own parameters
type AnyContext = Context<any>;

export function probeResultsOf(variants: readonly Scenario[], models: Models): ProbeResults {
  const seen = new Map<string, Set<Act>>(variants[0]?.nodes.map(({ name }) => [name, new Set()]) ?? []);
  const timers = new Map([...seen.keys()].map((name) => [name, new Map<string, Duration>()]));
  const spied = (own: Timers) =>
    new Map([...models].map(([name, model]) => [name, spiedOn(model, seen, own)]));
  const watched = spied(timers);
  // Some groups sync or send only after a fault. Timers are not taken from those runs, in which back-offs stretch them.
  const sent = sentKindsOf(variants, spied(new Map()));
  const rates: Rates[] = [];
  let idle = 0;
  for (const variant of variants.slice(0, VARIANTS_MAX)) {
    // Steps make their calls without the context, so their callees are read from the scenario.
    for (const { name, params } of variant.nodes)
      for (const callee of Object.values(params).flatMap(groupsInSteps)) seen.get(name)?.add(`to ${callee}`);
    let world: World | undefined;
    rates.push(
      ratesOf(variant, watched, (own) => {
        world = own;
      }),
    );
    for (const { group, clock } of world!.nodes)
      if (clock.isWallRead) seen.get(group.name)?.add('wall clock');
    for (const [name, used] of world!.programs?.usage ?? []) {
      const acts = seen.get(name) ?? put(seen, name, new Set());
      if (used.waitsForDisk) acts.add('sync');
      for (const callee of used.sendsTo) acts.add(`to ${callee}`);
      timers.set(name, new Map([...used.timers].map((length) => [String(length), length])));
    }
    idle += ratesOf({ ...variant, clients: [], faults: [], expect: [] }, models).events;
  }
  const busy = sumOf(rates, ({ events }) => events);
  const inWholeRun = (name: keyof Rates) =>
    Math.round((sumOf(rates, (each) => each[name]) * (variants[0]?.duration ?? 0)) / rates.length);
  return {
    groups: [...seen].map(([group, acts]) => ({
      group,
      readsWallClock: acts.has('wall clock'),
      syncsDisk: acts.has('sync'),
      sendsTo: [...seen.keys()].filter((other) => acts.has(`to ${other}`)),
      sends: sent.get(group) ?? [],
      timers: [...timers.get(group)!.values()],
      ...reactionOf(variants[0]!, models, group),
      ...(countsAllNodes(variants[0]!, models, group) && { needsAll: true as const }),
    })),
    events: inWholeRun('events'),
    operations: inWholeRun('operations'),
    responses: inWholeRun('responses'),
    idleShare: busy === 0 ? 1 : Math.min(1, idle / busy),
  };
}

function reactionOf(scenario: Scenario, models: Models, name: string): Pick<ProbedBehaviour, 'reaction'> {
  const group = scenario.nodes.find((each) => each.name === name);
  if (group === undefined || group.count < 2 || stepsOf(group).length > 0) return {};
  if (group.env !== undefined && group.protocol === undefined) return {};
  if (ownTimes({ nodes: [group], clients: [] }, models).length > 0) return {};
  const reaction = reactionTimeOf(scenario, models, group);
  return reaction === undefined ? {} : { reaction };
}

/** Counts per nanosecond. */
type Rates = Pick<ProbeResults, 'events' | 'operations' | 'responses'>;

function ratesOf(scenario: Scenario, models: Models, steer: SimulateOptions['steer'] = () => {}): Rates {
  let responses = 0;
  const onSend: SimulateOptions['onSend'] = ({ group }) => {
    if (tcpServer.of(group.model)?.isReal) responses++;
  };
  const { events, clients, endedAt } = probeRun(scenario, models, {
    steer,
    ...(hasRealServer(scenario, models) && { onSend }),
  });
  const length = Math.max(1, endedAt);
  const operations = sumOf(clients, (each) => each.operations.length);
  return { events: events / length, operations: operations / length, responses: responses / length };
}

/** Wraps a model so that its contexts record which context functions it calls. */
function spiedOn(model: AnyModel, seen: ReadonlyMap<string, Set<Act>>, timers: Timers): AnyModel {
  const spies = new Map<AnyContext, AnyContext>();
  const spyOn = (ctx: AnyContext): AnyContext => {
    const known = spies.get(ctx) ?? spy(ctx, seen, timers);
    spies.set(ctx, known);
    return known;
  };
  type Handler = (state: unknown, message: Message, ctx: AnyContext) => unknown;
  const on = Object.entries(model.on as Record<string, Handler>).map(([kind, run]) => [
    kind,
    (state: unknown, message: Message, ctx: AnyContext) => run.call(model.on, state, message, spyOn(ctx)),
  ]);
  const { before, after } = model;
  return {
    ...model,
    ...(before && { before: (state: unknown, ctx: AnyContext) => before(state, spyOn(ctx)) }),
    ...(after && { after: (state: unknown, ctx: AnyContext) => after(state, spyOn(ctx)) }),
    init: (saved: unknown, ctx: AnyContext, prepared: unknown) => model.init(saved, spyOn(ctx), prepared),
    on: Object.fromEntries(on),
  } as AnyModel;
}

const groupOf = (node: string): string => node.slice(0, node.lastIndexOf('/'));

function spy(ctx: AnyContext, seen: ReadonlyMap<string, Set<Act>>, timers: Timers): AnyContext {
  const acts = seen.get(groupOf(ctx.name(ctx.self)));
  const to = (node: number) => acts?.add(`to ${groupOf(ctx.name(node))}`);
  const toAny = (callee: number | readonly number[]) => {
    for (const node of [callee].flat() as readonly number[]) to(node);
  };
  const { disk } = ctx;
  const timed = ({ kind }: Message, delay: Duration) => {
    const longest = timers.get(groupOf(ctx.name(ctx.self)));
    if (delay > (longest?.get(kind) ?? 0)) longest?.set(kind, delay);
  };
  const own: Partial<AnyContext> = {
    setTimer(message, delay) {
      timed(message, delay);
      ctx.setTimer(message, delay);
    },
    after(delay, message) {
      timed(message, delay);
      ctx.after(delay, message);
    },
    send(node, message) {
      to(node);
      ctx.send(node, message);
    },
    connect(node) {
      to(node);
      ctx.connect(node);
    },
    broadcast(message) {
      to(ctx.self);
      ctx.broadcast(message);
    },
    call(callee, request, policy) {
      toAny(callee);
      return ctx.call(callee, request, policy);
    },
    callAll(calls) {
      for (const call of calls) toAny(call.to);
      return ctx.callAll(calls);
    },
    firstOf(need, calls) {
      for (const call of calls) toAny(call.to);
      return ctx.firstOf(need, calls);
    },
    forward(request, callee, policy) {
      toAny(callee);
      ctx.forward(request, callee, policy);
    },
    relay(request, callee, policy) {
      toAny(callee);
      return ctx.relay(request, callee, policy);
    },
    notify(callee, request) {
      toAny(callee);
      ctx.notify(callee, request);
    },
    disk: {
      ...plain(disk),
      sync(done) {
        acts?.add('sync');
        disk.sync(done);
      },
    },
  };
  return Object.assign(plain(ctx), own);
}

/**
 * Copies the fields and bound methods of an instance into a plain object. Inheriting from the instance would give each
 * wrapper its own V8 hidden class, which would deoptimise the model's code for the rest of the hunt.
 */
function plain<T extends object>(instance: T): T {
  const methods = Object.entries(Object.getOwnPropertyDescriptors(Object.getPrototypeOf(instance)));
  return Object.fromEntries([
    ...Object.entries(instance),
    ...methods.map(([name, { value, get }]) => [name, get ? get.call(instance) : value.bind(instance)]),
  ]);
}
