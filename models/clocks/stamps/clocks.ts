/** A common interface for the clocks: how they create and compare timestamps, and which invariants they guarantee. */
import type { Duration, Instant, NodeId } from '../../../src/model/index.js';
import { compareHybrid, type HybridStamp, stampEvent, stampReceipt } from '../hybrid.js';
import { tick, witness } from '../lamport.js';
import { commitStamp, commitWait, trueTime } from '../true-time.js';
import { advance, join, ORIGIN, relation, type Vector } from '../vector.js';

export type Stamp = number | HybridStamp | Vector;

/** The readings of a node's physical clock. */
export interface Reading {
  readonly self: NodeId;
  /** The wall clock, which may be wrong. */
  readonly wall: Instant;
  /** The largest error of the wall clock that the node assumes. */
  readonly uncertainty: Duration;
}

/**
 * The invariants that a clock can guarantee.
 *
 * - `clock-condition`: if event a happened before event b, then a has the smaller timestamp (Lamport 1978).
 * - `concurrency`: concurrent events have concurrent timestamps (Mattern 1989).
 * - `near-clocks`: the physical part of a timestamp equals the highest clock reading in the event's causal past
 *   (Kulkarni et al. 2014, theorem 2).
 * - `external-consistency`: if write b began after write a was acknowledged, then b has the larger timestamp
 *   (Corbett et al. 2012, §4.1.2).
 */
export const RULES = ['clock-condition', 'concurrency', 'near-clocks', 'external-consistency'] as const;
export type Rule = (typeof RULES)[number];

export interface Clock<S> {
  readonly keeps: readonly Rule[];
  /** The timestamp before a node's first event. */
  readonly start: S;
  event(last: S, reading: Reading): S;
  /** The timestamp of receiving a message stamped `seen`. */
  receipt(last: S, seen: S, reading: Reading): S;
  isBefore(a: S, b: S): boolean;
  /** How long the event must stay invisible to others (commit wait). */
  wait(stamp: S, reading: Reading): Duration;
  /** The physical time in a timestamp, if it has one. */
  timeOf?(stamp: S): Instant;
}

const noWait = (): Duration => 0;
const isLess = (a: number, b: number): boolean => a < b;

const wall: Clock<number> = {
  keeps: [],
  start: 0,
  event: (_last, reading) => reading.wall,
  receipt: (_last, _seen, reading) => reading.wall,
  isBefore: isLess,
  wait: noWait,
  timeOf: (stamp) => stamp,
};

const lamport: Clock<number> = {
  keeps: ['clock-condition'],
  start: 0,
  event: tick,
  receipt: witness,
  isBefore: isLess,
  wait: noWait,
};

const hybrid: Clock<HybridStamp> = {
  keeps: ['clock-condition', 'near-clocks'],
  start: { time: 0, count: 0 },
  event: (last, reading) => stampEvent(last, reading.wall),
  receipt: (last, seen, reading) => stampReceipt(last, seen, reading.wall),
  isBefore: (a, b) => compareHybrid(a, b) < 0,
  wait: noWait,
  timeOf: ({ time }) => time,
};

const vector: Clock<Vector> = {
  keeps: ['clock-condition', 'concurrency'],
  start: ORIGIN,
  event: (last, { self }) => advance(last, self),
  receipt: (last, seen, { self }) => advance(join(last, seen), self),
  isBefore: (a, b) => relation(a, b) === 'before',
  wait: noWait,
};

const now = (reading: Reading) => trueTime(reading.wall, reading.uncertainty);

/** The TrueTime clock. It ignores the timestamps of messages, because the sender waited until they were in the past. */
const trueTimeClock: Clock<number> = {
  keeps: ['clock-condition', 'external-consistency'],
  start: 0,
  event: (last, reading) => commitStamp(now(reading), last),
  receipt: (last, _seen, reading) => commitStamp(now(reading), last),
  isBefore: isLess,
  wait: (stamp, reading) => commitWait(now(reading), stamp),
  timeOf: (stamp) => stamp,
};

export const CLOCKS = { wall, lamport, hybrid, vector, 'true-time': trueTimeClock } as const;
export type ClockName = keyof typeof CLOCKS;
export type ClockOf = (name: ClockName) => Clock<Stamp>;

export const clockNamed: ClockOf = (name) => CLOCKS[name];

const BYTES_PER_NUMBER = 8;

/** Size of a timestamp in bytes; each entry of a vector also names its node. */
export function bytesOf(stamp: Stamp): number {
  const numbers = typeof stamp === 'number' ? 1 : 'count' in stamp ? 2 : 2 * stamp.length;
  return BYTES_PER_NUMBER * numbers;
}
