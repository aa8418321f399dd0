// Finds where labelled decision text ends: at a rule, a place and date of signing, or a line naming the next
// meeting that handled the item.
//
//   Päätös: Merkittiin tiedoksi.        Vedtak: Saken utsettes.
//   _______                             Nesbyen, 22. mai 2019
//   Lautakunta § 65 24.9.2013           Hanna Moe        Laila Lie

import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { linesIn } from '#extractors/layout/evidence.ts';
import type { Layout, Line } from '#extractors/layout/model.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { labelRole } from '#extractors/outline/sections/labels.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import { decisionThresholds as t } from '#extractors/parse/decisions/thresholds.ts';
import { meetingHeads } from '#extractors/parse/history/heads.ts';
import { voteMatchers } from '#extractors/parse/votes/matchers.ts';
import { findDates } from '#extractors/text/dates.ts';
import { hasPhrase, listMatcher, wholeIn } from '#extractors/text/phrases/matcher.ts';
import { type Span, trimmed } from '#extractors/text/span.ts';

/** Truncates a section body at such a line, other than its first. */
export function withoutClosing(body: Span, segmented: Segmented): Span {
  const { text } = segmented.layout;
  let start = text.indexOf('\n', body.start) + 1;
  while (start > 0 && start < body.end) {
    const next = text.indexOf('\n', start);
    const end = next < 0 ? body.end : Math.min(next, body.end);
    if (end === body.end && isCaseNumber(text.slice(start, end))) return { start: body.start, end: start };
    const line = { start, end };
    if (end === body.end && isTrailingHeading(line, body, segmented)) return { start: body.start, end: start };
    if (
      isDrawn(text.slice(start, end)) ||
      isSessionHeading(line, segmented) ||
      isSigning(line, segmented) ||
      meetingHeads(line, segmented).some((head) => head.body && head.isFormal && head.end === end)
    )
      return { start: body.start, end: start };
    start = next + 1;
  }
  return body;
}

/**
 * The end of a decision at a short separator rule, below which the background and vote are reported.
 *
 *     Beslut
 *     Taxan höjs till 65 kronor.
 *     ────────
 *     Taxan har varit oförändrad sedan 2011.
 */
export function separatorRule(body: Span, { layout }: Segmented): number {
  if (!layout.pages.some(({ rules }) => rules.length > 0)) return body.end;
  const lines = linesIn(layout, body);
  const at = lines.findIndex((line, i) => i > 0 && isSeparated(layout, lines[i - 1], line));
  return lines[at]?.words[0]?.start ?? body.end;
}

/** Is there a short rule between two lines, further from the first than an underline? */
function isSeparated({ pages }: Layout, above: Line | undefined, below: Line): boolean {
  if (!above || above.page !== below.page) return false;
  const [from, to] = [above.baseline + t.ruleGapEm * above.size, below.box[1]];
  if (to <= from) return false;
  const between = (pages[above.page - 1]?.rules ?? []).filter(
    ({ y1, y2 }) => y1 > from && y2 > from && y1 < to && y2 < to,
  );
  const [rule] = between;
  if (!rule || between.length > 1) return false;
  const width = Math.abs(rule.x2 - rule.x1);
  const left = Math.min(rule.x1, rule.x2);
  return width >= t.separatorPt[0] && width <= t.separatorPt[1] && Math.abs(left - below.box[0]) < t.separatorEdgePt;
}

/**
 * "141/08.00.00/2013", "Sak nr.: 0063/03", "Journalnr. 1-30-72-19-07" on the last line: the number of a case,
 * not part of the decision.
 */
function isCaseNumber(line: string): boolean {
  return /^\s{0,4}(?:\p{L}{2,12}[ .-]{0,2}){0,2}:?\s{0,3}\d{1,6}(?:(?:[/.-]\d{1,6}){0,3}\/\d{2,6}|(?:-\d{1,4}){3,5})\s{0,4}$/u.test(
    line,
  );
}

/** "_______": a typed separator line. */
function isDrawn(line: string): boolean {
  return /^[ \t]{0,4}[_‗─━═]{4,}[ \t]{0,4}$/u.test(line);
}

/** "Nesbyen, 22. mai 2019", "København den 3. juni 2020": one or two names of a place, a date, and nothing else. */
function isSigning({ start, end }: Span, { layout, folded, lexicon }: Segmented): boolean {
  if (end - start > longestSigning) return false;
  const [date] = findDates(folded.slice(start, end), lexicon.calendar);
  if (!date || date.iso === null || /[\p{L}\d]/u.test(folded.slice(start + date.end, end))) return false;
  const place = layout.text.slice(start, start + date.start);
  return /^\p{Lu}\p{Ll}{1,30}(?:[ -]\p{Lu}\p{Ll}{1,30})?(?:, ?| )(?:\p{Ll}{1,3}\.? )?$/u.test(place);
}

/** Characters of the longest line of place and date. */
const longestSigning = 60;

const sessions = perLexicon(({ language: { items } }: Lexicon) => listMatcher([...items.open, ...items.closed]));

/** "Closed session" alone on a line heads the items below. */
function isSessionHeading({ start, end }: Span, { folded, lexicon }: Segmented): boolean {
  return end - start <= longestSigning && wholeIn(sessions(lexicon), folded.slice(start, end)) !== null;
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
  const { results, verdicts, beside } = voteMatchers(lexicon);
  const matchers = [results, verdicts, beside, decisionMatchers(lexicon).bare];
  const decides = matchers.some((matcher) => hasPhrase<unknown>(matcher, folded.slice(line.start, line.end)));
  return !decides && lines.at(-1)?.bold === true && lines.at(-2)?.bold === false;
}
