/** Compares the variants of a sweep by the data that a membership change moves, its duration, and its effect on requests. */

import { defineSweepChart } from '../../../reports/charts/toolkit.js';

export const moves = defineSweepChart({
  name: 'moves',
  title: 'Cost of a membership change',
  question: 'How much data does a membership change move, and how long does it take?',
  howToRead:
    'Shorter bars are better: fewer keys move, the change finishes sooner, and fewer requests must be forwarded by a key’s previous owner.',
  needs: 'named variants in which the membership changes',
  form: 'bars',
  metrics: [
    { name: 'share of keys that move', heading: 'Keys that moved', at: 'moved' },
    { name: 'duration', at: 'change' },
    { name: 'KiB sent', at: 'sent' },
    { name: 'requests forwarded', at: 'forwarded' },
  ],
});
