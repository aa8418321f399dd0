// Takes from a document's entry what the site shows of it.

import { passageRows } from '#catalogue/rows/passage-rows.ts';
import type { Content as Shown } from '#exports/entries/entries.ts';
import type { Withheld } from '#pipeline/public/withheld.ts';
import { isPaperKind } from '#schemas/papers.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { shortId } from '../paths.ts';
import { publicNameOf } from './paper-titles.ts';
import { withAddress } from './source-address.ts';

/** All that the site may show of a document. */
export interface Content {
  readonly record: MinutesRecord;
  /** Of a paper: the public words of its file name. */
  readonly name: string | null;
  readonly withheldItems: readonly string[];
  readonly withheldAttachments: number;
  /** The paragraphs of a document in which no items were found. */
  readonly text: readonly string[];
  /** For search: the public text before the first item, and the rest of that outside the items. */
  readonly header: readonly string[];
  readonly appendices: readonly string[];
}

/** `address` is the one that the site may give as its source. */
export async function contentOf(shown: Shown, withheld: readonly Withheld[], address: string | null): Promise<Content> {
  const { record } = shown;
  const content = {
    // A file name is not on the page, where a reviewer could mask it.
    record: { ...withAddress(record, address), file: { ...record.file, name: `${shortId(record.id)}.pdf` } },
    withheldItems: withheld.flatMap(({ type, id }) => (type === 'item' ? [id] : [])),
    withheldAttachments: withheld.filter(({ type }) => type === 'attachment').length,
    ...textOutsideItems(shown, await shown.text()),
  };
  return { ...content, name: isPaperKind(record.documentKind) ? publicNameOf(record.file.name, content) : null };
}

function textOutsideItems(
  { stored: record, outside: lines = [] }: Shown,
  masked: string | null,
): Pick<Content, 'text' | 'header' | 'appendices'> {
  const none = { text: [], header: [], appendices: [] };
  if (masked === null) return none;
  if (record.items.length === 0) return { ...none, text: lines.map(({ start, end }) => masked.slice(start, end)) };
  const firstItem = Math.min(...record.items.map(({ evidence }) => evidence[0]?.start ?? 0));
  const passages = (isHeader: boolean): string[] =>
    passageRows(
      record,
      masked,
      lines.filter(({ start }) => start < firstItem === isHeader),
    ).map((row) => row.text);
  return { text: [], header: passages(true), appendices: passages(false) };
}
