// Maps the verdicts that are introduced as those of an authority.
//
//   The county has decided on these applications:        The tribunal has decided the appeal.
//   3 Mill Lane, a porch: refused      <- the county's   Ruling: Dismissed.      <- the tribunal's
//                                                        Decision: Noted.
import { spansIn } from '#extractors/annotations/spans.ts';
import { regionMatchers } from '#extractors/languages/matchers/regions.ts';
import type { ItemSegment, Segmented } from '#extractors/outline/model.ts';
import { outcomeIn } from '#extractors/parse/decisions/outcome.ts';
import { wordCount } from '#extractors/text/characters.ts';
import { findPhrases } from '#extractors/text/phrases/matcher.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { namesAuthority } from './other-bodies.ts';
import { isOwnAct, isUnderDecisionLabel } from './own-business.ts';
import type { Survey } from './survey.ts';

/** Words before "decisions" in a sentence, and between it and the name of the authority. */
const maxLinkWords = 2;
/** Words of a label such as "Decision of the county, 2 April:". */
const maxLabelWords = 7;

export function rulingsOfAuthorities(item: ItemSegment, survey: Survey): Span[] {
  return [...labelled(item, survey), ...listed(item, survey)];
}

/** "The county has decided …" or "the decisions of the county", unlike "Decision on a letter to the county". */
function introducesRuling(span: Span, survey: Survey): boolean {
  const { rulings, authorities } = regionMatchers(survey.outline.lexicon);
  const words = sliceOf(survey.outline.folded, span);
  const names = findPhrases(authorities, words).filter((name) => namesAuthority(sliceOf(words, name), survey));
  // "Resolution on the ruling of the court" is a label of this meeting.
  const maxBefore = wordCount(words) <= maxLabelWords ? 1 : maxLinkWords;
  return findPhrases(rulings, words).some((ruling) =>
    names.some(({ start }) =>
      start < ruling.start
        ? wordCount(words, 0, start) <= 1
        : wordCount(words, 0, ruling.start) <= maxBefore && wordCount(words, ruling.end, start) <= maxLinkWords,
    ),
  );
}

/** The text under a decision label that names the authority, or that follows its name and is not the item's last label. */
function labelled({ sections }: ItemSegment, survey: Survey): Span[] {
  const { layout, folded, lexicon } = survey.outline;
  const last = sections.findLast(({ role }) => role === 'decision')?.heading;
  return sections.flatMap(({ role, heading, body }, i) => {
    if (role !== 'decision' || !heading || !last) return [];
    const [paragraph = body] = spansIn(layout.blocks, body);
    if (introducesRuling(heading, survey)) return { start: body.start, end: Math.min(body.end, paragraph.end) };
    const label = sliceOf(folded, heading);
    const above = label === sliceOf(folded, last) || isOwnAct(label, lexicon) ? undefined : sections[i - 1];
    const lead = above && sentencesIn(layout.text, above.body, lexicon).at(-1);
    return lead && introducesRuling(lead, survey) ? body : [];
  });
}

/** What follows a colon: the rest of the paragraph after a short label, and any bare verdicts. */
function listed(item: ItemSegment, survey: Survey): Span[] {
  const { layout, folded, lexicon } = survey.outline;
  const blocks = spansIn(layout.blocks, item.body);
  return blocks.flatMap(({ start, end }, i) => {
    const colon = folded.slice(start, end).indexOf(':');
    const lead = colon < 0 ? undefined : sentencesIn(layout.text, { start, end: start + colon + 1 }, lexicon).at(-1);
    if (!lead || !introducesRuling(lead, survey) || isUnderDecisionLabel(lead, item)) return [];
    const isLabel = wordCount(folded, lead.start, lead.end) <= maxLabelWords;
    // "The county has decided to end its grants, so the members considered these requests:"
    if (!isLabel && sliceOf(folded, lead).includes(', ')) return [];
    const rest = lead.end < end ? [{ start: lead.end + 1, end }] : [];
    const entries = [...rest, ...blocks.slice(i + 1)];
    const count = entries.findIndex(
      (each) =>
        isUnderDecisionLabel(each, item) || !((isLabel && rest.includes(each)) || isBareVerdict(each, survey.outline)),
    );
    return entries.slice(0, count < 0 ? undefined : count);
  });
}

/** "3 Mill Lane, a porch: refused" */
function isBareVerdict(block: Span, outline: Segmented): boolean {
  const verdict = outcomeIn(outline, [block]);
  if (!verdict || verdict.outcome === 'noted') return false;
  return /[:,.\t–—-]\s{0,3}$/u.test(outline.layout.text.slice(block.start, verdict.span.start));
}
