// Patches the WebAssembly core of tesseract.js in memory, so that its hottest loops call the functions of `kernels.ts`.
//
// The offsets and variable numbers are those that `wasm-objdump -d` prints for one build. Any other build is left as it is.
import { hash } from 'node:crypto';
import { type Code, call, local, nop, unsigned, type WasmFunction } from './assembler.ts';
import * as kernels from './kernels.ts';

/** Of `tesseract-core-relaxedsimd.wasm` in tesseract.js-core 7.0.0. */
const knownSha256 = '45f8c9b516df326b6ae6b493ed3a6289df5cbd10490e7b6ff8bf5b12ea42d1da';

/** The first and last byte of the instructions to replace, the kernel, and the local variables that are passed to it. */
type Patch = readonly [first: number, last: number, kernel: WasmFunction, variables: readonly number[]];

const patches: readonly Patch[] = [
  // IntSimdMatrixSSE's matrixDotVector
  [0x25bdc4, 0x25cad8, kernels.matrixDotVector, [0, 1, 2, 3, 4, 5]],
  // LSTM::Forward: the cell input, the three gates, the state and the output
  [0x28d2fb, 0x28d3ab, kernels.tanh, [4, 8]],
  [0x28d40a, 0x28d4bf, kernels.logistic, [4, 8]],
  [0x28d51e, 0x28d5d3, kernels.logistic, [4, 8]],
  [0x28d754, 0x28d809, kernels.logistic, [4, 13]],
  [0x28d838, 0x28d8c1, kernels.multiply, [14, 9, 13]],
  [0x28da0d, 0x28da6e, kernels.multiplyAccumulate, [11, 1, 14, 13]],
  [0x28dabc, 0x28db29, kernels.clipState, [11, 2]],
  [0x28dbe8, 0x28dca4, kernels.tanhMultiply, [4, 14, 3, 8]],
  // FullyConnected::ForwardTimeStep
  [0x0fb7b9, 0x0fb869, kernels.tanh, [1, 10]],
  // NetworkIO::WriteTimeStep, WriteTimeStepPart and CopyTimeStepGeneral
  [0x02354e, 0x0235b4, kernels.quantise, [5, 2, 1]],
  [0x0a6c41, 0x0a6ca7, kernels.quantise, [1, 4, 3]],
  [0x0a6de6, 0x0a6e36, kernels.copyTimeStep, [0, 1, 2, 3, 4, 5, 6]],
];

/** Byte offsets: of the section's size, of its first entry, and after its last. */
interface Section {
  readonly size: number;
  readonly entries: number;
  readonly end: number;
}

const functionSection: Section = { size: 0x6c1, entries: 0x6c5, end: 0x161f };
const codeSection: Section = { size: 0x2ba8, entries: 0x2bae, end: 0x2b6ef8 };
const functionCount = { imported: 42, defined: 3891 };
/** The core's function types by their number of `i32` parameters. */
const typeIndices: Readonly<Record<number, number>> = { 2: 4, 3: 5, 4: 6, 6: 11, 7: 13 };

/** Returns `core` itself if it is not the known build. */
export function patchCore(core: Buffer<ArrayBuffer>): Buffer<ArrayBuffer> {
  if (hash('sha256', core) !== knownSha256) return core;
  const added = [...new Set(patches.map(([, , kernel]) => kernel))];
  const bytes = Buffer.from(core);
  for (const [first, last, kernel, variables] of patches) {
    const index = functionCount.imported + functionCount.defined + added.indexOf(kernel);
    bytes.fill(nop, first, last + 1).set(call(index, ...variables.map(local)), first);
  }
  const types = added.map(({ parameters }) => [typeIndices[parameters] ?? 0]);
  const bodies = added.map(({ code }) => [...unsigned(code.length), ...code]);
  return Buffer.concat([
    bytes.subarray(0, functionSection.size),
    extended(bytes, functionSection, types),
    bytes.subarray(functionSection.end, codeSection.size),
    extended(bytes, codeSection, bodies),
    bytes.subarray(codeSection.end),
  ]);
}

/** A section with one entry per function, from its size on, with `more` appended. */
function extended(bytes: Buffer, { entries, end }: Section, more: readonly Code[]): Buffer {
  const count = unsigned(functionCount.defined + more.length);
  const content = Buffer.concat([Buffer.from(count), bytes.subarray(entries, end), Buffer.from(more.flat())]);
  return Buffer.concat([Buffer.from(unsigned(content.length)), content]);
}
