/** Records the channels and runs the observers that the expectations and charts of one run need. */

import { type Emitted, EVIDENCE, keyOf, type Observed, type Recording } from '../../analysis/observed.js';
import type { FaultRecord } from '../../analysis/run-record.js';
import { isOwnKey } from '../../language/keys/own.js';
import type { Channel } from '../../model/extensions.js';
import type { Message, NodeId, Request } from '../../model/message.js';
import type { FamilyObserver, Observation, ObservedNode, ObservedRun } from './observed-run.js';

/** Maximum number of events on one channel. A run with more is stopped. */
const EVENTS_MAX = 10_000_000;

type Purpose = 'expectations' | 'needsAll';

export interface Wanted {
  readonly channels: readonly Recording[];
  /** The channels whose events are recorded only for keys that belong to clients with `keys: own`. */
  readonly ownKeysOnly?: readonly string[];
  readonly observers: readonly (Pick<ObservedRun, Purpose> & { readonly observer: FamilyObserver })[];
}

export class FamilyObservers {
  private readonly channels: ReadonlyMap<string, Emitted<unknown>[]>;
  private readonly running: readonly Observation<unknown>[];

  constructor(
    private readonly wanted: Wanted,
    private readonly run: Omit<ObservedRun, Purpose>,
    private readonly guard: (count: number, what: string, max: number) => void,
  ) {
    this.channels = new Map(wanted.channels.map(({ name }) => [name, []]));
    this.running = wanted.observers.map(({ observer, ...purpose }) => observer.start({ ...run, ...purpose }));
  }

  /** The observation of this observer, if no other observer follows messages. */
  alone(observer: FamilyObserver): Observation<unknown> | undefined {
    const own = this.running[this.wanted.observers.findIndex((each) => each.observer === observer)];
    return this.running.every((each) => each === own || each.sent === undefined) ? own : undefined;
  }

  sent(from: NodeId, to: NodeId, message: Message): void {
    for (let i = 0; i < this.running.length; i++) this.running[i]!.sent?.(from, to, message);
  }

  received(node: ObservedNode, request: Request): void {
    for (let i = 0; i < this.running.length; i++) this.running[i]!.received?.(node, request);
  }

  beganOwn(node: ObservedNode, request: Request): void {
    for (const each of this.running) each.beganOwn?.(node, request);
  }

  endedOwn(node: ObservedNode, request: Request): void {
    for (const each of this.running) each.endedOwn?.(node, request);
  }

  changed(node: ObservedNode): void {
    for (const each of this.running) each.changed?.(node);
  }

  emitted(node: ObservedNode, channel: Channel<unknown>, event: unknown): void {
    for (const each of this.running) each.emitted?.(node, channel, event);
    const isLimited = channel.keyOf !== undefined && this.wanted.ownKeysOnly?.includes(channel.name);
    if (isLimited && !isOwnKey(channel.keyOf!(event))) return;
    const events = this.channels.get(channel.name);
    events?.push({ at: this.run.now(), node: node.name, group: node.group.name, event });
    if (events && events.length > EVENTS_MAX)
      this.guard(events.length, `events on ${channel.name}`, EVENTS_MAX);
  }

  finish(faults: readonly FaultRecord[], { warmUp, duration }: ObservedRun['timing']): Observed['observed'] {
    Object.assign(this.run.timing, { warmUp, duration });
    const { channels, observers } = this.wanted;
    const evidence = this.running.flatMap((each) => each.evidence?.() ?? []);
    return new Map<string, unknown>([
      ...(evidence.length > 0 ? [[EVIDENCE, evidence] as const] : []),
      ...channels.map((channel) => [keyOf(channel), this.channels.get(channel.name)] as const),
      ...observers.map(({ observer }, i) => [keyOf(observer), this.running[i]!.finish(faults)] as const),
    ]);
  }
}
