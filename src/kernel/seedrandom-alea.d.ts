/** Types for seedrandom's Alea generator. The published types cover only the package's main entry point. */
declare module 'seedrandom/lib/alea.js' {
  /** Johannes Baagøe's Alea, seeded from a string by his hash Mash. */
  function alea(seed: string): { double(): number };
  export = alea;
}
