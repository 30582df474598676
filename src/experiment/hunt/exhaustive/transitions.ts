/**
 * The transitions of single nodes. A handler runs once for each pair of a node's state and an event, and is a table from then on.
 *
 * No state is ever copied. A node returns to an earlier state by repeating the events that first led there.
 */

import { deepCopy } from '../../../kernel/deep-copy.js';
import { drawFrom, mix } from '../../../kernel/hash.js';
import type { Message, NodeId, Reply, Request } from '../../../model/message.js';
import { createMachine, RECORDER } from './context.js';
import { Fingerprints, type Hashed, keyOf } from './fingerprint.js';
import { type Awaited, CLOCK_READ, type Habitat, type Input, type Machine, type Output } from './machine.js';
import { BYTES } from './memory.js';
import { Unsearchable } from './unsearchable.js';

/** Something that can happen to a node. Equal events are one object. */
export interface Event extends Hashed {
  readonly node: NodeId;
  /** A `timer` has a delay. Without one, it counts as a `message` to the node itself. */
  readonly source: 'start' | 'network' | 'client' | 'crash' | Awaited['source'];
  readonly message: Message | undefined;
  /** The sender of a message over the network. For the copy of a client's request, it is {@link linkOf} that request. */
  readonly from: NodeId;
}

/** The state of one node. Equal states are one object. */
export interface Local extends Hashed {
  readonly node: NodeId;
  /** The hash of the model's own state, which is all that a monitor sees. */
  readonly visible: Hashed;
  readonly isRecovering: boolean;
  /** The events that need no other node, with what they are to the machine. */
  readonly own: ReadonlyMap<Event, Input>;
  /** The message to itself, job or sync that ends first if all of them are quick. */
  readonly next: Event | undefined;
  readonly transitions: Map<Event, Transition>;
  readonly origin: Transition;
}

export interface Transition {
  readonly from: Local | undefined;
  readonly event: Event;
  readonly to: Local;
  readonly sent: readonly Event[];
  readonly replies: readonly Reply[];
  /** Set if the handler has thrown an exception. */
  readonly hasThrown: boolean;
  /** The last search that has used it. */
  usedBy: unknown;
}

interface Duplicated {
  readonly first: Event;
  readonly copy: Event;
}

/** The work of a handler's call and of hashing a word, as multiples of that of a step of the search. */
const WORK = { call: 2, word: 1 / 40 };
/** One in this many returns to a state is checked, and so are the first of them. */
const CHECKED = 32;
/** The sources of the events that a node soon gets from itself, the quickest first. */
export const QUICK: readonly Event['source'][] = ['message', 'job', 'sync'];
const NOTHING: readonly never[] = [];

export class Transitions {
  hasDrawn = false;
  readonly prints = new Fingerprints();
  /** For each node, its first start. */
  readonly starts: readonly Transition[];
  private calls = 0;
  private size = 0;
  /** The words of the messages and replies in the tables. */
  private keptWords = 0;
  private returns = 0;
  private readonly events = new Map<number, Event>();
  private readonly duplicates = new Map<Event, Duplicated>();
  private readonly locals = new Map<number, Local>();
  /** For each node, the machine of its last transition. */
  private readonly live: ({ readonly machine: Machine; readonly at: Local } | undefined)[] = [];

  constructor(readonly habitats: readonly Habitat[]) {
    this.prints.share(RECORDER);
    this.starts = habitats.map(({ node }) => this.compute(undefined, this.event(node.id, 'start')));
  }

  get work(): number {
    return WORK.call * this.calls + WORK.word * this.prints.words;
  }

  get bytes(): number {
    return (
      BYTES.transition * this.size +
      BYTES.local * this.locals.size +
      BYTES.event * this.events.size +
      BYTES.word * this.keptWords +
      this.prints.bytes
    );
  }

  of(local: Local, event: Event): Transition {
    return local.transitions.get(event) ?? this.compute(local, event);
  }

  event(node: NodeId, source: Event['source'], message?: Message, from = node): Event {
    const { low, high } = this.prints.of(node, source, message, from);
    return this.events.getOrInsertComputed(keyOf({ low, high }), () => {
      this.keptWords += this.prints.lastWords;
      return { low, high, node, source, message: deepCopy(message), from };
    });
  }

  /** A client's request as it arrives if the network duplicates it, and its copy, which is then on its way. */
  duplicated(request: Event): Duplicated {
    return this.duplicates.getOrInsertComputed(request, () => {
      const message = { ...request.message!, duplicated: true };
      return {
        first: this.event(request.node, 'client', message),
        copy: this.event(request.node, 'network', message, linkOf(request)),
      };
    });
  }

