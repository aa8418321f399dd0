// Chooses the fields of the meeting.
import { type FieldAnnotation, meetingFields } from '../annotations/annotation.ts';
import { hull, spansIn, withinLine } from '../annotations/spans.ts';
import { perLexicon } from '../languages/lexicon.ts';
import { meetingMatchers } from '../languages/matchers/meeting.ts';
import { pageWords } from '../layout/furniture/page-labels.ts';
import type { Segmented } from '../outline/model.ts';
import { labelRole } from '../outline/sections/labels.ts';
import { isTextField, valueAround, valuesIn } from '../parse/meeting/field-values.ts';
import { headDatesIn } from '../parse/meeting/printed-dates.ts';
import { isSuperseded } from '../parse/meeting/rescheduling.ts';
import { extractLabelRule } from '../rules/meeting/extract-meeting.ts';
import type { Candidate } from '../tagger/decode/candidates.ts';
import { acceptedOnce, sameVerdict, sourced, type Tagging } from '../tagger/decode/choice.ts';
import { findPhrases, hasPhrase, phraseMatcher, wholeIn } from '../text/phrases/matcher.ts';
import { sentencesIn } from '../text/sentences.ts';
import { overlaps, type Span, sliceOf } from '../text/span.ts';
import { isVenue, resolveBody } from './meeting-body.ts';
import { resolveDate } from './meeting-date.ts';
import { resolveOrganization } from './meeting-organization.ts';
import { resolvePlace } from './meeting-place.ts';

/** Characters before a date in which it may be given to another meeting. */
const labelReach = 40;
/** Characters on either side of a time that hold its sentence. */
const sentenceReach = 200;
/** From this probability a location needs no supporting words. */
const likelyPlace = 0.5;
/** Before calibration, of the date above a list of decisions, where no reader has found the meeting's. */
const listDate = 0.7;
/** A subtitle must be so many times likelier than the body in the title. */
const titleWeight = 2;

/** "Next meeting on 5 April" ends the minutes, where the date of old ones stands too. */
function isOtherMeeting(date: Span, { layout, folded, lexicon }: Segmented): boolean {
  const line = withinLine(layout.text, date, labelReach);
  return hasPhrase(meetingMatchers(lexicon).next, folded.slice(line.start, date.start));
}

/** A date below the label of a case's history gives way to one in the header. */
function isInHistory(date: Span, dates: readonly Span[], { layout, folded, lexicon, head }: Segmented): boolean {
  if (date.start < head.end || !dates.some(({ end }) => end <= head.end)) return false;
  const above = spansIn(layout.blocks, { start: head.end, end: date.start });
  return above.some(({ lines: [line] }) => line && labelRole(sliceOf(folded, hull(line.words)), lexicon) === 'history');
}

/** "~March 5, 2019~ (moved to March 12)", if the rules have found the day on which the meeting was held. */
function isMovedFrom(date: Span, { rules: { segmented, reading } }: Tagging): boolean {
  const { meetingDate } = reading.context;
  return meetingDate !== null && headDatesIn(segmented, date, false).some((each) => isSuperseded(segmented, each));
}

/** "adjourned to a closed session at ~8:10~": the sentence reports a break, and no other words in it end the meeting. */
function isPause(time: Span, { layout, folded, lexicon }: Segmented): boolean {
  const { pauses, closed, labels } = meetingMatchers(lexicon);
  const sentences = sentencesIn(layout.text, withinLine(layout.text, time, sentenceReach), lexicon);
  const sentence = hull([time, ...spansIn(sentences, time)]);
  const text = folded.slice(sentence.start, sentence.end);
  const breaks = findPhrases(pauses, text).filter(({ start }) => sentence.start + start < time.start);
  const endings = [
    ...findPhrases(closed, text),
    ...findPhrases(labels, text).filter(({ meaning }) => meaning === 'end'),
  ];
  return breaks.length > 0 && endings.every((ending) => breaks.some((each) => overlaps(each, ending)));
}

