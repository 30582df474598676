/**
 * Gives each step of a path a time, and writes the path as an ordinary scenario: a schedule, and faults for the messages, syncs
 * and crashes.
 *
 * No fault can move a timer, so it takes the time that the seed gives it. The path may then be impossible.
 */

import { roundedUp } from '../../../kernel/samples.js';
import { type Duration, type Instant, MICROSECOND, MILLISECOND } from '../../../kernel/time.js';
import type { Message, NodeId, Request } from '../../../model/message.js';
import type { Scenario } from '../../../scenario/scenario.js';
import { POLICY_DEFAULTS } from '../../../sim/calls/defaults.js';
import { groupOf, union } from '../../../sim/faults/generate/nodes.js';
import type { Fault } from '../../../sim/faults/index.js';
import type { ScheduledOperation } from '../../../sim/workload/client-group.js';
import { scheduled } from '../../../sim/workload/schedule.js';
import type { World } from '../../../sim/world/world.js';
import { simulate } from '../../run/simulate.js';
import { faultBetween, nodeNamed, numberOf, withMessageFaults } from '../explicit/faults.js';
import { channelOf } from '../explicit/match.js';
import { withPlainNetwork } from '../explicit/record.js';
import { LOST, type Sent } from '../explicit/steered-case.js';
import { createMachine } from './context.js';
import { groupIndexOf } from './histories.js';
import type { Awaited, Machine } from './machine.js';
import type { Step, Tables } from './space.js';
import { habitatsIn, type System, worldOf } from './system.js';
import { type Event, inputOf, type Transition, type Transitions } from './transitions.js';

export interface Pace {
  readonly latency: Duration;
  /** The time between two steps that must not coincide. */
  readonly gap: Duration;
  /** Whether all steps keep their order. Otherwise only those of each node do, which needs fewer faults. */
  readonly isTotal: boolean;
  /** Whether messages overtake a timer without a delay. They must then arrive at the very instant at which it is set. */
  readonly hasTies: boolean;
}

/** The second is so quick that a whole path fits before most timers fire. */
export const PACES: readonly Pace[] = [
  { latency: MILLISECOND, gap: 10 * MICROSECOND, isTotal: false, hasTies: false },
  { latency: MICROSECOND, gap: MICROSECOND / 10, isTotal: true, hasTies: false },
  { latency: MICROSECOND, gap: MICROSECOND / 10, isTotal: false, hasTies: true },
];

export function scenarioOf(
  tables: Tables,
  path: readonly Step[],
  pace: Pace,
  seed: string,
): Scenario | undefined {
  const { system, transitions } = tables;
  const steps = [...transitions.starts.map((transition) => ({ transition, isCopy: false })), ...path];
  const earliest = new Map<Step, Instant>();
  for (let tries = 0; tries < steps.length; tries++) {
    const timetable = new Timetable(system, transitions, pace, seed);
    if (steps.every((step) => timetable.add(step, earliest.get(step)))) return timetable.scenario();
    if (timetable.tooEarly === undefined) break;
    earliest.set(timetable.tooEarly.step, timetable.tooEarly.notBefore);
  }
  return undefined;
}

/** The largest factor of the fault `slow`. */
const SLOW_MAX = 1_000_000;

type Posted = { -readonly [K in keyof Sent]: Sent[K] } & { readonly receiver: NodeId };

class Timetable {
  /** A step that has set a timer without a delay before the message that must overtake it can arrive. */
  tooEarly: { readonly step: Step; readonly notBefore: Instant } | undefined;
  /** For each node, its last step. */
  private readonly lastSteps: Step[] = [];
  private readonly world: World;
  private readonly machines: readonly Machine[];
  /** For each node, the times of its steps. */
  private readonly times: Instant[][];
  private last: Instant = 0;
  private repliedAt: Instant = 0;
  private readonly messages: Posted[] = [];
  private readonly onTheirWay = new Map<Event, Posted[]>();
  /** When each awaited event arose, and its message if it goes to the node itself. */
  private readonly arisen = new Map<Awaited, { readonly at: Instant; readonly posted: Posted | undefined }>();
  /** For each node, the end of its last sync. */
  private readonly syncedAt: Instant[];
  private readonly faults: Fault[] = [];
  /** The replies that must not arrive. */
  private readonly unheard: { readonly node: NodeId; readonly at: Instant }[] = [];
  /** For each node, when it is down. */
  private readonly downAt: Instant[][];
  private readonly schedules: ScheduledOperation[][];

