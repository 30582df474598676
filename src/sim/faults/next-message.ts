/** Faults that delay (`hold-next`) or drop (`drop-next`) a single message, to script an order of events. */

import type { Selector } from '../../language/selectors/selector.js';
import { selector } from '../../language/selectors/setting.js';
import type { Setting, Settings } from '../../language/setting.js';
import { didYouMean, oneOf } from '../../language/suggest.js';
import type { Rule } from '../world/network.js';
import { resolve } from '../world/selector.js';
import { type FaultKeyword, printNodes } from './fault.js';
import { generateTargets } from './generate/nodes.js';
import { hitsNodes, ids, type OnNodes } from './hits-nodes.js';
import { isNamed, messageName } from './message-names.js';

export interface NextMessage<K extends string> extends OnNodes {
  readonly kind: K;
  /** The senders to match. If absent, any sender matches. */
  readonly from?: Selector;
  /** The message kind or operation name to match. If absent, any message matches. */
  readonly message?: string;
  /** The number of matching messages that pass first. */
  readonly skip?: number;
  /** Whether the message is delivered as usual, and a copy of it is held. */
  readonly copy?: true;
}

const fields: Settings = {
  from: { ...selector('The senders to match. By default any sender matches.'), optional: true },
  message: {
    kind: 'text',
    expected: 'the name of an operation or a message',
    optional: true,
    doc: 'The message to match: an operation such as `write`, `reply` for the response to a call, or a message kind of the model. By default any message matches.',
  },
  skip: { kind: 'count', min: 1, optional: true, doc: 'The number of matching messages that pass first.' },
};
const copy: Setting = {
  kind: 'flag',
  optional: true,
  doc: 'Delivers the message as usual, and holds back a duplicate of it.',
};

function whyIdle(seen: ReadonlySet<string>, wanted = ''): string {
  if (seen.size === 0) return 'no message was sent to its nodes while it was active';
  const hint = didYouMean(wanted, seen);
  return `the messages sent to its nodes while it was active were named ${oneOf([...seen].sort())}${hint ? `; ${hint}` : ''}`;
}

const ofReceivers = <K extends string>(name: K, action: 'drop' | 'hold', about: string) =>
  hitsNodes<NextMessage<K>>({
    name,
    about,
    example: `${name}: db/1, message: write`,
    hits: 'The receiving nodes. Only the first matching message to any of them is affected. Hunts generate this fault only if `kinds` lists it.',
    hitsClients: true,
    fields: action === 'hold' ? { ...fields, copy } : fields,
    read: ({ from, message, skip, copy }, nodes) => ({
      kind: name,
      nodes,
      ...(from !== undefined && { from: from as Selector }),
      ...(typeof message === 'string' && { message }),
      ...(typeof skip === 'number' && { skip }),
      ...(copy === true && { copy }),
    }),
    print: ({ from, message, skip, copy }) => ({ from: from && printNodes(from), message, skip, copy }),
    canHit: () => true,
    hit(world, targets, { from, message: wanted, skip = 0, copy }, draw) {
      const { network } = world;
      const nodes = ids(targets);
      const senders = from && resolve(world, from, draw);
      const seen = new Set<string>();
      let matched = 0;
      const rule: Rule = {
        action: copy ? 'copy' : action,
        blocks(sender, to, message) {
          if (message === undefined || rule.affected > 0 || !nodes.includes(to)) return false;
          if (senders?.includes(sender) === false) return false;
          seen.add(messageName(message));
          return (wanted === undefined || isNamed(message, wanted)) && ++matched > skip;
        },
        hitsOwn: wanted !== undefined && !copy,
        affected: 0,
        held: [],
      };
      // A message is lost even if another fault holds its link.
      if (rule.action === 'drop') network.rules.unshift(rule);
      else network.rules.push(rule);
      const unit = action === 'drop' ? 'messages dropped' : copy ? 'messages duplicated' : 'messages held';
      return {
        nodes,
        unit,
        affected: () => rule.affected,
        whyIdle: () => whyIdle(seen, wanted),
        end: () => network.lift(rule),
      };
    },
    isDrawnByDefault: false,
    weight: 2,
    canDraw: (_, { never }) => !never.has(action === 'drop' ? 'message-lost' : 'message-reordered'),
    draw: (choose, _, group, moment) => ({ kind: name, nodes: generateTargets(choose, group, moment) }),
  });

function nextMessage<K extends string>(
  name: K,
  action: 'drop' | 'hold',
  about: string,
): FaultKeyword<NextMessage<K>> {
  const keyword = ofReceivers(name, action, about);
  return {
    ...keyword,
    // Roles cannot be resolved before the nodes have started.
    precedesStart: ({ nodes, from }) => nodes.kind === 'node' && from?.kind === 'node',
    selectors: ({ nodes, from }) => (from === undefined ? [nodes] : [nodes, from]),
    withSelectors: (fault, other) => ({
      ...keyword.withSelectors(fault, other),
      ...(fault.from && { from: other(fault.from) }),
    }),
  };
}

export const holdNext = nextMessage(
  'hold-next',
  'hold',
  'The next message to these nodes is held back until the fault ends. Later messages overtake it.',
);
export const dropNext = nextMessage('drop-next', 'drop', 'The next message to these nodes is lost.');
