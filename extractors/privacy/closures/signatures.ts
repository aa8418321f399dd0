// Marks the facts that are read from the signatures below a closed last item, so that they stay public.
//
//   Det vedtoges at yde Hjælp til Huslejen.     ← closed
//   Klitby Sogneraad den 8/10 1942              ← the body, and the attendees
//   Anders Holm   Peter Lund

import { hull, overlap } from '#extractors/annotations/spans.ts';
import { perLexicon } from '#extractors/languages/lexicon.ts';
import { nameWordsOf } from '#extractors/languages/names/name-words.ts';
import type { Line } from '#extractors/layout/model.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { fold } from '#extractors/text/folding.ts';
import { hasPhrase, listMatcher } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Evidence } from '#schemas/evidence.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { closedTextTest, signatureMark } from './closed-text.ts';
import { withheldItems } from './withheld.ts';

/** Words of a line such as "The meeting closed at 9.05 pm." */
const maxClosingWords = 8;
/** Letters of a word such as "den" or "af" between the names. */
const maxLinkLength = 3;

const closings = perLexicon(({ language }) => listMatcher([...language.items.closings, ...language.meeting.closed]));

export function withPublicSignatures(record: MinutesRecord, segmented: Segmented): MinutesRecord {
  const { closures = [], meeting, attendance, items } = record;
  const withheld = withheldItems(record, closures);
  if (!withheld.has(items.at(-1)?.id ?? '')) return record;
  const signatures = signaturesOf(record, segmented);
  const isClosed = closedTextTest(record, closures, withheld);
  const marked = (list: readonly Evidence[]): Evidence[] =>
    list.map((place) =>
      signatures.start <= place.start && place.end <= signatures.end && isClosed(place)
        ? { ...place, rule: place.rule + signatureMark }
        : place,
    );
  const evidence = Object.entries(meeting.evidence).map(([field, list]) => [field, marked(list)]);
  return {
    ...record,
    meeting: { ...meeting, evidence: Object.fromEntries(evidence) },
    attendance: attendance.map((person) => ({ ...person, evidence: marked(person.evidence) })),
  };
}

/** The lines around the end of the last item that hold nothing but names, offices, a date or closing words. */
function signaturesOf({ items, meeting }: MinutesRecord, { layout, lexicon }: Segmented): Span {
  const item = items.at(-1);
  const heading = hull(item?.evidence.slice(0, 1) ?? []);
  const end = hull([heading, ...(item?.sections ?? []).flatMap(({ evidence }) => evidence)]).end;
  const lines = layout.blocks.flatMap((block) => block.lines).filter(({ words }) => hull(words).end > heading.start);
  const fields = Object.values(meeting.evidence).flat();
  const isSigned = ({ text, words }: Line): boolean => {
    if (words.length <= maxClosingWords && hasPhrase(closings(lexicon), fold(text))) return true;
    const mayHaveDate = fields.some((field) => overlap(field, hull(words)) > 0);
    return words.every(({ word: { text: word } }) => {
      if (/\d/u.test(word)) return mayHaveDate;
      const letters = word.replaceAll(/\P{L}/gu, '');
      const isOffice = (): boolean => hasPhrase(nameWordsOf(lexicon).prefixes, fold(word));
      return letters.length <= maxLinkLength || /^\p{Lu}/u.test(letters) || isOffice();
    });
  };
  const next = lines.findLastIndex(({ words }) => hull(words).start < end) + 1;
  const business = lines.findLastIndex((line, index) => index < next && (index === 0 || !isSigned(line)));
  const after = lines.findIndex((line, index) => index >= next && !isSigned(line));
  const run = lines.slice(business + 1, after < 0 ? undefined : after);
  // Names that go on from an unfinished sentence are those of the people that the item is about.
  const isFinished = business > 0 && /(?:[.!)]|\p{L}{4})$/u.test(lines[business]?.text ?? '');
  const closing = run.findIndex(({ text }) => hasPhrase(closings(lexicon), fold(text)));
  const first = closing >= 0 ? closing : isFinished ? 0 : next - business - 1;
  const signed = run.slice(first).flatMap(({ words }) => words);
  return signed.length > 0 ? hull(signed) : { start: 0, end: 0 };
}
