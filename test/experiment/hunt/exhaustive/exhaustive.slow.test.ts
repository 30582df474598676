/** The search finds a flaw within its bounds as a case that fails in the simulator, and claims no more than it has covered. */
import { describe, expect, test } from 'vitest';
import { caspaxos } from '../../../../bench/exhaustive/caspaxos.js';
import { runCase } from '../../../../src/experiment/hunt/case.js';
import { loaded, searched } from './searched.js';

const scenarioOf = (node = '', rest = '', expect = 'linearizable(app)') => `
duration: 1s
nodes: { db: { model: ./own.ts, count: 2, ${node} } }
clients: { app: { target: db, arrivals: poisson(20/s), operations: { read: 50%, write: 50% } } }
expect: [ ${expect} ]
${rest}`;

/** The first node keeps the value, and the other one passes requests on. */
const register = (write, more = {}) => ({
  init: (_saved, ctx) => ({ value: ctx.disk.read('value') ?? null }),
  ...more,
  on: {
    request(state, request, ctx) {
      if (ctx.self !== ctx.members[0]) ctx.send(ctx.members[0], request);
      else if (request.f === 'read') ctx.ok(request, state.value);
      else write(state, request, ctx);
    },
    done(state, { request }, ctx) {
      state.value = request.value;
      ctx.ok(request, request.value);
    },
    ...more.on,
  },
});

const durable = (_state, request, ctx) => {
  ctx.disk.write('value', request.value);
  ctx.disk.sync({ kind: 'done', request });
};
const volatile = (state, request, ctx) => {
  state.value = request.value;
  ctx.ok(request, request.value);
};
const bounds = (stated: string) => `hunt: { exhaustive: { ${stated} } }`;
const kindsOf = ({ failure }) => failure?.scenario.faults.map(({ action }) => action.kind);

describe('a flaw is found only if the bounds allow what it needs', () => {
  const expiring = register(
    (state, request, ctx) => {
      volatile(state, request, ctx);
      ctx.setTimer({ kind: 'expire' }, 5_000_000);
    },
    { on: { expire: (state) => void Object.assign(state, { value: null }) } },
  );
  // The second node applies the two halves of a write in the order of their arrival.
  const halves = {
    init: () => ({ value: null }),
    on: {
      request(state, request, ctx) {
        if (request.f === 'read' && ctx.self === 1) return ctx.ok(request, state.value);
        if (request.f === 'read' || ctx.self === 1) return ctx.fail(request, 'wrong node');
        ctx.send(1, { kind: 'clear' });
        ctx.send(1, { kind: 'set', request });
      },
      clear: (state) => void Object.assign(state, { value: null }),
      set: (state, { request }, ctx) => volatile(state, request, ctx),
    },
  };

  // A node passes each write on once, so only the copy of that message can do harm.
  const relayed = {
    init: () => ({ value: null, ids: [] }),
    on: {
      request(state, request, ctx) {
        if (request.f === 'read' && ctx.self === 0) return ctx.ok(request, state.value);
        if (request.f === 'read' || state.ids.includes(request.id)) return;
        state.ids.push(request.id);
        ctx.send(0, { kind: 'set', request });
      },
      set: halves.on.set,
    },
  };

  test.each([
    ['crashes', register(volatile), ''],
    ['timeouts', expiring, ''],
    ['overtakes', halves, ''],
    ['duplicates', relayed, 'network: { duplicate: 1% }'],
  ])('%s', (bound, model, more) => {
    const operations = bound === 'duplicates' ? 3 : 2;
    const within = (count: number) =>
      searched(scenarioOf('', `${more}\n${bounds(`operations: ${operations}, ${bound}: ${count}`)}`), model);
    const [search] = within(0).result.searches;
    expect([search!.finished.at(-1)!.operations, search!.unfinished]).toEqual([operations, []]);
    const { failure } = within(1);
    expect(runCase(failure!.scenario, loaded(scenarioOf(), model).models).failures).toMatchObject([
      { signature: 'linearizable(app)' },
    ]);
  });

  test('a model that assumes ordered messages gets no others', () => {
    const ordered = { ...halves, assumes: () => ({ never: ['message-reordered'] }) };
    expect(searched(scenarioOf('', bounds('overtakes: unlimited')), ordered).failure).toBeUndefined();
  });
});

