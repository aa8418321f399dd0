// Applies legends and mixed statuses: they close the items with a symbol, and not the whole document.
import { overlapIndex } from '#extractors/annotations/spans.ts';
import { blanked, harmlessIn, linesOf, maxFormLine, titleWords } from '#extractors/languages/closures/harmless.ts';
import { accessPhrases, lexiconFor } from '#extractors/languages/closures/phrases.ts';
import { isOpening, signalOf } from '#extractors/languages/closures/signals.ts';
import type { Layout } from '#extractors/layout/model.ts';
import { fold } from '#extractors/text/folding.ts';
import { memoised } from '#extractors/text/memoised.ts';
import { startsWithPhrase, wholeIn } from '#extractors/text/phrases/matcher.ts';
import { overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import type { Findings } from './findings.ts';
import { bothOptionsIn, type Legend, legendIn } from './legends.ts';
import type { ItemText, Source } from './source.ts';

export interface PlacedLegend {
  readonly legend: Legend;
  readonly span: Span | null;
  /** Its symbols are only guessed, from the options of a status. */
  readonly isStatus: boolean;
}

/** Characters after a title in which its symbol may stand. */
const maxSymbolDistance = 40;
/** Lines of an item, with its heading, in which its status may stand. */
const statusLines = 3;
/** Lines of a legend above an entry. */
const maxEntries = 12;
/** Words that the tagger may add to harmless wording, such as its label. */
const maxExtraWords = 3;

/** A text is scanned again for each source of facts, because its items may have changed. Its wording has not. */
const harmlessByLanguage = memoised((_: Layout) => new Map<string, readonly Span[]>());

function harmlessOf({ text, layout, record: { language } }: Source): readonly Span[] {
  const known = layout?.text === text ? harmlessByLanguage(layout) : undefined;
  const spans = known?.get(language) ?? harmlessIn(text, language);
  known?.set(language, spans);
  return spans;
}

/** Takes legends and harmless wording out of the source, so that the scan does not read them as closures. */
export function withoutLegends(source: Source): { source: Source; legends: PlacedLegend[] } {
  const { record, header, items, closings = [] } = source;
  const { language } = record;
  const harmless = harmlessOf(source);
  const text = blanked(source.text, harmless);
  const legends: PlacedLegend[] = [];
  const read = (line: string, above: readonly string[], span: Span | null, mayBeStatus: boolean): Legend | null => {
    if (line.length > maxFormLine) return null;
    const signal = mayBeStatus && !/^\d{1,3}[.)]? /u.test(line) && bothOptionsIn(line, language);
    const closes = (): boolean =>
      line.split('\t').some((cell) => !isOpening(signalOf(cell, language, 'meta') ?? { kind: 'open-marker' })) ||
      closings.some((closing) => span && overlaps(closing, span));
    const symbols = legendIn(line, above, language);
    const legend = symbols ?? (signal && closes() ? signal : null);
    if (legend) legends.push({ legend, span, isStatus: symbols === null });
    return legend;
  };
  // A legend is in the header, or at the foot of the page.
  const foot = items.at(-1)?.body ?? header;
  const lines = linesOf(text).filter(({ start, end }) => end <= header.end || (start >= foot.start && end <= foot.end));
  const printed = lines.map((line) => sliceOf(text, line));
  const spans = lines.flatMap((line, i) => {
    const legend = read(printed[i] ?? '', printed.slice(Math.max(0, i - maxEntries), i), line, line.end <= header.end);
    return legend ? { start: line.start + legend.start, end: line.start + legend.end } : [];
  });
  const stamps = [...Map.groupBy(source.stamps, (stamp) => stamp.text)].flatMap(([line, copies]) => {
    const legend = read(line, [], copies[0]?.span ?? null, true);
    return legend ? copies.map((stamp) => ({ ...stamp, text: blanked(line, [legend]) })) : copies;
  });
  const isExplained = (closing: Span): boolean => {
    if (spans.some((span) => overlaps(span, closing))) return true;
    if (!harmless.some((span) => overlaps(span, closing))) return false;
    const rest = fold(sliceOf(text, closing));
    const isTitle = startsWithPhrase(titleWords(lexiconFor(language)), rest) !== null;
    return isTitle || (rest.match(/\p{L}+/gu) ?? []).length <= maxExtraWords;
  };
  return {
    source: { ...source, text: blanked(text, spans), stamps, closings: closings.filter((each) => !isExplained(each)) },
    legends,
  };
}

