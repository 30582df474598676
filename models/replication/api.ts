/** What a custom quorum system declares. Published as `foretell/families/replication`. */
export { quorumSystem } from './quorums-trait.js';
