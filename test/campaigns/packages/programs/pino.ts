import pino from 'pino';
import { serve } from './shared.js';

const logger = pino();

export const fetch = serve(async (text) => {
  const child = logger.child({ text });
  child.info('request');
  return child.bindings().text;
});
