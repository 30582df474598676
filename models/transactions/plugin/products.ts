/** Products that this family can model, for `foretell models PRODUCT`. */
import type { Product } from '../../../src/plugin.js';

export const products: readonly Product[] = [
  {
    names: ['postgres', 'postgresql'],
    model: 'transactions/store',
    about:
      'PostgreSQL, for studying isolation and contention. Use isolation: snapshot-isolation for REPEATABLE READ, and serializable-snapshot for SERIALIZABLE.',
    approximation: 'The model implements the textbook algorithms on keys, without SQL, indexes or vacuum.',
    snippet: `db:
  model: transactions/store
  params:
    isolation: read-committed`,
  },
  {
    names: ['mysql', 'mariadb'],
    model: 'transactions/store',
    about:
      'InnoDB, for studying isolation and contention. Use isolation: two-phase-locking for SERIALIZABLE.',
    approximation:
      'The model has no SQL, indexes or gap locks. No level matches the REPEATABLE READ of InnoDB exactly.',
    snippet: `db:
  model: transactions/store
  params:
    isolation: two-phase-locking`,
  },
];
