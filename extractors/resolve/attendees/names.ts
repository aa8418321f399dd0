// Constraints on the names that only the network has found.

import type { AttendeeAnnotation } from '#extractors/annotations/annotation.ts';
import { textKey } from '#extractors/annotations/quotes.ts';
import { hull, indexAfter, overlapIndex, spansIn } from '#extractors/annotations/spans.ts';
import { perLexicon } from '#extractors/languages/lexicon.ts';
import { isPartyName, nameWordsOf } from '#extractors/languages/names/name-words.ts';
import { linesIn } from '#extractors/layout/evidence.ts';
import type { Layout } from '#extractors/layout/model.ts';
import { labelRole } from '#extractors/outline/sections/labels.ts';
import { nameOf } from '#extractors/parse/people/entries.ts';
import { accepted, type Tagging } from '#extractors/tagger/decode/choice.ts';
import { commonParticles, degrees } from '#extractors/text/international.ts';
import { isSuffix } from '#extractors/text/name-suffixes.ts';
import { hasPhrase, listMatcher, phraseMatcher, wholeIn } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf, trimmed } from '#extractors/text/span.ts';
import type { Reading } from '../constraints.ts';
import { isInTitle, opensOtherField } from './header-words.ts';

type Attendee = Reading<AttendeeAnnotation>;

/** Characters on either side of a name that may hold its office. */
const officeReach = 30;

const officeWords = perLexicon(({ language }) =>
  phraseMatcher(
    language.attendance.offices.filter(([office]) => !['member', 'staff', 'guest', 'substitute'].includes(office)),
  ),
);

const partHeadings = perLexicon(({ language: { items } }) =>
  listMatcher([...items.open, ...items.closed, ...items.agenda, ...items.contents]),
);

/** The name alone, where the attendee's span is a whole entry. */
export const nameSpanOf = (each: Attendee): Span => each.entry?.nameSpan ?? each;

/** Its words, without particles. */
export function nameLength(name: string): number {
  return name.split(/\s+/u).filter((word) => /\p{Lu}/u.test(word)).length;
}

/** A name ends with its cell, and with its line where the next line has a whole name too: "Ann Holm⏎Bo Ek". */
export function nameInOneRow(readings: readonly Attendee[], { rules }: Tagging): Attendee[] {
  const { layout, folded } = rules.segmented;
  const isFull = (span: Span): boolean => nameLength(sliceOf(layout.text, span)) > 1;
  return readings.flatMap((each) => {
    const lines = linesIn(layout, each).map(({ words }) =>
      trimmed(layout.text, {
        start: Math.max(each.start, words[0]?.start ?? 0),
        end: Math.min(each.end, words.at(-1)?.end ?? 0),
      }),
    );
    // "Ann Van⏎Den Ek"
    const [first = each] = lines;
    if (lines.length === 2 && commonParticles.has(sliceOf(folded, first).split(' ').at(-1) ?? '')) return [each];
    const full = lines.filter(isFull);
    const isSplit = full.length > 1 || (full.length === 1 && /[\t\n]/u.test(layout.text.slice(each.start, each.end)));
    return isSplit ? full.map((line) => ({ ...each, ...line })) : [each];
  });
}

/**
 * Degrees, parties, the heads of columns, distribution lists and what an entry says about its person are not attendees:
 * "Ann Holm, MPA", "Bo Ek, Senator Ida Lund". Nor is "Karl D?hl", which is reported as an entry that could not be read.
 */
