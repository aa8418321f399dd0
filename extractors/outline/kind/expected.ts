// Guesses the kind of a document from its outline, so that the rules propose no decisions in an agenda.
// The kind of the record is weighed later, when the facts are known.

import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { withoutLetterSpacing } from '#extractors/text/normalisation.ts';
import { findPhrases, listMatcher, phraseMatcher } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';
import type { DocumentKind } from '#schemas/record.ts';
import { enclosesMinutes } from '../document/agenda-packet.ts';
import type { ItemSegment, SourceText } from '../model.ts';
import type { PreparedText } from '../prepared-text.ts';
import { labelKindOf } from '../sections/attendance-labels.ts';

const kindMatchers = perLexicon(({ language }: Lexicon) => ({
  titles: phraseMatcher(language.items.kinds),
  held: listMatcher(language.items.held),
}));

/** Characters of the header searched for a title. */
const headLength = 2500;

/** In a document titled as an agenda, decisions on fewer than this share of items are drafts. */
const draftShare = 0.3;

/**
 * Uses the content as well as the title, because titles are unreliable. An agenda packet may print a few
 * draft resolutions in full.
 */
export function expectedKindOf(
  { layout, folded, lexicon, isSaidMinutes }: PreparedText,
  head: Span,
  items: readonly ItemSegment[],
): DocumentKind {
  if (isSaidMinutes) return 'minutes';
  const matchers = kindMatchers(lexicon);
  const furniture = folded.slice(layout.bodyEnd, layout.bodyEnd + 600);
  const header = `${folded.slice(head.start, Math.min(head.end, headLength))} ${furniture}`;
  const titlesIn = (text: string): DocumentKind[] =>
    findPhrases(matchers.titles, withoutLetterSpacing(text)).map(({ meaning }) => meaning);
  // The title may have been taken for an item. But the items of an agenda only mention minutes.
  const isAgenda = titlesIn(header).includes('agenda') && !listsAttendees({ layout, folded, lexicon });
  const titles = titlesIn(isAgenda ? header : `${header} ${folded.slice(0, 300)}`);
  const decided = items.filter((item) =>
    item.sections.some((section) => section.role === 'decision' && section.body.end > section.body.start),
  ).length;
  const drafts = titles.includes('agenda') && decided < draftShare * items.length;
  // Such an agenda mentions minutes only as one of its items.
  if (enclosesMinutes(layout) && decided < draftShare * Math.max(1, items.length)) return 'agenda';
  if (titles.includes('decision-list')) return 'decision-list';
  if (titles.includes('minutes')) return 'minutes';
  if (decided > 0 && !drafts) return 'minutes';
  const held = findPhrases(matchers.held, folded.slice(0, layout.bodyEnd)).length;
  if (held >= 2) return 'minutes';
  if (titles.includes('agenda')) return 'agenda';
  if (titles.includes('other') || items.length === 0) return 'other';
  return held >= 1 && items.length >= 2 ? 'minutes' : 'other';
}

export function listsAttendees(source: SourceText): boolean {
  return source.layout.blocks.some((block) => labelKindOf(source, block) === 'present');
}
