// Compares the choice of pages for OCR with a model-labelled list of pages.
import { createHash } from 'node:crypto';
import fs from 'node:fs';
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import * as z from 'zod';
import { inspected, inspectionOf } from '#extractors/judgement/inspection.ts';
import { type JudgedDocument, judgePages, type PageJudgement } from '#extractors/judgement/judgement.ts';
import { openReaderPool, type ReaderPool } from '#pipeline/readers/formats/pdf-reader/pool.ts';
import { type OcrPool, openOcrPool } from '#pipeline/readers/ocr/pool.ts';

/** Hex digits of a SHA-256 that name a document in the list. */
const nameLength = 12;

/**
 * A model-labelled page. `readable`: its words can be read as they are. `recognise`: words are missing, or
 * one in twenty (one in fifty of a text that was never scanned) is not what is printed. `blank`: there is nothing to read.
 */
const labelledPage = z.strictObject({
  document: z.string().length(nameLength).describe('the first digits of the SHA-256 of the PDF'),
  page: z.int().positive(),
  verdict: z.enum(['readable', 'recognise', 'blank']),
  kind: z.string().describe('what the page looks like'),
});
export type LabelledPage = z.infer<typeof labelledPage>;

export async function readLabelledPages(): Promise<readonly LabelledPage[]> {
  const file = path.join(import.meta.dirname, 'page-judgements.json');
  return z.array(labelledPage).parse(JSON.parse(await readFile(file, 'utf8')));
}

/** Judgements by document, under the name that the list uses. */
export type JudgedFolder = ReadonlyMap<string, readonly PageJudgement[]>;

/** Reads and judges every PDF below a folder. `read` can supply pages that were read before. */
export async function judgeFolder(folder: string, read?: ReaderPool['read']): Promise<JudgedFolder> {
  const files = fs.globSync('**/*.pdf', { cwd: folder }).map((file) => path.join(folder, file));
  const pool = await openReaderPool({ size: readers });
  const ocr = await openOcrPool({ size: 1 });
  try {
    const judged = await Promise.all(
      files.map(async (file) => {
        const name = createHash('sha256')
          .update(await readFile(file))
          .digest('hex')
          .slice(0, nameLength);
        const judgements = await withPicturesInspected(file, judgePages(await (read ?? pool.read)(file)), ocr);
        return [name, judgements] as const;
      }),
    );
    return new Map(judged);
  } finally {
    await Promise.all([pool.close(), ocr.close()]);
  }
}

/** The pipeline also chooses pages for OCR because a picture on them shows text. */
function withPicturesInspected(
  file: string,
  { document, judgements }: JudgedDocument,
  ocr: OcrPool,
): Promise<PageJudgement[]> {
  const final = judgements.map(async (judgement, index) => {
    const page = document.pages[index];
    const inspection = page && inspectionOf({ page, judgement }, document.pages);
    if (!page || !inspection?.pictures.length) return judgement;
    const request = { path: file, page: page.number, images: page.images.length, languages: [], inspection };
    const found = (await ocr.recognise(request)).inspection;
    return found ? inspected({ page, judgement }, inspection, found).judgement : judgement;
  });
  return Promise.all(final);
}

/** Reader processes: as many as the machines that check us have cores. */
const readers = 2;

export interface Disagreement extends LabelledPage {
  /** Null where the page was not found. */
  readonly judgement: PageJudgement | null;
}

export interface Agreement {
  readonly pages: number;
  /** Pages labelled as needing OCR; precision and recall refer to these. */
  readonly positives: number;
  readonly precision: number;
  readonly recall: number;
  readonly disagreements: readonly Disagreement[];
}

/** Compares what is recognised and what should be. */
export function agreementOf(labelled: readonly LabelledPage[], judged: JudgedFolder): Agreement {
  const compared = labelled.map((page) => {
    const judgement = judged.get(page.document)?.[page.page - 1] ?? null;
    return { page, judgement, should: page.verdict === 'recognise', does: (judgement?.regions.length ?? 0) > 0 };
  });
  const count = (holds: (one: (typeof compared)[number]) => boolean): number => compared.filter(holds).length;
  const right = count(({ should, does }) => should && does);
  return {
    pages: compared.length,
    positives: count(({ should }) => should),
    precision:
      right /
      Math.max(
        1,
        count(({ does }) => does),
      ),
    recall:
      right /
      Math.max(
        1,
        count(({ should }) => should),
      ),
    disagreements: compared
      .filter(({ should, does, judgement }) => should !== does || judgement === null)
      .map(({ page, judgement }) => ({ ...page, judgement })),
  };
}

/** The half on which thresholds were chosen, and the half that was only asked; a document is in one of them. */
export function halfOf({ document }: LabelledPage): 'tuning' | 'held out' {
  return Number.parseInt(document.slice(0, 1), 16) % 2 === 0 ? 'tuning' : 'held out';
}
