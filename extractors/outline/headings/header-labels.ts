// Detects labels of the meeting header that resemble headings: date, location, attendance, office or agenda.
//
//   Mødested: Byrådssalen      Referent: A. Holm      Present      Agenda
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { phraseMatcher, wholeIn } from '#extractors/text/phrases/matcher.ts';

const labels = perLexicon(({ language: { meeting, attendance, items } }: Lexicon) =>
  phraseMatcher([
    ['field', meeting.labels.flatMap(([, phrases]) => phrases)],
    ['people', attendance.labels.flatMap(([, , phrases]) => phrases)],
    ['people', attendance.offices.flatMap(([, phrases]) => phrases)],
    ['field', [...items.contents, ...items.agenda]],
  ]),
);

/** `Apologies`, `In attendance`: folded words that head a list of people, with or without a colon. */
export function headsPeople(words: string, lexicon: Lexicon): boolean {
  const bare = words.replace(/[\s:.]{1,9}$/u, '');
  return bare.length <= longest && wholeIn(labels(lexicon), bare) !== null;
}

/** Longest label (characters). */
const longest = 60;
