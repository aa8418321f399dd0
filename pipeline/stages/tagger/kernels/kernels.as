// The inner loops of the tagger's network, in AssemblyScript. layers.ts and forward.ts call them.
//
// A matrix is the address of rows of 32-bit floats. WebAssembly defines the result of each instruction here exactly,
// which it does not for relaxed SIMD, so every CPU gives the same bytes.

/** A quantised row has up to 384 values of 16 bits, and then the size of their step. Fixed offsets save arithmetic. */
export const quantisedRowBytes: usize = 832;
const maxDepth: usize = 384;
const stepOffset: usize = 2 * maxDepth;
const maxQuantised: f32 = 32767;
/** Adding 1.5 × 2²³ rounds a float to an integer, which is then in its low bits. */
const rounder: f32 = 12582912;
const normEpsilon: f32 = 1e-5;

@inline function indexAt(list: usize, i: usize): usize {
  return load<u32>(list + 4 * i);
}

@inline function sumOfLanes(v: v128): f32 {
  return f32x4.extract_lane(v, 0) + f32x4.extract_lane(v, 1) + (f32x4.extract_lane(v, 2) + f32x4.extract_lane(v, 3));
}

@inline function rounded(v: v128): v128 {
  return i32x4.sub(f32x4.add(v, f32x4.splat(rounder)), f32x4.splat(rounder));
}

@inline function multiplyAdd(a: v128, b: v128, c: v128): v128 {
  return f32x4.add(f32x4.mul(a, b), c);
}

/** 2ⁿ × eʳ, with a Taylor series for the small remainder r. ln 2 is split in two, so that r is exact. */
@inline function exp(v: v128): v128 {
  const x = f32x4.pmin(f32x4.pmax(v, f32x4.splat(-80)), f32x4.splat(80));
  const n = rounded(f32x4.mul(x, f32x4.splat(Mathf.LOG2E))), whole = f32x4.convert_i32x4_s(n);
  const r = multiplyAdd(whole, f32x4.splat(2.12194440e-4), multiplyAdd(whole, f32x4.splat(-0.693359375), x));
  let series = multiplyAdd(f32x4.splat(1.0 / 720), r, f32x4.splat(1.0 / 120));
  series = multiplyAdd(multiplyAdd(series, r, f32x4.splat(1.0 / 24)), r, f32x4.splat(1.0 / 6));
  series = multiplyAdd(multiplyAdd(series, r, f32x4.splat(0.5)), r, f32x4.splat(1));
  return i32x4.add(multiplyAdd(series, r, f32x4.splat(1)), i32x4.shl(n, 23));
}

@inline function sigmoid(x: v128): v128 {
  return f32x4.div(f32x4.splat(1), f32x4.add(f32x4.splat(1), exp(f32x4.neg(x))));
}

@inline function tanh(x: v128): v128 {
  return multiplyAdd(sigmoid(f32x4.add(x, x)), f32x4.splat(2), f32x4.splat(-1));
}

/**
 * Widens 8-bit weights to 16 bits, in the order in which `multiply` reads them: eight outputs at a time, and for each a
 * pair of inputs. The strides are those of `weights`.
 */
export function pack(
  weights: usize, width: usize, outputStride: usize, depth: usize, inputStride: usize, out: usize
): void {
  for (let n: usize = 0; n < width; n++)
    for (let k: usize = 0; k < depth; k++) {
      const place = (n / 8) * 8 * depth + (k / 2) * 16 + (n % 8) * 2 + (k % 2);
      store<i16>(out + 2 * place, load<i8>(weights + n * outputStride + k * inputStride));
    }
}

/** Replaces hashes with ids, which count from 1 in the sorted vocabulary. An unknown feature is 0, which has no weights. */
export function lookUp(hashes: usize, count: usize, vocabulary: usize, size: usize): void {
  for (let i: usize = 0; i < count; i++) {
    const hash = indexAt(hashes, i);
    let low: usize = 0;
    for (let rest = size; rest > 1; rest -= rest / 2)
      low += (rest / 2) * usize(indexAt(vocabulary, low + rest / 2) <= hash);
    store<u32>(hashes + 4 * i, indexAt(vocabulary, low) == hash ? low + 1 : 0);
  }
}

