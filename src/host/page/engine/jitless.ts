/** Disables zod's JIT, which the Content Security Policy forbids. Import this before any module that defines a schema. */
import { config } from 'zod';

config({ jitless: true });
