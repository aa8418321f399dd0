// Constraints that read a name by the brackets and cells next to it.
import type { AttendeeAnnotation } from '#extractors/annotations/annotation.ts';
import { ruleAnnotations } from '#extractors/annotations/merge.ts';
import { hull, overlapIndex, spansIn, withinLine } from '#extractors/annotations/spans.ts';
import { statesPresence } from '#extractors/languages/attendance/labels.ts';
import { officesIn } from '#extractors/languages/attendance/roles.ts';
import { isPartyName, nameWordsOf } from '#extractors/languages/names/name-words.ts';
import type { Layout } from '#extractors/layout/model.ts';
import { remarksIn } from '#extractors/parse/people/remarks.ts';
import type { Tagging } from '#extractors/tagger/decode/choice.ts';
import { fold } from '#extractors/text/folding.ts';
import { hasPhrase, wholeIn } from '#extractors/text/phrases/matcher.ts';
import { overlaps, sliceOf } from '#extractors/text/span.ts';
import type { Reading } from '../constraints.ts';
import { nameLength, nameSpanOf } from './names.ts';
import { isVisitorTitle } from './offices.ts';

type Attendee = Reading<AttendeeAnnotation>;

/** Characters on either side of a name that may belong to its entry. */
const reach = 160;
/** The probability that a name needs if only a substitution mentions it. */
const minReplaced = 0.2;
/** Entries that show a list's habit. */
const minBracketed = 3;

/** "Ann Holm ⇥ Bo Ek replaces, items 4-6": a substitute for no named person replaces the member in the same row. */
export function rowNamesReplaced(readings: readonly Attendee[], { rules }: Tagging): Attendee[] {
  const { layout, folded, lexicon } = rules.segmented;
  const items = ruleAnnotations(rules.annotations, 'heading').flatMap(
    ({ number, level }) => (level === 1 && number && /\d{1,4}/u.exec(sliceOf(folded, number))?.[0]) || [],
  );
  return readings.map((each) => {
    const rest = { start: each.end, end: withinLine(layout.text, each, reach).end };
    const isRow = /^(?: \([^()]{1,20}\))?\t\p{Lu}[^\t]{4,160}$/u.test(layout.text.slice(rest.start, rest.end));
    if (each.entry || each.status !== 'present' || !isRow) return each;
    const [words, remarks] = [sliceOf(folded, rest), remarksIn(layout.text, rest, lexicon)];
    const ranges = [...words.matchAll(/(\d{1,4})(?: ?[-–] ?(\d{1,4}))?/gu)];
    const remark = remarks.find(({ meaning }) => meaning === 'substitute');
    const isNamed = remark?.named && !/\d/u.test(folded.slice(each.end, remark.named.nameSpan.start));
    // "Bo Ek, substitute" may be an entry of a second list.
    const hasOffice = words.split(/[ ,()]/u).some((word) => officesIn(word, lexicon).length > 0);
    if (!remark || isNamed || ranges.length === 0 || hasOffice) return each;
    const isWhole = items.every((item) => ranges.some(([, from = '', to = from]) => +from <= +item && +item <= +to));
    return { ...each, status: items.length === 0 ? 'unknown' : isWhole ? 'substituted' : 'partial' };
  });
}

/**
 * Brackets after a person that hold an institution, a post or a party name nobody:
 * "Sgt Bo Ek (~Elmshire Constabulary~)", "Ann Holm (Labour, ~East Ward~)".
 */
export function employerIsNoPerson(readings: readonly Attendee[], { rules: { segmented } }: Tagging): Attendee[] {
  const { layout, folded, lexicon } = segmented;
  const { stops, titles, functionWords } = nameWordsOf(lexicon);
  return readings.filter((each, i) => {
    const before = readings[i - 1];
    if (each.entry || !before) return true;
    const from = (before.entry?.nameSpan ?? before).end;
    const [bracket = ''] = /^ \([^():;]{2,80}\)/u.exec(layout.text.slice(from, from + reach)) ?? [];
    const span = { start: from, end: from + bracket.length };
    if (each.end > span.end) return true;
    const words = sliceOf(folded, span);
    if (statesPresence(words, lexicon) || remarksIn(layout.text, span, lexicon).length > 0) return true;
    if (isBracketedList(each, readings, layout)) return false;
    const parts = folded.slice(span.start + 2, span.end - 1).split(', ');
    // A substitute may be printed with a party too, but then the name comes first.
    if (parts.length > 1) return !isPartyName(parts[0] ?? '', nameWordsOf(lexicon));
    const noun = folded.slice(span.start + 2, each.start).trim();
    if (wholeIn(stops, noun) && !hasPhrase(titles, noun) && !functionWords.has(noun)) return false;
    const isInstitution = hasPhrase(stops, sliceOf(folded, each)) || isVisitorTitle(sliceOf(folded, each), lexicon);
    const isWhole = each.start === span.start + 2 && each.end === span.end - 1;
    return !isInstitution && (isWhole || !hasPhrase(stops, folded.slice(each.end, span.end)));
  });
}

/** Most names in the paragraph have a bracket, which then holds an affiliation, whatever its words. */
function isBracketedList(name: Attendee, readings: readonly Attendee[], { blocks, text }: Layout): boolean {
  const listed = spansIn(readings, hull(spansIn(blocks, name)));
  const bracketed = listed.filter((each) => text.startsWith(' (', nameSpanOf(each).end));
  return bracketed.length >= minBracketed && 2 * bracketed.length > listed.length;
}

/** "Bo Ek (Amt für ~Umwelt~)": the word for "for" makes no substitute after an institution, or before no likely name. */
export function substituteReplacesPerson(readings: readonly Attendee[], { rules, candidates }: Tagging): Attendee[] {
  const { layout, lexicon } = rules.segmented;
  const scoredAt = overlapIndex(candidates.filter(({ role }) => role === 'attendee'));
  const isDoubtful = (each: Attendee): boolean => scoredAt(each).every(({ probability }) => probability < minReplaced);
  const { representing, stops } = nameWordsOf(lexicon);
  const things = readings.filter((each) => {
    if (each.status !== 'substituted' || each.entry?.titles.length !== 0) return false;
    const before = layout.text.slice(Math.max(0, each.start - reach), each.start);
    const [, bracket, noun] = /(\(?)(\p{Lu}\p{Ll}{2,30}) \p{Ll}{2,4} $/u.exec(before) ?? [];
    if (!noun || rules.reading.mentions.filter(({ person }) => person.name === each.entry?.name).length > 1)
      return false;
    const isInstitution = [representing, stops].some((words) => hasPhrase(words, fold(noun)));
    const isPost = officesIn(fold(noun), lexicon).length > 0 || nameLength(each.entry.name) > 1;
    return isDoubtful(each) || (bracket && isInstitution && !isPost);
  });
  return readings.flatMap((each) => {
    const thing = things.find((other) => each.substituteFor && overlaps(other, each.substituteFor));
    if (!thing) return things.includes(each) ? [] : each;
    return isDoubtful(each) ? [] : { ...each, substituteFor: undefined, office: 'unknown' };
  });
}
