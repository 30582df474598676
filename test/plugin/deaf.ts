/** A fault that makes nodes receive no messages while they can still send. */
import { defineKeyword, generateTargets, hitsNodes, type OnNodes } from '../../src/plugin.js';

interface Deaf extends OnNodes {
  readonly kind: 'deaf';
}

export default defineKeyword(
  'fault',
  hitsNodes<Deaf>({
    name: 'deaf',
    about: 'The nodes receive no messages, but can still send.',
    example: 'deaf: db/1',
    hits: 'The nodes that receive no messages.',
    canHit: () => true,
    hit({ network }, nodes) {
      const hit = new Set(nodes.map(({ id }) => id));
      const rule = {
        action: 'drop' as const,
        blocks: (_: number, to: number) => hit.has(to),
        affected: 0,
        held: [],
      };
      network.rules.push(rule);
      return {
        nodes: nodes.map(({ id }) => id),
        unit: 'messages not heard',
        affected: () => rule.affected,
        end: () => network.lift(rule),
      };
    },
    weight: 3,
    canDraw: (_, { never }) => !never.has('message-lost'),
    draw: (choose, _, group, moment) => ({ kind: 'deaf', nodes: generateTargets(choose, group, moment) }),
  }),
);
