// Gives the current record or failure of a document.

import * as z from 'zod';
import { documentState, findResult } from '../../../pipeline/store/records/repository.ts';
import type { DocumentAnswer } from '../../../schemas/edits/publication-answer.ts';
import type { Failure } from '../../../schemas/failure.ts';
import type { MinutesRecord } from '../../../schemas/record.ts';
import { defineTask } from '../task.ts';
import { byPrefix } from './ids.ts';

export const documentResult = defineTask({
  input: byPrefix.extend({
    hold: z.boolean().default(false).describe('also say if its stored form keeps it from the public'),
  }),
  async run(
    { store },
    { id, hold },
  ): Promise<{
    found: MinutesRecord | Failure;
    hold?: 'damaged' | 'outdated' | undefined;
    publication?: DocumentAnswer;
  }> {
    const found = await findResult(store, id);
    if (!hold || found.type !== 'minutes') return { found };
    const version = (await documentState(store, found.id)).record?.version;
    if (!version) return { found };
    // It loads the word lists of all languages.
    const { readWithheldParts } = await import('../../../pipeline/public/view.ts');
    const { withheld, omission, withoutWording } = await readWithheldParts(store, found, version);
    const [first] = withheld;
    const { takenDownIds } = await import('../../../catalogue/protection/taken-down.ts');
    const isTakenDown =
      (await takenDownIds(store, { [found.id]: { file: found.file.sha256, version } })).length > 0 || undefined;
    const publication = { answer: omission?.answer ?? null, isTakenDown, withoutWording: withoutWording?.() };
    return { found, publication, hold: (['damaged', 'outdated'] as const).find((each) => first?.[each]) };
  },
});
