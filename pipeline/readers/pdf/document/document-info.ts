// Reads document-level information: metadata, outline, page labels and embedded file names.
import type { OutlineItem, PdfDocument } from 'pdfjs-dist/legacy/build/pdf.worker.mjs';
import type { DocumentInfo } from '#schemas/pages.ts';
import { core } from '../patches/pdfjs.ts';
import { readOr } from './fallible.ts';
import { isoDate } from './pdf-date.ts';

/** Longer titles, names and labels are truncated (characters). */
const longestText = 1_000;
/** Limit on outline entries and embedded files; real documents have hundreds. */
const maxEntries = 10_000;
const deepestOutline = 20;

/** `pagesKept` bounds the page labels; `activeContent` is what was found while the pages were read. */
export async function documentInfo(
  document: PdfDocument,
  pagesKept: number,
  activeContent: ReadonlySet<string>,
): Promise<DocumentInfo> {
  const { documentInfo: facts, catalog, xref, numPages } = document;
  const text = (key: string): string | null => printable(facts[key]);
  const created = facts.CreationDate;
  return {
    pageCount: numPages,
    title: text('Title'),
    author: text('Author'),
    creator: text('Creator'),
    producer: text('Producer'),
    createdAt: typeof created === 'string' ? isoDate(created) : null,
    encrypted: xref.encrypt !== null && xref.encrypt !== undefined,
    attachmentsEmbedded: readOr(() => attachmentNames(document), []),
    outline: await outlineOf(document, catalog.documentOutline ?? []),
    pageLabels: catalog.pageLabels?.slice(0, pagesKept).map((label) => label.slice(0, longestText)) ?? null,
    activeContent: [...activeContent].sort(),
  };
}

function printable(value: unknown): string | null {
  if (typeof value !== 'string') return null;
  const clean = value
    .slice(0, longestText)
    .replace(/\p{Cc}+/gu, ' ')
    .trim();
  return clean === '' ? null : clean.normalize('NFC');
}

/** What a scan or a text is attached as to the PDF that is made from it. */
const ownSource = /^source(?:-\d{6})?\.[a-z\d]{2,4}$/;

function attachmentNames({ catalog, documentInfo: facts }: PdfDocument): string[] {
  const names: string[] = [];
  for (const [key, { filename }] of catalog.attachments ?? []) {
    const isOwnSource = facts.Producer === undefined && ownSource.test(key);
    if (names.length < maxEntries && !isOwnSource) names.push(printable(filename) ?? printable(key) ?? 'unnamed');
  }
  return names;
}

type OutlineEntry = DocumentInfo['outline'][number];

/** Flattens the outline depth first. */
async function outlineOf(document: PdfDocument, items: readonly OutlineItem[]): Promise<OutlineEntry[]> {
  const entries: OutlineEntry[] = [];
  const walk = async (level: number, children: readonly OutlineItem[]): Promise<void> => {
    for (const { title, dest, items: below } of children) {
      if (entries.length >= maxEntries) return;
      entries.push({ title: printable(title) ?? '', level, page: await pageOf(document, dest) });
      if (level < deepestOutline) await walk(level + 1, below);
    }
  };
  await walk(1, items);
  return entries;
}

/** 1-based page of a destination: `[page, …]`, or a name to look up. Null if unresolved. */
async function pageOf({ catalog, numPages }: PdfDocument, dest: unknown): Promise<number | null> {
  const explicit = typeof dest === 'string' ? readOr(() => catalog.getDestination(dest), null) : dest;
  const [target] = Array.isArray(explicit) ? explicit : [];
  const index = target instanceof core.Ref ? await indexOf(catalog, target) : target;
  return typeof index === 'number' && Number.isInteger(index) && index >= 0 && index < numPages ? index + 1 : null;
}

/** A reference to something other than a page gives null rather than an error. */
async function indexOf(catalog: PdfDocument['catalog'], target: InstanceType<typeof core.Ref>): Promise<number | null> {
  return catalog.getPageIndex(target).catch(() => null);
}
