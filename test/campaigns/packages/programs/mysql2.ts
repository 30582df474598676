import { createPool } from 'mysql2/promise';
import { serve } from './shared.js';

const pool = createPool('mysql://app@server/app');

export const fetch = serve((text) => pool.query('SELECT ?', [text]).then(() => text));
