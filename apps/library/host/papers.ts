// Runs the library call that links and unlinks papers.
import * as z from 'zod';
import { paperEditFor } from '../../../catalogue/links/edits/papers.ts';
import { appendEdit } from '../../../catalogue/links/edits/repository.ts';
import { undoEdit } from '../../../catalogue/links/edits/undo.ts';
import { findDocumentNamed, findTarget } from '../../../catalogue/lookup.ts';
import { inputs, parseInput } from './inputs.ts';
import { readCatalogue, storeOf } from './read.ts';

const editInput = inputs.open.extend({
  edit: z.discriminatedUnion('action', [
    z.strictObject({ action: z.enum(['link', 'unlink']), paper: z.string(), target: z.string() }),
    z.strictObject({ action: z.literal('undo') }),
  ]),
});

export async function editPapers(input: unknown): Promise<null> {
  const { archive, edit } = parseInput(editInput, input);
  const store = await storeOf(archive);
  if (edit.action === 'undo') await undoEdit(store, 'paper');
  else {
    const saved = await readCatalogue(archive, false, (db) =>
      paperEditFor(db, { ...edit, paper: findDocumentNamed(db, edit.paper), target: findTarget(db, edit.target) }),
    );
    await appendEdit(store, saved);
  }
  return null;
}
