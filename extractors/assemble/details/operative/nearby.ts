// The preferences for a verdict without a recommendation or motion: the words next to it, or its title.
//
//   Street names 2031               31/0412                                C. Renewal of the lease of the pier.
//   This draft was approved.        Rear extension at 4 Mill Lane.         Ek moved to approve item C.
//                                   No objection
import { factSpan, hull, itemSpan, sharedLength, spansIn } from '#extractors/annotations/spans.ts';
import { signalOf } from '#extractors/languages/closures/signals.ts';
import { listParts } from '#extractors/languages/names/names.ts';
import { isWorded } from '#extractors/outline/headings/heading.ts';
import { isOnAnother } from '#extractors/parse/decisions/main-motions.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { refusedWords } from '#extractors/parse/decisions/refusal.ts';
import { resultMatchers } from '#extractors/parse/decisions/rulings.ts';
import { namesSponsor } from '#extractors/parse/items/sponsors.ts';
import { voteMatchers } from '#extractors/parse/votes/matchers.ts';
import { wordCount } from '#extractors/text/characters.ts';
import { memoised } from '#extractors/text/memoised.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { type Place, paragraphsOf, sentencesOf, surroundings, wordsIn } from '../place.ts';
import { referenceIn, statesSubstance } from '../reference.ts';
import { cuesIn, detailWords, hasCue } from '../words.ts';
import { isNoMatter } from './exclusions.ts';
import { maxBareWords, type Search } from './search.ts';

/** Words of a line that names a matter. */
const lineWords = { min: 2, max: 30 } as const;
/** Words of an applicant's name and address. */
const maxSponsorWords = 22;
/** Characters in which a sentence that reports an event has its subject and verb. */
const openingLength = 60;
/** Words from which a title states a proposal, and not only a topic. Fewer will do if it ends like a sentence. */
const proposalWords = { sentence: 5, other: 10 } as const;

/** "~Ek suggested a new gate.~ The motion was approved.", "~A bill of $9 was read.~ Ek moved that the bill be paid." */
export function ownParagraph(search: Search): Span[] {
  const { decision, item, segment, segmented, passages, reference, brevity, isSought } = search;
  const { layout, folded, lexicon } = segmented;
  const own = hull(passages);
  const paragraph = spansIn(layout.blocks, own)[0];
  if (!isSought || decision.outcome !== 'adopted' || !paragraph || paragraph.start >= own.start) return [];
  const sentences = sentencesOf(search, [paragraph]);
  const at = sentences.findIndex(({ start }) => start === own.start);
  const before = sentences[at - 1];
  // In minutes without headings, an item only wraps its decision, and the sentence before it is in none.
  const otherItems = segmented.items.flatMap((each) => (each.id === segment.id ? [] : itemSpan(each)));
  const others = [...item.votes, ...item.decisions].flatMap(({ evidence }) => evidence);
  if (!before || wordsIn(search, before) < lineWords.min) return [];
  if (sharedLength([before], [...others, ...otherItems, ...search.barred]) > 0) return [];
  if (before.start < itemSpan(segment).start && mentionsAccess(segmented)) return [];
  const isLast = ({ end }: Span): boolean => end >= (sentences[at]?.end ?? own.end) - 1;
  if (cuesIn(resultMatchers(lexicon).unnamedMatters, folded, own).some(isLast)) return [before];
  // "The council agreed to a recommendation that the pond be drained." needs no other sentence.
  const refersBack = (reference || brevity === 'bare') && !statesSubstance(own, search);
  if (!refersBack || isOnAnother(sliceOf(folded, own), sliceOf(folded, before), lexicon)) return [];
  // After a debate in the same paragraph, the last sentence is any remark.
  const isProposed = [decisionMatchers(lexicon).proposing, voteMatchers(lexicon).moving].some((each) =>
    hasCue(each, folded, before),
  );
  const isSubject = at === 1 && reference !== 'recommendation' && before.start >= segment.body.start;
  return isProposed || (isSubject && !hasCue(decisionMatchers(lexicon).reported, folded, before)) ? [before] : [];
}

