// Turns the items of a record into the bookmarks of a PDF (ISO 32000-1, 12.3.3).

import { transcriptionNote } from '#pipeline/readers/formats/transcriptions/machine-label.ts';
import { compose, type Matrix } from '#pipeline/readers/pdf/matrix.ts';
import { numbers, type PdfObjects, textString } from '#pipeline/readers/pdf/writing/objects.ts';
import type { MinutesRecord } from '#schemas/record.ts';

export interface Bookmark {
  readonly title: string;
  /** The page of the original, and points from its top as displayed. */
  readonly page: number;
  readonly top: number;
  readonly children: Bookmark[];
}

export interface PageTarget {
  readonly reference: string;
  /** Maps the displayed page to user space. */
  readonly toUser: Matrix;
}

/** Characters. Longer titles fit no viewer's panel, and PDF/A limits the length of strings. */
const maxTitle = 300;
/** Points that are shown above a heading. */
const headroom = 12;

const oneLine = (parts: readonly (string | null)[], separator: string): string =>
  parts
    .filter(Boolean)
    .join(separator)
    .replaceAll(/[\s\p{Cc}\uFFFE\uFFFF]+/gu, ' ')
    .slice(0, maxTitle)
    .toWellFormed();

export function titleOf({ meeting, file }: MinutesRecord): string {
  const { organization, body, title, date } = meeting;
  return oneLine([organization, body ?? title, date], ', ') || oneLine([file.name], '');
}

export const subjectOf = (record: MinutesRecord): string => oneLine([transcriptionNote(record)], '');

export function bookmarksOf({ items }: MinutesRecord): Bookmark[] {
  const top: Bookmark[] = [];
  const byItem = new Map<string | null, Bookmark>();
  for (const { id, parent, number, title, pageStart, evidence } of items) {
    const place = { page: evidence[0]?.page ?? pageStart, top: Math.max(0, (evidence[0]?.box[1] ?? 0) - headroom) };
    const label = number !== null && !title.startsWith(number) ? number : null;
    const bookmark = { title: oneLine([label, title], ' '), ...place, children: [] };
    (byItem.get(parent)?.children ?? top).push(bookmark);
    byItem.set(id, bookmark);
  }
  return top;
}

/** An existing outline item that follows the bookmarks. `link` must give it these neighbours. */
export interface LastEntry {
  readonly reference: string;
  link(parent: string, previous: string | undefined): void;
}

/** Adds the outline with all levels open, and returns its reference. `targets` is by page of the original. */
export function addOutline(
  pdf: PdfObjects,
  bookmarks: readonly Bookmark[],
  targets: ReadonlyMap<number, PageTarget>,
  lastEntry?: LastEntry,
): string {
  const addChildren = (children: readonly Bookmark[], parent: string, last?: LastEntry): string => {
    const references = children.map(() => pdf.reserve());
    last?.link(parent, references.at(-1));
    if (last) references.push(last.reference);
    for (const [index, { title, page, top, children: below }] of children.entries()) {
      const [previous, own = '', next] = [references[index - 1], references[index], references[index + 1]];
      const links = `/Parent ${parent} ${previous ? `/Prev ${previous}` : ''} ${next ? `/Next ${next}` : ''}`;
      const target = destination(targets.get(page), top);
      pdf.add(`/Title ${textString(title)} ${links} ${target} ${addChildren(below, own)}`, undefined, own);
    }
    if (references.length === 0) return '';
    return `/First ${references[0]} /Last ${references.at(-1)} /Count ${countOf(children) + (last ? 1 : 0)}`;
  };
  const root = pdf.reserve();
  return pdf.add(`/Type /Outlines ${addChildren(bookmarks, root, lastEntry)}`, undefined, root);
}

function destination(target: PageTarget | undefined, top: number): string {
  if (target === undefined) return '';
  return `/Dest [${target.reference} /XYZ ${numbers(compose(target.toUser, [1, 0, 0, 1, 0, top]).slice(4))} null]`;
}

function countOf(bookmarks: readonly Bookmark[]): number {
  return bookmarks.reduce((count, { children }) => count + 1 + countOf(children), 0);
}
