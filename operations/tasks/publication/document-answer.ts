// Tells whether the file of one document is already public, and what then remains closed in it.
import * as z from 'zod';
import { takenDownIds } from '../../../catalogue/protection/taken-down.ts';
import { withoutWording } from '../../../pipeline/public/wording.ts';
import { readAnswer } from '../../../pipeline/store/edits/publication-answers.ts';
import { findDocument, readRecord } from '../../../pipeline/store/records/repository.ts';
import type { DocumentAnswer } from '../../../schemas/edits/publication-answer.ts';
import { defineTask } from '../task.ts';

export const publicationAnswer = defineTask({
  input: z.strictObject({ id: z.string() }),
  async run({ store }, { id }): Promise<DocumentAnswer | null> {
    const document = await findDocument(store, id);
    if (document === null) return null;
    const answer = (await readAnswer(store, document.fileId)) ?? null;
    const loaded = answer === 'already-public' ? await readRecord(store, document.record) : null;
    const own = { [document.id]: { file: document.fileId, version: document.record?.version ?? null } };
    const isTakenDown = (await takenDownIds(store, own)).length > 0 || undefined;
    return { answer, isTakenDown, ...(loaded && { withoutWording: await withoutWording(store, loaded.record) }) };
  },
});
