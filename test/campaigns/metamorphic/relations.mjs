/**
 * Checks the relations between verdicts that hold whatever the right answer is.
 *
 * A finding has a `relation`, an `expectation`, the `design` whose verdict is in doubt, and a `witness` that contradicts
 * it. A verdict may change by chance if its value is near the bound, so not every finding `isBreak`.
 */
import { settingOf } from '../../../dist/src/scenario/defaults/unstated.js';
import { withScaledBounds } from './bounds.mjs';
import { settingsOf } from './build.mjs';
import { servicesOf } from './mutations.mjs';
import { longEndOf, secondsOf, timeText } from './oracle.mjs';

const BOUND_FACTOR = 1.25;
/** A verdict that needs more runs than any floor is so near its bound that twins would be costly, and could differ by chance. */
const RUNS_MAX = 100;
/** If the build chooses the length, the long run is at most this many times that for the stated length. */
const CHOSEN_LENGTH_MAX = 4;

const withPeriod = (design, { duration_s, warmUp_s }) => ({
  ...design,
  duration: timeText(duration_s),
  warmUp: timeText(warmUp_s),
});

/** Checks the verdict of `foretell run`. `twins` names the equivalent designs to compare it with. */
export async function checkRun(tools, { design, omitsTimes }, twins) {
  const { build, oracle } = tools;
  const withoutTimes = ({ duration, warmUp, ...rest }) => rest;
  // A build without the key `continue` cannot choose a length, and gets the stated one.
  const isOpen = omitsTimes && (await build.load({ ...design, continue: false })) !== undefined;
  const submitted = isOpen ? withoutTimes : (each) => each;
  const refute = (each, { period }, indices) => {
    if (!isOpen) return oracle.refute(each, indices);
    const factor = Math.min(Math.max(1, period.duration_s / secondsOf(each.duration)), CHOSEN_LENGTH_MAX);
    return oracle.refute(
      withPeriod(each, period),
      indices,
      Math.max(factor * longEndOf(each), 2 * period.duration_s),
    );
  };
  const { value: result, events } = await build.countEvents(() => build.run(submitted(design)));
  const findings = await check(
    { build, submitted, refute },
    design,
    result,
    result.seeds.length > RUNS_MAX ? [] : twins,
  );
  const { verdict, reasons, followUp, period } = result;
  const isConfirmed =
    verdict === 'fail' &&
    (await oracle.confirmsFailure(isOpen ? withPeriod(design, period) : design, result));
  return { verdict, isConfirmed, period, reasons, followUp, events, design: submitted(design), findings };
}

/** Checks the answers of `size` and `limit` and each remedy, as passes of the designs that they recommend. */
export async function checkSearches(tools, { design }, twins) {
  const { build, oracle } = tools;
  const subject = {
    build,
    submitted: (each) => each,
    refute: (each, _, indices) => oracle.refute(each, indices),
  };
  const passed = { verdict: 'pass', expectations: design.expect.map(() => ({ verdict: 'pass' })) };
  const answers = [];
  const findings = [];
  for await (const [search, recommended] of answersOf(tools, design)) {
    answers.push(search);
    const own = await check(subject, recommended, passed, []);
    // An answer is at its bound, where either verdict is right. Its twins therefore all have weaker bounds.
    const weaker = await withScaledBounds(build, recommended, BOUND_FACTOR);
    const others = await compareTwins(
      subject,
      weaker,
      passed,
      twins.filter((twin) => twin !== 'bound'),
    );
    findings.push(...[...own, ...others].map((each) => ({ ...each, search })));
  }
  return { answers, findings };
}

const RANGE_START_MAX = 65_536;