/** Called after the items have been scanned. */
export function applyLegends(source: Source, legends: readonly PlacedLegend[], findings: Findings): void {
  const { text, items } = source;
  if (legends.length === 0) return;
  const headings = items.map(({ heading: { start, end } }) => ({
    start: text.lastIndexOf('\n', start) + 1,
    end: end + text.slice(end, end + maxSymbolDistance).search(/\n|$/u),
  }));
  const headingsAt = overlapIndex(headings);
  const otherLines = linesOf(text.slice(0, items.at(-1)?.body.end)).filter((line) => headingsAt(line).length === 0);
  const openSymbols = legends.flatMap(({ legend }) => legend.open);
  const hasClosedItems = findings.active !== null || findings.all.some((closure) => closure.items.length > 0);
  const distinct = new Map(
    legends.map((one) => [[one.isStatus, one.legend.needsMarks, one.legend.closed].join(), one]),
  );
  for (const { legend, span, isStatus } of distinct.values()) {
    const hasSymbol = (line: Span, symbols: readonly string[]): boolean =>
      symbolsIn(sliceOf(text, line), isStatus).some((symbol) => symbols.includes(symbol));
    const marked = (symbols: readonly string[]): string[] =>
      headings.flatMap((line, i) => (hasSymbol(line, symbols) ? (items[i]?.item.id ?? []) : []));
    const closed = marked(legend.closed);
    const open = new Set(marked(openSymbols));
    const hasOpenSymbols = open.size > 0;
    // The symbol may head a part, or belong to a heading that was missed or is only in the agenda.
    const strays = otherLines.filter((line) => hasSymbol(line, legend.closed));
    const isDivided = closed.length > 0 || hasClosedItems;
    const isUnclear = strays.length > 0 || (legend.needsMarks && (hasOpenSymbols || !isDivided));
    for (const entry of items) {
      const { id, parent } = entry.item;
      if (isCalledPublic(text, entry) || open.has(parent ?? '') || (!hasOpenSymbols && findings.open.has(id)))
        open.add(id);
    }
    const straysAt = overlapIndex(strays);
    const suspected = items.filter(({ item, body }) => straysAt(body).length > 0 || (isUnclear && !open.has(item.id)));
    // Without items, nothing shows where the closed part begins.
    findings.add(
      items.length === 0 ? 'document' : 'item',
      span,
      closed,
      suspected.map(({ item }) => item.id),
    );
  }
}

/** The guessed symbol of a status counts only before the item's number or in brackets: "N 4", "NÖ 4", "4. Lease (N)". */
function symbolsIn(line: string, isStatus: boolean): string[] {
  if (!isStatus) return line.match(/\p{L}+|[*†‡#+\p{So}]+/gu) ?? [];
  const [, before, after] = /^(?:\p{L}{3,9}\s)?(\p{Lu})\p{Lu}?[\s.-]?\d|\((\p{L})\)$/u.exec(line) ?? [];
  return [(before ?? after ?? '').toUpperCase()];
}

/** "Lease (public)", or "Status: public" below the heading. */
function isCalledPublic(text: string, { item, heading, body }: ItemText): boolean {
  const lines = text.slice(heading.start, Math.min(body.end, heading.end + maxFormLine)).split('\n', statusLines);
  const values = lines.map((line) => /(?:^|[(:\t]|\s[-–]\s)\s?([\p{L} ]{3,30})\)?$/u.exec(line)?.[1] ?? '');
  return item.public === true || values.some((value) => wholeIn(accessPhrases('publicWords'), fold(value)) !== null);
}
