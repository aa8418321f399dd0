// Takes the Word files of folders and ZIP files as documents, and the other texts if `--text-files` asks.
import path from 'node:path';
import * as z from 'zod';
import { acquireConverter } from '#pipeline/readers/formats/converter.ts';
import { localFile } from '#pipeline/readers/formats/local-file.ts';
import { isConverted } from '#pipeline/readers/formats/office/word-format.ts';
import { folderOf, joinedSource } from '#pipeline/readers/formats/page-folders.ts';
import { inNaturalOrder } from '#pipeline/readers/formats/page-order.ts';
import { type Find, isWordFile, noMeeting, type Source } from '#pipeline/readers/formats/source.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { readLimits } from '#pipeline/system/limits.ts';
import { openSource } from './open.ts';

/** The names of files that describe a delivery: `README.md`, `00_læs mig.txt`, `index-2.html`. */
const noteName =
  /(?:^|\P{L})(?:read.?me|l(?:æ|ä|ae|a|e)s.?m[ie]g|lies.?mich|lees.?mij|lisez.?moi|l[eé][ea]me|leia.?me|lue.?minut|index|indeks|default)(?:\P{L}|$)/iu;

/** Takes the file if it is a text that the options include, and marks one that they do not. */
export async function withText(find: Find, { textFiles }: { readonly textFiles?: boolean | undefined }): Promise<Find> {
  if (textFiles) return asText(find);
  if (!find.text || !('skipped' in find)) return find;
  if (isWordFile(find)) return asText({ ...find, text: { ...find.text, standsAlone: true } });
  return { ...find, skipped: { ...find.skipped, isText: true } };
}

/** Deliveries come with notes, web pages and locked letters. Those are skipped, and taken or refused only if named. */
async function asText(find: Find): Promise<Find> {
  if (!find.text) return find;
  const source: Source = { ...find.text, kind: 'text' };
  const [isNote, isWord] = [noteName.test(source.name.normalize()), /\.docx$/i.test(source.name)];
  // LibreOffice is too slow to try a file while listing, and a stored file does not need it.
  const optional: Source = { ...source, isOptional: true, ...(isNote && { isNote }) };
  if (isConverted(source.wordFormat) || (source.wordFormat && !isNote)) return { source: optional };
  if (!('skipped' in find) || !(source.isFormatted || isNote) || /\.(?:xml|tei)$/i.test(source.name)) return { source };
  const skip = (warning: string): Find => ({ skipped: { ...find.skipped, warning } });
  try {
    await (await openSource(source, target)).release();
    if (!isNote || (await holdsMeeting(source))) return { source: source.wordFormat ? optional : source };
    return { ...skip(noMeeting), text: source };
  } catch (error) {
    if (!(error instanceof MinutebookError)) throw error;
    if (source.wordFormat) return skip(error.message);
    const isLocked = isWord && error.code === 'encrypted' && !source.problem;
    if (error.code !== 'not_pdf' && !isLocked) return { source };
    return { ...skip(error.message), ...((isWord || !source.isFormatted) && { text: source }) };
  }
}

const target = { maxBytes: readLimits.fileBytes, isProbe: true };

async function holdsMeeting(source: Source): Promise<boolean> {
  const converter = await acquireConverter();
  try {
    const file = await localFile(source, converter, target);
    return await converter.run(file, { kind: 'holds-meeting', name: source.name }, z.boolean());
  } finally {
    await converter.release();
  }
}

/**
 * The texts of a folder that have the same extension become one source, in the place of the first. A text that
 * `asText` skipped is a page among the others, such as the index of a volume, so that none is silently missing.
 * A file with a `wordFormat` stays a document of its own.
 */
export function joinTexts(finds: readonly Find[]): Find[] {
  const groupOf = (source: Source): string =>
    path.join(folderOf(source), `${source.isFormatted ? 'formatted' : ''}*${path.extname(source.name).toLowerCase()}`);
  const textOf = (find: Find): Source[] =>
    ['source' in find ? find.source : find.text].flatMap((text) =>
      text?.kind === 'text' && !text.wordFormat && !text.standsAlone ? text : [],
    );
  const groups = Map.groupBy(finds.flatMap(textOf), groupOf);
  const taken = new Set(finds.flatMap((find) => ('source' in find ? textOf(find).map(groupOf) : [])));
  return finds.flatMap((find): Find | Find[] => {
    const [text] = textOf(find);
    const pages = (text && groups.get(groupOf(text))) ?? [];
    if (!text || pages.length === 1 || !taken.has(groupOf(text))) return find;
    return pages[0] === text ? { source: { ...joinedSource(text, inNaturalOrder(pages)), kind: 'text' } } : [];
  });
}
