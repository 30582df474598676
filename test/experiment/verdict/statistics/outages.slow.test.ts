/** The outage of one class of keys is reported although the other keys keep succeeding. */
import { expect, test } from 'vitest';
import { runOne } from '../../../../src/experiment/run-one.js';
import { outageRows } from '../../../../src/experiment/verdict/statistics/outages.js';
import { evaluated } from '../../../support/evaluated.js';
import { models } from '../../../support/small-scenario.js';

const DROPPED = `
duration: 20s
warmUp: 1s
keyClasses: { parcels: 50%, others: rest }
nodes:
  db: { model: database, params: { service: 2ms } }
clients:
  users: { target: db, arrivals: poisson(20/s), keys: uniform(1000) }
faults: [ { at: 5s, request: primary(db), f: drop-table, value: parcels } ]`;

// The first expectation needs no history, so its outages are found during the run.
test.each(['availability(users) > 99%', 'rto(users) < 5s'])(
  'with %s, a dropped table is down to the end',
  (bound) => {
    const { scenario } = evaluated(DROPPED, { expect: `[ "${bound}" ]` });
    const rows = outageRows(scenario, [runOne(scenario, models, '1').summary]);
    const secondsOf = (name: string) =>
      rows.find(({ metric, operation }) => metric === 'worst outage' && operation === name)!.value! / 1000;
    expect(secondsOf('parcels')).toBeCloseTo(15, 0);
    expect(secondsOf('others')).toBeLessThan(0.1);
  },
);
