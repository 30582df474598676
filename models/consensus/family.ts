/** The family `consensus`: consensus protocols. */
import { defineFamily } from '../../src/plugin.js';
import { paxos } from './paxos.js';
import { pbft } from './pbft.js';
import { products } from './plugin/products.js';
import { raft } from './raft.js';
import { vr } from './vr.js';
import { zab } from './zab.js';

export const consensus = defineFamily({
  name: 'consensus',
  models: [raft, paxos, vr, zab, pbft],
  products,
});
