// Reads the printed text of items and meetings, with the page and offset of each part.
import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { isPassages } from '../search/definitions.ts';
import type { Expansion } from '../search/expansion.ts';
import { marked } from '../search/snippet.ts';
import { documentOf } from './ids.ts';

/** Text from one page. */
export interface Part {
  /** An item, or for text outside the items the document's id followed by `.text`. */
  readonly owner: string;
  readonly kind: 'title' | 'heading' | 'text';
  readonly text: string;
  /** In the canonical text. Null for the heading of a section, and for what a person has typed. */
  readonly start: number | null;
  readonly page: number;
  /** Set if it is only known to be between `page` and this one. */
  readonly pageEnd?: number;
}

const places = z.array(z.object({ page: z.int(), start: z.int(), end: z.int() }));

/** In printed order, without sub-items. */
export function partsOf(db: DatabaseSync, owner: string): Part[] {
  if (isPassages(owner))
    return db
      .prepare('SELECT text, page_start, page_end, text_start FROM passages WHERE meeting = ? ORDER BY position')
      .all(documentOf(owner))
      .map((row) => ({
        ...{ owner, kind: 'text', text: String(row.text), start: Number(row.text_start), page: Number(row.page_start) },
        ...(row.page_end !== row.page_start && { pageEnd: Number(row.page_end) }),
      }));
  const item = db.prepare('SELECT title, page_start, text_end FROM items WHERE id = ?').get(owner);
  if (!item) return [];
  const title = String(item.title);
  // The place of a heading includes its number.
  const start = item.text_end === null ? null : Math.max(0, Number(item.text_end) - title.length);
  const parts: Part[] = [{ owner, kind: 'title', text: title, start, page: Number(item.page_start) }];
  for (const row of db
    .prepare('SELECT heading, text, places FROM sections WHERE item = ? ORDER BY position')
    .all(owner)) {
    const known = places.parse(JSON.parse(String(row.places)));
    const page = known[0]?.page ?? parts.at(-1)?.page ?? 1;
    if (row.heading) parts.push({ owner, kind: 'heading', text: String(row.heading), start: null, page });
    const text = String(row.text);
    if (known.length === 0) parts.push({ owner, kind: 'text', text, start: null, page });
    else for (const part of splitAt(text, known)) parts.push({ owner, kind: 'text', ...part });
  }
  return parts.filter(({ text }) => text.trim() !== '');
}

/** The text is that of all the places, either with what lies between them or with one line break. */
function splitAt(text: string, known: z.infer<typeof places>): Pick<Part, 'text' | 'start' | 'page'>[] {
  const first = known[0]?.start ?? 0;
  const isWhole = text.length === (known.at(-1)?.end ?? 0) - first;
  let from = 0;
  return known.map(({ page, start, end }, at) => {
    const next = known[at + 1];
    const to = next === undefined ? text.length : isWhole ? next.start - first : from + end - start + 1;
    const part = { text: text.slice(from, to).trimEnd(), start, page };
    from = to;
    return part;
  });
}

/** Characters of one result. A longer page is divided, so that a reply can end inside it. */
const maxChunk = 2_500;
const chunks = new RegExp(String.raw`.{1,${maxChunk}}(?:\n|$)|.{1,${maxChunk}}\s|.{1,${maxChunk}}`, 'gsu');

export interface PageText {
  readonly page: number;
  readonly page_end?: number | undefined;
  readonly text: string;
}

/** The text below the title, page by page. */
export function pageTexts(db: DatabaseSync, owner: string): PageText[] {
  const parts = partsOf(db, owner).filter(({ kind }) => kind !== 'title');
  return Array.from(Map.groupBy(parts, ({ page, pageEnd }) => `${page} ${pageEnd}`).values()).flatMap((group) => {
    const whole = group.map(({ text }) => text).join('\n');
    return (whole.match(chunks) ?? []).map((text) => ({
      page: group[0]?.page ?? 1,
      page_end: group[0]?.pageEnd,
      text,
    }));
  });
}

/** Characters around a match, and the most that a snippet has. */
const context = { before: 110, after: 190, longest: 600 } as const;

/** The best `count` places that have the words, in printed order. Without any, it gives the start of the text. */
export function snippetsOf(
  db: DatabaseSync,
  owner: string,
  wanted: readonly (readonly Expansion[])[],
  count: number,
): (PageText & { readonly more_matches?: number })[] {
  const language = db.prepare('SELECT language FROM documents WHERE id = ?').get(documentOf(owner))?.language;
  const pages = pageTexts(db, owner);
  const windows = pages.flatMap((page) => {
    const found: { page: PageText; start: number; end: number; words: Set<string> }[] = [];
    for (const [start, end] of marked(page.text, wanted, String(language ?? 'und')).highlights) {
      const [last, word] = [found.at(-1), page.text.slice(start, end).toLowerCase()];
      if (!last || start - context.before > last.end || end - last.start > context.longest) {
        const from = Math.max(last?.end ?? 0, start - context.before);
        found.push({ page, start: from, end: end + context.after, words: new Set([word]) });
      } else Object.assign(last, { end: end + context.after, words: last.words.add(word) });
    }
    return found;
  });
  if (windows.length === 0) return pages.slice(0, 1).map((page) => cut(page, 0, context.before + context.after));
  const best = new Set(windows.toSorted((one, other) => other.words.size - one.words.size).slice(0, count));
  return windows
    .filter((window) => best.has(window))
    .map(({ page, start, end }, at) => ({
      ...cut(page, start, end),
      ...(at === 0 && windows.length > count && { more_matches: windows.length - count }),
    }));
}

/** Cuts between words, so that no figure loses a digit. */
function cut({ text, ...pages }: PageText, start: number, end: number): PageText {
  const tail = end < text.length ? text.slice(start, end + 1).replace(/\s\S{0,99}$/, ' …') : text.slice(start);
  return { ...pages, text: (start > 0 ? tail.replace(/^\S{0,99}\s/, '… ') : tail).toWellFormed() };
}
