// Constraints on the attendees of scanned minutes, where OCR spells one name in several ways.
import type { AttendeeAnnotation } from '#extractors/annotations/annotation.ts';
import { spansIn } from '#extractors/annotations/spans.ts';
import { statesPresence } from '#extractors/languages/attendance/labels.ts';
import { meetingMatchers } from '#extractors/languages/matchers/meeting.ts';
import { nameOf } from '#extractors/parse/people/entries.ts';
import { nameKey } from '#extractors/parse/people/person-match.ts';
import type { Tagging } from '#extractors/tagger/decode/choice.ts';
import { mayBeMisreadName } from '#extractors/text/misread-names.ts';
import { findPhrases } from '#extractors/text/phrases/matcher.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { overlaps } from '#extractors/text/span.ts';
import type { Reading } from '../constraints.ts';
import { isScanned } from '../scanned.ts';

type Attendee = Reading<AttendeeAnnotation>;

const isOfficer = ({ office }: Attendee): boolean => ['chair', 'secretary', 'keeper-of-minutes'].includes(office);

/** "Present: E. W. Winter, …" and "~Eo W. Wintor~ called the meeting to order": the sentence gives the listed person an office. */
export function misreadOfficerIsListed(readings: readonly Attendee[], { rules }: Tagging): Attendee[] {
  const { segmented } = rules;
  const { layout, lexicon } = segmented;
  const wordsOf = (each: Attendee): readonly string[] => nameKey(nameOf(each, segmented)).tokens;
  const isAloneInSentence = (each: Attendee): boolean =>
    spansIn(layout.blocks, each)
      .flatMap((block) => sentencesIn(layout.text, block, lexicon))
      .some(
        (sentence) =>
          overlaps(sentence, each) &&
          /(?: \p{Ll}{2,20}){2}/u.test(layout.text.slice(sentence.start, sentence.end)) &&
          readings.every((other) => other === each || !overlaps(other, sentence)),
      );
  const changed = new Map<Attendee, Attendee[]>();
  for (const officer of readings.filter((each) => isOfficer(each) && each.status === 'present')) {
    if (changed.has(officer) || !isScanned(layout, officer) || !isAloneInSentence(officer)) continue;
    const [listed, second] = readings.filter(
      (each) => each !== officer && mayBeMisreadName(wordsOf(officer), wordsOf(each), true),
    );
    if (!listed || second || changed.has(listed) || listed.status !== 'present' || listed.office === 'guest') continue;
    changed.set(officer, []).set(listed, [isOfficer(listed) ? listed : { ...listed, office: officer.office }]);
  }
  return readings.flatMap((each) => changed.get(each) ?? each);
}

/** Below the end of the meeting, a printed page goes on with other matter, such as a newsletter's list of officers. */
export function pageGoesOnAfterMeeting(
  readings: readonly Attendee[],
  { rules, isAdapted }: Tagging,
): readonly Attendee[] {
  const { layout, folded, lexicon } = rules.segmented;
  const last = readings.at(-1);
  if (isAdapted || !last || !isScanned(layout, last)) return readings;
  const end = findPhrases(meetingMatchers(lexicon).closed, folded.slice(0, layout.bodyEnd)).at(-1)?.end ?? Infinity;
  const signature = readings.find((each) => each.start > end && isOfficer(each))?.end ?? end;
  const hasList = readings.filter((each) => each.end < end).length >= minListed;
  return readings.filter(
    (each) =>
      each.entry || each.start < signature || !hasList || statesPresence(folded.slice(end, each.start), lexicon),
  );
}

/** Names above the end that show the attendance to be printed there. */
const minListed = 3;
