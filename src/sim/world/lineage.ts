/**
 * Follows each message back to the action that caused it, for the measure `end-to-end`.
 *
 * An action is an operation of a client or a scheduled job. A call has the cause of the request for which it is made. A
 * store keeps that cause under the id of the message, which is the `operationSeed` of the request that published it and
 * of each request that delivers it. Models therefore pass nothing on. Only a run that bounds this measure,
 * or pushes messages to sessions, has a lineage.
 */
import type { Period } from '../../analysis/record/grid.js';
import { COUNT, Track } from '../../analysis/record/track.js';
import type { UnpushedRecord } from '../../analysis/run-record.js';
import { put } from '../../kernel/collect.js';
import type { Instant } from '../../kernel/time.js';
import { isSuccess } from '../../model/control-plane.js';
import { END_TO_END } from '../../model/end-to-end.js';
import { enqueues } from '../../model/extensions.js';
import type { Message, NodeId, Reply, Request } from '../../model/message.js';
import type { WorldCore } from './core.js';
import type { Node } from './node.js';
import type { Cause, LineageHooks, Stored } from './observer.js';

/** A group that takes messages from a store and finishes them. A queue or an outbox is its own store. */
export interface Stage {
  readonly name: string;
  readonly store: string;
  /** Set if an expectation bounds the measure: the groups from which work can reach it. */
  readonly upstream: ReadonlySet<string> | undefined;
}

type State = 'finished' | 'pending' | 'lost';

/** The work of one stage, or the actions of one kind. */
interface Tally {
  /** The group from which this work leads on. */
  readonly group: string;
  finished: number;
  /** The work that has failed, that remains at the end of the run, or that could not publish. `causes` are the attempts at it. */
  unfinished: {
    readonly since: Instant;
    readonly state: State;
    readonly causes: readonly Cause[];
  }[];
  /** How many messages of each later stage descend from this work. */
  readonly descendants: Map<string, number>;
}

/** The pushes to one client group. */
interface Pushed {
  /** Their number, by the start of the action. */
  readonly count: Track<{ sum: number }>;
  /** Whether the cause of any push is unknown. */
  hasUntraced: boolean;
  /** The attempts at messages that have pushed. */
  readonly causes: Set<Cause>;
  /** How many pushes descend from the work of each `Cause.source`. */
  readonly bySource: Map<string, number>;
}

/** A run with more messages is stopped. A message takes about 300 bytes. */
const MESSAGES_MAX = 4_000_000;

type LineagePort = Pick<
  WorldCore,
  'kernel' | 'kinds' | 'nodes' | 'measures' | 'spans' | 'guard' | 'recorder'
>;

export class Lineage implements LineageHooks {
  /** The causes of the requests that have no response yet, by id. */
  private readonly open = new Map<number, Cause>();
  /** The stores that these requests have reached, for those that publish a message. */
  private readonly publishing = new Map<number, string>();
  /** The stage and the message of each delivery that its stage has forgotten, by the id of its request. */
  private readonly onlyAttempts = new Map<number, readonly [stage: string, message: number]>();
  /** Each message in the last store that it has reached, by id. */
  private readonly messages = new Map<number, Stored>();
  /** The actions in progress, by `operationSeed`. */
  private readonly actions = new Map<number, Cause>();
  /** The nodes that run those of the actions that are not operations of clients. */
  private readonly runners = new Map<number, Node>();
  /** By `Cause.source`. */
  private tallies = new Map<string, Tally>();
  /** By client group. */
  private readonly pushes = new Map<string, Pushed>();
  private readonly stages: ReadonlyMap<string, Stage>;
  private readonly stores: ReadonlySet<string>;
  private isOver = false;

  /**
   * @param seedOf returns the `operationSeed` of the operation for which a client has sent a request
   */
  constructor(
    private readonly world: LineagePort,
    stages: readonly Stage[],
    private readonly seedOf: (client: NodeId, request: number) => number | undefined,
  ) {
    this.stages = new Map(stages.map((stage) => [stage.name, stage]));
    this.stores = new Set(stages.map(({ store }) => store));
    world.measures.onMessage = this.finished.bind(this);
  }

