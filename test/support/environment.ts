/** Test files share a process, so a variable that one of them stubs must not reach the next. */
import { afterAll, vi } from 'vitest';

afterAll(() => {
  vi.unstubAllEnvs();
});
