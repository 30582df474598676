/** The family `examples`: the small models of the tutorial. */
import { defineFamily } from '../../src/plugin.js';
import { frontend } from './frontend.js';
import { gossip } from './gossip.js';
import { station } from './station.js';

export const examples = defineFamily({
  name: 'examples',
  models: [station, frontend, gossip],
});
