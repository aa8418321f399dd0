// The options that choose how images, texts and transcriptions become documents, and the notices about joined folders.
import { type Command, Option } from 'commander';
import pc from 'picocolors';
import type { ModelOptions } from '#assist/endpoint/settings.ts';
import { folderOfPages, gapsText, joinedFolders } from '#pipeline/readers/formats/page-folders.ts';
import type { Source } from '#pipeline/readers/formats/source.ts';
import type { OcrOptions } from '../ocr-options.ts';
import type { ProfileOptions } from '../profile-options.ts';
import type { Settings } from '../settings.ts';
import { counted, notice, oneLine } from '../terminal.ts';
import { dateOrderOption, pathPatternOption } from './metadata-options.ts';

/** Of the commands that are given files and folders. */
export interface FileOptions extends ModelOptions, OcrOptions, ProfileOptions {
  readonly metadata?: string;
  readonly pathPattern?: string;
  readonly dateOrder?: 'dmy' | 'mdy';
  readonly report?: string;
  readonly joinPages?: true;
  readonly textFiles?: true;
  readonly transcriptions?: boolean;
}

export const addInputOptions = (command: Command): Command =>
  command
    .option('--join-pages', 'make the images of each folder one document, in natural order (2 before 10)')
    .option('--no-transcriptions', 'ignore the ALTO, PAGE XML, hOCR and METS files that come with images and PDFs')
    .option(
      '--text-files',
      'also take the text, Markdown, HTML and TEI files in folders and ZIP files, and transcriptions that have no image',
    )
    .option('--metadata <file>', 'CSV or XLSX sheet with a row per file: organisation, body, date, shelf mark, access')
    .addOption(pathPatternOption())
    .addOption(dateOrderOption());

export const reportOption = (): Option =>
  new Option('--report <file.csv>', 'write a CSV file with one row per input file, including skipped ones');

export const notJoinedText = (folder: string): string =>
  `${pc.yellow('warning')} ${oneLine(folder, 300)}: each image is a document of its own, because the store has them so, ` +
  'one is damaged or they exceed fileBytes together. Add --join-pages to insist on one document.';

const maxAnnounced = 3;

/** Call before the work starts, so that the user can stop it. Warnings are shown even with --quiet. */
export async function announceFolders(sources: readonly Source[], { quiet }: Settings): Promise<void> {
  const folders = joinedFolders(sources);
  const incomplete = folders.filter(({ gaps }) => gaps.length > 0);
  for (const { path, gaps } of incomplete.slice(0, maxAnnounced))
    notice(`${pc.yellow('warning')} ${oneLine(path, 300)}: ${oneLine(gapsText(gaps), 300)}. Pages may be missing.`);
  if (incomplete.length > maxAnnounced)
    notice(`${pc.yellow('warning')} ${incomplete.length} folders in all may lack pages; --report FILE.csv lists them.`);
  const mixed = folders.find(({ pdfs }) => pdfs > 0);
  if (mixed && !quiet)
    notice(`${oneLine(mixed.path, 300)} also has ${counted(mixed.pdfs, 'PDF')}. A PDF is a document of its own.`);
  const loose = quiet ? null : await folderOfPages(sources);
  if (loose)
    notice(
      `${pc.cyan('hint')} ${oneLine(loose.path, 300)} has ${loose.images} images, and each becomes a document. ` +
        'If they are pages, add --join-pages to make each folder one document.',
    );
}
