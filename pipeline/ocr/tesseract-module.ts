// The WebAssembly build of Tesseract into functions on strings and pictures. `tesseract/build.ts` makes it.
import fs from 'node:fs';
import path from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import type { GreyImage } from './preprocess/grey-image.ts';

export interface Tesseract {
  /** `file` is named `<language>.traineddata`. */
  addLanguage(file: string, data: Uint8Array): void;
  /** Languages joined by `+`; to be called again for others. */
  start(languages: string): void;
  set(setting: string, value: string): void;
  /** What is read, as hOCR; null if nothing is. */
  read(picture: GreyImage): string | null;
}

/** What we use of https://webassembly.github.io/spec/js-api: TypeScript has it among the types of browsers only. */
interface Memory {
  readonly buffer: ArrayBuffer;
}
interface Module {
  readonly [Symbol.toStringTag]: 'WebAssembly.Module';
}
declare const WebAssembly: {
  readonly Memory: new (size: { initial: number }) => Memory;
  readonly Module: { imports(module: Module): readonly { readonly module: string; readonly name: string }[] };
  compile(bytes: Uint8Array): Promise<Module>;
  instantiate(module: Module, imports: System): Promise<{ readonly exports: Readonly<Record<string, unknown>> }>;
};

type System = Record<string, Record<string, () => number>>;

const program = path.join(import.meta.dirname, 'tesseract', 'tesseract.wasm.br');

/** WASI's word for what a system does not offer. */
const notOffered = 52;

export async function openTesseract(): Promise<Tesseract> {
  const module = await WebAssembly.compile(brotliDecompressSync(fs.readFileSync(program)));
  const { exports } = await WebAssembly.instantiate(module, bareSystem(module));
  const { memory } = exports;
  if (!(memory instanceof WebAssembly.Memory)) throw new Error('The recogniser has no memory.');
  const call = (name: string, ...values: readonly number[]): number => {
    const called = exports[name];
    if (typeof called !== 'function') throw new Error(`The recogniser has no function ${name}.`);
    return Number(called(...values));
  };
  /** Calls with the bytes of each value laid into its memory for that long. */
  const callWith = (name: string, bytes: readonly Uint8Array[], ...numbers: readonly number[]): number => {
    const places = bytes.map((each) => {
      const place = call('malloc', each.length);
      if (place === 0) throw new Error('The recogniser has no memory left.');
      new Uint8Array(memory.buffer).set(each, place);
      return place;
    });
    const answer = call(name, ...places, ...numbers);
    for (const place of places) call('free', place);
    return answer;
  };
  call('_initialize');
  return {
    addLanguage(file, data) {
      callWith('addLanguage', [text(file), data], data.length);
    },
    start(languages) {
      if (callWith('start', [text(languages)]) !== 0) throw new Error(`Tesseract cannot be started for ${languages}.`);
    },
    set(setting, value) {
      if (callWith('set', [text(setting), text(value)]) === 0) throw new Error(`Tesseract has no setting ${setting}.`);
    },
    read({ width, height, dots }) {
      const place = callWith('read', [dots], width, height);
      return place === 0 ? null : textAt(memory, place);
    },
  };
}

function text(value: string): Uint8Array {
  return Buffer.from(`${value}\0`);
}

function textAt({ buffer }: Memory, place: number): string {
  const bytes = Buffer.from(buffer, place);
  return bytes.toString('utf8', 0, bytes.indexOf(0));
}

/** No files, no clock, no output: whatever the module asks of its system is refused. */
function bareSystem(module: Module): System {
  const system: System = {};
  for (const { module: part, name } of WebAssembly.Module.imports(module)) {
    system[part] ??= {};
    system[part][name] = () => notOffered;
  }
  return system;
}
