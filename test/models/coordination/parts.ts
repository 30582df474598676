/** The building blocks that this family contributes to randomly generated systems; see `test/generator/`. */
import { type Parts, patient, serviceOf, time } from '../../generator/part.js';

const WORK = 0.001;

export const parts: Parts = [
  {
    name: 'lock',
    place: 'end',
    build({ name, capacity, roundTrip, between }) {
      // The hand-over from one holder to the next takes a round trip to the lock service.
      const locks = `${name}-locks`;
      const hold = 1 / capacity - roundTrip;
      const operations = [{ [`with lock(${locks}, name=all)`]: `wait ${time(hold)}` }];
      return {
        nodes: {
          [name]: { model: 'service', count: between(1, 3), params: { operations } },
          [locks]: { model: 'coordination/locks', params: { lease: '1s' }, disk: { sync: '0ms' } },
        },
        latency: roundTrip + hold,
        resource: { group: locks, resource: 'lock' },
      };
    },
  },
  {
    name: 'SWIM',
    place: 'end',
    isUnlimited: true,
    build: ({ name, between }) => ({
      nodes: { [name]: { model: 'coordination/swim', count: between(3, 5) } },
      latency: 0,
    }),
  },
  {
    name: 'service beside heartbeats',
    place: 'middle',
    isUnlimited: true,
    // The members accept no writes, so they are not part of the chain.
    build: ({ name, between }, next) => ({
      nodes: {
        [name]: serviceOf(WORK, next),
        [`${name}-members`]: { model: 'coordination/heartbeats', count: between(3, 5) },
      },
      latency: WORK + next.latency,
    }),
  },
  {
    name: 'elected leader with a schedule',
    place: 'middle',
    isUnlimited: true,
    build({ name, between }, next) {
      const locks = `${name}-locks`;
      const operations = {
        write: [`call ${next.group}.write`],
        report: [{ [`if leader(${locks})`]: [`wait ${time(WORK)}`] }],
      };
      const params = { schedule: { report: '1s' }, operations };
      return {
        nodes: {
          [name]: { model: 'service', count: between(2, 3), params, calls: patient(next.group) },
          [locks]: { model: 'coordination/locks', disk: { sync: '0ms' } },
        },
        latency: next.latency,
      };
    },
  },
];
