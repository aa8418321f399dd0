// Turns the answer to a doubt into link edits and dates, and saves them.
import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { saveCorrection } from '#pipeline/jobs/review/corrections/save.ts';
import { findCorrections } from '#pipeline/jobs/review/corrections/state.ts';
import { setMetadata } from '#pipeline/jobs/review/metadata.ts';
import type { Rebuilder } from '#pipeline/jobs/workers/rebuild.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { type DocumentKind, documentKind } from '#schemas/record.ts';
import { payeeEditFor } from '../links/edits/payees.ts';
import { appendEdit, type CopyEdit, documentAnchor, type NameEdit, type PayeeEdit } from '../links/edits/repository.ts';
import { checkedName, editFor, referenceTo } from '../links/edits/requests.ts';
import { latestEdit } from '../links/edits/undo.ts';
import { slug } from '../links/names.ts';
import { findPayeeDoubts } from './payees.ts';
import { rowsOf } from './rows.ts';
import type { Doubt, Undo } from './schema.ts';

interface NewDate {
  readonly id: string;
  readonly date: string;
  /** Metadata cannot date one meeting of a volume. */
  readonly needsCorrection: boolean;
}

export interface Settlement {
  readonly edits: readonly (NameEdit | PayeeEdit | CopyEdit)[];
  readonly dates: readonly NewDate[];
  readonly kind?: { readonly file: string; readonly documentKind: DocumentKind };
}

/** Null unless the doubt is about payees. */
export function payeeSettlement(db: DatabaseSync, id: string): Settlement | null {
  const doubt = findPayeeDoubts(db).find((each) => each.id === id);
  return doubt ? { edits: [payeeEditFor(db, doubt.subjects)], dates: [] } : null;
}

/** Throws `bad_args` if the answer does not fit the doubt. A date is for the document whose id starts with `document`. */
export function settlementOf(db: DatabaseSync, doubt: Doubt, answer: string | undefined, document = ''): Settlement {
  const { action, documents } = doubt;
  const refuse = (message: string): never => {
    throw new MinutebookError('bad_args', message);
  };
  if (doubt.kind === 'conflicting-office')
    refuse('Correct the election in its document, or dismiss this doubt if the office is in another body.');
  if (doubt.kind === 'unknown-chair')
    refuse('Correct the roles in one meeting that both attend, or dismiss this doubt if they take turns.');
  if (doubt.kind === 'enclosed-minutes')
    refuse('Open the agenda and mark where the minutes begin, or dismiss this doubt if you do not need them.');
  if (action === 'kind') {
    const opposite = doubt.kind === 'doubtful-paper' ? 'minutes' : 'other';
    const kind = documentKind.safeParse(answer ?? opposite).data ?? refuse('Answer minutes, agenda or other.');
    const [row] = rowsOf<{ file: string }>(
      db,
      'SELECT file_id AS file FROM documents WHERE id = ?',
      documents[0]?.id ?? '',
    );
    return { edits: [], dates: [], ...(row && { kind: { file: row.file, documentKind: kind } }) };
  }
  if (action === null) return refuse('Import the missing minutes, or dismiss this doubt if there are none.');
  if (action === 'name') {
    // The printed command has this word where the answer goes.
    const name = answer === 'NAME' ? undefined : checkedName(answer);
    return { edits: namingEdits(db, doubt, name ?? refuse('Give the name as the answer.')), dates: [] };
  }
  if (doubt.kind === 'same-day' && answer?.trim().toLowerCase() === 'yes') {
    const targets = [{ documents: documents.map(({ id }) => documentAnchor(id)) }];
    return { edits: [{ subject: 'copy', action: 'link', targets }], dates: [] };
  }
  if (action === 'date') {
    const date =
      z.iso.date().safeParse(answer).data ??
      refuse(
        `Give the date as the answer, such as 2024-03-12${doubt.kind === 'same-day' ? ', or yes for a copy' : ''}.`,
      );
    const chosen =
      documents.find(({ id }) => id.startsWith(document)) ?? refuse('This doubt is not about that document.');
    if (doubt.kind === 'same-day' && date === chosen.date)
      refuse('That is its date already. Dismiss this doubt if both meetings were held.');
    return { edits: [], dates: [newDate(db, chosen.id, date)] };
  }
  if (answer !== undefined) refuse('This doubt takes no answer.');
  if (action === 'confirm')
    return { edits: [], dates: documents.flatMap(({ id, date }) => (date ? newDate(db, id, date) : [])) };
  const subject = doubt.kind === 'duplicate-body' ? 'body' : 'person';
  return { edits: [editFor(db, { subject, action: 'merge', targets: doubt.subjects })], dates: [] };
}

