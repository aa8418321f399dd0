// Reads the documents of training/labels/outcomes.jsonl, and judges the decisions that are found at their labels.
import fs from 'node:fs';
import path from 'node:path';
import * as z from 'zod';
import type { Observation } from '#evaluation/calibration/fit.ts';
import type { PageReader } from '#evaluation/read-pages.ts';
import { sharedLength } from '#extractors/annotations/spans.ts';
import { offlineOrigin } from '#extractors/validation/doubts/doubts.ts';
import { groupOf, signalsOf } from '#extractors/validation/doubts/signals.ts';
import { validate } from '#extractors/validation/validate.ts';
import { extractDraft } from '#pipeline/jobs/workers/extract-pages.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { outcome } from '#schemas/decision.ts';
import type { ReadDocument } from '#schemas/pages.ts';
import type { Outcome } from '#schemas/record.ts';
import { filesByChecksum } from '../data/checksums.ts';
import { cachedPages } from '../data/page-cache.ts';
import { labelsFolder, offsetAt, point } from '../data/placed-labels.ts';

/** `[FIRST CHARACTER, LAST CHARACTER, OUTCOME]`. The outcome is null where the passage is no decision. */
const label = z.tuple([point, point, outcome.nullable()]);
const entry = z.object({ file: z.string(), archive: z.string(), decisions: z.array(label) });
type Entry = z.infer<typeof entry>;

export interface Row extends Observation {
  readonly archive: string;
}

/** Finds each labelled document by its checksum, anywhere below the folders. */
export async function labelledRows(folders: readonly string[], reader: PageReader, cache: string): Promise<Row[]> {
  const byChecksum = filesByChecksum(folders);
  const lines = fs.readFileSync(path.join(labelsFolder, 'outcomes.jsonl'), 'utf8').split('\n').filter(Boolean);
  const rows: Row[] = [];
  for (const each of lines.map((line) => entry.parse(JSON.parse(line)))) {
    const file = byChecksum.get(each.file);
    if (!file)
      throw new MinutebookError('bad_args', `A labelled file of ${each.archive} is missing. Name its folder too.`);
    rows.push(...(await rowsIn(await cachedPages(reader, file, path.join(cache, `${each.file}.json`)), each)));
  }
  return rows;
}

/** A second row for one decision is wrong. A row that touches no label is left out. */
async function rowsIn(pages: ReadDocument, { archive, decisions }: Entry): Promise<Row[]> {
  const facts = await extractDraft(pages);
  const original = { sha256: '0'.repeat(64), name: 'minutes.pdf', size: 1 };
  const { record } = validate(facts, original, { pipelineVersion: '', configHash: '' });
  const labels = decisions.flatMap(([first, last, wanted]) => {
    const [start, end] = [offsetAt(first, facts.segmented.layout), offsetAt(last, facts.segmented.layout)];
    return start === null || end === null ? [] : { start, end: end + 1, wanted };
  });
  const open = new Set(labels);
  return record.items.flatMap((item) =>
    item.decisions.flatMap((decision) => {
      const touched = labels.filter((each) => sharedLength([each], decision.evidence) > 0);
      const origin = offlineOrigin(decision, facts);
      if (decision.outcome === 'unknown' || !origin || origin.motion || touched.length === 0) return [];
      const match = touched.find((each) => open.has(each) && each.wanted && agrees(decision.outcome, each.wanted));
      if (match) open.delete(match);
      return { archive, features: signalsOf(decision, item, facts), target: Number(!!match), weight: 1 };
    }),
  );
}

/** Some labels call every carried motion adopted, also one to take note or to recommend. */
function agrees(found: Outcome, wanted: Outcome): boolean {
  return groupOf(found) === groupOf(wanted) || (wanted === 'adopted' && ['noted', 'recommended'].includes(found));
}
