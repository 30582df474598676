/** Products that this family can model, for `foretell models PRODUCT`. */
import type { Product } from '../../../src/plugin.js';

export const products: readonly Product[] = [
  {
    names: ['postgres', 'postgresql'],
    model: 'transactions/store',
    about:
      'PostgreSQL for questions about isolation and contention. Its REPEATABLE READ is snapshot-isolation here, and its SERIALIZABLE is serializable-snapshot.',
    approximation: 'The model implements the textbook algorithms on keys, without SQL, indexes or vacuum.',
    snippet: `db:
  model: transactions/store
  params:
    isolation: read-committed`,
  },
  {
    names: ['mysql', 'mariadb'],
    model: 'transactions/store',
    about: 'InnoDB for questions about isolation and contention. Its SERIALIZABLE is two-phase-locking here.',
    approximation:
      'The model has no SQL, indexes or gap locks. No level matches the REPEATABLE READ of InnoDB exactly.',
    snippet: `db:
  model: transactions/store
  params:
    isolation: two-phase-locking`,
  },
];
