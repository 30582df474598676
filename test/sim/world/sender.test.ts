import { expect, test } from 'vitest';
import { createStreams } from '../../../src/kernel/random.js';
import { compileDraw } from '../../../src/sim/world/draw.js';
import { Sender } from '../../../src/sim/world/sender.js';

test('the n-th message gets the n-th number of each stream, also if links change within a batch', () => {
  const links = [
    compileDraw({ kind: 'lognormal', mu: 14, sigma: 0.7 }),
    compileDraw({ kind: 'lognormal', mu: 17, sigma: 2 }),
    compileDraw({ kind: 'uniform', low: 0, high: 1e6 }),
  ];
  const sender = new Sender(createStreams('1').named);
  const { named } = createStreams('1');
  const used = Array.from({ length: 3000 }, (_, i) => links[Math.floor(i / 7) % links.length]!);
  expect(used.map((link) => [sender.latency(link), sender.loses(0.3)])).toEqual(
    used.map((link) => [link.of(named('latency')()), named('loss')() < 0.3]),
  );
});
