/** Proposes to keep the primary of a database in the region of its first node, and to recover a dropped table. */
import type { Proposer } from '../../../src/plugin.js';
import { database } from '../database.js';
import { dropsOf } from './young-copy.js';

const RECOVERIES = [
  { method: 'point-in-time' },
  { method: 'delayed-replica', givesUp: 'recovery from mistakes that are noticed late' },
];

/** A recovery method also stops the reads on one replica. Without a drop, it could help only by that accident. */
export const recoverTable: Proposer = (scenario) =>
  scenario.nodes
    .filter((db) => db.model === database.name && dropsOf(db, scenario).length > 0)
    .flatMap(({ name, params }) =>
      RECOVERIES.filter(({ method }) => method !== params.tableRecovery).map(({ method, givesUp }) => ({
        group: name,
        role: 'setting',
        against: ['faults'],
        subject: `the tableRecovery of ${name}`,
        label: `set the tableRecovery of ${name} to ${method}`,
        ...(givesUp && { givesUp }),
        set: { [`nodes.${name}.params.tableRecovery`]: method },
      })),
    );

export const localPrimary: Proposer = ({ nodes, regions }) =>
  nodes.flatMap(({ name, model, placement, params }) => {
    if (model !== database.name || placement === undefined) return [];
    const own = placement.places.map(
      (place) => regions?.find(({ zones }) => zones.includes(place))?.name ?? place,
    );
    const promotable = own.findIndex((region) => region !== own[0]);
    if (promotable < 0 || Number(params.promotable) <= promotable) return [];
    return {
      group: name,
      role: 'setting',
      against: ['faults'],
      subject: `the failover of ${name} to another region`,
      label: `keep the primary of ${name} in ${own[0]}`,
      givesUp: `writes while ${own[0]} is down`,
      set: { [`nodes.${name}.params.promotable`]: `${promotable}` },
    };
  });
