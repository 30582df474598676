/** Suspends the inlining of V8's optimising compiler for code that runs too briefly to repay its compilation. */
import { cachedDataVersionTag, setFlagsFromString } from 'node:v8';

const FLAG = 'turbo-inlining';

/** Load the modules that `work` needs beforehand, because V8 rejects the code cache while its flags differ. */
export async function unoptimised<T>(work: () => Promise<T>): Promise<T> {
  const flags = cachedDataVersionTag();
  setFlagsFromString(`--no-${FLAG}`);
  const wasEnabled = cachedDataVersionTag() !== flags;
  try {
    return await work();
  } finally {
    if (wasEnabled) setFlagsFromString(`--${FLAG}`);
  }
}
