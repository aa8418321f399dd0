// Reads the user's own PDFs with gold records, as `minutebook evaluate` takes them and `corrections gold` writes them.
import { hash } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import { alignGold } from '#evaluation/alignment/align.ts';
import { type GoldDocument, readGold } from '#evaluation/gold-set.ts';
import type { PageReader } from '#evaluation/read-pages.ts';
import { alignedCounts } from '#learning/profile/example.ts';
import { extractRuleFacts } from '#pipeline/jobs/workers/extract-pages.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { GoldRecord } from '#schemas/learning/gold.ts';
import type { ReadDocument } from '#schemas/pages.ts';
import { cachedPages } from './page-cache.ts';

export interface OwnGold extends GoldDocument {
  /** The folder that the user named. */
  readonly directory: string;
  /** Its subfolder. Exported reviews have none, and go by the organisation that their gold names. */
  readonly organisation: string;
  /** A checksum of the PDF and of the meeting's range in it. */
  readonly id: string;
}

/** With a smaller share of its labels found, a gold record is taken to describe another document. */
const minAlignedShare = 0.5;

/** Parses no PDF. Throws `bad_args` for a folder without gold, an invalid gold record or a missing PDF. */
export async function listOwnGold(directories: readonly string[]): Promise<OwnGold[]> {
  const listed = new Map<string, OwnGold>();
  for (const directory of directories)
    for (const each of await readGold(directory)) {
      const { name, folder, pdf, gold } = each;
      const file = path.join(directory, folder, `${name}.gold.json`);
      if (!fs.statSync(pdf, { throwIfNoEntry: false })?.isFile())
        throw new MinutebookError('bad_args', `${file} has no PDF. Put it at ${pdf}.`);
      const id = hash('sha256', hash('sha256', fs.readFileSync(pdf)) + JSON.stringify(gold.range)).slice(0, 16);
      const organisation = (folder || gold.meeting?.organization || '').normalize().toLowerCase();
      const first = listed.get(id);
      if (first) console.warn(`Left out: ${file} labels the same minutes as the gold of ${first.pdf}.`);
      else listed.set(id, { ...each, directory, organisation, id });
    }
  return [...listed.values()];
}

export function ownPages({ pdf, gold, id }: OwnGold, reader: PageReader, cache: string): Promise<ReadDocument> {
  return cachedPages(reader, pdf, path.join(cache, 'own', `${id}.json`), gold.range);
}

/** Reports and leaves out those for which `check` throws a MinutebookError. Throws if a folder has no others. */
export async function usable(all: readonly OwnGold[], check: (each: OwnGold) => Promise<unknown>): Promise<OwnGold[]> {
  const kept: OwnGold[] = [];
  for (const each of all)
    try {
      await check(each);
      kept.push(each);
    } catch (error) {
      if (!(error instanceof MinutebookError)) throw error;
      console.warn(`Left out: ${each.pdf}: ${error.message}`);
    }
  const lost = all.find(({ directory }) => !kept.some((each) => each.directory === directory));
  if (lost) throw new MinutebookError('bad_args', `No document in ${lost.directory} is usable.`);
  return kept;
}

/** A fact that is labelled but not found would teach the network to miss it. */
export async function checkAlignment(gold: GoldRecord, pages: ReadDocument): Promise<void> {
  const { labelled, found } = alignedCounts({ gold, alignment: alignGold(gold, await extractRuleFacts(pages)) });
  if (found < minAlignedShare * labelled)
    throw new MinutebookError(
      'bad_args',
      `Only ${found} of its ${labelled} labelled facts were found. Check that the gold record belongs to this PDF.`,
    );
}