  /** An action begins. Its work enters the system at `group`. */
  actionBegan(seed: number, group: string, operation: string, since: Instant): Cause {
    const source = `${group}.${operation}`;
    this.tallyOf(source, group);
    return put(this.actions, seed, { since, source, published: [], awaited: [], traced: undefined });
  }

  actionEnded(seed: number, isOk: boolean): void {
    const cause = this.actions.get(seed);
    if (cause === undefined) return;
    this.actions.delete(seed);
    this.runners.delete(seed);
    const tally = this.tallies.get(cause.source)!;
    this.count(tally, cause.since, [cause], isOk ? 'finished' : 'lost');
  }

  /** A scheduled job that no node has started never finishes, like one that has failed. */
  actionMissed(group: string, operation: string, since: Instant): void {
    this.count(this.tallyOf(`${group}.${operation}`, group), since, [], 'lost');
  }

  /** Forgets the runs of a job that have failed without publishing. Returns the starts of those that failed afterwards. */
  excuseFailures(group: string, operation: string): readonly Instant[] {
    const tally = this.tallyOf(`${group}.${operation}`, group);
    tally.unfinished = tally.unfinished.filter(
      ({ state, causes }) => state !== 'lost' || causes.some(({ published }) => published.length > 0),
    );
    return tally.unfinished.flatMap(({ state, since }) => (state === 'lost' ? since : []));
  }

  sent(from: NodeId, to: NodeId, message: Message): void {
    if (message.kind === 'reply') this.responded(message as Reply);
    if (message.kind !== 'request') return;
    const { id, f, parent, operationSeed, meta } = message as Request;
    const { group } = this.world.nodes[from]!;
    const cause =
      group.model === undefined
        ? this.actions.get(this.seedOf(from, id) ?? Number.NaN)
        : parent === undefined
          ? this.handling(group.name, operationSeed)
          : this.open.get(parent);
    if (cause === undefined || this.open.has(id)) return;
    this.open.set(id, cause);
    if (meta?.isOnlyAttempt && parent === undefined) this.onlyAttempts.set(id, [group.name, operationSeed]);
    const callee = this.world.nodes[to]!.group;
    if (this.isPublish(callee, f) && !cause.awaited.includes(callee.name)) cause.awaited.push(callee.name);
  }

  private responded({ id, status }: Reply): void {
    const store = this.publishing.get(id);
    const cause = this.open.get(id);
    if (cause !== undefined && store !== undefined && isSuccess(status)) {
      cause.awaited = cause.awaited.filter((each) => each !== store);
      if (status === 'ok') cause.published.push(store);
    }
    this.publishing.delete(id);
    this.ended(id);
    const only = this.onlyAttempts.get(id);
    if (only !== undefined && this.onlyAttempts.delete(id))
      this.finished(...only, status === 'ok' ? 0 : Infinity);
  }

  private isPublish({ name, model }: Node['group'], f: string): boolean {
    return this.stores.has(name) && (enqueues.of(model) === true || !this.world.kinds.isRead(f));
  }

  beganOwn(node: Node, request: Request): void {
    const { group } = node;
    const { id, f, operationSeed } = request;
    if (isAction(request)) this.runners.set(operationSeed, node);
    const cause = isAction(request)
      ? this.actionBegan(operationSeed, group.name, f, this.world.kernel.now)
      : this.handling(group.name, operationSeed);
    if (cause === undefined) this.open.delete(id);
    else this.open.set(id, cause);
  }

  endedOwn(request: Request, isOk: boolean): void {
    this.ended(request.id);
    if (isAction(request)) this.actionEnded(request.operationSeed, isOk);
  }

  /** Nobody repeats the actions of a process that has ended. The messages that it was handling remain in their stores. */
  crashed(node: Node): void {
    for (const [seed, runner] of this.runners) if (runner === node) this.actionEnded(seed, false);
  }

