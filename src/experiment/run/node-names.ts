/**
 * Recognises node ids in messages and states.
 *
 * An id is a plain number, and models do not declare where they keep ids. A number counts as an id only if the name of
 * its field denotes a node, if its collection has only ever received the ids of senders, or if its field has always held
 * the id of the same party of a message.
 * In case of doubt it remains a number.
 */

import { processName } from '../../analysis/history/history.js';
import type { RunRecord } from '../../analysis/run-record.js';
import { listed } from '../../kernel/text.js';
import type { Message, NodeId } from '../../model/message.js';
import type { Flight, Step } from '../../sim/journal/step.js';

/** The nodes of a run, by id. */
export type Nodes = readonly {
  readonly name: string;
  readonly group: {
    readonly members: readonly NodeId[];
    readonly model: { readonly protocolState?: readonly string[] } | undefined;
    readonly changes?: unknown;
  };
}[];

/** Returns the name of the node that `value` stands for, or `undefined`. `field` is the name of its field. */
export interface NodeNames {
  /** Whether an item of a list is important, so that it is kept when the list is shortened. */
  readonly isImportant: ((item: unknown) => boolean) | undefined;
  one(field: string, value: unknown): string | undefined;
  /** For the keys of a set or map, or the items or indexes of a list. All of them must be ids. */
  all(
    field: string,
    values: readonly unknown[],
    place: 'key' | 'item' | 'index',
  ): readonly string[] | undefined;
}

const PEER =
  'node|peer|member|server|leader|primary|master|coordinator|candidate|proposer|acceptor|learner|voter|follower|' +
  'backup|replica|standby|successor|predecessor|participant|transferee';
const ANY = 'client|sender|receiver|recipient|caller|requester|owner|holder';
const ONE_PEER = new RegExp(`(^| )((${PEER})( id| hint)?|voted for|(promised|granted) to)$`);
const ONE_OF_ANY = new RegExp(`(^| )((${ANY})( id)?|reply to)$`);
const SEVERAL = new RegExp(
  `(^| )((${PEER})(s| ids)|(by|per) (${PEER})|votes|acks|acked|promises|accepts|oks|grants|granted|quorum|` +
    'responders|heard|alive|suspected|in sync|isr|(voted|acked|accepted|promised|confirmed) by|' +
    'view changes|(match|next) index)$',
);

/** Splits a name into lower-case words: `votedFor` and `voted_for` become `voted for`. */
export const wordsOf = (field: string): string =>
  field
    .replace(/(?<=[a-z\d])(?=[A-Z])|[_-]/g, ' ')
    .toLowerCase()
    .trim();

/** The information needed to print the values of a run. */
export interface Naming {
  readonly nodes: Nodes;
  /**
   * For each collection, the senders and receivers that were added to it, or whether it holds nodes if that is certain.
   * For each numeric field and party, the ids that the field has held, or false once it has held another number.
   */
  readonly evidence?: Map<string, NodeId[] | boolean>;
  readonly isImportant?: (item: unknown) => boolean;
  /** Names a client by its process, as checkers do. `flight` is the message of the client that the text is about. */
  readonly processOf?: (id: NodeId, flight?: Flight) => string | undefined;
}

/** The name that checkers give to a process of this client node, such as `app#3`. */
export const processOn = ({ name }: Nodes[number], process: number | string): string =>
  processName({ client: name.slice(0, name.lastIndexOf('/')), process });

const PROCESSES_MAX = 3;

/** The processes that ran on a client node, such as `app/1`. Any other node has none. */
export function processesOn(node: string, { clients }: Pick<RunRecord, 'clients'>): string[] {
  const client = node.slice(0, node.lastIndexOf('/'));
  return [...(clients.find(({ name }) => name === client)?.clientOfProcess ?? [])].flatMap(
    ([process, index]) => (node === `${client}/${index + 1}` ? processName({ client, process }) : []),
  );
}