describe('the request of a client may arrive twice', () => {
  const single = (stated: string) =>
    scenarioOf('', `network: { duplicate: 1% }\n${bounds(stated)}`).replace('count: 2', 'count: 1');
  /** Ignores a write if `isRepeated` says so, given the sequence number of the last write of its session. */
  const deduplicating = (isRepeated) =>
    register(
      (state, request, ctx) => {
        if (isRepeated(request.sequence, state.last[request.session])) return;
        state.last[request.session] = request.sequence;
        volatile(state, request, ctx);
      },
      { init: () => ({ value: null, last: {} }) },
    );

  test('a write that is applied again fails in the simulator', () => {
    expect(searched(single('operations: 3'), register(volatile)).failure).toBeUndefined();
    const { failure } = searched(single('operations: 3, duplicates: 1'), register(volatile));
    expect(failure?.scenario.faults).toMatchObject([
      { action: { kind: 'hold-next', copy: true, message: 'write', from: { group: 'app' } } },
    ]);
  });

  test('a table of sessions makes the copy harmless', () => {
    const model = deduplicating((sequence, last = 0) => sequence <= last);
    expect(searched(single('operations: 3, duplicates: 1'), model).result.searches).toMatchObject([
      { finished: [{ operations: 3, duplicates: 1 }], unfinished: [] },
    ]);
  });

  test('on an ordered link, the copy does not follow the next request of its session', () => {
    const model = deduplicating((sequence, last) => sequence === last);
    const ordered = { ...model, assumes: () => ({ never: ['message-reordered'] }) };
    const text = single('operations: 3, duplicates: 1');
    expect(searched(text, model).failure).toBeDefined();
    expect(searched(text, ordered).result.searches).toMatchObject([{ finished: [{ operations: 3 }] }]);
  });

  test('a refusal of one copy does not say that the operation had no effect', () => {
    const model = register((state, request, ctx) => {
      if (state.isWarm) return volatile(state, request, ctx);
      state.isWarm = true;
      ctx.fail(request, 'not ready');
    });
    expect(searched(single('duplicates: 1'), model).result.searches).toMatchObject([
      { finished: [{ operations: 2, duplicates: 1 }], unfinished: [] },
    ]);
  });
});

describe('a timer without a delay', () => {
  const swaps = (text: string) => text.replace('read: 50%, write: 50%', 'cas: 100%');
  /** Compares now and swaps later. The second node passes requests on. */
  const deferring = (isTaken: (request, state) => boolean) => ({
    init: () => ({ value: null, waiting: 0 }),
    on: {
      request(state, request, ctx) {
        if (ctx.self !== 0) ctx.send(0, { ...request, isForwarded: true });
        else if (!isTaken(request, state)) ctx.fail(request, 'busy');
        else if (state.value !== request.value[0]) ctx.no(request);
        else {
          state.waiting++;
          ctx.after(0, { kind: 'swap', request });
        }
      },
      swap(state, { request }, ctx) {
        Object.assign(state, { value: request.value[1], waiting: state.waiting - 1 });
        ctx.ok(request, request.value);
      },
    },
  });

  test.each([
    ['a request', (request) => !request.isForwarded],
    ['a message that is sent later', (request, { waiting }) => waiting === Number(request.isForwarded ?? 0)],
  ])('is overtaken in the simulator by %s', (_, isTaken) => {
    const { failure } = searched(
      swaps(scenarioOf('never: [crash]', bounds('overtakes: 1'))),
      deferring(isTaken),
    );
    expect(failure?.outcome.failures).toMatchObject([{ signature: 'linearizable(app)' }]);
  });

  test('that only a later request can overtake leaves no claim of coverage', () => {
    const model = register((_state, request, ctx) => {
      ctx.ok(request, request.value);
      ctx.after(0, { kind: 'done', request });
    });
    expect(searched(scenarioOf('never: [crash]'), model)).toEqual({
      result: { searches: [], obstacle: expect.stringContaining('no run could repeat them') },
    });
  });
});

test('a correct model holds, and the result lists what was finished and what was not', () => {
  const { result, failure } = searched(scenarioOf(), register(durable));
  expect(failure).toBeUndefined();
  const [{ finished, unfinished }] = result.searches;
  expect(finished).toContainEqual(expect.objectContaining({ operations: 3, timeouts: null }));
  expect(unfinished).not.toEqual([]);
  expect(searched(scenarioOf(), register(durable)).result).toEqual(result);
});

