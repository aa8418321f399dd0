// Finds who is said to preside: "The meeting was called to order by Mayor Holm."
import { attendanceThresholds as t } from '#extractors/languages/attendance/thresholds.ts';
import { perLexicon } from '#extractors/languages/lexicon.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { hasPhrase, listMatcher } from '#extractors/text/phrases/matcher.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { sliceOf } from '#extractors/text/span.ts';
import { cueMatcher, findCues } from './cues.ts';
import { peopleBeside } from './name-ends.ts';

const cuesOf = perLexicon(({ language }) =>
  cueMatcher(
    language.attendance.tasks.filter(([role]) => role === 'chair'),
    '{name}',
  ),
);

/** A sentence that has one of these may name the absent chair beside the words for presiding. */
const absencesOf = perLexicon(({ language: { presence } }) =>
  listMatcher([...presence.absence, ...presence.absentee, ...presence.absences.flatMap(([, phrases]) => phrases)]),
);

/** The names in the header and the opening items. Later ones may be those of other meetings. */
export function presidingIn({ layout, folded, lexicon, items }: Segmented): string[] {
  const opening = { start: 0, end: items[t.openingItems]?.heading.start ?? layout.bodyEnd };
  // "The chairman, Bo Ek" only gives his office, which he also holds when he is away.
  const isTitle = (cue: string): boolean =>
    (cue.match(/\p{L}{1,40}/gu) ?? []).filter((word) => !lexicon.language.meeting.articles.includes(word)).length === 1;
  return sentencesIn(layout.text, opening, lexicon)
    .filter((sentence) => !hasPhrase(absencesOf(lexicon), sliceOf(folded, sentence)))
    .flatMap((sentence) => findCues(cuesOf(lexicon), folded, sentence))
    .filter(({ side, whole, people }) => side !== 'left' || !isTitle(folded.slice(whole.start, people.start)))
    .flatMap(
      ({ people, side }) => peopleBeside(layout.text, people, side, lexicon).at(side === 'right' ? -1 : 0)?.name ?? [],
    );
}