/** "17.00 to ~19.30~": the network may take both ends of a range for the start. */
function endOfRange(tagging: Tagging): Candidate | undefined {
  if (tagging.isAdapted) return undefined;
  const end = tagging.candidates.find(({ role, verdict }) => role === 'endTime' && verdict?.rule === 'time-end');
  const [, ...unused] = acceptedOnce(tagging, 'startTime').sort((a, b) => b.probability - a.probability);
  return end && unused.some((time) => overlaps(time, end)) ? end : undefined;
}

/** "~1 (12)~" is the first of twelve pages. */
function isPageCount(number: Span, { layout: { text } }: Segmented): boolean {
  const line = withinLine(text, number, labelReach);
  const pages = /(?<!\S)1 ?\(\d{1,3}\)/u.exec(text.slice(line.start, line.end));
  const at = number.start - line.start;
  return pages !== null && at >= pages.index && at < pages.index + pages[0].length;
}

/** A speck, or "~Page 2~" and "~Page~ 2 of 3", which layout does not take for a page's label if the file is an excerpt. */
function isNoName(name: Span, { folded }: Segmented): boolean {
  const printed = sliceOf(folded, name);
  const [, word = ''] = /^(\p{L}{1,10}\.?)(?: ?\d{1,4}(?: ?(?:\p{L}{2,3}|\/) ?\d{1,4})?)?$/u.exec(printed) ?? [];
  return !/\p{L}/u.test(printed) || (pageWords.has(word) && /\d/u.test(folded.slice(name.start, name.end + 2)));
}

/** "held in ~the~ Pavilion" */
function withoutArticle(place: Span, { layout, lexicon }: Segmented): Span {
  const [word = '', more] = layout.text.slice(place.start, place.end).split(' ');
  return more && lexicon.language.meeting.articles.includes(word)
    ? { ...place, start: place.start + word.length + 1 }
    : place;
}

/** Leaves out the article of a place, and the full stop of an ordinal number: "die ~22~. Sitzung". */
function valueSpan(candidate: Candidate, segmented: Segmented): Span {
  const { role, start, end } = candidate;
  if (role === 'location') return withoutArticle(candidate, segmented);
  return role === 'number' && /\d\.$/u.test(segmented.layout.text.slice(start, end))
    ? { start, end: end - 1 }
    : candidate;
}

/** "Minutes of ~the meeting~" names no body, though "Annual Meeting" may. */
function isOnlyMeeting(name: Span, segmented: Segmented): boolean {
  const { start, end } = withoutArticle(name, segmented);
  const word = segmented.folded.slice(start, end);
  return !word.includes(' ') && wholeIn(meetingMatchers(segmented.lexicon).titleWords, word)?.meaning === 'meeting';
}

const placeWords = perLexicon(({ language: { meeting } }) =>
  phraseMatcher([['place', [...meeting.places, ...meeting.media]]]),
);

/** "We must ~talk about the arrears~": doubtful words within a sentence, which neither name a place nor follow "in" or "at". */
function isProse(place: Candidate, { layout, folded, lexicon }: Segmented): boolean {
  if (place.probability >= likelyPlace || !/\p{Ll}/u.test(layout.text.charAt(place.start))) return false;
  const { placeLinks } = meetingMatchers(lexicon);
  const before = folded.slice(withinLine(layout.text, place, labelReach).start, place.start);
  const words = before + folded.slice(place.start, place.end);
  const isPlaced = hasPhrase(placeWords(lexicon), words) || words.split(' ').some((word) => placeLinks.has(word));
  return /\p{L} $/u.test(before) && !isPlaced;
}

/** "Oakfield ~Planning Board~⏎Public Hearing": a body that both readers find after the organization has more weight. */
function weightOf({ start, end, verdict, probability }: Candidate, tagging: Tagging): number {
  if (tagging.isAdapted || verdict?.rule !== 'body-title') return probability;
  const line = withinLine(tagging.rules.segmented.layout.text, { start, end }, labelReach);
  const follows = acceptedOnce(tagging, 'organization').some((name) => name.end > line.start && name.end < end);
  return follows ? titleWeight * probability : probability;
}