function newDate(db: DatabaseSync, id: string, date: string): NewDate {
  const found = db.prepare(
    'SELECT 1 FROM documents d JOIN documents o ON o.file_id = d.file_id AND o.id <> d.id WHERE d.id = ?',
  );
  return { id, date, needsCorrection: found.get(id) !== undefined };
}

/** A name that another body of the organization has, or another person of the body, merges the two. */
function namingEdits(db: DatabaseSync, doubt: Doubt, name: string): NameEdit[] {
  const [own = ''] = doubt.subjects;
  const namesakes = (sql: string): string[] => {
    const found = rowsOf<{ id: string; name: string }>(db, sql, own).filter((row) => slug(row.name) === slug(name));
    if (found.length < 2) return found.map(({ id }) => id);
    throw new MinutebookError('bad_args', 'Several have this name. Rename or merge them first.');
  };
  const naming = (subject: NameEdit['subject'], [other]: string[]): NameEdit[] => [
    other === undefined
      ? editFor(db, { subject, action: 'rename', targets: [own], name })
      : editFor(db, { subject, action: 'merge', targets: [other, own] }),
  ];
  const people = 'SELECT id, name FROM people WHERE NOT ambiguous AND body_id =';
  switch (doubt.kind) {
    case 'unnamed-body':
      return naming(
        'body',
        namesakes('SELECT id, name FROM bodies WHERE id <> ?1 AND scope = (SELECT scope FROM bodies WHERE id = ?1)'),
      );
    case 'ambiguous-name':
      return naming('person', namesakes(`${people} (SELECT body_id FROM people WHERE id = ?1) AND id <> ?1`));
    case 'unknown-voter':
      return [voterEdit(db, doubt, name, namesakes(`${people} ?`))];
    default:
      return doubt.subjects.map((id) =>
        editFor(db, { subject: 'body', action: 'rename', targets: [id], organization: name }),
      );
  }
}

/** An unknown voter has no row in `people`, so the edit refers to the votes that print the name. */
function voterEdit(db: DatabaseSync, { subjects: [body = ''], names }: Doubt, name: string, known: string[]): NameEdit {
  const printed = slug(names[0] ?? '');
  const votes = rowsOf<{ document: string; name: string; organization: null }>(
    db,
    'SELECT meeting AS document, name, NULL AS organization FROM unknown_voters WHERE body_id = ?',
    body,
  ).filter((vote) => slug(vote.name) === printed);
  const voter = referenceTo('person', `${body}/${printed}`, votes);
  if (known.length === 0) return { subject: 'person', action: 'rename', targets: [voter], name };
  const edit = editFor(db, { subject: 'person', action: 'rename', targets: known });
  return { ...edit, action: 'merge', targets: [...edit.targets, voter] };
}

export interface Saver {
  readonly store: Store;
  readonly rebuilder: Pick<Rebuilder, 'rebuild'>;
  readonly author: string;
}

export async function saveSettlement(
  { edits, dates, kind }: Settlement,
  { store, rebuilder, author }: Saver,
): Promise<Undo> {
  const undo: { [Part in 'edits' | 'values']: NonNullable<Undo[Part]> } = { edits: [], values: [] };
  const saved = (edit: Settlement['edits'][number]): Promise<number> =>
    appendEdit(store, edit).then(async () => (await latestEdit(store, edit.subject))?.number ?? 0);
  for (const edit of edits) undo.edits.push({ subject: edit.subject, number: await saved(edit) });
  const supply = async (id: string, field: 'date' | 'documentKind', value: string): Promise<void> => {
    const number = await setMetadata(id, { [field]: value }, { store, rebuilder });
    if (number !== undefined) undo.values.push({ id, number, field });
  };
  if (kind) await supply(kind.file, 'documentKind', kind.documentKind);
  for (const { id, date, needsCorrection } of dates) {
    const correction = { author, edits: [{ op: 'set', fact: 'date', values: { value: date } } as const] };
    // Nor can it overrule a correction, which the catalogue may not have yet.
    const { review } = (await findCorrections(store, id)).record;
    const isEdited = (review?.status ?? 'unreviewed') !== 'unreviewed';
    const state = needsCorrection || isEdited ? await saveCorrection({ store, rebuilder }, id, correction) : null;
    if (state === null) await supply(id, 'date', date);
    else if (state.undoable) undo.values.push({ id, number: state.undoable });
  }
  return undo;
}
