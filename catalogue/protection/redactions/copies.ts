// Finds the documents that may be the unredacted original of a PDF or a scan. Their texts are compared later.
import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '#catalogue/check-up/rows.ts';
import { type Document, fileNameOf, folderOf, ownId, readDocuments } from '#catalogue/links/papers/documents.ts';
import { keyWords, readName } from '#catalogue/links/papers/names.ts';
import { hasExtension } from '#pipeline/readers/formats/file-kind.ts';

/** A key that more documents share says nothing about any two of them. */
const maxGroup = 12;
const openingWords = 12;

const isNamedPdfOrScan = ({ path }: Document): boolean => hasExtension(path, 'pdf', 'image', 'jpeg2000', 'zip');
const isNamedText = (document: Document): boolean => !isNamedPdfOrScan(document) && /\.\w{2,8}$/u.test(document.path);

/** For each possible original, the ids of the documents that may black out some of it. */
export function redactedCopies(db: DatabaseSync): Map<string, string[]> {
  const documents = readDocuments(db);
  const sql = 'SELECT document AS id FROM link_openings WHERE has_redactions';
  const marked = new Set(rowsOf<{ id: string }>(db, sql).map(({ id }) => id));
  // A Word file may have no extension.
  const typesetSql = 'SELECT id FROM documents WHERE producer IS NULL AND text_pages + blank_pages = pages';
  const typeset = new Set(rowsOf<{ id: string }>(db, typesetSql).map(({ id }) => id));
  const isText = (each: Document): boolean =>
    isNamedText(each) || (!isNamedPdfOrScan(each) && typeset.has(ownId(each)));
  const copies = new Map<string, Set<string>>();
  const pair = (
    keyOf: (each: Document) => string | null,
    limit: number,
    fits: (original: Document, copy: Document) => boolean,
  ): void => {
    for (const [key, group] of Map.groupBy(documents, keyOf)) {
      if (!key || new Set(group.map(ownId)).size > limit) continue;
      for (const original of group)
        for (const copy of group.filter(
          (each) => each.file !== original.file && !isNamedText(each) && fits(original, each),
        ))
          copies.set(ownId(original), (copies.get(ownId(original)) ?? new Set<string>()).add(ownId(copy)));
    }
  };
  // Loading the pages of every version would be slow, so two PDFs need a sign: "Minutes.pdf", "Minutes redacted.pdf".
  const mayBeOriginal = (original: Document, copy: Document): boolean =>
    isText(original) ||
    marked.has(ownId(copy)) ||
    (fileNameOf(original) !== fileNameOf(copy) && areNamedAlike(original, copy));
  pair(({ preferred }) => preferred, Infinity, mayBeOriginal);
  if (documents.some(isText)) {
    const stemOf = (each: Document): string => readName(fileNameOf(each)).whole;
    pair((each) => `${folderOf(each.path)}/${stemOf(each)}`, maxGroup, isText);
    pair(
      stemOf,
      maxGroup,
      (original, { date }) => isText(original) && (date ?? original.date) === (original.date ?? date),
    );
    pair(
      ({ date }) => date,
      maxGroup,
      (original, copy) => isText(original) && areNamedAlike(original, copy),
    );
    pair(({ key }) => key, maxGroup, isText);
    pair(({ opening, date }) => opening && `${date} ${keyWords(opening).slice(0, openingWords)}`, maxGroup, isText);
  }
  return new Map(Array.from(copies, ([id, own]) => [id, [...own].sort()]));
}

function areNamedAlike(one: Document, other: Document): boolean {
  const [own = '', others = ''] = [one, other].map((each) => readName(fileNameOf(each)).whole);
  return own.includes(others) || others.includes(own);
}
