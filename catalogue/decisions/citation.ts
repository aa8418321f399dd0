// Words the citation of a decision. The review app uses this module too.
import type { ListedDecision } from './schema.ts';

type Cited = Pick<
  ListedDecision,
  'text' | 'operative' | 'organization' | 'body' | 'date' | 'itemNumber' | 'title' | 'file' | 'page' | 'sourceUrl'
>;

const words = {
  en: { item: 'item', page: 'p.', undated: 'no date', refersTo: 'refers to' },
  da: { item: 'punkt', page: 's.', undated: 'uden dato', refersTo: 'henviser til' },
} as const;

const oneLine = (text: string): string => text.replaceAll(/\s+/gu, ' ').trim();

/** Whether the operative text says more than the item's title. */
export const addsToTitle = ({ operative, title }: Pick<Cited, 'operative' | 'title'>): boolean =>
  operative !== null && !oneLine(title).includes(oneLine(operative).replace(/\.$/, ''));

/** `“RESOLVED that …” Elm Town, Council, 2024-03-12, item 2: Footbridge. March.pdf, p. 1. https://…` */
export function citationOf(cited: Cited, language: keyof typeof words = 'en'): string {
  const { text, operative, organization, body, date, itemNumber, title, file, page, sourceUrl } = cited;
  const t = words[language];
  const item = [itemNumber && `${t.item} ${itemNumber}`, oneLine(title).replace(/\.$/, '')].filter(Boolean).join(': ');
  const meeting = [...new Set([organization, body]), date ?? t.undated, item].filter(Boolean).join(', ');
  const referred = addsToTitle(cited) && `(${t.refersTo} “${operative}”)`;
  return oneLine(
    [`“${oneLine(text)}”`, referred, `${meeting}.`, `${file}, ${t.page} ${page}.`, sourceUrl].filter(Boolean).join(' '),
  );
}
