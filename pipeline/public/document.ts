// The public document: all that the public gets of a record. The preview, the website, its PDF and the feeds take
// their text from here. After a change, raise `publicRules` in catalogue/version.ts.
import { hash } from 'node:crypto';
import type { Layout } from '#extractors/layout/model.ts';
import { closedRemarks, type Remark } from '#extractors/privacy/publication/closed-remarks.ts';
import { type OpenLines, openLinesOf } from '#extractors/privacy/publication/open-lines.ts';
import { linesOutsideItems } from '#extractors/privacy/publication/outside-lines.ts';
import type { Span } from '#extractors/text/span.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { restrictionsOf } from './restrictions.ts';
import { type PublicView, sourceOf } from './view.ts';

export interface PublicDocument {
  readonly record: MinutesRecord;
  /**
   * The canonical text with its masks applied and its offsets unchanged. It is null if anything is closed, since a
   * printed agenda or an appendix may describe that business in any words.
   */
  readonly text: string | null;
  /** The lines of `text` that belong to no item. */
  readonly outside: readonly Span[];
  /** Differs whenever the record, the text or the list of withheld parts does. */
  readonly digest: string;
  /** Which printed lines are shown. */
  onPages(layout: Layout): PublicPages;
}

export interface PublicPages {
  readonly layout: Layout;
  readonly open: OpenLines;
  /** The whole text with its masks applied, so only the `open` lines of it are public. */
  readonly masked: string;
}

/** `view` is the public view of `stored`, and `fullText` its canonical text. Null if the whole document is withheld. */
export function publicDocumentOf(
  stored: MinutesRecord,
  view: PublicView,
  fullText: string | null,
): PublicDocument | null {
  const { record, withheld } = view;
  if (record === null) return null;
  const source = sourceOf(view, stored);
  const restrictions = restrictionsOf(source, fullText);
  const findRemarks = (): Remark[] => (view.withoutWording ? [] : closedRemarks(source, fullText ?? ''));
  const remarks = restrictions.hasClosed ? null : findRemarks();
  const text = fullText !== null && remarks?.length === 0 ? restrictions.maskedText() : null;
  return {
    record,
    text,
    outside: text === null ? [] : linesOutsideItems(source, fullText ?? ''),
    get digest() {
      return hash('sha256', JSON.stringify([record, text, withheld]));
    },
    onPages: (layout) => ({
      layout,
      open: openLinesOf(source, record, restrictions, remarks ?? findRemarks(), layout),
      masked: text ?? restrictions.maskedText(),
    }),
  };
}
