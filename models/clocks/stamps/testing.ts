/** Assumptions of each clock, and the conditions that tests should reach. */
import type { Assumptions, SettingsOf } from '../../../src/model/index.js';
import type { params } from './params.js';

type Settings = SettingsOf<typeof params>;

/**
 * TrueTime requires each clock to stay within its uncertainty, so it tolerates neither clock jumps nor drift. The other
 * clocks tolerate both. Every clock requires that the last timestamp on disk is not lost.
 */
export const assumes = ({ clock }: Settings): Assumptions => ({
  never: ['message-altered', 'record-lost', ...(clock === 'true-time' ? (['clock-jump'] as const) : [])],
  ...(clock === 'true-time' && { clockDriftMax: 0 }),
});

/** The conditions that are possible with these parameters. */
export const sometimes = ({ clock }: Settings) =>
  [
    'a node restarts from its last timestamp',
    clock !== 'wall' && clock !== 'true-time' && 'a message advances a clock',
    clock === 'hybrid' && 'the logical counter orders events with the same time',
    clock === 'true-time' && 'a write waits until its timestamp is in the past',
  ] as const;

export type Condition = Exclude<ReturnType<typeof sometimes>[number], false>;