export function resolveFields(tagging: Tagging): FieldAnnotation[] {
  const { segmented, annotations } = tagging.rules;
  const { extract, bareList, head, tail } = segmented;
  if (!(extract || bareList) || tagging.isAdapted) return checkedFields(tagging);
  // The text of an extract's case, or of a list of decisions, is full of other dates, bodies and places.
  const isOutside = (span: Span): boolean =>
    span.end <= head.end || span.start >= tail.start || (extract !== undefined && overlaps(span, extract.label));
  // The rules may point there for the nominative of the body that the header names.
  const candidates = tagging.candidates.filter((each) => isOutside(each) || (each.role === 'body' && each.verdict));
  const found = checkedFields({ ...tagging, candidates });
  const ruled = (['date', 'body'] as const).flatMap((role) => {
    const own = annotations.find((each) => each.role === role);
    const isLabelled = own?.role === role && own.rule === extractLabelRule;
    if (!own || !(isLabelled || (isOutside(own) && !found.some((each) => each.role === role)))) return [];
    return { start: own.start, end: own.end, source: 'tagger' as const, confidence: own.confidence, role };
  });
  const fields = [...found.filter(({ role }) => !ruled.some((each) => each.role === role)), ...ruled];
  const date = fields.some(({ role }) => role === 'date') ? undefined : bareList?.date;
  return date ? [...fields, { ...date, role: 'date', source: 'tagger', confidence: listDate }] : fields;
}

function checkedFields(tagging: Tagging): FieldAnnotation[] {
  const fields = likeliestFields(tagging);
  const likeliest = fields.find(({ role }) => role === 'date');
  const date = resolveDate(likeliest, tagging);
  const named = fields.find(({ role }) => role === 'organization');
  const organization = resolveOrganization(named, tagging);
  const guessed = fields.find(({ role }) => role === 'location');
  const others = fields.filter((field) => field !== likeliest && field !== named && field !== guessed);
  const dated = [organization, ...others, resolvePlace(guessed, tagging), date].filter((field) => field !== undefined);
  const body = resolveBody(dated, tagging);
  return [...dated.filter(({ role }) => role !== 'body'), ...(body ? [body] : [])];
}

function likeliestFields(tagging: Tagging): FieldAnnotation[] {
  const { segmented, reading } = tagging.rules;
  return meetingFields.flatMap((role) => {
    const hasValue = (candidate: Candidate): boolean => {
      if (role === 'date' && isInHistory(candidate, acceptedOnce(tagging, role), segmented)) return false;
      if ((role === 'organization' || role === 'body') && isNoName(candidate, segmented)) return false;
      if (role === 'body' && !tagging.isAdapted && isVenue(candidate, segmented)) return false;
      if (candidate.verdict) return true;
      if (role === 'date' && isMovedFrom(candidate, tagging)) return false;
      if (role === 'endTime' && isPause(candidate, segmented)) return false;
      if (role === 'number' && isPageCount(candidate, segmented)) return false;
      if (role === 'body' && isOnlyMeeting(candidate, segmented)) return false;
      if (role === 'location' && isProse(candidate, segmented)) return false;
      if (role !== 'number' && !isTextField(role) && isOtherMeeting(candidate, segmented)) return false;
      if (role === 'number') return valuesIn(segmented, 'date', candidate).length === 0;
      return isTextField(role) || valueAround(segmented, role, candidate, reading.context.meetingDate) !== undefined;
    };
    const best =
      acceptedOnce(tagging, role)
        .sort((a, b) => weightOf(b, tagging) - weightOf(a, tagging))
        .find(hasValue) ?? (role === 'endTime' ? endOfRange(tagging) : undefined);
    if (!best) return [];
    const ruled = (isTextField(role) ? sameVerdict(best) : best.verdict)?.entry;
    return { ...sourced(best, ruled ?? valueSpan(best, segmented)), role };
  });
}
