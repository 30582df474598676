/** Reports repeated elections within a lock service, which its clients see only as failed requests. */
import { formatCount } from '../../../src/analysis/toolkit.js';
import type { NoteWriter } from '../../../src/plugin.js';
import { locks } from '../locks.js';

/** The first election and one failover need no mention. */
const ELECTIONS_MIN = 3;

export const electionNotes: NoteWriter = ({ nodes }, { rows }) =>
  nodes.flatMap(({ name, model }) => {
    const won = rows.find(({ of, metric }) => of === name && metric === 'elections-won')?.value ?? 0;
    if (model !== locks.name || won < ELECTIONS_MIN) return [];
    return {
      label: 'Elections',
      text: `the nodes of ${name} elect a leader ${formatCount(Math.round(won))} times in a run, and cannot renew leases during an election`,
    };
  });
