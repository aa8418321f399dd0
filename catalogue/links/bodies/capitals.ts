// Finds how a document's text writes the names that its heading prints in capitals.
import type { MinutesRecord } from '#schemas/record.ts';
import { byFrequency } from '../frequency.ts';

export const isInCapitals = (name: string): boolean => /\p{Lu}{2}/u.test(name) && !/[^\P{Ll}ß]/u.test(name);

export const words = /\p{L}+(?:['’]\p{L}{1,2}(?!\p{L}))?/gu;
export const patternOf = (name: string): RegExp => new RegExp(`(?<!\\p{L})${RegExp.escape(name)}(?!\\p{L})`, 'giu');
/** Characters of a document that are searched. */
const reach = 20_000;

/** How a record writes the names that it prints in capitals, and each of their words, in lines of ordinary case. */
export function spellingsIn({ meeting, items }: MinutesRecord): string[] {
  const names = [meeting.organization, meeting.body].flatMap((name) => (name && isInCapitals(name) ? name : []));
  if (names.length === 0) return [];
  const sections = items.flatMap((item) => item.sections.map(({ text }) => text));
  const lines = [meeting.title, meeting.location, ...sections].join('\n').slice(0, reach).split('\n');
  const text = lines.filter((line) => !isInCapitals(line)).join('\n');
  // A word in capitals is an acronym only where it stands alone.
  const running = text.replaceAll(/\p{Lu}{2,40}(?:[ ,.'’-]{1,2}\p{Lu}{2,40}){1,20}/gu, ' ');
  const parts = names.flatMap((name) => [name, name.replace(/^\S+ /u, ''), ...(name.match(words) ?? [])]);
  return [...new Set(parts)].flatMap((part) => byFrequency(running.match(patternOf(part)) ?? [])[0] ?? []);
}
