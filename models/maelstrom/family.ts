/** The family `maelstrom`: what programs that speak the protocol of Maelstrom, Jepsen's workbench, need around them. */
import { defineFamily } from '../../src/plugin.js';
import { services } from './services/index.js';

export const maelstrom = defineFamily({
  name: 'maelstrom',
  models: services,
});