/** Replaces each client node in the text of a fault by the processes that ran on it. */
export const byProcesses = (text: string, record: Pick<RunRecord, 'clients'>): string =>
  text.replace(/[\w.-]+\/\d+\b/g, (node) => {
    const processes = processesOn(node, record);
    return processes.length > 1 ? `the node of ${listed(processes, PROCESSES_MAX)}` : (processes[0] ?? node);
  });

export const nameIn = ({ nodes, processOf }: Naming, id: NodeId, flight?: Flight): string =>
  processOf?.(id, flight) ?? nodes[id]!.name;

/** A collection counts as holding node ids after this many additions, provided that they are not all the same node. */
const EVIDENCE_MIN = 2;
/** The keys of these collections may equal node ids by chance or by construction. */
const NUMBERED = /ballot|round|proposal|slot|log|view|term|epoch|data|key|value|session/i;

/** Notes which elements and keys a step adds to the collections of its node, and which numbers it puts into fields. */
export function learn({ evidence }: Required<Pick<Naming, 'evidence'>>, step: Step): void {
  const { node, event, changes } = step;
  if (event.kind === 'restart') return;
  learnFields(evidence, step);
  const note = (field: unknown, added: unknown) => {
    const known = evidence.get(String(field)) ?? [];
    const isNode = added === node || (event.kind === 'receive' && added === event.flight.from);
    if (known === false || !isNode || NUMBERED.test(String(field))) evidence.set(String(field), false);
    else if (known !== true && !isConclusive(known))
      evidence.set(String(field), [...known.slice(1 - EVIDENCE_MIN), added as NodeId]);
  };
  for (const { path, before, after } of changes) {
    if (after instanceof Set)
      for (const each of after) if (!(before instanceof Set && before.has(each))) note(path.at(-1), each);
    const last = path.at(-1);
    const key = typeof last === 'object' ? last.key : numericKey(last);
    if (key === undefined || after === undefined) continue;
    note(path.at(-2), key);
    // A message stored under its sender's id shows that the keys are node ids, unless other entries contradict this.
    const isBySender = (after as { readonly from?: unknown } | null)?.from === key;
    if (isBySender && evidence.get(String(path.at(-2))) !== false) evidence.set(String(path.at(-2)), true);
  }
}

/** An object that serves as a map turns its numeric keys into strings. */
export const numericKey = (name = ''): number | undefined => (/^\d+$/.test(name) ? Number(name) : undefined);

/** The parties whose id a step can put into a field: its own node, the sender of its message, or a receiver. */
const PARTIES = ['self', 'sender', 'receiver'] as const;
/** These names suggest a node, but need one matching value, because they are also used for other numbers. */
const MAY_BE_NODE =
  /(^| )(origin|originator|src|source|dest|dst|destination|via|author|writer|issuer|initiator|self|me|who|by)( id)?$/;
/** These fields count something, and so pass through the same small numbers as ids. */
const COUNTS = /seq|index|count|hop|attempt|version|commit|length|size|number|level|depth|rank|position/i;
/** A field with any other name needs this many matching values, which are not all the same. */
const SIGHTINGS_MIN = 3;
const FIELD_DEPTH_MAX = 3;
const FIELD_ITEMS_MAX = 8;

