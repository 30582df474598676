/** Keeps zod from compiling code, which the page's policy forbids. Import it before any module that defines a schema. */
import { config } from 'zod';

config({ jitless: true });
