// Detects the words that are never what was decided.
import { textKey } from '#extractors/annotations/quotes.ts';
import { byStart, factSpan, hull, sharedLength } from '#extractors/annotations/spans.ts';
import { listParts } from '#extractors/languages/names/names.ts';
import { moneyIn } from '#extractors/parse/amounts/amounts.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { namesSponsor } from '#extractors/parse/items/sponsors.ts';
import { voteMatchers } from '#extractors/parse/votes/matchers.ts';
import { overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import { isCarried, type Place, paragraphsOf, sentencesOf, wordsIn } from '../place.ts';
import { referenceIn } from '../reference.ts';
import { cuesIn, detailWords, hasCue } from '../words.ts';

/** Words of a mover's name, with titles and initials. */
const maxMoverWords = 7;
/** Words of a label: "Amendment of the Green group:". */
const maxLabelWords = 8;

/** A sponsor, a mover, a list of names, an attachment or a vote is never what was decided. What a model points at may only look like a list. */
export function isNoMatter(span: Span, place: Place, isAnswered = false): boolean {
  const { item, segment, segmented } = place;
  const { text } = segmented.layout;
  const line = { start: text.lastIndexOf('\n', span.start) + 1, end: span.end };
  const ballots = item.votes.filter(({ mover, motion }) => !mover && !motion);
  const others = [...item.attachments, ...ballots].flatMap(({ evidence }) => evidence);
  const isLaterField = /:.{1,400}:/u.test(text.slice(line.start, span.start));
  if ((namesSponsor(line, segmented) && !isLaterField) || namesOnlyMovers(span, place)) return true;
  // A vote's evidence may reach back over the title.
  if (!overlaps(span, segment.title) && 2 * sharedLength([span], others) > span.end - span.start) return true;
  const isList = place.decision.outcome !== 'elected' && /^[^\d:]{1,60},[^\d:]{1,300}$/u.test(sliceOf(text, span));
  return isList && !isAnswered && hasOnlyPeople(span, place);
}

function hasOnlyPeople(span: Span, { segmented: { layout, lexicon } }: Place): boolean {
  return listParts(layout.text, span, lexicon).every(({ kind }) => kind === 'person' || kind === 'title');
}

/** "Moved by: Councillor A. Quill", "Proposed by Ek and seconded by Holm." */
function namesOnlyMovers(span: Span, place: Place): boolean {
  const { layout, folded, lexicon } = place.segmented;
  const { moverAfter, seconderAfter } = voteMatchers(lexicon);
  const cues = [moverAfter, seconderAfter].flatMap((matcher) => cuesIn(matcher, folded, span)).sort(byStart);
  // The head of a table: "Motion ⇥ Moved by ⇥ Seconded by ⇥ Status"
  if (cues.some(({ end }, i) => cues[i + 1]?.start === end + 1 && layout.text[end] === '\t')) return true;
  if (cues[0]?.start !== span.start) return false;
  return cues.every(({ end }, i) => {
    const start = end + (/^[:\s]{0,3}/u.exec(folded.slice(end, end + 3))?.[0].length ?? 0);
    const names = { start, end: cues[i + 1]?.start ?? span.end };
    return names.end <= names.start || (wordsIn(place, names) <= maxMoverWords && hasOnlyPeople(names, place));
  });
}

/** "Amendment: ~That the fence be left out.~ Lost: 3-7.": a later decision that passes has not adopted these words. */
export function isOfLostMotion(span: Span, place: Place): boolean {
  const { decision, item, segment, segmented, passages } = place;
  const below = { start: span.end, end: hull(passages).start };
  if (!isCarried(decision.outcome) || below.start >= below.end) return false;
  const { amendments, moving } = detailWords(segmented.lexicon);
  const lost = item.votes.filter(({ id, result }) => result === 'fail' && !decision.votes.includes(id)).map(factSpan);
  const above = { start: Math.min(segment.body.start, span.start), end: span.start };
  const label = paragraphsOf(place, above).at(-1);
  const isAmendment = label && wordsIn(place, label) <= maxLabelWords && hasCue(amendments, segmented.folded, label);
  if (isAmendment) return sharedLength(lost, [below]) > 0 || outcomeIn(segmented, [below])?.outcome === 'rejected';
  // The vote next to them is their own, unless it names another motion.
  const [next] = lost.length > 0 ? sentencesOf(place, [below]) : [];
  const vote = next && lost.find((each) => each.start >= span.end && each.start < next.end);
  return Boolean(vote && ![amendments, moving].some((each) => hasCue(each, segmented.folded, hull([next, vote]))));
}

/** "Advice: ~The school is closed.~ Ek proposed: The school stays. Decision: The school stays.": a later proposal has won. */
export function isBeaten(span: Span, place: Place): boolean {
  const { segmented, passages, decision, segment } = place;
  const below = { start: span.end, end: hull(passages).start };
  const isAdvice = segment.sections.some(({ role, body }) => role === 'recommendation' && overlaps(body, span));
  if (!isAdvice || !isCarried(decision.outcome) || below.start >= below.end) return false;
  const [moved] = cuesIn(detailWords(segmented.lexicon).moving, segmented.folded, below);
  const [first] = moved && referenceIn(passages, place) === null ? sentencesOf(place, passages) : [];
  const keyOf = (each: Span): string => textKey(sliceOf(segmented.layout.text, each));
  if (!moved || !first || keyOf(span).includes(keyOf(first))) return false;
  return keyOf({ ...below, start: moved.end }).includes(keyOf(first));
}

/** "Proposed increase: $337" is not what "Motion and second for an increase of $95" has decided. */
export function differsInSums(proposal: Span, { passages, segmented: { layout, lexicon } }: Place): boolean {
  const valuesIn = (span: Span): number[] => moneyIn(sliceOf(layout.text, span), lexicon).map(({ value }) => value);
  const [decided, proposed] = [passages.flatMap(valuesIn), valuesIn(proposal)];
  return decided.length > 0 && proposed.length > 0 && !decided.some((value) => proposed.includes(value));
}
