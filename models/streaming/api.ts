/** What a custom producer or consumer of a log needs. Published as `foretell/families/streaming`. */
export { eventTime, type Fetch, type Fetched } from './protocol.js';
