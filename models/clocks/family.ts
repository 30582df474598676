/** The family `clocks`: logical, hybrid and bounded-uncertainty clocks. */
import { defineFamily } from '../../src/plugin.js';
import { stamps } from './stamps.js';

export const clocks = defineFamily({
  name: 'clocks',
  models: [stamps],
});
