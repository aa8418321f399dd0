// Saves edits as one correction, and resolves once the record is updated.

import * as z from 'zod';
import { mayBeMisjudged } from '../../../catalogue/kinds/file-name.ts';
import { hasSettledKind } from '../../../pipeline/edits/kept-kind.ts';
import { localAuthor } from '../../../pipeline/review/corrections/local.ts';
import { saveCorrection } from '../../../pipeline/review/corrections/save.ts';
import { findCorrections } from '../../../pipeline/review/corrections/state.ts';
import { setMetadata } from '../../../pipeline/review/metadata.ts';
import type { CorrectionState } from '../../../schemas/edits/correction.ts';
import { correctionRequest } from '../../../schemas/edits/correction.ts';
import { documentKind } from '../../../schemas/edits/supplied.ts';
import { isPaperKind } from '../../../schemas/papers.ts';
import { defineTask } from '../task.ts';

export const correct = defineTask({
  // A server signs with the name of its key too, which makes an author longer.
  input: correctionRequest.partial({ revision: true }).extend({ id: z.string(), author: z.string().optional() }),
  /**
   * The document keeps the kind that the catalogue gave it. The catalogue overrules no corrected or approved document,
   * so a kind that differs from the record's is saved as metadata.
   */
  async run(context, { id: prefix, edits, revision, author }): Promise<CorrectionState> {
    const { store, catalogue, rebuilder } = context;
    const { id, record: before } = await findCorrections(store, prefix);
    const correction = { edits, revision, author: localAuthor(author) };
    // A person who adds a decision says that the document is minutes.
    const decides = edits.some((edit) => edit.op === 'add' && edit.role === 'decision');
    if (decides || !mayBeMisjudged(before)) return saveCorrection(context, id, correction);
    const shown = await catalogue.readAsShown(
      (db) => db.prepare('SELECT kind FROM documents WHERE id = ?').get(id)?.kind,
    );
    const kind = documentKind.safeParse(shown).data;
    const state = await saveCorrection(context, id, correction);
    const { record } = state;
    const wasOverruled = kind !== undefined && isPaperKind(kind) !== isPaperKind(record.documentKind);
    if (!wasOverruled || !hasSettledKind(record)) return state;
    await setMetadata(record.file.sha256, { documentKind: kind }, { store, rebuilder });
    return findCorrections(store, id);
  },
});