function learnFields(evidence: NonNullable<Naming['evidence']>, { node, event, changes, sent }: Step): void {
  const handled = event.kind === 'receive' ? event.flight : undefined;
  const received = numbersIn({ ...handled?.message, from: undefined });
  const note = (field: string, value: number, receiver?: NodeId) => {
    // A copy proves nothing, unless it is made from a field that holds ids.
    const copied = received.filter((each) => each[1] === value).map(([name]) => name);
    if (copied.includes(field) || NUMBERED.test(field) || COUNTS.test(field)) return;
    const isCopyOfId = copied.some((name) => holdsId(evidence, name));
    const ids = { self: node, sender: isCopyOfId ? value : handled?.from, receiver };
    for (const party of PARTIES) {
      const known = evidence.get(`${party} ${field}`) ?? [];
      if (typeof known === 'boolean') continue;
      const isSeen = known.includes(value);
      // A node may store an id and pass it on later.
      if (value !== ids[party] && !(isSeen && suggestsNode(field))) evidence.set(`${party} ${field}`, false);
      else if (!isSeen || known.length < SIGHTINGS_MIN) evidence.set(`${party} ${field}`, [...known, value]);
    }
  };
  for (const { message, to } of sent)
    for (const [field, value] of numbersIn({ ...message, from: undefined })) note(field, value, to);
  for (const { path, after } of changes) {
    const last = path.at(-1);
    for (const [field, value] of numbersIn(after, typeof last === 'string' ? last : '')) note(field, value);
  }
}

/** The named numbers in a value. Those of requests and replies belong to the client, and a negative one means no node. */
function numbersIn(value: unknown, field = '', depth = 0): (readonly [field: string, value: number])[] {
  if (typeof value === 'number') return /^\D/.test(field) && value >= 0 ? [[field, value]] : [];
  if (typeof value !== 'object' || value === null || depth > FIELD_DEPTH_MAX) return [];
  if (['request', 'reply'].includes((value as Message).kind)) return [];
  if (Array.isArray(value))
    return value.slice(-FIELD_ITEMS_MAX).flatMap((item) => numbersIn(item, '', depth + 1));
  return Object.entries(value).flatMap(([name, each]) => numbersIn(each, name, depth + 1));
}

const suggestsNode = (field: string): boolean =>
  [MAY_BE_NODE, ONE_PEER].some((names) => names.test(wordsOf(field)));

const holdsId = (evidence: Naming['evidence'], field: string): boolean =>
  PARTIES.some((party) => {
    const ids = evidence?.get(`${party} ${field}`);
    return Array.isArray(ids) && (suggestsNode(field) || (ids.length >= SIGHTINGS_MIN && isConclusive(ids)));
  });

const isConclusive = (added: readonly NodeId[] | boolean = false): boolean =>
  typeof added === 'boolean' ? added : added.length >= EVIDENCE_MIN && new Set(added).size > 1;

/** @param around the node whose state is printed, or the sender and receiver of a message */
export function nodeNames(naming: Naming, ...around: readonly NodeId[]): NodeNames {
  const { nodes, evidence, isImportant } = naming;
  const groups = around.map((id) => nodes[id]!.group).filter(({ model }) => model !== undefined);
  const nodeOf = (value: unknown) => (typeof value === 'number' ? nodes[value] : undefined);
  // In a group of several nodes, a number outside the group is more likely a position than an id.
  const peer = (value: unknown) => {
    const node = nodeOf(value);
    const fits = groups.some((group) => group === node?.group || group.members.length === 1);
    return fits && node?.group.model !== undefined ? node.name : undefined;
  };
  return {
    isImportant,
    one(field, value) {
      if (nodeOf(value) === undefined) return undefined;
      const words = wordsOf(field);
      if (/^(is|has|num|max|min|per) /.test(words)) return undefined;
      return ONE_OF_ANY.test(words) || holdsId(evidence, field)
        ? nameIn(naming, value as NodeId)
        : ONE_PEER.test(words)
          ? peer(value)
          : undefined;
    },
    all(field, values, place) {
      // If an array is indexed by node id, its items are not node ids.
      const isLearned = isConclusive(evidence?.get(field));
      const isNamed = SEVERAL.test(wordsOf(field));
      const holdsNodes =
        place === 'index'
          ? isLearned
          : place === 'item'
            ? isNamed && !isLearned && !/index$/i.test(field)
            : isNamed || isLearned;
      if (!holdsNodes || new Set(values).size < values.length) return undefined;
      const names = values.map(peer);
      return names.every((name) => name !== undefined) ? names : undefined;
    },
  };
}
