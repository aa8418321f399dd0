// Gives the words of a page that was typeset from a transcription their regions and redactions, which its PDF does not hold.
import type { Box, PageModel, TextStyle, Word } from '#schemas/pages.ts';
import { typedWords } from '../sandboxed/transcribed-text.ts';
import type { TranscribedPage, TranscribedWord } from './model.ts';
import { shownText, statedPage } from './regions.ts';

/** Points by which the PDF's coordinates may be rounded. */
const tolerance = 0.1;

/** Null if the page was not typeset from this transcription. Otherwise its redactions are no longer in doubt. */
export function withStatedRegions({ unchecked: _, ...page }: PageModel, stored: TranscribedPage): PageModel | null {
  const typed = typedWords(stored);
  if (page.words.length === 0 || Math.abs(typed.width - page.width) + Math.abs(typed.height - page.height) > 1)
    return null;
  const { regions } = statedPage(stored);
  const stated = new Map<TranscribedWord | undefined, { region: number; line: number; word: TranscribedWord }>(
    regions
      .flatMap(({ lines, written }, region) => lines.map(({ words }, at) => ({ region, words, written: written[at] })))
      .flatMap(({ region, words, written }, line) =>
        words.map((word, index) => [written?.words[index], { region, line, word }]),
      ),
  );
  const rows = Map.groupBy(typed.lines, ({ baseline }) => Math.round(baseline));
  const found = page.words.map(({ box: [x], baseline }) => {
    const row = rows.get(Math.round(baseline - tolerance)) ?? rows.get(Math.round(baseline + tolerance));
    return stated.get(row?.findLast((one) => one.x <= x + 1)?.word);
  });
  if (found.includes(undefined)) return null;
  const styles: TextStyle[] = [...page.styles];
  const indexes = new Map<string, number>();
  const marks: Box[] = [];
  const words = page.words.map((own, index): Word => {
    const { region = 0, line, word } = found[index] ?? {};
    const { furniture, row } = regions[region] ?? {};
    const [key, style] = [`${own.style} ${furniture}`, page.styles[own.style]];
    if (furniture && style && !indexes.has(key)) indexes.set(key, styles.push({ ...style, furniture }) - 1);
    if (word?.blackened) marks.push(own.box);
    const text = word?.blackened || word?.spelled ? shownText(word) : own.text;
    return { ...own, text, style: indexes.get(key) ?? own.style, region, line, ...(row !== undefined && { row }) };
  });
  // Sorting is stable, so the words of a region keep their order.
  words.sort((one, other) => (one.region ?? 0) - (other.region ?? 0));
  return { ...page, styles, words, ...(marks.length > 0 && { redactionMarks: marks }) };
}
