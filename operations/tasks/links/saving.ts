// What the tasks that edit bodies, people, cases, papers and payees share.

import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import type { NewEdit } from '../../../catalogue/links/edits/repository.ts';
import { appendEdit } from '../../../catalogue/links/edits/repository.ts';
import { afterSaving } from '../../../pipeline/store/edits/after-saving.ts';
import type { TaskContext } from '../../archive/context.ts';

/** A name or an id, as a user types it. */
export const typedName = z.string().min(1).max(1_000);

export type SavedLinkEdit = Pick<NewEdit, 'subject' | 'action'>;

/** `editOf` checks the request against the catalogue. */
export async function saveLinkEdit(
  { store, catalogue }: TaskContext,
  editOf: (db: DatabaseSync) => NewEdit,
): Promise<SavedLinkEdit> {
  const edit = await catalogue.read(false, editOf);
  await appendEdit(store, edit);
  await afterSaving(catalogue.linksEdited());
  return { subject: edit.subject, action: edit.action };
}

/** True for the whole id of a document, an item or an attachment, which need not be looked up. */
export const isWholeId = (typed: string): boolean => /^[0-9a-f]{64}(?:\.[ia]\d{1,6}){0,2}$/.test(typed);

export const linkSubject = z.enum(['body', 'person', 'roster', 'organization', 'matter', 'paper', 'payee', 'copy']);
