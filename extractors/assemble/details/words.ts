// Compiles a language's words for the details of decisions, and finds them in spans.
import { amountKind } from '../../../schemas/record.ts';
import { byStart, disjoint } from '../../annotations/spans.ts';
import { type Lexicon, perLexicon } from '../../languages/lexicon.ts';
import { findPhrases, type PhraseBook, phraseBook } from '../../text/phrase.ts';
import { type Span, trimmed } from '../../text/span.ts';

const plain = (phrases: readonly string[]): PhraseBook<null> => phraseBook([[null, phrases]]);

export const detailWords = perLexicon(({ language: { decisions, details, results } }: Lexicon) => ({
  recommendations: plain(details.recommendations),
  motions: plain(details.motions),
  following: plain(details.following),
  moving: plain(details.moving),
  substance: plain(details.substance),
  points: plain(details.points),
  reasons: plain(details.reasons),
  everybody: plain(decisions.everybody),
  amendments: plain(results.amendments),
  amounts: phraseBook(amountKind.options.map((kind) => [kind, details.amounts[kind]] as const)),
  payments: plain(details.payments),
  offers: plain(details.offers),
  breakdown: plain(details.breakdown),
  rates: plain(details.rates),
  former: plain(details.former),
  regions: phraseBook(Object.entries(details.regions)),
  opposing: plain(details.opposing),
  opposedBy: plain(details.opposedBy),
  groups: plain(details.groups),
  parties: plain(details.parties),
  electing: plain(details.electing),
  nominating: plain(details.nominating),
  notElected: plain(details.notElected),
  offices: plain(details.offices),
  respectively: plain(details.respectively),
  othersAfter: plain(details.othersAfter),
  othersBefore: plain(details.othersBefore),
}));

export interface Cue<Meaning = null> extends Span {
  readonly meaning: Meaning;
}

/** In printed order, with offsets into `folded`. Of matches that overlap, the longest is kept. */
export function cuesIn<Meaning>(book: PhraseBook<Meaning>, folded: string, span: Span): Cue<Meaning>[] {
  const matches = findPhrases(book, folded.slice(span.start, span.end))
    .map(({ meaning, start, end }) => ({
      meaning,
      ...trimmed(folded, { start: span.start + start, end: span.start + end }),
    }))
    .sort((a, b) => b.end - b.start - (a.end - a.start));
  return disjoint(matches).sort(byStart);
}

export function hasCue(book: PhraseBook<unknown>, folded: string, span: Span): boolean {
  return cuesIn(book, folded, span).length > 0;
}