  began(node: Node, request: Request): void {
    const { id, f, operationSeed } = request;
    const cause = this.open.get(id);
    if (cause === undefined) return;
    const { spans } = this.world;
    const store = node.group.name;
    const isStored = this.isPublish(node.group, f);
    const stored = isStored
      ? (this.find(operationSeed, store) ?? this.add(operationSeed, store, cause))
      : undefined;
    if (isStored) this.publishing.set(id, store);
    spans?.journeys.reached(
      node,
      request,
      cause,
      stored?.publishedBy.since === cause.since ? stored : undefined,
    );
  }

  /** A request in progress pushes a message to sessions. Returns when the action that caused it began, if that is known. */
  pushed(request: number, sessions: string): Instant | undefined {
    const cause = this.open.get(request);
    const all =
      this.pushes.get(sessions) ??
      put(this.pushes, sessions, {
        count: new Track(this.world.recorder, COUNT),
        hasUntraced: false,
        causes: new Set(),
        bySource: new Map(),
      });
    all.count.at(cause?.since ?? this.world.kernel.now).sum++;
    all.hasUntraced ||= cause === undefined;
    if (cause?.message !== undefined) all.causes.add(cause);
    for (let by = cause; by?.message !== undefined; by = by.message.publishedBy)
      all.bySource.set(by.source, (all.bySource.get(by.source) ?? 0) + 1);
    return cause?.since;
  }

  /**
   * Lists the messages that are lost or stuck on the way to a push. Their receivers are unknown, so the measures of the
   * sessions cannot count them. A failed action is left out, because its client or its schedule reports the failure.
   *
   * @param upstream the groups that push to these sessions, and those from which work can reach them
   */
  unpushed(sessions: string, upstream: ReadonlySet<string>, period: Period): UnpushedRecord[] {
    const all = this.pushes.get(sessions);
    const measured = all?.count.total(period).sum;
    if (all === undefined || !measured) return [];
    const { now } = this.world.kernel;
    const hasLedOn = (cause: Cause) =>
      all.causes.has(cause) || cause.published.some((store) => upstream.has(store));
    const hasTried = ({ awaited }: Cause) => awaited.some((store) => upstream.has(store));
    return [...this.stages.keys()].flatMap((stage) => {
      const tally = this.tallies.get(stage);
      if (tally === undefined || !upstream.has(stage)) return [];
      const stuck = tally.unfinished.filter(
        ({ state, causes }) => !causes.some(hasLedOn) && (state !== 'finished' || causes.some(hasTried)),
      );
      const passed = tally.finished + tally.unfinished.length - stuck.length;
      const pushes = all.bySource.get(stage) ?? 0;
      // The messages that got through show that this stage does not lead to a push.
      if (passed > 0 && pushes === 0 && !all.hasUntraced) return [];
      const messages = stuck.flatMap(({ since, state }) =>
        since >= period.from && since < period.to
          ? { since, age: state === 'pending' ? now - since : Infinity }
          : [],
      );
      // The stuck messages may be just those that push, so each counts at least once.
      const weight = Math.max(1, pushes / Math.max(1, passed)) / measured;
      return messages.length === 0 ? [] : { sessions, stage, weight, messages };
    });
  }

  /** A batch stands for the member whose action is oldest. */
  batched(id: number, members: readonly Request[]): void {
    let oldest: Cause | undefined;
    for (const member of members) {
      const cause = this.open.get(member.id);
      if (cause !== undefined && cause.since < (oldest?.since ?? Infinity)) oldest = cause;
    }
    if (oldest !== undefined) this.open.set(id, oldest);
  }

  ended(request: number): void {
    this.open.delete(request);
  }

  /** From now on, the stages report the messages that remain. Returns the function that takes this back, so that the run can go on. */
  end(): () => void {
    const { tallies } = this;
    this.tallies = new Map(
      Array.from(tallies, ([source, own]) => [
        source,
        { ...own, unfinished: own.unfinished.slice(), descendants: new Map(own.descendants) },
      ]),
    );
    this.isOver = true;
    for (const cause of this.actions.values())
      this.count(this.tallies.get(cause.source)!, cause.since, [cause], 'pending');
    for (const only of this.onlyAttempts.values()) this.finished(...only, 0);
    return () => {
      this.tallies = tallies;
      this.isOver = false;
    };
  }

