/** Ramps and spikes, which are short forms of a profile. */
import { andThen, type Call, readArguments } from '../arguments.js';
import { fail, ok, show } from '../expression.js';
import type { Keyword } from '../keyword.js';
import type { Read } from '../problem.js';
import type { Profile } from './profile.js';

interface Shape extends Keyword {
  read(call: Call): Read<Profile>;
}

const RATE = { kind: 'rate' } as const;
const LENGTH = { kind: 'duration', positive: true } as const;
const RAMP = { from: RATE, to: RATE, over: LENGTH, at: { kind: 'duration', default: '0s' } } as const;
const SPIKE = { base: RATE, peak: RATE, at: { kind: 'duration' }, for: LENGTH } as const;

const ramp: Shape = {
  name: 'ramp',
  about:
    'Poisson arrivals at a rate that changes linearly from the first rate to the second, and then stays there. The change begins at the start of the run, or at the time given as at=1m.',
  example: 'ramp(10/s, 50/s, over=10m)',
  read: (call) =>
    andThen(readArguments(call, RAMP, ramp.example), ({ from, to, over, at }) =>
      profileOf(call, [
        { at, rate: from },
        { at: at + over, rate: to },
      ]),
    ),
};

const spike: Shape = {
  name: 'spike',
  about:
    'Poisson arrivals at the first rate, except for one period in which they have the second rate. The rate changes at once in both directions.',
  example: 'spike(100/s, 1000/s, at=30s, for=10s)',
  read: (call) =>
    andThen(readArguments(call, SPIKE, spike.example), ({ base, peak, at, for: length }) =>
      profileOf(call, [
        { at, rate: base },
        { at, rate: peak },
        { at: at + length, rate: peak },
        { at: at + length, rate: base },
      ]),
    ),
};

export const SHAPES: readonly Shape[] = [ramp, spike];

/** Makes a profile that has the rate of the first point from the start of the run. */
function profileOf(call: Call, points: Profile['points']): Read<Profile> {
  if (points.every(({ rate }) => rate === 0)) return fail(call, 'at least one rate above 0', show(call));
  const { at, rate } = points[0]!;
  return ok({ kind: 'profile', points: at === 0 ? points : [{ at: 0, rate }, ...points] });
}
