// Finds the recommendation or motion to which a decision refers.
import { textKey } from '../../annotations/quotes.ts';
import { firstOffset, hull, sharedLength } from '../../annotations/spans.ts';
import type { SectionSegment } from '../../outline/model.ts';
import { actOf } from '../../parse/decisions/refusal.ts';
import { resultMatchers } from '../../parse/decisions/rulings.ts';
import { namesSponsor } from '../../parse/items/sponsors.ts';
import { type Span, sliceOf } from '../../text/span.ts';
import { namesIn } from './names.ts';
import { type Place, paragraphsOf, sentencesOf, surroundings, wordsIn } from './place.ts';
import { putsMotion, type Reference, statesSubstance } from './reference.ts';
import { cuesIn, detailWords, hasCue } from './words.ts';

/** Characters of a proposal beyond which it also holds its reasons. */
const maxProposalLength = 1200;
/** Characters under a title that are too few to hold the wording of its motion. */
const maxRemarkLength = 120;

/** "As recommended by the finance committee": what that body last said, by the item's history. */
export function earlierHandling(place: Place): Span | undefined {
  const { item, passages } = place;
  const entry = item.history.findLast(
    ({ body, evidence }) => body && isNamed(body, place) && sharedLength(evidence, passages) === 0,
  );
  if (!entry) return undefined;
  const whole = hull(entry.evidence);
  const lead = entry.text.slice(0, 20);
  const at = place.segmented.layout.text.slice(whole.start, whole.end).indexOf(lead);
  return at < 0 ? undefined : { start: whole.start + at, end: whole.end };
}

/** The decision names the body, perhaps in the genitive. The body that met is not meant. */
function isNamed(body: string, { decision, context }: Place): boolean {
  const key = textKey(body);
  return (
    key !== '' &&
    ` ${textKey(decision.text)}`.includes(` ${key}`) &&
    !context.bodies.some((own) => textKey(own) === key)
  );
}

export function sectionOf(reference: Reference, place: Place): SectionSegment | undefined {
  const { segment, segmented, item, passages } = place;
  const { reasons, amendments } = detailWords(segmented.lexicon);
  const attachments = item.attachments.flatMap(({ evidence }) => evidence.slice(0, 1));
  const sections = (role: SectionSegment['role']): SectionSegment[] =>
    segment.sections
      .map((each, i) => belowSponsor(each, segment.sections[i + 1], place))
      .filter(
        ({ role: own, heading, body }, i) =>
          own === role &&
          wordsIn(place, body) > 0 &&
          !(heading && hasCue(reasons, segmented.folded, heading)) &&
          !(segment.sections[i - 1]?.role === 'attachments' && sharedLength([body], attachments) > 0),
      );
  const [recommendations, proposals] = [sections('recommendation'), sections('proposal')];
  const nearest = (list: SectionSegment[]): SectionSegment | undefined =>
    list.findLast(({ body }) => body.start < firstOffset(passages)) ?? list.at(-1);
  if (recommendations.length > 0) {
    if (reference !== 'recommendation' && (proposals.length > 0 || !isOnlyDecision(nearest(recommendations), place)))
      return undefined;
    const named = recommendations.filter(({ heading }) => heading && namesAuthor(heading, place));
    return nearest(named.length > 0 ? named : recommendations);
  }
  const proposal = proposals.findLast(({ body }) => body.start < firstOffset(passages));
  if (!proposal || !isOnlyDecision(proposal, place)) return undefined;
  const body = { start: proposal.body.start, end: Math.min(proposal.body.end, firstOffset(passages)) };
  const isSingle =
    proposals.filter((each) => each.body.start >= surroundings(place).before.start).length <= 1 &&
    !hasCue(amendments, segmented.folded, { ...body, end: firstOffset(passages) }) &&
    cuesIn(detailWords(segmented.lexicon).moving, segmented.folded, body).length <= 1;
  // The debate often follows under the same label.
  const [wording] = listIn(body, place);
  return isSingle && wording && wording.end - wording.start <= maxProposalLength
    ? { ...proposal, body: wording }
    : undefined;
}

/** "Proposal⏎Presenter: Ada Quill⏎…" */
function belowSponsor(section: SectionSegment, below: SectionSegment | undefined, place: Place): SectionSegment {
  const body = wordsIn(place, section.body) === 0 && below?.heading ? hull([below.heading, below.body]) : section.body;
  const [first, next] = namesSponsor(body, place.segmented) ? paragraphsOf(place, body) : [];
  return first && next ? { ...section, body: { ...body, start: next.start } } : section;
}

/** No other decision is printed between the section and this one. */
function isOnlyDecision(section: SectionSegment | undefined, place: Place): boolean {
  const { before, after } = surroundings(place, []);
  return section !== undefined && section.body.end > before.start && section.body.start < after.end;
}