async function* answersOf({ build, oracle }, design) {
  const set = (base, values) => build.withSettings(base, settingsOf(values));
  const threads = `nodes.${servicesOf(design)[0]}.params.threads`;
  const { scenario } = await build.load(design);
  const searched = set(design, unstatedHardwareOf(scenario));
  // A service that collects batches is invalid with fewer threads than a batch has requests.
  let lowest = 1;
  while (lowest < RANGE_START_MAX && !(await build.load(set(design, { [threads]: `${lowest}` }))))
    lowest *= 2;
  const range = `${threads}=${lowest}..${128 * lowest}`;
  const sized = await build.command('size', searched, { vary: [range], goal: 'smallest' });
  if (sized.answer) yield ['size', set(design, { [threads]: sized.answer.text })];

  // The range is narrow, because the cost of a run grows with the load.
  const [{ name, arrivals }] = scenario.clients;
  const path = `clients.${name}.arrivals`;
  const rate = (factor) => `${Number((factor * arrivals.rate).toPrecision(2))}/s`;
  const vary = `${path}=${arrivals.kind}(${rate(0.5)}..${rate(3)})`;
  const limited = await build.command('limit', searched, { vary, goal: 'largest', precision: 0.2 });
  if (limited.answer) yield ['limit', set(design, { [path]: limited.answer.text })];

  const busier = { [path]: `${arrivals.kind}(${rate(3)})` };
  const smaller = { [threads]: `${lowest}` };
  for (const harm of [smaller, busier, { ...busier, ...smaller }]) {
    const failing = set(design, harm);
    if ((await oracle.measure(failing, 'scout')).every(({ used }) => used < BOUND_FACTOR)) continue;
    const { advice = [] } = await build.run(failing, true);
    for (const remedy of advice)
      if (remedy.verdict === 'pass') yield ['remedy', await build.withoutUnused(set(failing, remedy.set))];
    return;
  }
}

/** A search refuses to rely on unlimited processors, unless the file states them. */
const unstatedHardwareOf = ({ unstated = [] }) =>
  Object.fromEntries(
    unstated.filter(({ watch }) => watch?.isHardware).map((each) => [settingOf(each), 'unlimited']),
  );

async function check(subject, design, result, twins) {
  const miss = result.verdict === 'pass' && (await subject.refute(design, result));
  const own = miss ? [{ ...miss, design: subject.submitted(design), isBreak: true }] : [];
  return [...own, ...(await compareTwins(subject, design, result, twins))];
}

async function compareTwins({ build, submitted, refute }, design, result, twins) {
  const findings = [];
  for (const relation of twins) {
    const twin = await TWINS[relation](build, design, result);
    if (!(await build.load(twin))) continue;
    const other = await build.run(submitted(twin));
    for (const [i, expectation] of design.expect.entries()) {
      const verdicts = [result, other].map(({ expectations }) =>
        expectations[i].isCutShort ? 'inconclusive' : expectations[i].verdict,
      );
      const forbidden = result.verdict === 'fail' ? 'fail,pass' : 'pass,fail';
      if (relation === 'bound' ? verdicts.join() !== forbidden : verdicts[0] === verdicts[1]) continue;
      // Only a PASS of the whole design promises anything about longer runs.
      const passing = [
        [design, result],
        [twin, other],
      ].find(([, { verdict }]) => verdict === 'pass');
      const isMissed = passing !== undefined && (await refute(...passing, [i])) !== undefined;
      // The two bounds are more than 10 % apart and the runs are the same, so chance is no excuse.
      const isFlip = relation === 'renaming' && !verdicts.includes('inconclusive');
      const isBreak = isMissed || isFlip || (relation === 'bound' && twin.expect[i] !== expectation);
      findings.push({
        relation,
        expectation,
        verdicts,
        design: submitted(design),
        witness: submitted(twin),
        isBreak,
      });
    }
  }
  return findings;
}

const TWINS = {
  /** A failure must remain with stricter bounds, and a pass must not fail with weaker ones. */
  bound: (build, design, { verdict }) =>
    withScaledBounds(build, design, verdict === 'fail' ? 1 / BOUND_FACTOR : BOUND_FACTOR),

  /** A group keeps its name if that is also a keyword or a model in the file. */
  async renaming(build, design) {
    let renamed = design;
    for (const [i, name] of Object.keys({ ...design.nodes, ...design.clients }).entries()) {
      const word = new RegExp(`(?<![\\w/-])${name}(?![\\w(-])`, 'g');
      const candidate = JSON.parse(JSON.stringify(renamed).replace(word, `group${99 - i}`));
      if (await build.load(candidate)) renamed = candidate;
    }
    return renamed;
  },

  'unrelated system'(_, design) {
    const arrivals = `poisson(${Number((100 / secondsOf(design.duration)).toPrecision(2))}/s)`;
    const bystander = { model: 'service', params: { cores: 4, operations: ['compute exponential(2ms)'] } };
    return {
      ...design,
      nodes: { ...design.nodes, bystander },
      clients: { ...design.clients, onlookers: { target: 'bystander', arrivals, timeout: '1s' } },
    };
  },
};