/** Sums the 8-bit embeddings of each row's features, which end at `ends[row]`, and scales each column. */
export function embed(
  ids: usize, ends: usize, rows: usize, table: usize, width: usize, scales: usize, out: usize
): void {
  memory.fill(out, 0, 4 * rows * width);
  for (let row: usize = 0, i: usize = 0; row < rows; row++, out += 4 * width) {
    for (; i < indexAt(ends, row); i++)
      for (let c: usize = 0, embedding = table + indexAt(ids, i) * width; c < width; c += 8) {
        const values = v128.load8x8_s(embedding + c), at = out + 4 * c;
        v128.store(at, f32x4.add(v128.load(at), f32x4.convert_i32x4_s(i32x4.extend_low_i16x8_s(values))));
        v128.store(at, f32x4.add(v128.load(at, 16), f32x4.convert_i32x4_s(i32x4.extend_high_i16x8_s(values))), 16);
      }
    for (let c: usize = 0; c < 4 * width; c += 16)
      v128.store(out + c, f32x4.mul(v128.load(out + c), v128.load(scales + c)));
  }
}

/** Layer normalisation. */
export function normalise(x: usize, rows: usize, width: usize, gain: usize, bias: usize, out: usize): void {
  const bytes: usize = 4 * width, zero = f32x4.splat(0);
  for (let row: usize = 0; row < rows; row++, x += bytes, out += bytes) {
    // Two sums at a time, so that one need not wait for the other.
    let even = zero, odd = zero;
    for (let c: usize = 0; c < bytes; c += 32) {
      even = f32x4.add(even, v128.load(x + c));
      odd = f32x4.add(odd, v128.load(x + c, 16));
    }
    const mean = f32x4.splat(sumOfLanes(f32x4.add(even, odd)) / f32(width));
    even = odd = zero;
    for (let c: usize = 0; c < bytes; c += 32) {
      const first = f32x4.sub(v128.load(x + c), mean), second = f32x4.sub(v128.load(x + c, 16), mean);
      even = multiplyAdd(first, first, even);
      odd = multiplyAdd(second, second, odd);
    }
    const scale = f32x4.splat(1 / sqrt<f32>(sumOfLanes(f32x4.add(even, odd)) / f32(width) + normEpsilon));
    for (let c: usize = 0; c < bytes; c += 16) {
      const standard = f32x4.mul(f32x4.sub(v128.load(x + c), mean), scale);
      v128.store(out + c, multiplyAdd(standard, v128.load(gain + c), v128.load(bias + c)));
    }
  }
}

/** Rounds each row to 16 bits, with a step of its own. The three rows after the last get the step 0, for `multiply`. */
export function quantise(x: usize, rows: usize, width: usize, out: usize): void {
  const bytes: usize = 4 * width;
  for (let row: usize = 0; row < rows; row++, x += bytes, out += quantisedRowBytes) {
    // The bits of positive floats have the order of their values, and integers compare faster.
    let tops = f32x4.splat(1e-9);
    for (let c: usize = 0; c < bytes; c += 32)
      tops = i32x4.max_s(tops, i32x4.max_s(f32x4.abs(v128.load(x + c)), f32x4.abs(v128.load(x + c, 16))));
    tops = i32x4.max_s(tops, i32x4.shuffle(tops, tops, 2, 3, 0, 1));
    tops = i32x4.max_s(tops, i32x4.shuffle(tops, tops, 1, 0, 3, 2));
    const scale = f32x4.div(f32x4.splat(maxQuantised), tops);
    for (let c: usize = 0; c < bytes; c += 32) {
      const first = rounded(f32x4.mul(v128.load(x + c), scale));
      const second = rounded(f32x4.mul(v128.load(x + c, 16), scale));
      v128.store(out + c / 2, i16x8.narrow_i32x4_s(first, second));
    }
    store<f32>(out, f32x4.extract_lane(tops, 0) / maxQuantised, stepOffset);
  }
  for (let row: usize = 0; row < 3; row++) store<f32>(out + row * quantisedRowBytes, 0, stepOffset);
}

@inline function addProducts(sums: v128, pair: v128, weights: v128): v128 {
  return i32x4.add(sums, i32x4.dot_i16x8_s(pair, weights));
}