describe('a search ends unfinished when its memory is full', () => {
  const remembering = (extra: (ids: number[]) => unknown) =>
    register(
      (state, request, ctx) => {
        volatile(state, request, ctx);
        state.ids = [...(state.ids ?? []), request.id];
        ctx.send(1, { kind: 'note', extra: extra(state.ids) });
      },
      { on: { note: () => undefined } },
    );
  const reached = (model) => {
    const options = { work: Infinity, bytesMax: 3_000_000 };
    const [search] = searched(scenarioOf('', bounds('operations: 20')), model, options).result.searches;
    return search!.unfinished[0]!;
  };

  test.each([
    ['lists', (ids) => [ids, Array(30_000).fill(0)]],
    ['texts', (ids) => String(ids).padEnd(100_000)],
  ])('large %s in messages fill it sooner', (_, extra) => {
    expect(reached(remembering(extra)).operations).toBeLessThan(reached(remembering(String)).operations);
  });
});

test('a group that never crashes is not crashed', () => {
  expect(kindsOf(searched(scenarioOf(), register(volatile)))).toContain('crash');
  const { result, failure } = searched(scenarioOf('never: [crash]'), register(volatile));
  expect([failure, result.searches[0]!.finished.map(({ crashes }) => crashes)]).toEqual([undefined, [0]]);
});

test('a message that is ignored at first is delivered later too', () => {
  const model = {
    init: () => ({ isOpen: false }),
    on: {
      request(_state, _request, ctx) {
        if (ctx.self === 0) ctx.send(1, { kind: 'knock' });
        else ctx.after(1_000_000, { kind: 'open' });
      },
      open: (state) => void Object.assign(state, { isOpen: true }),
      knock(state) {
        if (state.isOpen) throw new Error('nobody is at home');
      },
    },
  };
  const { failure } = searched(scenarioOf('', bounds('timeouts: 1')), model);
  expect(failure?.outcome.failures).toMatchObject([{ signature: 'invariant(db): no-exception' }]);
});

test('an invariant with a memory is checked across a crash', () => {
  const monitored = (write) =>
    register(write, {
      rules: ['keeps'],
      monitor({ check }) {
        let hadValue = false;
        return {
          after(node, { value }) {
            hadValue ||= value !== null;
            return node === 0
              ? check('keeps', value !== null || !hadValue, () => 'the value is gone')
              : undefined;
          },
        };
      },
    });
  const text = scenarioOf('', bounds('operations: 1, crashes: 1'), 'invariant(db.keeps)');
  expect(searched(text, monitored(volatile)).failure?.outcome.failures).toMatchObject([
    { signature: 'invariant(db): keeps' },
  ]);
  expect(searched(text, monitored(durable)).result.searches).toMatchObject([
    { expectations: ['invariant(db)', 'invariant(db.keeps)'], finished: [{ crashes: 1 }] },
  ]);
});

test('a monitor remembers a state that has left no trace', () => {
  const model = {
    rules: ['one-vote'],
    init: () => ({ vote: null }),
    on: {
      request(state, request, ctx) {
        state.vote ??= request.f;
        ctx.ok(request, null);
      },
    },
    monitor({ check }) {
      const votes = new Map();
      return {
        after: (node, { vote }) =>
          vote === null
            ? undefined
            : check('one-vote', votes.getOrInsert(node, vote) === vote, () => 'a second vote'),
      };
    },
  };
  const { failure } = searched(scenarioOf('', bounds('crashes: 1'), 'invariant(db)'), model);
  expect(failure?.outcome.failures).toMatchObject([{ signature: 'invariant(db): one-vote' }]);
});

test('a client may get only the second of two replies', () => {
  const model = register(
    (state, request, ctx) => {
      volatile(state, request, ctx);
      ctx.after(5_000_000, { kind: 'giveUp', request });
    },
    { on: { giveUp: (_state, { request }, ctx) => ctx.fail(request, 'too late') } },
  );
  expect(kindsOf(searched(scenarioOf('', bounds('timeouts: 1')), model))).toEqual(['hold-next']);
});