  constructor(
    private readonly system: System,
    private readonly transitions: Transitions,
    private readonly pace: Pace,
    private readonly seed: string,
  ) {
    this.world = worldOf(system.scenario, system.models, seed);
    this.machines = habitatsIn(this.world, transitions.habitats[0]!.clocks, false).map(createMachine);
    this.times = this.machines.map(() => []);
    this.downAt = this.machines.map(() => []);
    this.syncedAt = this.machines.map(() => 0);
    this.schedules = system.clients.map(() => []);
  }

  /**
   * Returns false if the step cannot come next.
   *
   * @param earliest the time before which its message must not arrive
   */
  add(step: Step, earliest: Instant = 0): boolean {
    const { transition, isCopy, isUnheard } = step;
    const { from, event, hasThrown } = transition;
    const machine = this.machines[event.node]!;
    const posted = isCopy ? this.onTheirWay.get(event)?.[0] : this.onTheirWay.get(event)?.shift();
    const input = inputOf(from, event, posted?.message);
    const awaited = input.kind === 'awaited' ? machine.awaited[input.index] : undefined;
    if (
      event.source === 'network'
        ? !posted
        : input.kind === 'awaited' && awaited?.message.kind !== event.message!.kind
    )
      return false;
    const at = awaited
      ? this.whenAwaited(awaited, event.node)
      : posted
        ? this.arrival(posted, event.node, earliest)
        : this.whenCaused(transition, earliest);
    if (at === undefined) return false;
    if (this.isTied(event.node) && at > this.previous(event.node)) {
      // With the gap, the message is held, and so follows what is sent at the instant of its release.
      this.tooEarly = { step: this.lastSteps[event.node]!, notBefore: at + this.pace.gap };
      return false;
    }
    this.lastSteps[event.node] = step;
    this.times[event.node]!.push(at);
    this.last = Math.max(this.last, at);
    if (hasThrown) return true;
    if (isCopy && event.source === 'client') this.postCopy(event, at - this.pace.latency);
    const { ctx } = machine.habitat.node;
    const { sent, replies } = machine.step(input, () => ctx.random());
    if (isUnheard) this.unheard.push(...replies.map(() => ({ node: event.node, at })));
    else if (replies.length > 0) this.repliedAt = Math.max(this.repliedAt, at + this.pace.latency);
    for (const [i, { to, message }] of sent.entries()) {
      const own = this.post(event.node, to, message, at);
      if (transition.sent[i]?.node === to) this.onTheirWay.getOrInsert(transition.sent[i], []).push(own);
    }
    for (const each of machine.awaited)
      if (!this.arisen.has(each))
        this.arisen.set(each, {
          at,
          posted: each.source === 'message' ? this.post(event.node, event.node, each.message, at) : undefined,
        });
    return true;
  }

  /** Posts a client's request that has arrived, so that its copy can follow. */
  private postCopy(first: Event, at: Instant): void {
    const request = first.message as Request;
    const group = groupIndexOf(request);
    const client = `${this.system.clients[group]!.name}/${this.sessionsOf(group).indexOf(request.session) + 1}`;
    // A client may send before a fault that begins at the same instant.
    const posted = this.post(client, first.node, request, at - 1);
    posted.until = undefined;
    this.onTheirWay.set(this.transitions.duplicated(first).copy, [posted]);
  }

  /** The sessions of a group of clients, in the order of the numbers that their clients get. */
  private sessionsOf(group: number): number[] {
    return [...new Set(this.schedules[group]!.map(({ client }) => client))];
  }

  /** @param from a node, or the name of a client */
  private post(from: NodeId | string, to: NodeId, message: Message, at: Instant): Posted {
    const sender = typeof from === 'string' ? from : this.world.nodes[from]!.name;
    const receiver = this.world.nodes[to]!.name;
    const channel = channelOf(sender, receiver, message);
    this.messages.push({
      from: sender,
      to: receiver,
      receiver: to,
      message,
      channel,
      at,
      until: LOST,
      copyUntil: undefined,
    });
    return this.messages.at(-1)!;
  }