/** "Finance Committee recommendation": the decision repeats the words of the label that name its author. */
function namesAuthor(heading: Span, place: Place): boolean {
  const { folded, lexicon } = place.segmented;
  const [label] = cuesIn(detailWords(lexicon).recommendations, folded, heading);
  const author = label && label.start > heading.start ? { start: heading.start, end: label.start } : heading;
  return (
    (author !== heading || wordsIn(place, heading) > 1) &&
    isNamed(folded.slice(author.start, author.end).replace(/'s\s?$/u, ''), place)
  );
}

/** The only motion since the previous decision, with the list that it opens. */
export function motionBefore(place: Place): Span[] {
  const { layout, folded, lexicon } = place.segmented;
  const { moving, amendments } = detailWords(lexicon);
  const { before } = surroundings(place);
  const opensList = ({ end }: Span): boolean => layout.text[end - 1] === ':';
  const recent = sentencesOf(place, [before]).filter(({ end }) => before.end - end <= maxProposalLength);
  const all = recent.filter((each) => putsMotion(each, place) || (opensList(each) && hasCue(moving, folded, each)));
  const named = all.filter((each) => namesMover(each, place));
  const [motion, rival] = named.length > 0 ? named : all;
  if (!motion) return unmovedMotion(place) ?? motionInTitle(place);
  if (rival) return [];
  if (hasCue(amendments, folded, { start: motion.end, end: hull(place.passages).end })) return [];
  return opensList(motion) ? listIn({ start: motion.end, end: before.end }, place) : [motion];
}

/** "Staff recommends denial of the variance.", if the item has no other recommendation that could be meant. */
export function refusalAdvised(place: Place): Span[] {
  const { folded, lexicon } = place.segmented;
  const [noun] = cuesIn(detailWords(lexicon).recommendations, folded, hull(place.passages));
  const stem = noun && /\p{L}{7}/u.exec(sliceOf(folded, noun))?.[0];
  // "to override the recommendation ~and~ approve the permit" decides something of its own.
  const [rest = ''] = folded.slice(noun?.end, hull(place.passages).end).split('.', 1);
  if (!stem || rest.split(' ').some((word) => lexicon.language.general.and.includes(word))) return [];
  const advises = (span: Span): boolean => sliceOf(folded, span).includes(stem);
  const [advice, other] = sentencesOf(place, [surroundings(place).before]).filter(advises);
  if (!advice || other || advises(place.segment.title) || place.decision.outcome !== 'adopted') return [];
  // A figure after it may belong to more advice: "He advised an award of £900 to the second bidder."
  if (/\d/u.test(folded.slice(advice.end, firstOffset(place.passages)))) return [];
  // "The auditor recommended that the council should not accept cash." sets a rule, and refuses no request.
  const isNegated = hasCue(resultMatchers(lexicon).negations, folded, advice);
  return !isNegated && actOf(sliceOf(folded, advice), lexicon) === 'refusing' ? [advice] : [];
}

/** Directly above the result: "That the hall be sold.", or a list that "Motion to the council:" announces. */
function unmovedMotion(place: Place): Span[] | undefined {
  const { layout, folded, lexicon } = place.segmented;
  const { before } = surroundings(place);
  const paragraphs = paragraphsOf(place, before).filter((each) => wordsIn(place, each) > 0);
  const last = paragraphs.at(-1);
  if (!last || hasCue(detailWords(lexicon).amendments, folded, before)) return undefined;
  const isWording = (span: Span): boolean =>
    lexicon.language.general.that.some((word) => folded.startsWith(`${word} `, span.start)) &&
    statesSubstance(span, place) &&
    sentencesOf(place, [span]).length === 1;
  if (isWording(last)) return [last];
  const opensList = ({ end }: Span): boolean => layout.text[end - 1] === ':' || layout.text.startsWith('\n1. ', end);
  const lead = paragraphs.slice(0, -1).findLast(opensList);
  if (!lead || !hasCue(detailWords(lexicon).motions, folded, lead)) return undefined;
  const list = listIn({ start: lead.end, end: before.end }, place);
  return list[0]?.end === last.end ? list : undefined;
}

/** "Ek proposed …" and "Ek's proposal was adopted." */
function namesMover(motion: Span, place: Place): boolean {
  const { folded, lexicon } = place.segmented;
  const [cue] = cuesIn(detailWords(lexicon).moving, folded, motion);
  const mover = cue && namesIn({ start: motion.start, end: cue.start }, [], place).at(-1);
  return mover !== undefined && isNamed(mover.text, place);
}

/** "Proposal to sell the hall", with next to nothing between this title and its only decision. */
function motionInTitle(place: Place): Span[] {
  const { item, segment, segmented } = place;
  const { before } = surroundings(place);
  const [cue] = cuesIn(detailWords(segmented.lexicon).motions, segmented.folded, segment.title);
  const isAlone = item.decisions.length === 1 && before.end - before.start <= maxRemarkLength;
  return cue && isAlone && statesSubstance({ start: cue.end, end: segment.title.end }, place) ? [segment.title] : [];
}

/** The first paragraph with any that it announces, and those after it that start with a marker or in lowercase. */
export function listIn(span: Span, place: Place): Span[] {
  const { layout, folded, lexicon } = place.segmented;
  const paragraphs = paragraphsOf(place, span).filter((paragraph) => wordsIn(place, paragraph) > 0);
  const [first] = paragraphs;
  const isLead = first && (layout.text[first.end - 1] === ':' || hasCue(detailWords(lexicon).following, folded, first));
  const end = paragraphs.findIndex(
    ({ start }, i) => i > (isLead ? 1 : 0) && !/^(?:[^\p{Lu}]|\p{Lu}[.)])/u.test(layout.text.slice(start, start + 2)),
  );
  return paragraphs.length > 0 ? [hull(paragraphs.slice(0, end < 0 ? undefined : end))] : [];
}
