/** The ordinary ranges of times that several models have. */
import type { Fact } from '../../src/model/index.js';
import { REPLICATION } from './replication-meter.js';

/** The service time of a store that runs queries at this resource. */
export const queryTimeAt = (resource: string): Fact => ({
  range: ['200us', '5ms'],
  source: 'An estimate, from a cached read by primary key to a query that joins a few tables through indexes',
  seenIn: resource,
  noun: 'service time',
});

/** The service time of a key-value store. */
export const KEY_VALUE_TIME: Fact = {
  range: ['20us', '500us'],
  source: 'An estimate, from a store in memory to one with a storage engine, for a small value',
  seenIn: 'cores',
  noun: 'service time',
};

/** The time in which a projector applies a message to its view. */
export const PROJECTION_TIME: Fact = {
  range: ['200us', '5ms'],
  source: 'An estimate, from the update of one row to a transaction that updates a few tables',
  seenIn: 'projector',
  noun: 'apply time',
};

/** The processor time of one exchange with one replica. */
export const REPLICATION_COST: Fact = {
  range: ['10us', '200us'],
  source:
    'An estimate. With etcd, PostgreSQL and Valkey, it was measured as 22 % to 40 % of the processor time of a single write',
  seenIn: REPLICATION,
  noun: 'cost of replication',
};
