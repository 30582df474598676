/** Faults of a single message, to write down an order of events: it is late (`hold-next`) or lost (`drop-next`). */
import { field } from '../../language/field.js';
import { didYouMean, oneOf } from '../../language/suggest.js';
import type { Message, Request } from '../../model/message.js';
import type { Rule } from '../world/network.js';
import { generateTargets } from './generate/nodes.js';
import { hasModel, hitsNodes, ids, type OnNodes } from './hits-nodes.js';

export interface NextMessage<K extends string> extends OnNodes {
  readonly kind: K;
  /** A kind of message, or an operation; any message if absent. */
  readonly message?: string;
}

const nameOf = (message: Message): string =>
  message.kind === 'request' ? (message as Request).f : message.kind;

function whyIdle(seen: ReadonlySet<string>, wanted = ''): string {
  if (seen.size === 0) return 'its nodes were sent no message in that time';
  const hint = didYouMean(wanted, seen);
  return `the messages to its nodes in that time were named ${oneOf([...seen].sort())}${hint ? `; ${hint}` : ''}`;
}

const nextMessage = <K extends string>(name: K, action: Rule['action'], about: string) =>
  hitsNodes<NextMessage<K>>({
    name,
    about,
    example: `${name}: db/1, message: write`,
    hits: 'Nodes of which the first to be sent such a message is hit. Hunts draw this fault only where kinds names it.',
    fields: () => ({
      message: field({
        is: 'text',
        expected: 'the name of an operation or a message',
        about:
          'An operation such as write, reply for the answer to a call, or a kind of message of the model; any if left out.',
      }).optional(),
    }),
    read: ({ message }, nodes) => ({ kind: name, nodes, ...(typeof message === 'string' && { message }) }),
    print: ({ message }) => ({ message }),
    canHit: hasModel,
    hit({ network }, targets, { message: wanted }) {
      const nodes = ids(targets);
      const seen = new Set<string>();
      const rule: Rule = {
        action,
        blocks(_from, to, message) {
          if (message === undefined || rule.affected > 0 || !nodes.includes(to)) return false;
          seen.add(nameOf(message));
          return wanted === undefined || wanted === message.kind || wanted === nameOf(message);
        },
        hitsOwn: wanted !== undefined,
        affected: 0,
        held: [],
      };
      network.rules.push(rule);
      const unit = action === 'drop' ? 'messages dropped' : 'messages held';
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

export const holdNext = nextMessage(
  'hold-next',
  'hold',
  'The next message to these nodes is held back until the fault ends; later ones overtake it.',
);
export const dropNext = nextMessage('drop-next', 'drop', 'The next message to these nodes is lost.');
