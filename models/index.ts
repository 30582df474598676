/** The built-in families. To add or remove one, change its import and its entry in the list. */
import type { AnyModel } from '../src/model/index.js';
import type { Family } from '../src/plugin.js';
import { caching } from './caching/family.js';
import { clocks } from './clocks/family.js';
import { consensus } from './consensus/family.js';
import { coordination } from './coordination/family.js';
import { databases } from './databases/family.js';
import { examples } from './examples/family.js';
import { maelstrom } from './maelstrom/family.js';
import { messaging } from './messaging/family.js';
import { partitioning } from './partitioning/family.js';
import { queueing } from './queueing/family.js';
import { regions } from './regions/family.js';
import { releases } from './releases/family.js';
import { replication } from './replication/family.js';
import { scaling } from './scaling/family.js';
import { services } from './services/family.js';
import { streaming } from './streaming/family.js';
import { traffic } from './traffic/family.js';
import { transactions } from './transactions/family.js';

/** The families, in the order in which the documentation lists them. */
export const builtinFamilies: readonly Family[] = [
  consensus,
  coordination,
  replication,
  clocks,
  partitioning,
  services,
  traffic,
  regions,
  scaling,
  streaming,
  releases,
  caching,
  databases,
  transactions,
  messaging,
  queueing,
  maelstrom,
  examples,
];

export const builtinModels: readonly AnyModel[] = builtinFamilies.flatMap(({ models }) => models);
