// Decides whether two names are one person's, allowing for initials, omitted names and one edit.

import { withinOneEdit } from '#extractors/text/similarity.ts';
import { tokens } from './wording.ts';

/** How sure two names are one person's; only the order matters, the surest pair is made first. */
const sure = { allNames: 1, someNames: 0.9, oneName: 0.6, not: 0 } as const;

/** Letters. One edit would turn a shorter word into another name. */
const minFuzzyLength = 4;

/**
 * `Anna Holm` and `Anna M. Holm`, `A. Holm`, `Holm` → more than 0; other people → 0.
 *
 * One name's words must all stand in the other; a name of one word only counts at either end of the other.
 */
export function samePerson(one: string, other: string): number {
  const [few, many] = [tokens(one), tokens(other)].sort((a, b) => a.length - b.length);
  if (few === undefined || many === undefined || few.length === 0) return sure.not;
  if (!allStandIn(few, many)) return sure.not;
  if (few.length === many.length) return sure.allNames;
  if (few.length > 1) return sure.someNames;
  return standsAtAnEnd(few[0], many) ? sure.oneName : sure.not;
}

function allStandIn(few: readonly string[], many: readonly string[]): boolean {
  const left = [...many];
  return few.every((token) => {
    const at = left.findIndex((candidate) => sameName(token, candidate));
    if (at >= 0) left.splice(at, 1);
    return at >= 0;
  });
}

function sameName(one: string, other: string): boolean {
  return (
    near(one, other) || (one.length === 1 && other.startsWith(one)) || (other.length === 1 && one.startsWith(other))
  );
}

const standsAtAnEnd = (token: string | undefined, many: readonly string[]): boolean =>
  token !== undefined && [many[0], many.at(-1)].some((end) => end !== undefined && near(token, end));

function near(one: string, other: string): boolean {
  if (one === other) return true;
  return one.length >= minFuzzyLength && other.length >= minFuzzyLength && withinOneEdit(one, other);
}