  /**
   * An action or a message that is stuck or has failed before a stage must count there, or a stalled pipeline would look
   * fast. Not all of them would have led to that stage, so they count in the proportion in which the finished ones did.
   */
  countUnfinished(): void {
    const { kernel, measures } = this.world;
    for (const stage of this.stages.values())
      for (const [source, { group, finished, unfinished, descendants }] of this.tallies) {
        const { name, upstream } = stage;
        if (source === name || upstream?.has(group) !== true) continue;
        const hasLedOn = ({ published }: Cause) => published.some((store) => upstream.has(store));
        const hasTried = ({ awaited }: Cause) => awaited.some((store) => upstream.has(store));
        const stuck = unfinished.filter(
          ({ state, causes }) => !causes.some(hasLedOn) && (state !== 'finished' || causes.some(hasTried)),
        );
        const passed = finished + unfinished.length - stuck.length;
        const share = passed === 0 ? 1 : (descendants.get(name) ?? 0) / passed;
        let due = 0.5;
        for (const { since, state } of stuck)
          for (due += share; due >= 1; due--)
            measures
              .reporter(name, END_TO_END)
              .noteSince(since, state === 'pending' ? kernel.now - since : Infinity);
      }
  }

  private finished(name: string, id: number, timeInStage: number): void {
    const stage = this.stages.get(name);
    if (stage === undefined) return;
    const { kernel, measures, spans } = this.world;
    const message = this.find(id, stage.store);
    const isLost = timeInStage === Infinity;
    const isFinished = !isLost && !this.isOver;
    if (message === undefined) {
      // The action is unknown, so the time in this stage is only a lower limit.
      if (stage.upstream) measures.note(name, END_TO_END, timeInStage, { isUndecided: !isLost });
      return;
    }
    const { since } = message.publishedBy;
    const tally = this.tallyOf(name, name);
    const causes = message.handledBy.filter((by) => by.source === name);
    this.count(tally, since, causes, isFinished ? 'finished' : isLost ? 'lost' : 'pending');
    if (stage.upstream === undefined) return;
    measures.reporter(name, END_TO_END).noteSince(since, isLost ? Infinity : kernel.now - since);
    for (let by: Cause | undefined = message.publishedBy; by !== undefined; by = by.message?.publishedBy) {
      const { descendants } = this.tallyOf(by.source, by.source);
      descendants.set(name, (descendants.get(name) ?? 0) + 1);
    }
    if (isFinished) spans?.journeys.finished(name, message);
  }

  /** Work that ends well although a store has not confirmed its message may have lost that message. */
  private count(tally: Tally, since: Instant, causes: readonly Cause[], state: State): void {
    if (state === 'finished' && !causes.at(-1)?.awaited.length) tally.finished++;
    else tally.unfinished.push({ since, state, causes });
  }

  private tallyOf(source: string, group: string): Tally {
    const { tallies } = this;
    return (
      tallies.get(source) ??
      put(tallies, source, { group, finished: 0, unfinished: [], descendants: new Map() })
    );
  }

  /** Returns a new cause if the group is a stage that holds a message with this id. */
  private handling(source: string, id: number): Cause | undefined {
    const store = this.stages.get(source)?.store;
    const message = store === undefined ? undefined : this.find(id, store);
    if (message === undefined) return undefined;
    const cause = {
      since: message.publishedBy.since,
      message,
      source,
      published: [],
      awaited: [],
      traced: undefined,
    };
    message.handledBy.push(cause);
    return cause;
  }

  private find(id: number, store: string): Stored | undefined {
    let message = this.messages.get(id);
    while (message !== undefined && message.store !== store) message = message.earlier;
    return message;
  }

  private add(id: number, store: string, publishedBy: Cause): Stored {
    this.world.guard(this.messages.size, 'messages that are followed from end to end', MESSAGES_MAX);
    const earlier = this.messages.get(id);
    return put(this.messages, id, { store, publishedBy, earlier, handledBy: [], traced: undefined });
  }
}

/** Own work is an action, unless it handles a message or the records of a fetch. */
const isAction = ({ meta, items }: Request): boolean =>
  meta?.operationSeed === undefined && items === undefined;
