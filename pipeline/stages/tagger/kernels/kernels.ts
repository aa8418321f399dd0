// Loads the kernels, and allocates in their memory. kernels.as describes each of them.
import { kernelsInBase64 } from './compiled.ts';

/** Of a byte in the kernels' memory. */
export type Address = number;

type KernelName =
  | 'pack'
  | 'lookUp'
  | 'embed'
  | 'normalise'
  | 'quantise'
  | 'multiply'
  | 'addPositive'
  | 'addRows'
  | 'groupMeans'
  | 'pool'
  | 'join'
  | 'recur';

interface Exports extends Record<KernelName, (...values: number[]) => void> {
  readonly memory: { readonly buffer: ArrayBuffer; grow(pages: number): void };
  readonly quantisedRowBytes: { readonly value: number };
}

/** TypeScript declares this only for browsers. */
declare const WebAssembly: {
  Module: new (code: Uint8Array) => object;
  Instance: new (module: object) => { readonly exports: Exports };
};

export interface Kernels extends Exports {
  /** The bytes hold whatever was there before. */
  allocate(bytes: number): Address;
  copyIn(values: ArrayBufferView): Address;
  /** Frees all that `compute` allocates. */
  temporarily<Result>(compute: () => Result): Result;
}

const pageBytes = 65_536;
const cacheLineBytes = 64;

export function openKernels(): Kernels {
  const { exports } = new WebAssembly.Instance(new WebAssembly.Module(Buffer.from(kernelsInBase64, 'base64')));
  const { memory } = exports;
  // The kernels' own constants come first.
  let top = Math.max(pageBytes, memory.buffer.byteLength);
  const allocate = (bytes: number): Address => {
    const address = top;
    top += Math.ceil(bytes / cacheLineBytes) * cacheLineBytes;
    // Growing is slow, and pages cost nothing until they are used.
    if (top > memory.buffer.byteLength) memory.grow(Math.ceil(top / pageBytes));
    return address;
  };
  return {
    ...exports,
    allocate,
    copyIn({ buffer, byteOffset, byteLength }) {
      const address = allocate(byteLength);
      new Uint8Array(memory.buffer).set(new Uint8Array(buffer, byteOffset, byteLength), address);
      return address;
    },
    temporarily(compute) {
      const before = top;
      try {
        return compute();
      } finally {
        top = before;
      }
    },
  };
}
