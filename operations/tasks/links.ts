// Edits of the links between records: names, rosters, payees, matters, papers and organisations.
import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { matterEditFor } from '#catalogue/links/edits/items.ts';
import { checkedDefaults, editForAnswer, editForSeries } from '#catalogue/links/edits/organization-requests.ts';
import { paperEditFor } from '#catalogue/links/edits/papers.ts';
import { payeeEditFor } from '#catalogue/links/edits/payees.ts';
import { listProposals } from '#catalogue/links/edits/proposals.ts';
import { appendEdit, type NewEdit, readEdits } from '#catalogue/links/edits/repository.ts';
import { editFor } from '#catalogue/links/edits/requests.ts';
import { rosterEditFor } from '#catalogue/links/edits/roster-requests.ts';
import { latestEdit, undoEdit } from '#catalogue/links/edits/undo.ts';
import { findDocumentNamed, findItem, findTarget } from '#catalogue/lookup.ts';
import { portable } from '#catalogue/portable.ts';
import { afterSaving } from '#pipeline/store/edits/after-saving.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import type { TaskContext } from '../archive/context.ts';
import { saveDefaults } from '../defaults.ts';
import { documentId } from './documents/stored.ts';
import { defineTask } from './task.ts';

// What the tasks that edit bodies, people, cases, papers and payees share.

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

const targets = z.array(typedName).describe('ids or names');
const naming = {
  name: z.string().optional(),
  organization: z.string().optional().describe('of a body'),
  body: z.string().optional().describe('look for the people only in this body'),
};

export const mergeRequest = z.strictObject({ action: z.literal('merge'), targets: targets.min(2), ...naming });
export const renameRequest = z.strictObject({
  action: z.literal('rename'),
  targets: targets.length(1),
  ...naming,
  name: z.string(),
});
export const splitRequest = z.strictObject({
  action: z.literal('split'),
  targets: targets.length(1),
  parts: z.array(typedName).min(1).describe('the spellings, file names or document ids that leave'),
  ...naming,
});

const subject = z.enum(['body', 'person']);

/** Merges, splits or renames bodies or people. */
export const editNames = defineTask({
  input: z.discriminatedUnion('action', [
    mergeRequest.extend({ subject }),
    renameRequest.extend({ subject }),
    splitRequest.extend({ subject }),
  ]),
  run: (context, request) => saveLinkEdit(context, portable(editFor, request)),
});

const person = {
  person: typedName.describe('an id or a name'),
  body: z.string().optional().describe('look for the person only in this body'),
};
const day = z.iso.date('Give each date like 2024-03-12');

/** Sets or ends an office, or removes a name that is not a person. */
export const editRoster = defineTask({
  input: z.discriminatedUnion('action', [
    z.strictObject({
      action: z.literal('set-office'),
      ...person,
      office: typedName,
      from: day.optional(),
      to: day.optional(),
    }),
    z.strictObject({
      action: z.literal('end-office'),
      ...person,
      office: typedName,
      to: day.nullable().describe('the last day; null if the person never held the office'),
    }),
    z.strictObject({ action: z.literal('remove'), ...person }),
  ]),
  run(context, request) {
    const to = request.action === 'remove' ? undefined : (request.to ?? undefined);
    return saveLinkEdit(context, portable(rosterEditFor, { ...request, to }));
  },
});

/** Merges payees. */
export const editPayees = defineTask({
  input: z.strictObject({
    action: z.literal('merge'),
    targets: z.array(typedName).min(2).max(100).describe('ids or names; the first keeps its name'),
  }),
  run: (context, { targets }) => saveLinkEdit(context, (db) => payeeEditFor(db, targets)),
});

const items = z.array(typedName).describe('ids, as in search results, or a file and a number, as in march.pdf:4');

/** Links two items that treat the same matter, marks a pending matter as settled, or divides a case. */
export const editMatter = defineTask({
  input: z.discriminatedUnion('action', [
    z.strictObject({ action: z.literal('link'), items: items.length(2) }),
    z.strictObject({ action: z.literal('settle'), items: items.length(1) }),
    z.strictObject({ action: z.literal('separate'), items: items.min(1).max(100) }),
  ]),
  run: (context, { action, items }) =>
    saveLinkEdit(context, (db) =>
      matterEditFor(
        db,
        action,
        items.map((typed) => itemNamed(db, typed)),
      ),
    ),
});

