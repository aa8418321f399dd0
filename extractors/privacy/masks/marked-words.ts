// Masks the words that OCR read through a marker or tape, until a person decides whether they are meant to be hidden.

import { hull } from '#extractors/annotations/spans.ts';
import { issueOf } from '#extractors/assemble/issues.ts';
import { evidenceOf } from '#extractors/layout/evidence.ts';
import type { Layout, PlacedWord } from '#extractors/layout/model.ts';
import { runsOf } from '#extractors/text/runs.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Issue } from '#schemas/codes.ts';
import type { Review } from '#schemas/record.ts';

type Masks = NonNullable<Review['masks']>;

/** One mask for each run of such words in a line. `decided` is the text that a person has masked or left public. */
export function markerMasks(layout: Layout, decided: readonly Span[]): Masks {
  // A selection may leave out the punctuation of a word.
  const isDecided = ({ start, end }: Span): boolean => {
    const signs = Array.from(layout.text.slice(start, end).matchAll(/[\p{L}\p{N}]/gu), ({ index }) => start + index);
    return (signs.length > 0 ? signs : [start]).every((at) =>
      decided.some((span) => span.start <= at && at < span.end),
    );
  };
  const isWaiting = (placed: PlacedWord): boolean => placed.word.underMarker === true && !isDecided(placed);
  return layout.lines
    .filter(({ words }) => words.some(isWaiting))
    .flatMap(({ words }) => runsOf(words, (one, next) => isWaiting(one) === isWaiting(next)))
    .filter((run) => run.some(isWaiting))
    .map(hull)
    .map((span) => ({ ...span, underMarker: true, evidence: evidenceOf(layout, span, 'mask') }));
}

/** One warning for each page. It does not quote the words. */
export function markerIssues({ pdfPages }: Layout, masks: Masks): Issue[] {
  return pdfPages.flatMap(({ number }, i) => {
    const places = masks.flatMap(({ evidence = [] }) => evidence).filter(({ page }) => page === number);
    if (places.length === 0) return [];
    const message = `Page ${number} has words under a marker or correction tape that may be meant to hide them. They are withheld from the public until you mask or release them, in the app or with \`minutebook masks markers\`.`;
    return issueOf('HIDDEN_TEXT', 'warning', `/extraction/pages/${i}/marker`, message, places);
  });
}
