// Selects the markings of a text that matter for publication, and draws them in the top margin of their pages.

import { blanked, harmlessIn } from '#extractors/languages/closures/harmless.ts';
import { isOpening, signalOf } from '#extractors/languages/closures/signals.ts';
import { watermarkStatus } from '#extractors/languages/watermark-status.ts';
import type { PageModel } from '#schemas/pages.ts';
import type { Marking } from '../formatted/model.ts';
import type { MarkedPage } from '../formatted/pages.ts';
import { wrap } from '../plain-text.ts';
import { a4, pitch, printable, type TextPage } from '../text-pdf.ts';

/** As many as the margin holds. */
const maxLines = 4;
/** In characters: a line of small print. */
const maxLength = 200;
const italic = 2;

/** In any language, since that of the document is not known yet. */
export function closes(text: string): boolean {
  const signal = signalOf(text, 'und', 'title');
  return signal !== null && !isOpening(signal);
}

/** Every watermark, and what closes the text or calls it a draft. Other running lines would only add public words. */
export function relevantMarkings(markings: readonly Marking[]): Marking[] {
  const found = markings.flatMap(({ text: all, kind }) =>
    (kind === 'watermark' ? all : blanked(all, harmlessIn(all, 'und')))
      .split(kind === 'watermark' ? '\f' : /[\n\f\t]| {3}/)
      .flatMap((line) => [...wrap(printable(line.replace(/\s+/g, ' ')).trim(), maxLength)])
      .flatMap((text): Marking[] => {
        if (kind === 'watermark') return [{ text, kind, closes: closes(text) }];
        const parts = text.split(/ [-–—|·•/] |[.:] /);
        const closing = [text, ...parts].find(closes);
        const drafts = parts.filter((part) => watermarkStatus(part, 'whole') === 'draft');
        return [
          ...(closing ? [{ text: closing, kind, closes: true }] : []),
          ...drafts.map((part): Marking => ({ text: part, kind: 'watermark' })),
        ];
      }),
  );
  const distinct = [...new Map(found.map((marking) => [marking.text, marking])).values()];
  return distinct.sort((a, b) => Number(b.closes ?? 0) - Number(a.closes ?? 0)).slice(0, maxLines);
}

/** Italics tell a watermark from a running line. */
export function withMarkingsDrawn({ markings = [], ...page }: MarkedPage): TextPage {
  const lines = markings.map(({ text, kind }, i) => ({
    text,
    x: a4.margin,
    baseline: (i + 1) * a4.leading,
    font: kind === 'watermark' ? italic : 0,
  }));
  const width = Math.max(page.width, ...lines.map(({ text }) => a4.margin + (text.length + 1) * pitch * a4.size));
  return { ...page, width, lines: [...lines, ...page.lines] };
}

/** Says of the drawn markings what they are, which the layout of a single page could not show. */
export function withMarkingsStated(page: PageModel): PageModel {
  const styles = [...page.styles];
  const indexes = new Map<number, number>();
  const words = page.words.map((word) => {
    const style = styles[word.style];
    if (word.baseline > a4.margin || !style) return word;
    const index =
      indexes.get(word.baseline) ??
      styles.push({ ...style, ...(style.italic ? { watermark: true } : { furniture: 'running-line' }) }) - 1;
    indexes.set(word.baseline, index);
    return { ...word, style: index };
  });
  return { ...page, styles, words };
}
