// Finds where labelled decision text ends: at a heading, or at a line naming the next meeting that handled the item.
//
//   Päätös: Merkittiin tiedoksi.
//   Lautakunta § 65 24.9.2013

import { type Lexicon, perLexicon } from '../../../languages/lexicon.ts';
import type { Segmented } from '../../../segment/model.ts';
import { labelRole } from '../../../segment/sections/labels.ts';
import { hasPhrase, phraseBook, wholeIn } from '../../../text/phrase.ts';
import { linesIn, type Span, trimmed } from '../../../text/span.ts';
import { isMeetingLine } from '../../meeting/meeting-lines.ts';
import { voteBooks } from '../../votes/books.ts';
import { decisionMatchers } from '../phrase-matchers.ts';

/** Truncates a section body at such a line, other than its first. */
export function withoutClosing(body: Span, segmented: Segmented, bodies: readonly string[]): Span {
  const { text } = segmented.layout;
  let start = text.indexOf('\n', body.start) + 1;
  while (start > 0 && start < body.end) {
    const next = text.indexOf('\n', start);
    const end = next < 0 ? body.end : Math.min(next, body.end);
    const line = { start, end };
    if (end === body.end && isTrailingHeading(line, body, segmented)) return { start: body.start, end: start };
    if (isSessionHeading(line, segmented) || isMeetingLine(line, segmented, bodies))
      return { start: body.start, end: start };
    start = next + 1;
  }
  return body;
}

/** Characters of the longest heading of a session. */
const longestHeading = 60;

const sessions = perLexicon(({ language: { items } }: Lexicon) =>
  phraseBook([[true, [...items.open, ...items.closed]]]),
);

/** "Closed session" alone on a line heads the items below. */
function isSessionHeading({ start, end }: Span, { folded, lexicon }: Segmented): boolean {
  return end - start <= longestHeading && wholeIn(sessions(lexicon), folded.slice(start, end)) !== null;
}

/** Skips the item's title and a dated label, if they are repeated between a decision label and its text. */
export function withoutRepeatedHeadings(body: Span, { layout, folded, lexicon, items }: Segmented): Span {
  const first = layout.text.slice(body.start, body.end).split('\n', 1)[0] ?? '';
  const [lead = '', number] = /^\p{L}{3,20} (\d{1,3})[:.] /u.exec(first) ?? [];
  const printed = folded.slice(body.start + lead.length, body.start + first.length);
  const repeats = items.some((item) => item.number === number && folded.startsWith(printed, item.title.start));
  const rest = trimmed(layout.text, { start: body.start + (repeats ? first.length : 0), end: body.end });
  const end = Math.min(rest.end, linesIn(layout, rest)[0]?.words.at(-1)?.end ?? rest.start);
  const line = folded.slice(rest.start, end);
  const isLabel = /\d{4}:?$/u.test(line) && end < rest.end && labelRole(line, lexicon) === 'decision';
  if (isLabel) return trimmed(layout.text, { start: end, end: rest.end });
  return repeats ? rest : body;
}

/** A last line in bold, with no punctuation at its end, after a complete sentence in plain type heads the next items. */
function isTrailingHeading(line: Span, body: Span, { layout, folded, lexicon }: Segmented): boolean {
  if (!/[.!]\n\p{Lu}[^.:\d]{10,60}$/u.test(layout.text.slice(line.start - 2, line.end))) return false;
  const lines = linesIn(layout, body);
  const { results, verdicts, beside } = voteBooks(lexicon);
  const matchers = [results, verdicts, beside, decisionMatchers(lexicon).bare];
  const decides = matchers.some((matcher) => hasPhrase<unknown>(matcher, folded.slice(line.start, line.end)));
  return !decides && lines.at(-1)?.bold === true && lines.at(-2)?.bold === false;
}