export function onlyPeople(readings: readonly Attendee[], { rules, isAdapted }: Tagging): Attendee[] {
  const { layout, folded, lexicon } = rules.segmented;
  const explained = overlapIndex(isAdapted ? [] : rules.reading.notPeople);
  return readings.filter((each) => {
    const name = sliceOf(layout.text, each);
    if (each.entry) return true;
    const isLegible =
      /\p{L}.{0,3}\p{L}/u.test(name) &&
      !/ #?\d{1,3}$/u.test(name) &&
      !/\p{L}[?#\uFFFD]\p{L}/u.test(layout.text.slice(each.start, each.end + 2));
    const isDegree = name.split(' ').every((word) => degrees.has(word) || isSuffix(word));
    const isExplained = [each.start, each.end - 1].every((at) => explained({ start: at, end: at + 1 }).length > 0);
    return isLegible && !isDegree && !isExplained && !isPartyName(sliceOf(folded, each), nameWordsOf(lexicon));
  });
}

/** "Holm" or "HOLM Ann" elsewhere is the Ann Holm of the list. "Ek" beside "Ek-Holm" is another person. */
export function namedOnce(readings: readonly Attendee[], { rules: { segmented } }: Tagging): Attendee[] {
  const named = readings.map((reading) => {
    const name = nameOf(reading, segmented);
    return { reading, words: textKey(name).split(' '), isOneWord: !name.includes(' ') };
  });
  const byWord = Map.groupBy(
    named.flatMap((name) => name.words.map((word) => ({ word, ...name }))),
    ({ word }) => word,
  );
  const isRepeated = ({ reading, words }: (typeof named)[number]): boolean =>
    (byWord.get(words[0] ?? '') ?? []).some(
      (other) =>
        (other.reading.entry || other.words.length > words.length) &&
        other.reading !== reading &&
        !(other.isOneWord && other.words.length > words.length) &&
        words.every((word) => other.words.includes(word)),
    );
  return named.filter((name) => name.reading.entry || !isRepeated(name)).map(({ reading }) => reading);
}

/** "Absent:" above "Background" or "Open Session", and the party in "Ann Holm / MDB; Bo Ek / PT", even where the rules took them for entries. */
export function labelIsNoPerson(readings: readonly Attendee[], { rules: { segmented } }: Tagging): Attendee[] {
  const { layout, folded, lexicon } = segmented;
  return readings.filter((each, i) => {
    if (opensOtherField(nameSpanOf(each), segmented) || isInTitle(each, segmented)) return false;
    const before = readings[i - 1];
    const isParty =
      before &&
      nameLength(sliceOf(layout.text, before)) > 1 &&
      /^ ?\/ ?\p{Lu}{1,6}$/u.test(layout.text.slice(before.end, each.end));
    const words = sliceOf(folded, each);
    if (wholeIn(partHeadings(lexicon), words) || isTableHead(each, readings[i + 1], layout)) return false;
    const isGroup = !each.entry && folded[each.end] === ':' && readings[i + 1]?.start === each.end + 2;
    return !isParty && (words.includes(' ') || !(isGroup || labelRole(words, lexicon)));
  });
}

/** "~Owner ⇥ Mark~" above "Ann Holm ⇥ P": words across the first row of a table that has a whole name in one cell. */
function isTableHead(name: Attendee, next: Attendee | undefined, { blocks, text }: Layout): boolean {
  if (name.entry || !next?.entry || !text.slice(name.start, name.end).includes('\t')) return false;
  const head = spansIn(blocks, name)[0]?.cell;
  const [below, second] = spansIn(blocks, next.entry.nameSpan);
  return head?.row === 0 && below?.cell?.table === head.table && !second && nameLength(next.entry.name) > 1;
}

/** "~Bo Ek~ moved …", "~Ann Holm~ voted against": in a decision or vote, an officer is named with the office. */
export function officerHasOffice(readings: readonly Attendee[], tagging: Tagging): readonly Attendee[] {
  const { layout, folded, lexicon } = tagging.rules.segmented;
  if (tagging.isAdapted) return readings;
  const [headings, votes] = [accepted(tagging, 'heading'), accepted(tagging, 'vote')];
  const decisionsAt = overlapIndex(accepted(tagging, 'decision').map((each) => hull([each, each.verdict ?? each])));
  return readings.filter((each) => {
    const isOfficer = !['member', 'unknown'].includes(each.office);
    const isInBusiness = spansIn(votes, each).length > 0 || (isOfficer && decisionsAt(each).length > 0);
    if (each.entry || each.status !== 'present' || !isInBusiness) return true;
    const around = [headings[indexAfter(headings, each.start) - 1] ?? [], spansIn(layout.blocks, each)].flat();
    return around.some((span) => hasPhrase(officeWords(lexicon), sliceOf(folded, span)));
  });
}

/** Being first in a list makes nobody the chair: an office is near the name, or the person is named outside lists and votes. */
export function chairHasGrounds(readings: readonly Attendee[], tagging: Tagging): Attendee[] {
  const { segmented } = tagging.rules;
  const { layout, folded, lexicon } = segmented;
  return readings.map((each, i) => {
    if (tagging.isAdapted || each.office !== 'chair') return each;
    const [ruled, next] = [each.candidate?.verdict?.annotation, readings[i + 1]];
    const opensList =
      next &&
      layout.text.endsWith(': ', each.start) &&
      /^(?: \(\p{Lu}{1,4}\))?, $/u.test(layout.text.slice(each.end, next.start));
    const office =
      ruled?.role === 'attendee' ? each.entry && ruled.office : opensList && next.office === 'member' && next.office;
    if (!office || office === 'chair') return each;
    // An office after the next name is that person's, unless "and" joins the two.
    const limit = next && /[,\n]/u.test(layout.text.slice(each.end, next.start)) ? next.start : Infinity;
    const near = folded.slice(Math.max(0, each.start - officeReach), Math.min(each.end + officeReach, limit));
    const surname = nameOf(each, segmented).split(' ').at(-1) ?? '';
    const { mentions, movements } = tagging.rules.reading;
    const listed = [...mentions, ...movements].map(({ person }) => person.nameSpan);
    const listedAt = overlapIndex([...readings.map(nameSpanOf), ...listed, ...accepted(tagging, 'vote')]);
    const isNamedAgain = layout.text
      .matchAll(new RegExp(RegExp.escape(surname), 'gu'))
      .some(({ index }) => listedAt({ start: index, end: index + 1 }).length === 0);
    const hasCome = !['absent', 'excused', 'substituted'].includes(each.status);
    return (isNamedAgain && hasCome) || hasPhrase(officeWords(lexicon), near) ? each : { ...each, office };
  });
}