function itemNamed(db: DatabaseSync, typed: string): string {
  if (isWholeId(typed)) return typed;
  const [, document, item] = /^(.+)(?:\.(?=i\d{1,6}$)|:)([^:]+)$/.exec(typed) ?? [];
  if (document && item) return findItem(db, document, item);
  throw new MinutebookError('bad_args', `${typed} names no item. Write it as 9f2c41d0.i3 or march.pdf:4.`);
}

/** Links a paper to a meeting, an item or a listed attachment, or unlinks it. */
export const editPaperLink = defineTask({
  input: z.strictObject({
    action: z.enum(['link', 'unlink']),
    paper: typedName.describe('an id or a file name'),
    target: typedName.describe('the id of a meeting, or of an item or attachment: `….i3`, `….i3.a1`'),
  }),
  run: (context, { action, paper, target }) =>
    saveLinkEdit(context, (db) =>
      paperEditFor(db, {
        action,
        paper: isWholeId(paper) ? paper : findDocumentNamed(db, paper),
        target: isWholeId(target) ? target : findTarget(db, target),
      }),
    ),
});

/** Saves whose minutes the archive holds, or files a series of meetings under a body. */
export const editOrganization = defineTask({
  input: z.discriminatedUnion('action', [
    z.strictObject({
      action: z.literal('confirm'),
      proposals: z.array(typedName).min(1).max(1_000).describe('the ids of those that are one organization'),
      organization: typedName.optional(),
      bodies: z
        .array(z.strictObject({ id: typedName, name: typedName }))
        .max(1_000)
        .optional()
        .describe('those with one name become one'),
      body: typedName.optional().describe('of the meetings that name none'),
      currency: typedName.optional().describe('ISO 4217, of the sums that show none'),
    }),
    z
      .strictObject({
        action: z.literal('file'),
        documents: z.array(documentId).min(1).max(10_000),
        body: typedName,
      })
      .describe('files a series of meetings under a body'),
  ]),
  async run(context, request) {
    // The edit remembers how each meeting names its body, which the user may just have corrected.
    await context.catalogue.caughtUp();
    const edits = await readEdits(context.store);
    return saveLinkEdit(context, (db) =>
      request.action === 'file'
        ? editForSeries(db, request.documents, request.body)
        : editForAnswer(db, request, edits),
    );
  },
});

/** Proposes each organization of the archive with its bodies and currency. */
export const proposeOrganizations = defineTask({
  input: z.strictObject({}),
  async run({ store, catalogue }) {
    const edits = await readEdits(store);
    const proposals = await catalogue.read(false, portable(listProposals, edits));
    return { latest: edits.findLast((edit) => edit.subject === 'organization') ?? null, proposals };
  },
});

const text = z.string().optional();

/** Sets the organization, default body and currency of the archive's main organization. */
export const confirmDefaults = defineTask({
  input: z
    .strictObject({ organization: text, body: text, currency: text })
    .refine(
      (given) => Object.values(given).some((value) => value !== undefined),
      'Give an organization, a body or a currency',
    ),
  /** `isSaved` is false if no meeting would change. */
  async run({ store, catalogue }, given) {
    const isSaved = await saveDefaults(store, checkedDefaults(given), { catalogue: catalogue.file() });
    catalogue.changed(null);
    return { isSaved };
  },
});

/** Finds the edit of bodies, people or other links that an undo would revert. */
export const latestLinkEdit = defineTask({
  input: z.strictObject({ subject: linkSubject }),
  run: async ({ store }, { subject }) => ({ latest: (await latestEdit(store, subject)) ?? null }),
});

const related = { body: 'organization', person: 'roster' } as const;

/** Reverts the latest edit of bodies, people or other links, and says which it was. */
export const undoLinkEdit = defineTask({
  input: z.strictObject({
    subject: linkSubject,
    number: z.int().optional().describe('fails with `conflict` unless this is the latest edit of the subject itself'),
  }),
  /** Without a number, an edit of the organization counts as one of bodies, and an edit of an office as one of people. */
  async run({ store, catalogue, protectAll }, { subject, number }): Promise<SavedLinkEdit> {
    const hasRelated = number === undefined && (subject === 'body' || subject === 'person');
    const latest = hasRelated ? await latestEdit(store, subject, related[subject]) : undefined;
    const reverted = await undoEdit(store, latest?.subject ?? subject, number);
    await afterSaving(catalogue.linksEdited());
    if (subject === 'copy') await afterSaving(protectAll(null));
    return { subject: reverted.subject, action: reverted.action };
  },
});
