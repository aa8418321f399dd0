// SIMD versions of the inner loops of Tesseract's LSTM network. Each gives the same bits as the loop it replaces.
import {
  type Code,
  define,
  f32x4,
  i8x16,
  i16x8,
  i32,
  i32x4,
  ifElse,
  type Locals,
  loop,
  memoryCopy,
  select,
  set,
  stackPointer,
  unreachable,
  v128,
} from './assembler.ts';

const min = (one: Code, other: Code): Code => select(one, other, i32.lt(one, other));
const times = (value: Code, factor: number): Code => i32.mul(value, i32.const(factor));
/** Of element `index` in an array of 32-bit floats. */
const address = (array: Code, index: Code): Code => i32.add(array, times(index, 4));
const floats = (array: Code, index: Code): Code => v128.load(address(array, index));
const zero = i32x4.const(0);
/** The integer that stands for 1.0 in a quantised network. */
const quantisedOne = 127;

/**
 * `IntSimdMatrix::matrixDotVectorFunction`: `output = (weights · input + bias) × scales`, for at least four rows. A row
 * holds an even number of 8-bit weights, then its bias.
 *
 * The dot product instruction needs one operand without a sign, so the input is split into its positive and negative
 * parts, which are kept below the stack. Reading past the end of a row is harmless, because both parts are zero there.
 */
export const matrixDotVector = define((locals, rowCount, columnCount, weights, scales, input, output) => {
  const [length, parts, at, next, first] = [locals.i32(), locals.i32(), locals.i32(), locals.i32(), locals.i32()];
  const [values, positive, negative] = [locals.v128(), locals.v128(), locals.v128()];
  const newRow = () => ({ start: locals.i32(), sum: locals.v128(), negativeSum: locals.v128() });
  const rows = [newRow(), newRow(), newRow(), newRow()] as const;
  const part = i32.add(parts, i32.add(at, at));
  const isInside = i8x16.lt(
    i8x16.const((lane) => lane),
    i8x16.splat(min(i32.sub(length, at), i32.const(16))),
  );
  const split = [
    set(values, v128.and(v128.load(i32.add(input, at)), isInside)),
    v128.store(part, i8x16.max(values, zero)),
    v128.store(part, i8x16.max(i8x16.sub(zero, values), zero), 16),
  ];
  const accumulate = rows.flatMap(({ start, sum, negativeSum }) => [
    set(values, v128.load(i32.add(start, at))),
    set(sum, i32x4.relaxedDotAdd(values, positive, sum)),
    set(negativeSum, i32x4.relaxedDotAdd(values, negative, negativeSum)),
  ]);
  const biasBytes = rows.reduce(
    (into, { start }, row) => v128.load8Lane(4 * row + 3, i32.add(start, length), into),
    zero,
  );
  const biases = i32x4.mul(i32x4.shr(biasBytes, i32.const(24)), i32x4.const(quantisedOne));
  const fourRows = [
    // The last four rows may overlap those before them.
    set(first, min(next, i32.sub(rowCount, i32.const(4)))),
    ...rows.flatMap(({ start, sum, negativeSum }, row) => [
      set(start, i32.add(weights, i32.mul(i32.add(first, i32.const(row)), i32.add(length, i32.const(1))))),
      set(sum, zero),
      set(negativeSum, zero),
    ]),
    loop(at, length, 16, set(positive, v128.load(part)), set(negative, v128.load(part, 16)), ...accumulate),
    ...rows.map(({ sum, negativeSum }) => set(sum, i32x4.sub(sum, negativeSum))),
    set(positive, addPairs(rows[0].sum, rows[1].sum)),
    set(negative, addPairs(rows[2].sum, rows[3].sum)),
    set(values, f32x4.convertI32x4(i32x4.add(addPairs(positive, negative), biases))),
    v128.store(address(output, first), f32x4.mul(values, floats(scales, first))),
  ];
  return [
    set(length, i32.and(columnCount, i32.const(-2))),
    set(parts, i32.sub(stackPointer, times(i32.and(i32.add(length, i32.const(15)), i32.const(-16)), 2))),
    loop(at, length, 16, ...split),
    loop(next, rowCount, 4, ...fourRows),
  ];
});

/** `[a0 + a1, a2 + a3, b0 + b1, b2 + b3]` */
function addPairs(a: Code, b: Code): Code {
  return i32x4.add(i32x4.shuffle([0, 2, 4, 6], a, b), i32x4.shuffle([1, 3, 5, 7], a, b));
}

/** Runs `body` for every fourth index. The layers of all models have a multiple of four nodes; any other count traps. */
function eachFour(locals: Locals, count: Code, body: (index: Code) => readonly Code[]): Code[] {
  const index = locals.i32();
  return [ifElse(i32.and(count, i32.const(3)), unreachable), loop(index, count, 4, ...body(index))];
}

