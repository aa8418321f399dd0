// Minimises a smooth function with L-BFGS. The result depends only on the function.

/** Returns the value at `point` and writes the gradient. */
export type Objective = (point: Float64Array, gradient: Float64Array) => number;

interface Correction {
  readonly step: Float64Array;
  readonly change: Float64Array;
  readonly curvature: number;
}

export interface Precision {
  readonly maxIterations: number;
  /** Relative improvement below which the search stops. */
  readonly tolerance: number;
}

const fullPrecision: Precision = { maxIterations: 1000, tolerance: 0 };

const memory = 5;
const minStep = 1e-6;

/** Starts at the origin. */
export function minimize(
  objective: Objective,
  size: number,
  { maxIterations, tolerance } = fullPrecision,
): Float64Array {
  let [point, gradient] = [new Float64Array(size), new Float64Array(size)];
  let value = objective(point, gradient);
  const history: Correction[] = [];
  for (let iteration = 0; iteration < maxIterations; iteration++) {
    const ascent = scaledGradient(gradient, history);
    const [next, nextGradient] = [new Float64Array(size), new Float64Array(size)];
    let nextValue = Infinity;
    for (let length = 1; !(nextValue < value); length /= 3) {
      if (length < minStep) return point;
      next.set(point);
      nextValue = objective(add(next, ascent, -length), nextGradient);
    }
    const [step, change] = [add(next.slice(), point, -1), add(nextGradient.slice(), gradient, -1)];
    const curvature = dot(step, change);
    if (curvature > 0) history.push({ step, change, curvature });
    if (history.length > memory) history.shift();
    if (iteration >= memory && value - nextValue < tolerance * value) return next;
    [point, gradient, value] = [next, nextGradient, nextValue];
  }
  return point;
}

/** The two-loop recursion: the gradient times the estimated inverse Hessian. */
function scaledGradient(gradient: Float64Array, history: readonly Correction[]): Float64Array {
  const rest = gradient.slice();
  const alphas = history.toReversed().map(({ step, change, curvature }) => {
    const alpha = dot(step, rest) / curvature;
    add(rest, change, -alpha);
    return alpha;
  });
  const last = history.at(-1);
  const scale = last ? last.curvature / dot(last.change, last.change) : 1 / Math.max(1, Math.sqrt(dot(rest, rest)));
  const result = add(new Float64Array(rest.length), rest, scale);
  for (const { step, change, curvature } of history)
    add(result, step, (alphas.pop() ?? 0) - dot(change, result) / curvature);
  return result;
}

function dot(a: Float64Array, b: Float64Array): number {
  let sum = 0;
  for (let i = 0; i < a.length; i++) sum += (a[i] ?? 0) * (b[i] ?? 0);
  return sum;
}

/** Changes and returns `target`. */
function add(target: Float64Array, other: Float64Array, factor: number): Float64Array {
  for (let i = 0; i < target.length; i++) target[i] = (target[i] ?? 0) + factor * (other[i] ?? 0);
  return target;
}