  /** The time of the step that the next one of a node must follow. */
  private previous(node: NodeId): Instant {
    return this.pace.isTotal ? this.last : this.times[node]!.at(-1)!;
  }

  /** Whether the next step of a node must be at the same instant as its last one. */
  private isTied(node: NodeId): boolean {
    const { awaited } = this.machines[node]!;
    return this.pace.hasTies && awaited.some(({ source, delay }) => source === 'timer' && delay === 0);
  }

  private gapAt(node: NodeId): Duration {
    return this.isTied(node) ? 0 : this.pace.gap;
  }

  private arrival(posted: Posted, node: NodeId, earliest: Instant): Instant {
    const { latency } = this.pace;
    const natural = posted.at + latency;
    const at = Math.max(
      earliest,
      natural > this.previous(node) ? natural : this.previous(node) + this.gapAt(node),
    );
    if (posted.until !== LOST) posted.copyUntil = at - latency;
    else posted.until = at === natural ? undefined : at - latency;
    return at;
  }

  private whenAwaited(awaited: Awaited, node: NodeId): Instant | undefined {
    const { at: since, posted } = this.arisen.get(awaited)!;
    const previous = this.previous(node);
    if (awaited.source === 'sync') return this.syncEnd(since, node);
    if (awaited.source === 'job') return this.jobEnd(awaited, node, previous);
    if (posted === undefined) return since + awaited.delay! >= previous ? since + awaited.delay! : undefined;
    const at = previous === since ? since : Math.max(previous, since + this.pace.latency) + this.pace.gap;
    posted.until = at === since ? undefined : at - this.pace.latency;
    return at;
  }

  private jobEnd(job: Awaited, node: NodeId, notBefore: Instant): Instant | undefined {
    const { at } = this.arisen.get(job)!;
    const by = Math.floor((notBefore - at) / job.delay!) + 1;
    if (!(by <= SLOW_MAX)) return notBefore === at ? at : undefined;
    const nodes = nodeNamed(this.world.nodes[node]!.name);
    if (by > 1) this.faults.push(faultBetween(at, at + by * job.delay!, { kind: 'slow', nodes, by }));
    return at + by * job.delay!;
  }

  private syncEnd(since: Instant, node: NodeId, notBefore: Instant = this.previous(node)): Instant {
    const { name, disk } = this.world.nodes[node]!;
    const begins = Math.max(since, this.syncedAt[node]!);
    const usual =
      disk.settings.sync.kind === 'constant' && !this.pace.isTotal ? disk.settings.sync.value : undefined;
    const isUsual = usual !== undefined && begins + usual > notBefore;
    const value = isUsual ? usual : Math.max(begins, notBefore) + this.pace.gap - begins;
    const slow = {
      kind: 'disk',
      nodes: nodeNamed(name),
      sync: { kind: 'constant', value },
      full: false,
      corrupt: 0,
    } as const;
    if (!isUsual) this.faults.push(faultBetween(since, since + 1, slow));
    this.syncedAt[node] = begins + value;
    return begins + value;
  }

  /** The time of a start, a crash or a client's request. */
  private whenCaused({ from, event }: Transition, earliest: Instant): Instant {
    if (from === undefined) return 0;
    const { latency, gap } = this.pace;
    const { node, message } = event;
    const { name } = this.world.nodes[node]!;
    if (event.source === 'client') {
      const { f, key = null, value = null } = message as Request;
      const at = Math.max(
        Math.max(this.previous(node) + this.gapAt(node), earliest) - latency,
        this.repliedAt + gap,
      );
      const operation = { at, client: (message as Request).session, f, key, value, to: [numberOf(name)] };
      this.schedules[groupIndexOf(message as Request)]!.push(operation);
      return at + latency;
    }
    const at = this.previous(node) + gap;
    const { downMax } = this.system.limits[node]!;
    const { kept } = from.own.get(event) as { readonly kept: number };
    // On a network without loss, the messages that the path never delivers arrive while the node is down.
    const sentAt = this.system.isLossy
      ? []
      : this.messages.flatMap((each) => (each.receiver === node ? each.at : []));
    const restart = Math.max(at, ...sentAt.map((each) => each + latency)) + 2 * gap;
    this.downAt[node]!.push(restart - gap);
    this.postpone(node, restart);
    this.syncedAt[node] = 0;
    const disk = kept === 0 ? 'lose' : 'tear';
    this.faults.push(
      faultBetween(at, restart, {
        kind: 'crash',
        nodes: nodeNamed(name),
        disk,
        ...(downMax < Infinity && { downMax }),
      }),
    );
    return restart;
  }

