/** The family `regions`: the names and addresses that direct callers to a region. */
import { defineFamily } from '../../src/plugin.js';
import { anycast } from './anycast.js';
import { dns } from './dns.js';
import { products } from './plugin/products.js';
import { resolver } from './resolver.js';

export const regions = defineFamily({ name: 'regions', models: [dns, anycast, resolver], products });
