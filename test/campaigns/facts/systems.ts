/** Random systems that state all their facts, of which one is too small or too slow for the load. */
import seedrandom from 'seedrandom';

export interface System {
  readonly text: string;
  /** The facts by path. The first one decides. */
  readonly facts: readonly (readonly [path: string, value: string])[];
}

/** Each kind returns the settings that make its fact the deciding one. All values lie in the ordinary ranges. */
const KINDS: Record<string, (draw: (low: number, high: number) => number) => Record<string, string>> = {
  'nodes.api.params.cores': (draw) => {
    const cores = Math.round(draw(1, 8));
    return {
      fact: String(cores),
      work: `${Math.round(cores * draw(0.9, 2) * 20)}ms`,
      bound: `p99(users) < ${cores * 60}ms`,
    };
  },
  'nodes.db.params.cores': (draw) => ({ fact: '1', rate: `${Math.round(draw(240, 400))}`, query: '4.5ms' }),
  'nodes.db.params.service': (draw) => ({
    fact: `${draw(3, 5).toFixed(1)}ms`,
    bound: 'p50(users.read) < 6.8ms',
  }),
  'nodes.db.disk.sync': (draw) => ({
    fact: `${draw(2.2, 3).toFixed(1)}ms`,
    bound: 'p50(users.write) < 6.5ms',
  }),
  'nodes.api.bandwidth': (draw) => {
    const gbps = Math.round(draw(1, 10));
    return { fact: `${gbps}Gbps`, size: `${(gbps * draw(1.5, 4)).toFixed(1)}MB`, bound: 'p99(users) < 40ms' };
  },
  'nodes.api.lifecycle.start': (draw) => ({
    fact: `${Math.round(draw(60, 120))}s`,
    cores: '1',
    work: '500ms',
    arrivals: `profile(0s: 2/s, 30s: 2/s, ${Math.round(draw(120, 180))}s: 12/s)`,
    bound: 'max(users) < 15s',
  }),
};

export function systemOf(index: number): System {
  const random = seedrandom.alea(String(index));
  const draw = (low: number, high: number) => low + random() * (high - low);
  const [deciding, kind] = Object.entries(KINDS)[index % Object.keys(KINDS).length];
  const {
    fact,
    work = '200us',
    rate = '100',
    query = '0.3ms',
    size = '2kB',
    cores = '4',
    ...own
  } = kind(draw);
  const others = {
    'nodes.api.params.cores': cores,
    'nodes.db.params.cores': String(Math.round(draw(2, 16))),
    'nodes.db.params.service': query,
    'nodes.db.disk.sync': `${draw(0.1, 1).toFixed(1)}ms`,
    'nodes.api.bandwidth': `${Math.round(draw(1, 25))}Gbps`,
  };
  const rest = Object.entries(others).filter(([path]) => path !== deciding);
  const second = Math.floor(random() * rest.length);
  const text = `
${own.arrivals ? 'duration: 4min' : 'duration: 10s'}
warmUp: 1s
nodes:
  api: { model: service, count: 2, params: { ${random() < 0.5 ? 'threads: 200, ' : ''}operations: [ compute ${work}, call db ] } }
  db: { model: database }
  ${own.arrivals ? 'scaler: { model: autoscaler, params: { group: api, min: 2, max: 20, target: 50% } }' : ''}
clients:
  users: { target: api, arrivals: "${own.arrivals ?? `poisson(${rate}/s)`}", responseSize: ${size} }
expect: [ "${own.bound ?? 'p99(users) < 200ms'}" ]
`;
  return { text, facts: [[deciding, fact], rest[second], ...rest.toSpliced(second, 1)] };
}
