// Finds the labelled section, or the entry of the item's history, to which a decision refers.
import { textKey } from '#extractors/annotations/quotes.ts';
import { firstOffset, hull, sharedLength } from '#extractors/annotations/spans.ts';
import type { SectionSegment } from '#extractors/outline/model.ts';
import { namesSponsor } from '#extractors/parse/items/sponsors.ts';
import type { Span } from '#extractors/text/span.ts';
import { type Place, paragraphsOf, surroundings, wordsIn } from '../place.ts';
import type { Reference } from '../reference.ts';
import { cuesIn, detailWords, hasCue } from '../words.ts';
import { listIn, maxProposalLength } from './wording.ts';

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
export function isNamed(body: string, { decision, context }: Place): boolean {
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
