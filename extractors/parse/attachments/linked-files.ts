// Finds the links to files that stand as entries of a list, with or without a label above them.
//
//   • Inspection report (PDF, 212 KB)         ← an entry
//     ~~~~~~~~~~~~~~~~~
//   The clerk read the report to the members.  ← a reference within a sentence
//                      ~~~~~~
import { hull, spansIn } from '#extractors/annotations/spans.ts';
import { perLexicon } from '#extractors/languages/lexicon.ts';
import { attachmentMatchers } from '#extractors/languages/matchers/attachments.ts';
import { linesIn } from '#extractors/layout/evidence.ts';
import { type LinkedSpan, linkedSpans } from '#extractors/layout/links.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { downloadAddress, officePrograms } from '#extractors/text/international.ts';
import { memoised } from '#extractors/text/memoised.ts';
import { listMatcher, wholeIn } from '#extractors/text/phrases/matcher.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import { attachmentThresholds as t } from './thresholds.ts';

const types = 'pdf|docx?|xls[xm]?|pptx?|od[tsp]|rtf|csv|zip|msg|eml';

const fileAddress = new RegExp(String.raw`\.(?:${types})(?:$|[?#&;/])`, 'iu');

/** "(PDF, 212 KB)" shows a file whatever its address. */
const fileNote = new RegExp(
  String.raw`(?<!\p{L})(?:${types}|${officePrograms})(?!\p{L})|\d ?[km]i?[bot](?!\p{L})`,
  'giu',
);

/** A number or a letter before an entry. */
const numbering = /^\W{0,3}\p{L}{1,3}[.)]/u;

const commands = perLexicon(({ language }) => listMatcher(language.web.commands));

/** Each span has the name with its number and file size, as far as they are on its lines. */
export const linkedFilesIn = memoised((segmented: Segmented): LinkedSpan[] => {
  const { layout, folded, lexicon } = segmented;
  const links = linkedSpans(layout).filter(({ start, end }) => end <= layout.bodyEnd && end - start <= t.entryChars);
  return links.flatMap((link) => {
    const lines = hull(linesIn(layout, link).flatMap(({ words }) => words));
    const row = { start: afterLabel(lines.start, link, segmented), end: lines.end };
    const others = spansIn(links, row);
    const rest = others.reduceRight(
      (text, { start, end }) => text.slice(0, Math.max(0, start - row.start)) + text.slice(end - row.start),
      sliceOf(layout.text, row),
    );
    if (/\p{L}/u.test(rest.replace(numbering, '').replace(fileNote, '')) || isInSentence(row, links, segmented))
      return [];
    const entry = others.length > 1 ? link : row;
    const isFile =
      fileAddress.test(link.url) || downloadAddress.test(link.url) || sliceOf(folded, entry).search(fileNote) >= 0;
    const name = sliceOf(folded, link)
      .replace(fileNote, '')
      .replace(/^\P{L}{1,20}|\P{L}{1,20}$/gu, '');
    const isNameless = !/\p{L}/u.test(name) || /^(?:https?:|www\.)/u.test(name) || wholeIn(commands(lexicon), name);
    return isFile && !isNameless ? { ...entry, url: link.url } : [];
  });
});

/** "Attachments: ~Site map~" */
function afterLabel(start: number, link: Span, { folded, lexicon }: Segmented): number {
  const before = folded.slice(start, link.start).replace(/ ?: {1,3}$/u, '');
  return wholeIn(attachmentMatchers(lexicon).labels, before) ? link.start : start;
}

/** A long link fills whole lines of a sentence that begins above them or goes on below. */
function isInSentence(row: Span, links: readonly Span[], { layout: { text } }: Segmented): boolean {
  const isPlainAt = (at: number): boolean => spansIn(links, { start: at, end: at + 1 }).length === 0;
  const continues = /[\p{Ll},] $/u.test(text.slice(row.start - 2, row.start)) && isPlainAt(row.start - 2);
  return continues || (/^ \p{Ll}/u.test(text.slice(row.end, row.end + 2)) && isPlainAt(row.end + 1));
}