/** Turns eight integer sums back into floats, and stores them added to those at `base`. */
@inline function storeSums(out: usize, base: usize, left: v128, right: v128, rowStep: v128, steps: usize): void {
  const leftStep = f32x4.mul(rowStep, v128.load(steps)), rightStep = f32x4.mul(rowStep, v128.load(steps, 16));
  v128.store(out, multiplyAdd(f32x4.convert_i32x4_s(left), leftStep, v128.load(base)));
  v128.store(out, multiplyAdd(f32x4.convert_i32x4_s(right), rightStep, v128.load(base, 16)), 16);
}

/**
 * Quantised rows × packed weights, plus the bias or, if that is 0, plus what `out` holds. It takes four rows and eight
 * outputs at a time, so it reads and writes up to three rows too many. No sum can overflow: 384 × 2¹⁵ × 2⁷ < 2³¹.
 */
export function multiply(
  x: usize, rows: usize, depth: usize, weights: usize, steps: usize, bias: usize, width: usize, out: usize
): void {
  const bytes: usize = 4 * width, baseStride = bias ? 0 : bytes;
  for (let row: usize = 0; row < rows; row += 4, x += 4 * quantisedRowBytes, out += 4 * bytes)
    for (let c: usize = 0, w = weights; c < bytes; c += 32) {
      let left0 = i32x4.splat(0), left1 = left0, left2 = left0, left3 = left0;
      let right0 = left0, right1 = left0, right2 = left0, right3 = left0;
      let at = x;
      do {
        const left = v128.load(w), right = v128.load(w, 16);
        let pair = v128.load32_splat(at);
        left0 = addProducts(left0, pair, left);
        right0 = addProducts(right0, pair, right);
        pair = v128.load32_splat(at, quantisedRowBytes);
        left1 = addProducts(left1, pair, left);
        right1 = addProducts(right1, pair, right);
        pair = v128.load32_splat(at, 2 * quantisedRowBytes);
        left2 = addProducts(left2, pair, left);
        right2 = addProducts(right2, pair, right);
        pair = v128.load32_splat(at, 3 * quantisedRowBytes);
        left3 = addProducts(left3, pair, left);
        right3 = addProducts(right3, pair, right);
        at += 4;
        w += 32;
      } while (at != x + 2 * depth);
      const to = out + c, base = (bias ? bias : out) + c, step = x + stepOffset, next = quantisedRowBytes;
      storeSums(to, base, left0, right0, v128.load32_splat(step), steps + c);
      storeSums(to + bytes, base + baseStride, left1, right1, v128.load32_splat(step + next), steps + c);
      storeSums(to + 2 * bytes, base + 2 * baseStride, left2, right2, v128.load32_splat(step + 2 * next), steps + c);
      storeSums(to + 3 * bytes, base + 3 * baseStride, left3, right3, v128.load32_splat(step + 3 * next), steps + c);
    }
}

/** out += max(x, 0) */
export function addPositive(x: usize, count: usize, out: usize): void {
  for (let c: usize = 0; c < 4 * count; c += 16)
    v128.store(out + c, f32x4.add(v128.load(out + c), f32x4.pmax(v128.load(x + c), f32x4.splat(0))));
}

/** out[row] += factor × x[index[row]] */
export function addRows(x: usize, index: usize, rows: usize, width: usize, factor: f32, out: usize): void {
  const bytes: usize = 4 * width;
  for (let row: usize = 0; row < rows; row++, out += bytes)
    for (let c: usize = 0, from = x + indexAt(index, row) * bytes; c < bytes; c += 16)
      v128.store(out + c, multiplyAdd(f32x4.splat(factor), v128.load(from + c), v128.load(out + c)));
}

/** The mean of the rows of each group. `sizes` is room for a count per group. */
export function groupMeans(
  x: usize, rows: usize, width: usize, index: usize, groups: usize, sizes: usize, out: usize
): void {
  const bytes: usize = 4 * width;
  memory.fill(sizes, 0, 4 * groups);
  memory.fill(out, 0, groups * bytes);
  for (let row: usize = 0; row < rows; row++, x += bytes) {
    const group = indexAt(index, row), to = out + group * bytes;
    store<u32>(sizes + 4 * group, indexAt(sizes, group) + 1);
    for (let c: usize = 0; c < bytes; c += 16) v128.store(to + c, f32x4.add(v128.load(to + c), v128.load(x + c)));
  }
  for (let group: usize = 0; group < groups; group++, out += bytes) {
    const size = f32(indexAt(sizes, group));
    if (size > 1)
      for (let c: usize = 0; c < bytes; c += 16) v128.store(out + c, f32x4.div(v128.load(out + c), f32x4.splat(size)));
  }
}

