import 'dotenv/config';
import { serve } from './shared.js';

export const fetch = serve(async (text) => process.env.GREETING === 'hello' && text);