test('an ordered link without loss loses what arrives while its node is down', () => {
  // The second node stores each write, and confirms the message that follows it.
  const model = {
    assumes: () => ({ never: ['message-lost', 'message-reordered'] }),
    init: (saved) => saved ?? { value: null },
    on: {
      request(state, request, ctx) {
        if ((request.f === 'read') !== (ctx.self === 1)) return ctx.fail(request, 'wrong node');
        if (request.f === 'read') return ctx.ok(request, state.value);
        ctx.send(1, { kind: 'store', value: request.value });
        ctx.send(1, { kind: 'confirm', request });
      },
      store: (state, { value }, ctx) => ctx.persist(Object.assign(state, { value })),
      confirm: (_state, { request }, ctx) => ctx.ok(request, request.value),
    },
  };
  expect(searched(scenarioOf('', bounds('crashes: 0')), model).failure).toBeUndefined();
  expect(kindsOf(searched(scenarioOf('', bounds('crashes: 1')), model))).toContain('crash');
});

test.each(['wallClock', 'monotonicClock'])('%s may give ids, and is said not to vary', (clock) => {
  const model = {
    init: () => ({}),
    on: { request: (_state, request, ctx) => ctx.ok(request, `${ctx.self} ${ctx[clock]()}`) },
  };
  const text = scenarioOf('never: [crash]', '', 'unique-ids(app)').replace(
    'read: 50%, write: 50%',
    'generate: 100%',
  );
  const { result, failure } = searched(text, model);
  expect([failure, result.fixed]).toEqual([undefined, expect.arrayContaining(['clocks'])]);
});

describe('there is no search, and one line says why', () => {
  class Hidden {
    #value = null;
    value() {
      return this.#value;
    }
  }
  // A write waits longer than any timer that it has set, so the order of the two timers is certain.
  const waiting = register(
    (_state, request, ctx) => {
      ctx.after(1_000_000, { kind: 'apply', request });
      ctx.after(2_000_000, { kind: 'confirm', request });
    },
    {
      on: {
        apply: (state, { request }) => void Object.assign(state, { value: request.value }),
        confirm: (_state, { request }, ctx) => ctx.ok(request, request.value),
      },
    },
  );
  function* sleeping(_state, request, ctx) {
    yield* ctx.sleep(1);
    ctx.ok(request, null);
  }

  test.each([
    ['db has processes', { init: () => ({}), on: { request: sleeping } }],
    ['db uses ctx.connect', register((_state, _request, ctx) => ctx.connect(1))],
    ['db depends on elapsed time', register(durable, { assumes: () => ({ clockDriftMax: 0.01 }) })],
    ['seems to depend on elapsed time', waiting],
    ['holds a Hidden', register(durable, { init: () => ({ value: null, hidden: new Hidden() }) })],
    ['give db different states', register(durable, { init: () => ({ value: null, closure: () => 1 }) })],
  ])('%s', (why, model) => {
    expect(searched(scenarioOf('never: [crash]'), model)).toEqual({
      result: { searches: [], obstacle: expect.stringContaining(why) },
    });
  });
});

test.each(['unsynced-promise', 'stale-promise'])('the flaw %s of CASPaxos is found', (bug) => {
  const text = scenarioOf(`params: { bug: ${bug} }`)
    .replace('count: 2', 'count: 3')
    .replace('read: 50%, write: 50%', 'cas: 100%');
  expect(searched(text, caspaxos, { work: 2_000_000 }).failure?.outcome.failures).toMatchObject([
    { signature: 'linearizable(app)' },
  ]);
});

test('a crash loses a change that a model has made to an object after writing it', () => {
  const model = {
    init: (_saved, ctx) => ({ values: ctx.disk.read('values') ?? {} }),
    on: {
      request({ values }, request, ctx) {
        if (request.f === 'read') return ctx.ok(request, values[request.key] ?? null);
        const isFirst = Object.keys(values).length === 0;
        values[request.key] = request.value;
        if (isFirst) ctx.disk.write('values', values);
        ctx.disk.sync({ kind: 'done', request });
      },
      done: (_state, { request }, ctx) => ctx.ok(request, request.value),
    },
  };
  const schedule = ['write, value: 1', 'write, value: 2', 'read'].map(
    (each, i) => `{ at: ${10 * i + 1}ms, f: ${each}, key: 0 }`,
  );
  const text = `
duration: 1s
nodes: { db: { model: ./own.ts } }
clients: { app: { target: db, schedule: [ ${schedule} ] } }
faults: [ { at: 15ms, for: 1ms, crash: db/1 } ]
expect: [ linearizable(app) ]`;
  const { scenario, models } = loaded(text, model);
  expect(runCase(scenario, models).failures).toMatchObject([{ signature: 'linearizable(app)' }]);
});