/** For each run of rows with the same index: their mean, smooth maximum, first and last, side by side. */
export function pool(x: usize, rows: usize, width: usize, index: usize, out: usize): void {
  const bytes: usize = 4 * width;
  for (let first: usize = 0, end: usize = 1; end <= rows; end++) {
    if (end < rows && indexAt(index, end) == indexAt(index, first)) continue;
    const to = out + indexAt(index, first) * 4 * bytes;
    for (let c: usize = 0; c < bytes; c += 16) {
      let sum = f32x4.splat(0), powers = sum;
      for (let row = first; row < end; row++) {
        const value = v128.load(x + row * bytes + c);
        sum = f32x4.add(sum, value);
        powers = f32x4.add(powers, exp(f32x4.add(value, value)));
      }
      v128.store(to + c, f32x4.div(sum, f32x4.splat(f32(end - first))));
      v128.store(to + bytes + c, powers);
    }
    for (let at = to + bytes; at < to + 2 * bytes; at += 4) store<f32>(at, Mathf.log(load<f32>(at)) / 2 - 1);
    memory.copy(to + 2 * bytes, x + first * bytes, bytes);
    memory.copy(to + 3 * bytes, x + (end - 1) * bytes, bytes);
    first = end;
  }
}

/** Each row of `x`, followed by the row `index[row]` of `other`. */
export function join(x: usize, other: usize, index: usize, rows: usize, width: usize, out: usize): void {
  const bytes: usize = 4 * width;
  for (let row: usize = 0; row < rows; row++, out += 2 * bytes) {
    memory.copy(out, x + row * bytes, bytes);
    memory.copy(out + bytes, other + indexAt(index, row) * bytes, bytes);
  }
}

/**
 * One direction of an LSTM with `size` cells. `gates` has the inputs' share of the input, output, forget and cell gates.
 * It adds `factor` × the states to that direction's half of `out`. `cells` is room for two rows of `size` floats.
 */
export function recur(
  gates: usize, rows: usize, size: usize, isBackward: bool, weights: usize, steps: usize, cells: usize, factor: f32, out: usize
): void {
  // A state lies between -1 and 1, so its step is fixed.
  const bytes: usize = 4 * size, states = cells + bytes, step = f32x4.splat(1 / maxQuantised);
  memory.fill(cells, 0, 2 * bytes);
  for (let i: usize = 0; i < rows; i++) {
    const row = isBackward ? rows - 1 - i : i;
    const own = gates + row * 4 * bytes, to = out + (2 * row + usize(isBackward)) * bytes;
    for (let c: usize = 0, w = weights; c < 4 * bytes; c += 32) {
      let left = i32x4.splat(0), right = left;
      for (let at = states; at < states + 2 * size; at += 4, w += 32) {
        const pair = v128.load32_splat(at);
        left = addProducts(left, pair, v128.load(w));
        right = addProducts(right, pair, v128.load(w, 16));
      }
      storeSums(own + c, own + c, left, right, step, steps + c);
    }
    for (let c: usize = 0; c < bytes; c += 16) {
      const added = f32x4.mul(sigmoid(v128.load(own + c)), tanh(v128.load(own + 3 * bytes + c)));
      const cell = multiplyAdd(sigmoid(v128.load(own + 2 * bytes + c)), v128.load(cells + c), added);
      const state = f32x4.mul(sigmoid(v128.load(own + bytes + c)), tanh(cell));
      const quantised = rounded(f32x4.mul(state, f32x4.splat(maxQuantised)));
      v128.store(cells + c, cell);
      v128.store64_lane(states + c / 2, i16x8.narrow_i32x4_s(quantised, quantised), 0);
      v128.store(to + c, multiplyAdd(f32x4.splat(factor), state, v128.load(to + c)));
    }
  }
}
