// Reads labelled values from a path, with a pattern such as `{organization}/{body}/{year}/*`.

import { pathSegments } from '#pipeline/readers/formats/source.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { type NamedFile, unzippedSegments } from './matching.ts';
import type { Cell } from './values.ts';
import { type Role, roleOf } from './vocabulary.ts';

interface Token {
  readonly label?: string;
  /** The lengths that it can match at the start of `rest`, preferred first. */
  lengths(rest: string): number[];
}

const maxLength = { pattern: 200, path: 1_000 } as const;

/** These fields match only their own shape, so `{date}-{body}` splits at the right hyphen. */
const shapes: Partial<Record<Role, RegExp>> = {
  year: /^\d{4}(?:[-–](?:\d{4}|1[3-9]|[2-9]\d))?$/,
  month: /^(?:\d\d?|\p{L}{3,12})$/u,
  day: /^\d\d?$/,
  date: /^(?:\d{8}|\d{4}(?:[-._]\d\d){0,2}|\d{4}-\d{4}|\d\d?[-._]\d\d?[-._]\d{2,4}|\d\d?\.? \p{L}{3,12} \d{4})$/u,
};

/** The result gives null for a path that does not match. Throws `bad_args` for an invalid pattern. */
export function compilePattern(pattern: string): (file: NamedFile) => Cell[] | null {
  const parts = pathSegments(pattern)
    .join('/')
    .split(/(\{[^{}/]{1,60}\}|\*\*\/|\*\*?)/)
    .filter(Boolean);
  const tokens = parts.map(tokenOf);
  const hasStrayBrace = parts.some((part, index) => /[{}]/.test(part) && !tokens[index]?.label);
  if (pattern.length > maxLength.pattern || hasStrayBrace || !tokens.some(({ label }) => label)) {
    const rule = `up to ${maxLength.pattern} characters with fields in braces, such as '{organization}/{body}/{year}/*'`;
    throw new MinutebookError('bad_args', `The path pattern must be ${rule}.`);
  }
  return ({ path, relative }) => {
    const text = unzippedSegments(parts[0] === '**/' ? path : relative).join('/');
    return text.length > maxLength.path ? null : matchTokens(tokens, text);
  };
}

function tokenOf(part: string): Token {
  const upTo = (length: number): number[] => Array.from({ length: length + 1 }, (_, index) => index);
  const inName = (rest: string): number[] => upTo(`${rest}/`.indexOf('/'));
  if (part === '*') return { lengths: inName };
  if (part === '**') return { lengths: (rest) => upTo(rest.length) };
  if (part === '**/') return { lengths: (rest) => upTo(rest.length).filter((n) => n === 0 || rest[n - 1] === '/') };
  const label = /^\{([^{}/]{1,60})\}$/.exec(part)?.[1];
  if (!label) return { lengths: (rest) => (rest.toLowerCase().startsWith(part.toLowerCase()) ? [part.length] : []) };
  const shape = shapes[roleOf(label)?.role ?? 'file'];
  if (!shape) return { label, lengths: (rest) => inName(rest).slice(1) };
  return {
    label,
    lengths: (rest) =>
      inName(rest)
        .filter((n) => shape.test(rest.slice(0, n)))
        .reverse(),
  };
}

/** Tries each token at each position once. A regular expression built from a user's pattern could take exponential time. */
function matchTokens(tokens: readonly Token[], text: string): Cell[] | null {
  const tried = new Set<number>();
  const from = (index: number, at: number): Cell[] | null => {
    const token = tokens[index];
    if (token === undefined) return at === text.length ? [] : null;
    const state = at * tokens.length + index;
    if (tried.has(state)) return null;
    tried.add(state);
    for (const length of token.lengths(text.slice(at))) {
      const rest = from(index + 1, at + length);
      if (rest) return token.label ? [[token.label, text.slice(at, at + length)], ...rest] : rest;
    }
    return null;
  };
  return from(0, 0);
}