/** In such minutes, the text outside the items is not public, and no closure is recorded that would withhold a quotation. */
const mentionsAccess = memoised(({ layout: { text }, lexicon }: Search['segmented']): boolean =>
  sentencesIn(text, { start: 0, end: text.length }, lexicon).some(
    (each) => signalOf(sliceOf(text, each), lexicon.language.code, 'meta') !== null,
  ),
);

/** Below a heading that is only a file number. */
export function descriptionBelowNumber(search: Search): Span[] {
  return search.brevity && !hasWordedTitle(search) ? descriptionOf(search) : [];
}

/** Unlike a file number, also one with a remark: "31/0412 (revised plans)". */
function hasWordedTitle({ segment, segmented }: Place): boolean {
  return isWorded(sliceOf(segmented.folded, segment.title).replace(/(?<=\d\S{0,8}) \([^()]{1,60}\)$/u, ''));
}

/** For "The motion was rejected.": the line above that opens with the same noun and a number, "Motion no. 7 (Quarry)". */
export function numberedMotion(place: Search): Span[] {
  const { decision, passages, segmented } = place;
  if (decision.outcome !== 'rejected' || place.brevity || referenceIn(passages, place) !== 'motion') return [];
  const { folded, lexicon } = segmented;
  const nouns = cuesIn(detailWords(lexicon).motions, folded, hull(passages)).map((cue) => sliceOf(folded, cue));
  const line = paragraphsOf(place, surroundings(place).before).findLast(({ start, end }) => {
    const [, noun = ''] = /^\P{L}{0,6}(\p{L}+) (?:\S{1,8} ){0,2}\S{0,4}\d/u.exec(folded.slice(start, end)) ?? [];
    return nouns.includes(noun);
  });
  return line && wordsIn(place, line) <= lineWords.max ? [line] : sentencesOf(place, line ? [line] : []).slice(0, 1);
}

/** "The council decided not to proceed.", or "… to object to the application." below a file number. */
function refusesUnnamed(place: Place): boolean {
  const { decision, passages, segmented } = place;
  const { folded, lexicon } = segmented;
  const [sentence, more] = sentencesOf(place, passages);
  if (decision.outcome !== 'rejected' || !sentence || more) return false;
  // "Ek moved that the tender be rejected." names its matter before the verb.
  if (hasWordedTitle(place) && hasCue(voteMatchers(lexicon).moving, folded, sentence)) return false;
  const rest = refusedWords(sliceOf(folded, sentence), lexicon);
  return rest !== null && wordCount(rest) <= (hasWordedTitle(place) ? 0 : maxBareWords);
}

/** The sentence that presents what is refused, if the item has little else before its only decision. */
export function refusedRequest(place: Search): Span[] {
  const { segment, item } = place;
  if (place.brevity || !refusesUnnamed(place)) return [];
  if (!hasWordedTitle(place)) return descriptionOf(place);
  const [first, ...others] = sentencesOf(place, [surroundings(place).before]);
  const isAlone =
    item.decisions.length === 1 && others.length <= 1 && segment.sections.every(({ heading }) => !heading);
  return first && isAlone ? [first] : [];
}

export function proposalInTitle(place: Search): Span[] {
  const { segment, item, segmented } = place;
  if (place.brevity !== 'bare' || !hasWordedTitle(place)) return [];
  const { title, sections } = segment;
  const least = segmented.layout.text[title.end - 1] === '.' ? proposalWords.sentence : proposalWords.other;
  const hasOtherProposal =
    sections.some(({ role }) => role === 'recommendation' || role === 'proposal') ||
    hasCue(detailWords(segmented.lexicon).amendments, segmented.folded, surroundings(place).before);
  const isOwn = item.id === segment.id && item.decisions.at(-1)?.id === place.decision.id;
  return isOwn && !hasOtherProposal && wordsIn(place, title) >= least && sharedLength([title], place.passages) === 0
    ? [title]
    : [];
}

