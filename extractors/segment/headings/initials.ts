// Detects lettered headings whose letter is really the initial of a person named elsewhere.
//
//   A. Holm – We met on the 5th.          … the plan – seconded by A. Holm
import type { Candidate } from './heading.ts';

/** Given the text as printed and all candidates, returns those that begin with a name found again within a line. */
export function initialsOfPeople(text: string, folded: string, candidates: readonly Candidate[]): Set<Candidate> {
  return new Set(candidates.filter((candidate) => isInitial(text, folded, candidate)));
}

function isInitial(text: string, folded: string, { mark, number, title }: Candidate): boolean {
  if (mark?.numeral !== 'letter' || mark.close !== '.' || mark.word !== '' || !number) return false;
  if (!/\p{Lu}/u.test(text.slice(number.start, number.end))) return false;
  const surname = /^\p{L}[\p{L}'’-]{2,24}(?=$|\s?[–—:,-])/u.exec(folded.slice(title.start, title.end))?.[0];
  if (!surname) return false;
  const name = ` ${mark.text}. ${surname}`;
  const at = folded.indexOf(name);
  return at >= 0 && !/\p{L}/u.test(folded[at + name.length] ?? '');
}
