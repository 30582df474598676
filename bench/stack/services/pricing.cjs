/** The dependency of `web`. It waits, as if for a remote system. */
const { serve, varied } = require('./serve.cjs');
const { setTimeout: sleep } = require('node:timers/promises');

const QUOTE_MS = 40;
let slowdown = 1;

function slow(by) {
  slowdown = by;
}

const configure = (settings) => slow(settings.pricingSlowdown);

serve({ 'GET /quotes/:id': (id) => sleep(varied(QUOTE_MS * slowdown), String(id)) }, { configure, slow });