/** The proposal, or else the first sentence unless it reports what happened. */
function descriptionOf(place: Place): Span[] {
  const { segment, segmented, item } = place;
  const { folded, lexicon } = segmented;
  const proposal = segment.sections.find(({ role }) => role === 'proposal')?.body;
  const end = Math.min(...item.decisions.map((each) => factSpan(each).start));
  const paragraphs = paragraphsOf(place, { start: (proposal ?? segment.body).start, end }).flatMap((each) =>
    splitAtField(each, place),
  );
  // A declaration of interest may stand above the applicant.
  const applicant = paragraphs.findIndex((each) => namesSponsor(each, segmented));
  const below = applicant < paragraphs.length - 1 ? paragraphs.slice(Math.max(0, applicant)) : paragraphs;
  const [sentence] = sentencesOf(place, below.filter((each) => !isNoMatter(each, place)).slice(0, 1));
  // The description may share a paragraph with the applicant, and what follows is then a comment.
  const isMerged = paragraphs.some(
    (each) => each.end < (sentence?.start ?? 0) && wordsIn(place, each) > maxSponsorWords,
  );
  const tells = [resultMatchers(lexicon).past, decisionMatchers(lexicon).reported, detailWords(lexicon).moving];
  if (!sentence || isMerged || wordsIn(place, sentence) < lineWords.min) return [];
  // The reasons for a refusal often follow the description without a full stop.
  const isRefused = place.decision.outcome === 'rejected';
  const opening = isRefused ? { ...sentence, end: Math.min(sentence.end, sentence.start + openingLength) } : sentence;
  const opensWithPerson = listParts(segmented.layout.text, opening, lexicon).some(
    (part) => part.kind === 'person' && part.person.titles.length > 0,
  );
  return !proposal && (opensWithPerson || tells.some((each) => hasCue(each, folded, opening))) ? [] : [sentence];
}

/** "Applicant: A. Ek, 4 Mill Lane Proposal: Rear extension" has two fields in one paragraph. */
function splitAtField(paragraph: Span, { segmented }: Place): Span[] {
  const fields = /^([^:]{1,80}:[^:]{1,400}?)\s\p{Lu}\p{Ll}+: /u.exec(sliceOf(segmented.layout.text, paragraph));
  if (!fields?.[1] || !namesSponsor(paragraph, segmented)) return [paragraph];
  const { start, end } = paragraph;
  return [
    { start, end: start + fields[1].length },
    { start: start + fields[0].length, end },
  ];
}

/** The line, or the start of the table row, directly before the decision, if that is no sentence or label. */
export function lineAbove(place: Search): Span[] {
  const { segment, item, segmented, passages } = place;
  if (!place.brevity) return [];
  const { text } = segmented.layout;
  const lines = paragraphsOf(place, surroundings(place).before);
  const last = lines.at(-1);
  // A file number in brackets may have a line of its own.
  const line = last && text[last.start] === '(' ? hull(lines.slice(-2)) : last;
  if (!line || !/^[\t\n]$/u.test(text.slice(line.end, hull(passages).start))) return [];
  const words = wordsIn(place, line);
  const fields = segment.sections.flatMap(({ role, heading, body }) =>
    role === 'attachments' ? body : (heading ?? []),
  );
  const isName =
    /\p{L}{2}/u.test(sliceOf(text, line)) &&
    words >= lineWords.min &&
    words <= lineWords.max &&
    !/^\p{Ll}|[.:;,!?]$/u.test(sliceOf(text, line)) &&
    (line.start === segment.body.start || text[line.start - 1] === '\n');
  return isName && sharedLength([line], [...fields, ...item.votes.map(factSpan)]) === 0 ? [line] : [];
}
