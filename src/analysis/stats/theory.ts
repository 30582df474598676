/**
 * Closed forms of queueing theory for stations and networks, to compare with simulations.
 *
 * Every formula cites its source.
 */
export { allenCunneen, halfinWhitt, kingman, squareRootStaffing } from './theory/approximations.js';
export { batches, geometricBatches } from './theory/batches.js';
export { che, zipfClasses } from './theory/che.js';
export { erlangB, erlangC } from './theory/erlang.js';
export { erlangA } from './theory/erlang-a.js';
export { finiteSource } from './theory/finite-source.js';
export { forkJoin, tailAtScale } from './theory/fork-join.js';
export { gim1 } from './theory/gim1.js';
export { jackson } from './theory/jackson.js';
export { kStaleness, missProbability, monotonicReads, type Quorum } from './theory/k-staleness.js';
export { little } from './theory/little.js';
export { powerOfChoices, redundancy } from './theory/load-balancing.js';
export { mdc } from './theory/mdc.js';
export { mg1 } from './theory/mg1.js';
export { mmc } from './theory/mmc.js';
export { mmck } from './theory/mmck.js';
export { mva } from './theory/mva.js';
export { priorities } from './theory/priority.js';
export { retrial } from './theory/retrial.js';
export { infiniteServers, processorSharing } from './theory/sharing.js';
export { srpt } from './theory/srpt.js';
export { fitUsl } from './theory/usl.js';
export { type WarsResult, wars } from './theory/wars.js';