  machineOf(node: NodeId): Machine {
    const machine = createMachine(this.habitats[node]!);
    this.prints.share(machine.ctx, -1);
    return machine;
  }

  /** Gives the event to a machine that is in the state `from`. Its random numbers depend on nothing else. */
  apply(machine: Machine, { from, event }: Pick<Transition, 'from' | 'event'>, message?: Message): Output {
    let draws = 0;
    const random = () => {
      this.hasDrawn = true;
      return drawFrom(mix(from === undefined ? 0 : keyOf(from), keyOf(event)), draws++);
    };
    this.calls++;
    return machine.step(inputOf(from, event, message), random);
  }

  private compute(from: Local | undefined, event: Event): Transition {
    const { node } = event;
    const live = this.live[node];
    const machine = live !== undefined && live.at === from ? live.machine : this.returnTo(node, from);
    const transition = {
      from,
      event,
      to: from!,
      sent: NOTHING,
      replies: NOTHING,
      hasThrown: false,
      usedBy: undefined,
    };
    this.live[node] = undefined;
    try {
      const { sent, replies } = this.apply(machine, transition);
      const events = sent.map(({ to, message }) => this.event(to, 'network', message, node));
      if (replies.length > 0) {
        this.prints.of(replies);
        this.keptWords += this.prints.lastWords;
      }
      Object.assign(
        transition,
        { to: this.localOf(machine, transition) },
        sent.length > 0 && { sent: events },
        replies.length > 0 && { replies },
      );
      this.live[node] = { machine, at: transition.to };
    } catch (error) {
      if (error === CLOCK_READ || error instanceof Unsearchable || from === undefined) throw error;
      transition.hasThrown = true;
    }
    from?.transitions.set(event, transition);
    this.size++;
    return transition;
  }

  private returnTo(node: NodeId, local: Local | undefined): Machine {
    const machine = this.machineOf(node);
    const path: Transition[] = [];
    for (let at = local; at !== undefined; at = at.origin.from) path.push(at.origin);
    for (const transition of path.reverse()) this.apply(machine, transition);
    const isChecked = local !== undefined && (++this.returns < CHECKED || this.returns % CHECKED === 0);
    if (isChecked && keyOf(this.hash(machine).whole) !== keyOf(local))
      throw new Unsearchable(
        `the same events give ${machine.habitat.node.group.name} different states, as a function in its state or a global variable would`,
      );
    return machine;
  }

  private hash({ habitat, state, persisted, disk, awaited, monotonic, wall }: Machine) {
    const visible = this.prints.of(habitat.node.id, state);
    const isTimed = habitat.clocks !== 'unread';
    const events = awaited.map(({ source, name, message, writes, delay }) => [
      source,
      name,
      message,
      writes,
      isTimed && source === 'timer' ? delay : delay === 0,
    ]);
    return {
      visible,
      whole: this.prints.of(visible, persisted, disk.durable, disk.unsynced, events, monotonic, wall),
    };
  }

  private localOf(machine: Machine, origin: Transition): Local {
    const { visible, whole } = this.hash(machine);
    const { id, group } = machine.habitat.node;
    return this.locals.getOrInsertComputed(keyOf(whole), () => {
      const own = this.ownEventsOf(machine);
      const [next] = QUICK.flatMap((kind) => own.keys().find(({ source }) => source === kind) ?? []);
      const isRecovering = group.model!.isRecovering?.(machine.state) === true;
      return {
        low: whole.low,
        high: whole.high,
        node: id,
        visible,
        isRecovering,
        own,
        next,
        transitions: new Map(),
        origin,
      };
    });
  }

  private ownEventsOf(machine: Machine): Local['own'] {
    const { id, disk } = machine.habitat.node;
    const own = new Map<Event, Input>();
    for (const [index, each] of machine.awaited.entries()) {
      const source = each.source === 'timer' && each.delay === 0 ? 'message' : each.source;
      if (machine.isDue(each, index))
        own.set(this.event(id, source, each.message), { kind: 'awaited', index });
    }
    const keptMax = disk.settings.onCrash === 'tear' ? machine.disk.unsynced.length : 0;
    for (let kept = 0; kept <= keptMax; kept++)
      own.set(this.event(id, 'crash', undefined, kept), { kind: 'crash', kept });
    return own;
  }
}

/** Each session has links of its own. Their numbers are negative, unlike those of nodes. */
export const linkOf = ({ message }: Event): number => -(message as Request).session;

/** A receiver may change a message, so it gets a copy, unless the sender's own object is given. */
export const inputOf = (from: Local | undefined, event: Event, message?: Message): Input =>
  from === undefined
    ? { kind: 'start' }
    : (from.own.get(event) ?? { kind: 'message', message: message ?? deepCopy(event.message!) });
