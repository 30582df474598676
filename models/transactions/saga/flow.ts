/**
 * The state machine of a saga. `next` maps the current state and the result of a step to the next state. An
 * orchestrator stores the state, whereas in a choreography it travels with the events.
 *
 * The steps that can be undone run first, and then their reservations are confirmed. The pivot (the first step that
 * cannot be undone) follows, and all later steps must succeed (Richardson, Microservices Patterns, §4.3).
 * Compensations run in reverse order (Garcia-Molina and Salem, §1).
 */
import type { Json, NodeId } from '../../../src/model/index.js';

export type Saga = {
  /** The idempotency key. */
  readonly id: string;
  readonly key: Json;
  readonly amount: number;
  /** The operation seed of the request that began the saga. */
  readonly operationSeed: number;
  readonly coordinator: NodeId;
  readonly steps: readonly NodeId[];
  /** The index of the first step that cannot be undone, or the number of steps if every step can be undone. */
  readonly pivot: number;
  /** The nodes of the queue that carries the saga's events. Empty if events are sent directly. */
  readonly queue: readonly NodeId[];
  /** The number of state transitions so far. */
  readonly version: number;
  /**
   * The next action, which applies to the step with the index `step`. With `end`, the coordinator records the
   * outcome. With `release`, the step becomes final.
   */
  readonly action: 'do' | 'confirm' | 'undo' | 'end' | 'release' | 'none';
  readonly step: number;
  /**
   * `reserved` lists the steps that still need a `confirm`, and `held` lists the steps that still need a `release`.
   */
  readonly reserved: readonly number[];
  readonly held: readonly number[];
  /** The reason why the saga is being compensated. */
  readonly failure: Failure | null;
  readonly hasEnded: boolean;
};

/** The reason why a step failed. `silent` means that there was no response, so the step may have taken effect. */
type Failure = { readonly kind: 'refused' | 'silent'; readonly why: string };

/**
 * The result of a step. After `held`, the participant expects a `release`. After `reserved`, it also expects a
 * `confirm`.
 */
export type Result = { readonly kind: 'done' | 'held' | 'reserved' } | Failure;

export const DONE: Result = { kind: 'done' };

export const advanceSaga = (saga: Saga, result: Result): Saga => ({
  ...saga,
  ...changeOf(saga, result),
  version: saga.version + 1,
});

/** The member of a group that holds a key. */
export const memberFor = (members: readonly NodeId[], key: unknown): NodeId =>
  members[Number.isInteger(key) ? Math.abs(key as number) % members.length : 0]!;

/** The node that acts next. */
export const actorOf = ({ action, coordinator, steps, step }: Saga): NodeId =>
  action === 'end' ? coordinator : steps[step]!;

/** Whether a refusal starts the compensation. Other actions are repeated until they succeed. */
export const mayBeRefused = ({ action, step, pivot }: Saga): boolean =>
  action === 'confirm' || (action === 'do' && step <= pivot);

/** Whether the current step can be undone. Only then may the orchestrator stop retrying it and compensate. */
export const isUndoable = ({ action, step, pivot }: Saga): boolean => action === 'do' && step < pivot;

function changeOf(saga: Saga, result: Result): Partial<Saga> {
  const { action, step, pivot, reserved, held, failure } = saga;
  if ('why' in result) {
    const lastDone = result.kind === 'silent' ? step : step - 1;
    return { failure: result, ...backward(action === 'confirm' ? pivot - 1 : lastDone) };
  }
  switch (action) {
    case 'do':
      return {
        held: result.kind === 'done' ? held : [...held, step],
        ...forward(saga, step + 1, result.kind === 'reserved' ? [...reserved, step] : reserved),
      };
    case 'confirm':
      return forward(saga, pivot, reserved.slice(1));
    case 'undo':
      return backward(step - 1);
    default:
      return failure === null && held.length > 0
        ? { action: 'release', step: held[0]!, held: held.slice(1) }
        : { action: 'none' };
  }
}

const END = { action: 'end', hasEnded: true } as const;

function forward({ pivot, steps }: Saga, step: number, reserved: readonly number[]): Partial<Saga> {
  if (step === pivot && reserved.length > 0) return { action: 'confirm', step: reserved[0]!, reserved };
  return step < steps.length ? { action: 'do', step, reserved } : END;
}

const backward = (step: number): Partial<Saga> => (step < 0 ? END : { action: 'undo', step });
