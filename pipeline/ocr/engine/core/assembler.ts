// Encodes WebAssembly instructions. Each function takes the code of its operands, like the folded form of the text format.

export type Code = readonly number[];

/** LEB128. */
export function unsigned(value: number): Code {
  return value < 0x80 ? [value] : [(value & 0x7f) | 0x80, ...unsigned(value >>> 7)];
}

function signed(value: number): Code {
  return value >= -0x40 && value < 0x40 ? [value & 0x7f] : [(value & 0x7f) | 0x80, ...signed(value >> 7)];
}

type Instruction = (...operands: Code[]) => Code;

function op(...opcode: Code): Instruction {
  return (...operands) => [...operands.flat(), ...opcode];
}

function simd(opcode: number, ...immediates: Code): Instruction {
  return op(0xfd, ...unsigned(opcode), ...immediates);
}

/** The code that reads a parameter or local variable. It also names that variable in `set`. */
export const local = (index: number): Code => [0x20, ...unsigned(index)];
export const set = ([, ...index]: Code, value: Code): Code => [...value, 0x21, ...index];
export const call = (index: number, ...operands: Code[]): Code => op(0x10, ...unsigned(index))(...operands);
export const select = op(0x1b);
export const memoryCopy = op(0xfc, 0x0a, 0, 0);
export const unreachable: Code = [0x00];
export const nop = 0x01;
const end = 0x0b;
/** Emscripten keeps it in the first global. */
export const stackPointer: Code = [0x23, 0];

export function ifElse(condition: Code, then: Code, otherwise: Code = []): Code {
  return [...condition, 0x04, 0x40, ...then, 0x05, ...otherwise, end];
}

/** `counter = 0; do { body; counter += step } while (counter < limit)` */
export function loop(counter: Code, limit: Code, step: number, ...body: Code[]): Code {
  const next = [...set(counter, i32.add(counter, i32.const(step))), ...i32.lt(counter, limit), 0x0d, 0];
  return [...set(counter, i32.const(0)), 0x03, 0x40, ...body.flat(), ...next, end];
}

/** Comparisons are signed. */
export const i32 = {
  const: (value: number): Code => [0x41, ...signed(value)],
  load: (address: Code, offset: number): Code => op(0x28, 0, ...unsigned(offset))(address),
  load8: op(0x2d, 0, 0),
  store8: op(0x3a, 0, 0),
  eq: op(0x46),
  lt: op(0x48),
  add: op(0x6a),
  sub: op(0x6b),
  mul: op(0x6c),
  and: op(0x71),
};

function constant(lanes: Int8Array | Int32Array | Float32Array): Code {
  return simd(0x0c, ...new Uint8Array(lanes.buffer))();
}

export const v128 = {
  load: (address: Code, offset = 0): Code => simd(0x00, 0, ...unsigned(offset))(address),
  store: (address: Code, value: Code, offset = 0): Code => simd(0x0b, 0, ...unsigned(offset))(address, value),
  load8Lane: (lane: number, address: Code, into: Code): Code => simd(0x54, 0, 0, lane)(address, into),
  load64Zero: (address: Code, offset: number): Code => simd(0x5d, 0, ...unsigned(offset))(address),
  load64High: (address: Code, offset: number, into: Code): Code => simd(0x57, 0, ...unsigned(offset), 1)(address, into),
  store32Low: simd(0x5a, 0, 0, 0),
  and: simd(0x4e),
  xor: simd(0x51),
  bitselect: simd(0x52),
};

export const i8x16 = {
  const: (lane: (index: number) => number): Code => constant(Int8Array.from({ length: 16 }, (_, index) => lane(index))),
  splat: simd(0x0f),
  lt: simd(0x25),
  narrowI16x8: simd(0x65),
  sub: simd(0x71),
  max: simd(0x78),
};

export const i16x8 = { narrowI32x4: simd(0x85) };

export const i32x4 = {
  const: (value: number): Code => constant(new Int32Array(4).fill(value)),
  /** Lanes 0 to 3 are those of `first`, 4 to 7 those of `second`. */
  shuffle: (lanes: readonly number[], first: Code, second: Code): Code =>
    simd(0x0d, ...lanes.flatMap((lane) => [0, 1, 2, 3].map((byte) => 4 * lane + byte)))(first, second),
  extractLane: (lane: number, vector: Code): Code => simd(0x1b, lane)(vector),
  shl: simd(0xab),
  shr: simd(0xac),
  add: simd(0xae),
  sub: simd(0xb1),
  mul: simd(0xb5),
  truncF32x4: simd(0xf8),
  /** Exact on every processor only if the bytes of the second operand are 0 to 127. */
  relaxedDotAdd: simd(0x113),
};

export const f32x4 = {
  const: (value: number): Code => constant(new Float32Array(4).fill(value)),
  lt: simd(0x43),
  floor: simd(0x68),
  abs: simd(0xe0),
  neg: simd(0xe1),
  add: simd(0xe4),
  sub: simd(0xe5),
  mul: simd(0xe6),
  pmin: simd(0xea),
  pmax: simd(0xeb),
  convertI32x4: simd(0xfa),
};

/** A function whose parameters are all `i32` and that returns nothing. */
export interface WasmFunction {
  readonly parameters: number;
  /** The entry of the code section, without its size. */
  readonly code: Code;
}

/** Each call declares a local variable. */
export interface Locals {
  i32(): Code;
  v128(): Code;
}

/** The parameters of the function are those of `body` after the first. */
export function define(body: (locals: Locals, ...parameters: Code[]) => readonly Code[]): WasmFunction {
  const parameters = body.length - 1;
  const types: number[] = [];
  const declare = (type: number) => (): Code => local(parameters + types.push(type) - 1);
  const locals = { i32: declare(0x7f), v128: declare(0x7b) };
  const code = body(locals, ...Array.from({ length: parameters }, (_, index) => local(index))).flat();
  return { parameters, code: [...unsigned(types.length), ...types.flatMap((type) => [1, type]), ...code, end] };
}
