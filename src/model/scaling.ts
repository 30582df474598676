/** Declares how a model changes in a cell, which is a part of a large system with the same load on each node. */

import { defineTrait } from './extensions.js';

/**
 * What a parameter does in a cell. One without a declaration describes a single node, and keeps its value.
 *
 * - `nodes`: it is a total of the group, such as its partitions, and shrinks with the group.
 * - `keys`: it is the room for keys on one node, and keeps its ratio to the keys of that node.
 * - `load`: it limits the load of the whole group. The group keeps all its nodes if that limit is finite.
 */
export type Scaling = 'nodes' | 'keys' | 'load';

/** Declares what a parameter scales with. */
export const scalesWith = <const S extends object>(scales: Scaling, spec: S): S => ({ ...spec, scales });

/**
 * Declares that the nodes divide the keys among them, so that a cell needs only some of the nodes. The first `coordinators`
 * nodes hold no keys. A `scalable` model needs no declaration, and all other models keep their nodes.
 */
export const sharded = defineTrait<{ readonly coordinators: number }>('sharded');

/**
 * Declares that each call to a group that a parameter names goes to one of its nodes, however many it has. A cell may then divide
 * that group. A model that `forwards` needs no declaration.
 */
export const callsOneNode = defineTrait<true>('callsOneNode');
