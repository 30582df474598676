/** The part of the WebAssembly API that is used here. TypeScript declares it only together with the DOM. */

export type Module = object;

export interface Memory {
  readonly buffer: ArrayBuffer;
}

export interface Instance {
  readonly exports: { readonly memory: Memory };
}

interface Api {
  readonly Memory: { readonly prototype: Memory };
  readonly Module: {
    new (bytes: Uint8Array): Module;
    imports(module: Module): readonly { readonly module: string; readonly name: string }[];
    exports(module: Module): readonly { readonly name: string }[];
    customSections(module: Module, name: string): readonly ArrayBuffer[];
  };
}

export const wasm: Api = Reflect.get(globalThis, 'WebAssembly');
