// Loads Tesseract as compiled to WebAssembly by tesseract.js.
import fs from 'node:fs';
import { createRequire } from 'node:module';
import { patchCore } from './patch.ts';

/** The part of Tesseract's `TessBaseAPI` that is used. `Init` and `SetImageFile` return 0 on success. */
interface TessBaseApi {
  Init(dataPath: null, languages: string, engineMode: number): number;
  SetVariable(name: string, value: string): boolean;
  /** Loads the file `/input`. */
  SetImageFile(exifOrientation: number, radians: number): number;
  Recognize(monitor: null): number;
  GetHOCRText(): string;
  End(): void;
}

export interface Core {
  readonly TessBaseAPI: new () => TessBaseApi;
  /** A file system in memory. With `canOwn`, the bytes are not copied. */
  readonly FS: {
    writeFile(path: string, bytes: Uint8Array, options: { canOwn: boolean }): void;
    unlink(path: string): void;
  };
}

/** Node's type declarations lack it. */
declare const WebAssembly: { validate(bytes: Uint8Array): boolean };

const load = createRequire(import.meta.url);

/** `patch` is for tests. */
export function loadCore(patch = patchCore): Promise<Core> {
  const build = hasSimd() ? 'tesseract.js-core/tesseract-core-relaxedsimd' : 'tesseract.js-core/tesseract-core';
  const wasmBinary = patch(fs.readFileSync(load.resolve(`${build}.wasm`)));
  // Standard output carries the messages to the parent process, so whatever Tesseract prints is discarded.
  return load(build)({ wasmBinary, print() {} });
}

/** Validates a module that declares the type `() => v128`. V8 rejects it on x86 processors without SSE 4.1. */
function hasSimd(): boolean {
  return WebAssembly.validate(Uint8Array.of(0, 0x61, 0x73, 0x6d, 1, 0, 0, 0, 1, 5, 1, 0x60, 0, 1, 0x7b));
}
