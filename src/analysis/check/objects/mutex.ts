/** A mutex as in Knossos' model: any process may `acquire` it while it is free, or `release` it while it is held. */
import { byStart } from '../../../kernel/collect.js';
import { type Operation, processName } from '../../history/history.js';
import { type Contradiction, type ExplanationPart, ILLEGAL, type Specification } from './specification.js';
import { showJson } from './value.js';

/** Specifies a mutex that is initially free, or initially held if the initial value is `true`. */
export function mutex(): Specification<boolean> {
  return {
    name: 'mutex',
    functions: ['acquire', 'release'],
    initial: (option) => (option === undefined || typeof option === 'boolean' ? option === true : ILLEGAL),
    step(held, call) {
      // A failed `acquire` means that the mutex was held, and a failed `release` means that it was free.
      if (call.outcome === 'fail') return held === (call.f === 'acquire') ? held : ILLEGAL;
      return held === (call.f === 'release') ? !held : ILLEGAL;
    },
    key: (held) => (held ? 1 : 0),
    describeState: (held) => (held ? 'held' : 'free'),
    describeCall: (call) => `${call.f}${call.outcome === 'fail' ? ' (refused)' : ''}`,
    explain: explainBothHeld,
    informativeWhenFailed: (call) => call.f === 'acquire',
    isRead: (call) => call.outcome === 'fail',
  };
}

/** The time in which a process certainly held the mutex. */
interface Hold {
  readonly acquire: Operation;
  /** The process's next release, whatever its outcome, or `undefined` if there is none. */
  release: Operation | undefined;
}

/** Explains the last overlap of two lock holders before the illegal completion. */
function explainBothHeld(operations: readonly Operation[], stuckAt: Operation): Contradiction | undefined {
  const last = new Map<Operation['process'], Hold>();
  const holds: Hold[] = [];
  for (const operation of operations) {
    const own = last.get(operation.process);
    if (operation.f === 'release' && own !== undefined) own.release ??= operation;
    if (operation.f !== 'acquire' || operation.outcome !== 'ok' || operation.end > stuckAt.end) continue;
    const hold = { acquire: operation, release: undefined };
    last.set(operation.process, hold);
    holds.push(hold);
  }
  const until = ({ release }: Hold) => release?.start ?? Infinity;
  let both: readonly [Hold, Hold] | undefined;
  /** Of the holds seen so far, the one that is released last. */
  let longest: Hold | undefined;
  for (const hold of holds.sort((a, b) => a.acquire.end - b.acquire.end)) {
    if (longest !== undefined && until(longest) > hold.acquire.end) both = [longest, hold];
    if (longest === undefined || until(hold) > until(longest)) longest = hold;
  }
  return both === undefined ? undefined : explain(both);
}

function explain([one, other]: readonly [Hold, Hold]): Contradiction {
  const releases = [one.release, other.release].filter((release) => release !== undefined);
  const first = releases.sort(byStart)[0];
  const { key } = other.acquire;
  const what = `Both ${processName(one.acquire)} and ${processName(other.acquire)} held the lock${key === undefined ? '' : ` ${showJson(key)}`}, `;
  const until: ExplanationPart[] =
    first === undefined
      ? [' onwards, and neither released it']
      : [' ', { invocationOf: first, preposition: 'to' }];
  return {
    window: [one.acquire, other.acquire, ...releases].sort(byStart),
    because: [what, { completionOf: other.acquire, preposition: 'from' }, ...until, '.'],
    whole: true,
  };
}
