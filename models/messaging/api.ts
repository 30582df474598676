/** What a custom broker or consumer declares and reports. Published as `foretell/families/messaging`. */
export { broker, type Change, changeIn, delivering, delivery, dropped, handled, puller } from './contract.js';
