// Detects which meeting offices an item fills from its title: "Valg af dirigent og referent".

import { perLexicon } from '#extractors/languages/lexicon.ts';
import type { ItemSegment, Segmented } from '#extractors/outline/model.ts';
import { candidatePhrases, listMatcher, openingOf, phraseMatcher } from '#extractors/text/phrases/matcher.ts';
import type { AttendanceRole } from '#schemas/record.ts';

const matchersOf = perLexicon(({ language }) => ({
  electing: listMatcher(language.attendance.electing),
  offices: phraseMatcher(language.attendance.meetingOffices),
}));

/** Given an item, returns the offices its title fills, in printed order; none where it is about something else. */
export function officesElected({ folded, lexicon }: Segmented, item: ItemSegment): AttendanceRole[] {
  const { electing, offices } = matchersOf(lexicon);
  const title = folded.slice(item.title.start, item.title.end).trim();
  if (!openingOf(electing, title)) return [];
  return candidatePhrases(offices, title)
    .flatMap((phrase) => phrase.matches(title).map(({ start }) => ({ role: phrase.meaning, at: start })))
    .sort((a, b) => a.at - b.at)
    .map(({ role }) => role);
}
