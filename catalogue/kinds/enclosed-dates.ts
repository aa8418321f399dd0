// Finds the dates of the minutes that an agenda encloses. They follow its items in the text, a printed line at a time.
import { kindMatchers } from '#extractors/assemble/kind/matchers.ts';
import { isOfMinutes, titlesIn } from '#extractors/assemble/kind/title.ts';
import { lexiconFor } from '#extractors/languages/languages.ts';
import { findDates } from '#extractors/text/dates.ts';
import { fold } from '#extractors/text/folding.ts';
import { startsWithPhrase } from '#extractors/text/phrases/matcher.ts';
import type { MinutesRecord } from '#schemas/record.ts';

/** Characters after an agenda's last item in which the first enclosed minutes give their date. */
const enclosureReach = 3_000;
/** Lines from the title of minutes to their attendees. */
const headerLines = 8;

/** In printed order. Further minutes are known by a title and a date above their attendees; an item only cites minutes. */
export function enclosedDates({ items, meeting, language }: MinutesRecord, text: string): string[] {
  const lexicon = lexiconFor(language);
  const last = items.at(-1);
  const end = Math.max(
    0,
    ...(last ? [last, ...last.sections] : []).flatMap(({ evidence }) => evidence.map((each) => each.end)),
  );
  const earlierDateIn = (folded: string): string | undefined =>
    findDates(folded, lexicon.calendar)
      .flatMap(({ iso }) => iso ?? [])
      .find((iso) => meeting.date === null || iso < meeting.date);
  const lines = text.slice(end).split('\n').map(fold);
  const further = lines.map((line, at) => {
    if (!startsWithPhrase(kindMatchers(lexicon).presence, line)) return undefined;
    const above = lines.slice(Math.max(0, at - headerLines), at);
    const title = above.findLastIndex((each) => titlesIn(each, lexicon).some(isOfMinutes));
    return title < 0 ? undefined : earlierDateIn(above.slice(title).join(' '));
  });
  const first = earlierDateIn(fold(text.slice(end, end + enclosureReach)));
  return [...new Set([first, ...further])].filter((date) => date !== undefined);
}
