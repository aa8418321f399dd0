// Finds the spellings of one body's name within a volume, where old minutes list no members to compare.
//
//   Klitby Sogneraad      Sogneraadet      Sogneraaadet
import { stemOf } from '#catalogue/search/stems.ts';
import type { Signature } from '../signature.ts';
import { evidenceOf, sampleOf } from './evidence.ts';
import { compareBodies } from './name-similarity.ts';

export type WordsOf = (meeting: Signature) => readonly string[];

/** The numbers of the stored edits that apply to a group of meetings, with commas between them. */
export type EditsOf = (meetings: readonly Signature[]) => string;

/** False if a user has edited the group as a body of its own. */
export function mayJoin(editsOf: EditsOf, group: readonly Signature[], host: readonly Signature[]): boolean {
  const own = editsOf(group);
  return own === '' || !new Set(own.split(',')).isDisjointFrom(new Set(editsOf(host).split(',')));
}

/** Given a volume's meetings by spelling, returns the spellings of each body, the most frequent first. */
export function sameBodies(spellings: readonly Signature[][], wordsOf: WordsOf, editsOf: EditsOf): Signature[][][] {
  const relation = ([one]: Signature[], [other]: Signature[]): ReturnType<typeof compareBodies> => {
    if (one === undefined || other === undefined) return 'different';
    const stems = (meeting: Signature): string[] => wordsOf(meeting).map((word) => stemOf(word, one.language));
    const printed = compareBodies(wordsOf(one), wordsOf(other), one.language);
    return printed === 'different' && compareBodies(stems(one), stems(other), 'und') === 'variant'
      ? 'variant'
      : printed;
  };
  // "Board" beside both "Library Board" and "School Board" may be either, or a third.
  const isVague = (spelling: Signature[]): boolean => {
    const related = spellings.filter((other) => relation(spelling, other) === 'shortened');
    return related.some((one) => related.some((other) => relation(one, other) === 'different'));
  };
  const isSame = (one: Signature[], other: Signature[]): boolean => {
    const kind = relation(one, other);
    if (kind === 'different' || editsOf(one) !== editsOf(other)) return false;
    return kind === 'variant' || !(isVague(one) || isVague(other) || meetApart(one, other));
  };
  const bodies: Signature[][][] = [];
  for (const spelling of spellings.toSorted((one, other) => other.length - one.length)) {
    const body = bodies.find(([first = []]) => isSame(first, spelling));
    if (body) body.push(spelling);
    else bodies.push([spelling]);
  }
  return bodies;
}

/** Two bodies meet on the same day, or have other members. */
function meetApart(group: readonly Signature[], others: readonly Signature[]): boolean {
  const dates = new Set(group.map(({ date }) => date));
  if (others.some(({ date }) => date !== null && dates.has(date))) return true;
  const evidence = sampleOf(group).flatMap((one) => sampleOf(others).map((other) => evidenceOf(one, other)));
  return evidence.some(({ otherMembers }) => otherMembers) && !evidence.some(({ sameMembers }) => sameMembers);
}
