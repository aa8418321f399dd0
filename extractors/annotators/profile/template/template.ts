// Builds the `template` of a profile from the fingerprints of its examples, and compares documents with it.
import { hashDigits, type Template, templateLimits } from '#schemas/learning/template.ts';
import { type Fingerprint, fingerprintSimilarity } from './fingerprint.ts';

/** Above what real minutes of different organisations reach; see bench/templates.ts. */
export const defaultMinSimilarity = 0.08;

/** Needs at least one fingerprint; their order does not matter. Of very many, the most varied are kept. */
export function templateOf(fingerprints: readonly Fingerprint[]): Template {
  const byContent = new Map(fingerprints.map((one) => [`${one.wording} ${one.names}`, one]));
  const rest = [...byContent.keys()].sort().flatMap((key) => byContent.get(key) ?? []);
  const kept: Fingerprint[] = [];
  while (rest.length > 0 && kept.length < templateLimits.examples) {
    const scores = rest.map((one) => nearest(one, kept));
    kept.push(...rest.splice(scores.indexOf(Math.min(...scores)), 1));
  }
  return {
    minSimilarity: defaultMinSimilarity,
    examples: kept.map(({ wording, names }) => ({ wording: encode(wording), names: encode(names) })),
  };
}

const decoded = new WeakMap<Template, Fingerprint[]>();

/** The similarity to the template's nearest example. */
export function templateSimilarity(fingerprint: Fingerprint, template: Template): number {
  const examples =
    decoded.get(template) ??
    template.examples.map(({ wording, names }) => ({ wording: decode(wording), names: decode(names) }));
  decoded.set(template, examples);
  return nearest(fingerprint, examples);
}

export function isExampleOf({ wording, names }: Fingerprint, { examples }: Template): boolean {
  const own = { wording: encode(wording), names: encode(names) };
  return examples.some((example) => example.wording === own.wording && example.names === own.names);
}

function nearest(fingerprint: Fingerprint, examples: readonly Fingerprint[]): number {
  return Math.max(0, ...examples.map((example) => fingerprintSimilarity(fingerprint, example)));
}

function encode(hashes: Int32Array): string {
  return Array.from(hashes, (hash) => hash.toString(16).padStart(hashDigits, '0')).join('');
}

function decode(text: string): Int32Array {
  return Int32Array.from({ length: text.length / hashDigits }, (_, at) =>
    Number.parseInt(text.slice(at * hashDigits, (at + 1) * hashDigits), 16),
  ).sort();
}