/** A function that Tesseract interpolates in a table of its values from 0 to 16. */
interface Activation {
  /** Address in the core's memory. */
  readonly table: number;
  /** f(-x), given f(x). */
  mirrored(value: Code): Code;
}

const [tableSteps, lastEntry] = [256, 4095];
const tanhTable: Activation = { table: 172_816, mirrored: f32x4.neg };
const logisticTable: Activation = { table: 189_200, mirrored: (value) => f32x4.sub(f32x4.const(1), value) };

function activated(locals: Locals, { table, mirrored }: Activation, input: Code): Code {
  const [x, place, entry, offsets] = [locals.v128(), locals.v128(), locals.v128(), locals.v128()];
  const [low, high, below, y] = [locals.v128(), locals.v128(), locals.v128(), locals.v128()];
  // One load gets an entry and the next.
  const entries = (lane: number): Code =>
    v128.load64High(
      i32x4.extractLane(lane + 1, offsets),
      table,
      v128.load64Zero(i32x4.extractLane(lane, offsets), table),
    );
  const rise = f32x4.sub(i32x4.shuffle([1, 3, 5, 7], low, high), below);
  const interpolated = f32x4.add(f32x4.mul(rise, f32x4.sub(place, entry)), below);
  return [
    set(x, input),
    set(place, f32x4.pmin(f32x4.const(lastEntry), f32x4.mul(f32x4.abs(x), f32x4.const(tableSteps)))),
    set(entry, f32x4.floor(place)),
    set(offsets, i32x4.shl(i32x4.truncF32x4(entry), i32.const(2))),
    set(low, entries(0)),
    set(high, entries(2)),
    set(below, i32x4.shuffle([0, 2, 4, 6], low, high)),
    set(y, v128.bitselect(interpolated, f32x4.const(1), f32x4.lt(place, f32x4.const(lastEntry)))),
    v128.bitselect(mirrored(y), y, f32x4.lt(x, zero)),
  ].flat();
}

/** `array[i] = value(i)` */
function fill(locals: Locals, array: Code, count: Code, value: (index: Code) => Code): Code[] {
  return eachFour(locals, count, (index) => [v128.store(address(array, index), value(index))]);
}

export const tanh = define((locals, values, count) =>
  fill(locals, values, count, (i) => activated(locals, tanhTable, floats(values, i))),
);

export const logistic = define((locals, values, count) =>
  fill(locals, values, count, (i) => activated(locals, logisticTable, floats(values, i))),
);

export const tanhMultiply = define((locals, output, values, factors, count) =>
  fill(locals, output, count, (i) => f32x4.mul(activated(locals, tanhTable, floats(values, i)), floats(factors, i))),
);

export const multiply = define((locals, values, factors, count) =>
  fill(locals, values, count, (i) => f32x4.mul(floats(values, i), floats(factors, i))),
);

export const multiplyAccumulate = define((locals, sums, values, factors, count) =>
  fill(locals, sums, count, (i) => f32x4.add(f32x4.mul(floats(values, i), floats(factors, i)), floats(sums, i))),
);

/** Tesseract's `kStateClip`. */
const maxState = 100;

export const clipState = define((locals, values, count) =>
  fill(locals, values, count, (i) =>
    f32x4.pmax(f32x4.pmin(floats(values, i), f32x4.const(maxState)), f32x4.const(-maxState)),
  ),
);

/** Floats to bytes from -127 to 127, rounded half away from zero. */
export const quantise = define((locals, bytes, values, count) => {
  const value = locals.v128();
  const half = v128.xor(f32x4.const(0.5), v128.and(value, f32x4.const(-0)));
  const lowest = i8x16.const(() => -quantisedOne);
  return eachFour(locals, count, (i) => [
    set(value, f32x4.mul(floats(values, i), f32x4.const(quantisedOne))),
    set(value, i32x4.truncF32x4(f32x4.add(value, half))),
    set(value, i16x8.narrowI32x4(value, value)),
    v128.store32Low(i32.add(bytes, i), i8x16.max(i8x16.narrowI16x8(value, value), lowest)),
  ]);
});

/** Byte offsets in a `NetworkIO`. */
const networkIo = { bytes: 28, features: 40 };

/** `NetworkIO::CopyTimeStepGeneral`. The convolution copies single pixels, for which `memory.copy` is slow. */
export const copyTimeStep = define((_, target, targetStep, targetOffset, count, source, sourceStep, sourceOffset) => {
  const place = (io: Code, step: Code, offset: Code): Code =>
    i32.add(i32.add(i32.load(io, networkIo.bytes), offset), i32.mul(i32.load(io, networkIo.features), step));
  const [to, from] = [place(target, targetStep, targetOffset), place(source, sourceStep, sourceOffset)];
  return [ifElse(i32.eq(count, i32.const(1)), i32.store8(to, i32.load8(from)), memoryCopy(to, from, count))];
});
