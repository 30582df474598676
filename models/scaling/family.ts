/** The family `scaling`: groups that change size. */

import { defineFamily } from '../../src/plugin.js';
import { autoscaler } from './autoscaler.js';
import { serverless } from './function.js';
import { machine } from './machine.js';
import { scalingNotes } from './plugin/notes.js';
import { products } from './plugin/products.js';

export const scaling = defineFamily({
  name: 'scaling',
  models: [autoscaler, machine, serverless],
  products,
  notes: [scalingNotes],
});
