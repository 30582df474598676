/** Proposes to keep the primary of a database in the region of its first node. */
import type { Proposer } from '../../../src/plugin.js';
import { database } from '../database.js';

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
