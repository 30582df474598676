/** The API for models: everything that a model may import. */

export { countHolding, objectList } from '../kernel/collect.js';
export type { Discipline } from '../kernel/discipline.js';
export { Fifo } from '../kernel/fifo.js';
export { formatDuration, formatRatio } from '../kernel/format.js';
export { invariant } from '../kernel/invariant.js';
export type { Json } from '../kernel/json.js';
export { exp, log } from '../kernel/math.js';
export { shuffleFront } from '../kernel/random.js';
export { quantileNamed } from '../kernel/text.js';
export type { Threshold, Trip } from '../kernel/threshold.js';
export type { Duration, Instant } from '../kernel/time.js';
export { MICROSECOND, MILLISECOND, SECOND } from '../kernel/time.js';
export { leastConnections, peakEwma } from './balancing/least.js';
export { type Candidate, isBusier, type Picker } from './balancing/picker.js';
export { powerOfChoices } from './balancing/random.js';
export { NO_SERVER, Ranking } from './balancing/ranking.js';
export { smoothWeighted } from './balancing/round-robin.js';
export { change, withChanges } from './change.js';
export {
  broadcasts,
  type CallerConnection,
  connectionLimit,
  holdsSessions,
  nextHopOf,
  type OwnPool,
  type SessionsChanged,
} from './connections.js';
export type { Context, Disk, ParamsOf, SettingsOf, StepsByOperation } from './context.js';
export type {
  ControlPlane,
  Deployment,
  DesiredChanged,
  EndpointsChanged,
  Instance,
  InstanceChanged,
  SizeMove,
  WorkOutcomes,
} from './control-plane.js';
export { FIRST_VERSION, hostsNodes, isSuccess, resizes, scalable } from './control-plane.js';
export { dataLossMeasures, writesBehind } from './data-loss.js';
export { type DefaultRules, defaultRules } from './defaults.js';
export { type Called, type Demand, demand, type KeyOverlap, type Load, type MeansOf } from './demand.js';
export { stageMeasures } from './end-to-end.js';
export type { Episode, EpisodeSpec } from './episode.js';
export type { Channel, FaultEffect, Meta, MetaSlot, Trait, TraitValue } from './extensions.js';
export {
  allowsBursts,
  type BurstAllowance,
  carriesResponse,
  costsPerItem,
  defineChannel,
  defineFaultEffect,
  defineInheritedMeta,
  defineMeta,
  defineTrait,
  delivers,
  electsLeader,
  enqueues,
  followsPlan,
  followsSchedule,
  forwards,
  limitsDeliveries,
  needsEqualReplies,
  type Plan,
  pullsFrom,
  readsStoredValues,
  sendsDatagrams,
  startsOperations,
  subscribes,
  worksAlone,
} from './extensions.js';
export { asFact, CORES_FACT, type Fact } from './facts.js';
export type { ServeOptions, Ticket, WorkOptions } from './job.js';
export type {
  BulkMessage,
  CallResult,
  ConnectionEvent,
  ConnectionFailure,
  Message,
  NodeId,
  Ping,
  Received,
  Relayed,
  Reply,
  Request,
  RequestSpec,
} from './message.js';
export { CONNECT, unknownOutcome } from './message.js';
export type { Meter, MeterSpec } from './meter.js';
export type {
  AdminRequest,
  AnyModel,
  Assumptions,
  Entries,
  Gauge,
  Handled,
  Handler,
  Handlers,
  Model,
  NamedGroup,
  NodeView,
  Overload,
  ParamsCheck,
  Resource,
  Router,
  StoredEntry,
} from './model.js';
export { defineModel, messages, OWN_QUEUE } from './model.js';
export type { Monitor, MonitoredGroup, RecordMeasure, Violation } from './monitor.js';
export type { ModelTypes } from './names.js';
export type { OperationKinds } from './operations.js';
export type {
  AppliesWhen,
  Caller,
  Draw,
  ListProblem,
  MeasureSpec,
  MeasuresSpec,
  ParamsSpec,
} from './params.js';
export {
  bandwidth,
  choice,
  count,
  counts,
  delay,
  delays,
  duration,
  durations,
  elapsed,
  flag,
  list,
  names,
  nodes,
  operationNames,
  orNone,
  overTime,
  rate,
  ratio,
  routes,
  share,
  size,
  steps,
} from './params.js';
export type { Address, NameQuery } from './places.js';
export { nameService, rankByPlace, tiersByRank } from './places.js';
export type { Balance, Callee, Connection, Policy } from './policy.js';
export type { Call, Process } from './process.js';
export { EPOCH_MS, type LoggedSql, type Socket, type SocketEvents } from './program.js';
export { callsOneNode, type Scaling, scalesWith, sharded } from './scaling.js';
export { startParam, takesFirstLeader } from './start.js';
export { type Given, type ScopeGroup, structured } from './structured.js';
export { type ReportedError, type ServerHost, tcpServer } from './tcp-server.js';
export type { Access, MicroOp } from './transaction.js';
export {
  completed,
  holds,
  isCondition,
  isReadOnlyTransaction,
  isWrite,
  keysOf,
  microOpsOf,
  runBuffered,
  TXN,
  valueAfter,
} from './transaction.js';
