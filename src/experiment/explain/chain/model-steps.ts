/** The entries of a counterexample in a scenario of models: the steps in the causal past of the violation. */

import type { Instant } from '../../../kernel/time.js';
import type { NodeId, Reply, Request } from '../../../model/message.js';
import type { Flight, Step } from '../../../sim/journal/step.js';
import type { Subject } from '../../run/job.js';
import { learn, type Naming, type Nodes, nodeNames, processOn } from '../../run/node-names.js';
import { changesText } from './changes-text.js';
import { describe } from './describe.js';
import { disputedIn, originsIn } from './disputed-values.js';
import { type Action, comparable, type Entry } from './entry.js';
import { factsOf } from './facts.js';
import { folded } from './fold.js';
import { isClock, leavesOf } from './leaves.js';
import { prematureIn } from './losses.js';
import { type Merged, merged } from './merge.js';
import { protocolChanges, protocolFieldsOf } from './protocol-state.js';
import type { Scene } from './scene.js';
import { scopesOf } from './scopes.js';
import { keyOf, statesIn } from './states.js';
import { eventText, sentTexts } from './step-text.js';
import { changeTexts, withRanges } from './value-text.js';
import { type Witnesses, witnessesOf } from './witnesses.js';

export function modelEntries(subject: Subject, steps: readonly Step[], nodes: Nodes): Entry[] {
  const { all, byId } = merged(steps);
  const witnesses = witnessesOf(subject, all, nodes);
  if (witnesses.steps.length === 0) return [];
  const facts = factsOf(all, nodes);
  const naming = namingOf(all, nodes);
  const flights = all.flatMap(({ sent }) => sent);
  const past = pastOf(all, witnesses);
  const arrived = new Set(past.flatMap(({ event }) => (event.kind === 'receive' ? event.flight : [])));
  // The line of an arrival has all that the line of its sending would have.
  const isImplied = ({ event, sent }: Merged) =>
    (event.kind === 'send' || event.kind === 'start') &&
    sent.every((each) => each.from === each.to || (arrived.has(each) && !facts.isDelayed(each)));
  const isDisputed = disputedIn(subject, all);
  const origins = originsIn(subject, past, witnesses.steps[0]!, isDisputed, nodes);
  const alone = new Set([...witnesses.steps, ...origins]);
  const shown = past.filter((step) => alone.has(step) || !isImplied(step));
  const folds = folded(shown, alone, facts, (step) =>
    comparable(eventText(step, naming) + outcomeOf(step, naming)),
  );
  const scene: Omit<Scene, 'lineOf' | 'isShown'> = {
    ...naming,
    isImportant: (item) => leavesOf(item).some(([, value]) => witnesses.values.has(value)),
    isDisputed,
    origins,
    facts,
    witnesses,
    end: subject.aftermathTo ?? subject.to,
    crashes: all.filter(({ event }) => event.kind === 'crash'),
    flights,
    requests: new Map(
      flights.flatMap((each) =>
        each.message.kind === 'request' ? [[(each.message as Request).id, each]] : [],
      ),
    ),
    premature: prematureIn(past, byId),
  };
  const scopes = scopesOf(past, subject, scene);
  const statesAfter = statesIn(past, naming);
  const entryOf = new Map<Merged | Flight | undefined, Entry>();
  return folds.map((fold) => {
    const first = fold[0]!;
    const isCompared = !facts.isIdle(first) && !['crash', 'restart'].includes(first.event.kind);
    const entry: Entry = {
      at: first.at,
      scope: scopes.get(first)!,
      actions: () => (isCompared ? [actionOf(first, nodes)] : []),
      describe: (numberOf) => ({
        ...describe(fold, numberOf(entry), {
          ...scene,
          // A monitor names the nodes of clients, whereas a checker names their processes.
          ...(subject.violation === undefined && { processOf: processNames(scene, first.at) }),
          lineOf: ({ step = -1 }) => numberOf(entryOf.get(byId.get(step))),
          isShown: (flight) => numberOf(entryOf.get(flight)) > 0,
        }),
        ...keyOf(first, scene),
        states: statesAfter(fold.findLast((step) => step === fold.find(({ node }) => node === step.node))!),
      }),
    };
    // A repetition has another time than its line, so nothing refers to it.
    for (const step of fold)
      if (step === fold.find(({ node }) => node === step.node)) entryOf.set(step, entry);
    if (first.event.kind === 'receive') entryOf.set(first.event.flight, entry);
    return entry;
  });
}

export const modelActions = (steps: readonly Step[], nodes: Nodes): Action[] =>
  merged(steps).all.map((step) => actionOf(step, nodes));

/** It uses no names that were learnt from the run, because another run may teach other ones. */
const actionOf = (step: Merged, nodes: Nodes): Action => ({
  at: step.at,
  event: `${step.node} ${eventText(step, { nodes }, { isBrief: protocolFieldsOf(step.node, nodes) !== undefined })}`,
  outcome: [
    ...withRanges(protocolChanges(step, nodes))
      .filter((each) => !isClock(each))
      .flatMap((each) => changeTexts([each], nodeNames({ nodes }, step.node))),
    ...sendsOf(
      step,
      { nodes },
      ({ message }) => message.kind === 'reply' || protocolFieldsOf(step.node, nodes) === undefined,
    ),
  ],
});

/** The changes and the messages of a step, without timestamps and without what the network did. */
function outcomeOf(step: Merged, naming: Naming): string {
  const changed = changesText(
    step.changes.filter((each) => !isClock(each)),
    nodeNames(naming, step.node),
  );
  return [changed, ...sendsOf(step, naming, () => true)].join('; ');
}

function sendsOf({ sent }: Merged, naming: Naming, isDetailed: (flight: Flight) => boolean): string[] {
  // The processes of clients may have other numbers in another run.
  const processOf = (id: NodeId) => (naming.nodes[id]!.group.model === undefined ? 'the client' : undefined);
  return sentTexts(sent, { ...naming, processOf }, isDetailed, () => '').map((text) => `sends ${text}`);
}

function namingOf(all: readonly Merged[], nodes: Nodes): Naming {
  const evidence = new Map();
  for (const step of all) learn({ evidence }, step);
  return { nodes, evidence };
}

/**
 * The steps that happen before the observed steps (Lamport, 1978). What did not arrive can be a cause too, so crashes and
 * the senders of messages that were lost or still under way count as well.
 */
function pastOf(all: readonly Merged[], { observed }: Witnesses): Merged[] {
  const past = new Set(observed);
  const reached = new Set<NodeId>();
  for (const step of all.toReversed()) {
    const isMissed =
      step.sent.some(({ to }) => reached.has(to)) || (step.event.kind === 'crash' && reached.size > 0);
    if (!past.has(step) && !reached.has(step.node) && !isMissed) continue;
    past.add(step);
    reached.add(step.node);
    if (step.source !== undefined) past.add(step.source);
  }
  return all.filter((step) => past.has(step));
}

/** Names a client by the process that a message belongs to, or else by the process of its latest request. */
const processNames =
  ({ nodes, flights, requests }: Pick<Scene, 'nodes' | 'flights' | 'requests'>, at: Instant) =>
  (id: NodeId, flight?: Flight): string | undefined => {
    if (nodes[id]!.group.model !== undefined) return undefined;
    const request = flight?.message.kind === 'reply' ? requests.get((flight.message as Reply).id) : flight;
    const process =
      request?.process ??
      flights.findLast((each) => each.from === id && each.sentAt <= at && each.process !== undefined)
        ?.process;
    return process === undefined ? undefined : processOn(nodes[id]!, process);
  };
