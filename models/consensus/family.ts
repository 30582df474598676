/** The family `consensus`: consensus protocols. */
import { defineFamily } from '../../src/plugin.js';
import { products } from './plugin/products.js';
import { raft } from './raft.js';

export const consensus = defineFamily({
  name: 'consensus',
  models: [raft],
  products,
});
