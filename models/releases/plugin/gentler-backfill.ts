/** Proposes a slower backfill, or smaller batches, for a move between stores. */
import { SECOND } from '../../../src/model/index.js';
import type { NodeGroup, Proposer } from '../../../src/plugin.js';
import { migration } from '../migration.js';
import { plannedEnd } from './unfinished-move.js';

/** The stated rate may be far above what the stores can serve, so the factors reach far. */
const FACTORS = [2, 4, 10, 20, 40, 100];
/** A slower backfill may prolong the run by this factor. */
const PROLONGING_MAX = 10;

export const gentlerBackfill: Proposer = ({ nodes, duration }) =>
  nodes
    .filter(({ model, params }) => model === migration.name && Number(params.backfillRows) > 0)
    .flatMap((move) =>
      [...slower(move, Number(duration)), ...smaller(move)].map((step) => ({
        group: move.name,
        role: 'setting',
        against: ['faults', 'latency', 'errors', 'overload', 'collapse'],
        ...step,
      })),
    );

/** The rows of a batch are copied at once, so the batch shrinks with the rate. */
function slower(move: NodeGroup, duration: number) {
  const { name, params } = move;
  const rate = Number(params.backfillRate);
  const batch = Number(params.maxBatch);
  return FACTORS.flatMap((factor) => {
    const backfillRate = Number((rate / factor).toPrecision(2));
    const rows = Math.max(1, Math.floor(batch / factor));
    // A run that no longer reaches the later stages would hide what they cost.
    const end = plannedEnd({ ...move, params: { ...params, backfillRate } });
    const needed = Math.ceil((end + Number(params.stepTime)) / SECOND);
    const isProlonged = plannedEnd(move) <= duration && needed * SECOND > duration;
    if (isProlonged && needed * SECOND > PROLONGING_MAX * duration) return [];
    return {
      subject: `the rate of the backfill of ${name}`,
      label: [
        `throttle the backfill of ${name} to ${backfillRate}/s`,
        ...(rows < batch ? [`in batches of ${rowsText(rows)}`] : []),
        ...(isProlonged ? [`which needs a run of ${needed} s`] : []),
      ].join(', '),
      factor,
      set: {
        [`nodes.${name}.params.backfillRate`]: `${backfillRate}/s`,
        ...(rows < batch && { [`nodes.${name}.params.maxBatch`]: `${rows}` }),
        ...(isProlonged && { duration: `${needed}s` }),
      },
    };
  });
}

const smaller = ({ name, params: { maxBatch } }: NodeGroup) =>
  FACTORS.filter((factor) => factor <= Number(maxBatch)).map((factor) => {
    const rows = Math.floor(Number(maxBatch) / factor);
    return {
      subject: `the batch size of the backfill of ${name}`,
      label: `run the backfill of ${name} in batches of ${rowsText(rows)}`,
      factor,
      set: { [`nodes.${name}.params.maxBatch`]: `${rows}` },
    };
  });

const rowsText = (rows: number): string => `${rows} ${rows === 1 ? 'row' : 'rows'}`;
