// Extracts labelled minutes again with the answers that a store holds for them, without profiles or corrections.
import { hash } from 'node:crypto';
import { readFile } from 'node:fs/promises';
import type { GoldDocument } from '#evaluation/gold-set.ts';
import { annotateFound, annotateInputs, type Found } from '#extractors/annotators/annotators.ts';
import { draftRecord } from '#extractors/annotators/model/acceptance.ts';
import { assemble } from '#extractors/assemble/assemble.ts';
import type { Draft } from '#extractors/assemble/draft.ts';
import { extractRuleFacts, extractWithCandidates } from '#pipeline/jobs/workers/extract-pages.ts';
import { readMeeting } from '#pipeline/public/meeting-pages.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { documentState } from '#pipeline/store/records/repository.ts';
import type { MinutesRecord } from '#schemas/record.ts';

/** Null unless the store has the PDF as one meeting that was sent to a model. */
export async function extractAnswered(
  store: Store,
  { pdf }: GoldDocument,
  rulesOnly = false,
): Promise<{ record: MinutesRecord; facts: Draft; found: Found } | null> {
  const id = hash('sha256', await readFile(pdf));
  if ((await documentState(store, id)).record === null) return null;
  const { pages, range, inputs } = await readMeeting(store, id);
  const answers = inputs.filter(({ kind }) => kind === 'model');
  if (range !== null || answers.length === 0) return null;
  const found = rulesOnly
    ? { rules: await extractRuleFacts(pages), tagged: [], candidates: [] }
    : (await extractWithCandidates(pages)).found;
  const facts = assemble(annotateInputs(annotateFound(found), answers, null));
  return { record: draftRecord(facts), facts, found };
}
