// Picks the keywords of items by TF-IDF over the items of their meeting, so that other imports never change them.
import type { Item, MinutesRecord } from '#schemas/record.ts';
import { itemTerms, termsOf } from './terms.ts';
import { countTerms, termWeights } from './weights.ts';

const maxKeywords = 5;

/** A word that occurs once in the text, and not in the title, is rarely the subject. */
const minOccurrences = 2;

/** The keywords of each item, best first. Names of participants, the body and the organization are left out. */
export function keywordsOf({ items, language, meeting, attendance }: MinutesRecord): string[][] {
  const names = [meeting.organization, meeting.body, ...attendance.map(({ name }) => name), ...items.flatMap(voters)];
  const excluded = new Set(termsOf(names.join(' '), language).map(({ stem }) => stem));
  const byStem = items.map((item) => countTerms(itemTerms(item.title, textOf(item), language)));
  const frequencies = new Map<string, number>();
  for (const stems of byStem) for (const stem of stems.keys()) frequencies.set(stem, (frequencies.get(stem) ?? 0) + 1);
  const corpus = { size: items.length, frequencyOf: (stem: string) => frequencies.get(stem) ?? 0 };
  return byStem.map((stems) => {
    const candidates = [...stems.values()].filter(({ stem, count }) => count >= minOccurrences && !excluded.has(stem));
    return [...termWeights(candidates, corpus).keys()]
      .slice(0, maxKeywords)
      .map((stem) => stems.get(stem)?.word ?? stem);
  });
}

function voters({ votes }: Item): (string | null)[] {
  return votes.flatMap(({ mover, seconder, ballots }) => [mover, seconder, ...ballots.map(({ name }) => name)]);
}

/** Section headings belong to the template, and decisions repeat the text of their section. */
export function textOf({ sections, decisions }: Item): string {
  return (sections.length > 0 ? sections : decisions).map(({ text }) => text).join('\n');
}
