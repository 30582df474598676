/** Faults that delay (`hold-next`) or drop (`drop-next`) a single message, to script an order of events. */
import { field } from '../../language/field.js';
import { didYouMean, oneOf } from '../../language/suggest.js';
import type { Message, Request } from '../../model/message.js';
import type { Rule } from '../world/network.js';
import { generateTargets } from './generate/nodes.js';
import { hasModel, hitsNodes, ids, type OnNodes } from './hits-nodes.js';

export interface NextMessage<K extends string> extends OnNodes {
  readonly kind: K;
  /** The message kind or operation name to match. If absent, any message matches. */
  readonly message?: string;
}

const nameOf = (message: Message): string =>
  message.kind === 'request' ? (message as Request).f : message.kind;

function whyIdle(seen: ReadonlySet<string>, wanted = ''): string {
  if (seen.size === 0) return 'no message was sent to its nodes while it was active';
  const hint = didYouMean(wanted, seen);
  return `the messages sent to its nodes while it was active were named ${oneOf([...seen].sort())}${hint ? `; ${hint}` : ''}`;
}

const nextMessage = <K extends string>(name: K, action: Rule['action'], about: string) =>
  hitsNodes<NextMessage<K>>({
    name,
    about,
    example: `${name}: db/1, message: write`,
    hits: 'The receiving nodes. Only the first matching message to any of them is affected. Hunts generate this fault only if `kinds` lists it.',
    fields: () => ({
      message: field({
        is: 'text',
        expected: 'the name of an operation or a message',
        about:
          'The message to match: an operation such as `write`, `reply` for the response to a call, or a message kind of the model. By default any message matches.',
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
  'The next message to these nodes is held back until the fault ends. Later messages overtake it.',
);
export const dropNext = nextMessage('drop-next', 'drop', 'The next message to these nodes is lost.');