  /** Keeps the syncs and the jobs of a node from ending before this time. */
  private postpone(node: NodeId, until: Instant): void {
    for (const each of this.machines[node]!.awaited)
      if (each.source === 'sync') this.syncEnd(this.arisen.get(each)!.at, node, until);
      else if (each.source === 'job') this.jobEnd(each, node, until);
  }

  scenario(): Scenario {
    const { scenario, isLossy } = this.system;
    const { latency } = this.pace;
    const duration = roundedUp(this.last + 2 * latency, 1);
    for (const node of this.machines.keys()) this.postpone(node, this.previous(node));
    const clients = scenario.clients.map((group, i) => {
      const sessions = this.sessionsOf(i);
      const schedule = this.schedules[i]!.map((each) => ({
        ...each,
        client: sessions.indexOf(each.client) + 1,
      }));
      const count = Math.max(1, sessions.length);
      const plain = { ...group, ...POLICY_DEFAULTS, timeout: 2 * duration, count, from: 0, until: duration };
      return schedule.length === 0
        ? { ...plain, maxOperations: 0 }
        : scheduled({ ...plain, maxOperations: Infinity }, schedule);
    });
    const base = {
      ...withPlainNetwork(scenario, latency),
      seed: this.seed,
      duration,
      clients,
      faults: [...this.faults, ...this.unheard.map(({ node, at }) => this.withheld(node, at, 4 * duration))],
    };
    const withFates = (messages: readonly Posted[]) => {
      const fates = messages.map((each) =>
        each.until === LOST ? { ...each, until: this.fateOf(each, duration) } : each,
      );
      return withMessageFaults({
        scenario: base,
        messages: fates,
        isOrdered: false,
        isLossy,
        pins: undefined,
      });
    };
    this.addUnplanned(withFates(this.messages));
    return withFates(this.messages.toSorted((a, b) => a.at - b.at));
  }

  /** What becomes of a message that the path does not deliver. It is harmless after the last step of its receiver. */
  private fateOf({ from, to, at, receiver }: Posted, end: Instant): Sent['until'] {
    const { latency } = this.pace;
    if (at + (from === to ? 0 : latency) > this.previous(receiver)) return undefined;
    if (from === to) return end;
    if (this.system.isLossy) return LOST;
    const down = this.downAt[receiver]!.find((each) => each > at + latency);
    return down === undefined ? end : down - latency;
  }

  private withheld(node: NodeId, at: Instant, until: Instant): Fault {
    const nodes = union(this.system.clients.map(groupOf));
    return faultBetween(at, until, {
      kind: 'hold-next',
      nodes,
      from: nodeNamed(this.world.nodes[node]!.name),
      message: 'reply',
    });
  }

  /** Finds the messages that timers and jobs outside the path send. */
  private addUnplanned(planned: Scenario): void {
    const steer = ({ network, kernel }: World) => {
      const blocks = (from: NodeId, to: NodeId, message?: Message) => {
        const isStray = message && this.times[to] && this.times[from]?.includes(kernel.now) === false;
        if (!isStray || kernel.now + this.pace.latency > this.previous(to)) return false;
        const isReleased = this.messages.some(
          ({ until, copyUntil }) => until === kernel.now || copyUntil === kernel.now,
        );
        if (!isReleased) this.post(from, to, message, kernel.now);
        return !isReleased;
      };
      network.rules.push({ action: 'drop', blocks, affected: 0, held: [] });
    };
    simulate(planned, this.system.models, { seed: this.seed, engine: 'general', hasOneWindow: true, steer });
  }
}
