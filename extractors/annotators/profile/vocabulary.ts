// Adds the labels and month names of a profile to a language, so that the rules understand them.

import type { Annotated } from '#extractors/assemble/draft.ts';
import type { Language } from '#extractors/languages/language.ts';
import { type Lexicon, lexiconOf } from '#extractors/languages/lexicon.ts';
import { prepareText } from '#extractors/outline/prepared-text.ts';
import { segment } from '#extractors/outline/segment.ts';
import { applyRules } from '#extractors/rules/rules.ts';
import { fold } from '#extractors/text/folding.ts';
import type { LabelKind, Profile } from '#schemas/learning/profile.ts';

type Vocabulary = Pick<Profile, 'labels' | 'months'>;

/** A compiled lexicon takes several megabytes, so only the most recent ones are cached. */
const maxCached = 4;
const cache = new Map<string, Lexicon>();

/** Runs the rules again with the profile's words. Returns the same object if there are none. */
export function withVocabulary(rules: Annotated, { labels = {}, months = {} }: Vocabulary): Annotated {
  if (Object.values(labels).flat().length + Object.keys(months).length === 0) return rules;
  const { segmented } = rules;
  const { language } = segmented.lexicon;
  const key = JSON.stringify([language.code, labels, months]);
  const lexicon = cache.get(key) ?? lexiconOf(extended(language, { labels, months }));
  cache.delete(key);
  cache.set(key, lexicon);
  for (const old of [...cache.keys()].slice(0, -maxCached)) cache.delete(old);
  const again = applyRules(segment(prepareText(segmented.layout, { ...segmented, lexicon })));
  // The rules have these two only if the tagger is turned off, and they do not depend on the profile's words.
  const kept = rules.annotations.filter(({ role }) => role === 'location' || role === 'number');
  return { ...again, annotations: [...again.annotations, ...kept] };
}

function extended(language: Language, { labels = {}, months = {} }: Vocabulary): Language {
  const phrases = (kind: LabelKind): string[] => (labels[kind] ?? []).map(literalPhrase);
  const sections = (['decision', 'recommendation', 'background', 'attachments'] as const).map(
    (role) => [role, phrases(role)] as const,
  );
  const lists = (['excused', 'absent', 'present'] as const).map(
    (status) => [status, 'people', phrases(status)] as const,
  );
  const monthNames = Object.fromEntries(Object.entries(months).map(([name, month]) => [fold(name), month]));
  return {
    ...language,
    general: { ...language.general, extraMonths: { ...language.general.extraMonths, ...monthNames } },
    sections: { ...language.sections, labels: [...sections, ...language.sections.labels] },
    attendance: { ...language.attendance, labels: [...lists, ...language.attendance.labels] },
  };
}

/** A profile holds plain text: none of it may act as a pattern. */
function literalPhrase(text: string): string {
  return fold(text.normalize('NFC'))
    .replace(/[\\|…#*{}\s]{1,200}/gu, ' ')
    .replace(/[\s:.]{1,4}$/u, '')
    .replace(/[()[\]]/gu, String.raw`\$&`)
    .trim();
}
