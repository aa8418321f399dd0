// The append-only sequence of users' edits of organizations, bodies, people, offices, matters, papers and payees.
import { hash } from 'node:crypto';
import * as z from 'zod';
import { limits } from '#catalogue/limits.ts';
import { memoised } from '#catalogue/memoised.ts';
import { readAhead } from '#catalogue/read-ahead.ts';
import { parseStored } from '#pipeline/store/objects/json.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { slug } from '../names.ts';

const digits = 16;
const digest = z.string().length(digits);
const digests = z.array(digest);

/**
 * Identifies a body or person by its documents and spellings, because its id can change with any import. It holds no
 * printed text, which would outlive a removed document.
 */
const reference = z.strictObject({ id: digest, documents: digests, spellings: digests });
export type Reference = z.infer<typeof reference>;

/** Identifies an item by its heading, because its id changes when a document is read again. See `items.ts`. */
const itemReference = z.strictObject({
  /** Its document, then the other versions of the meeting. */
  documents: digests,
  title: digest,
  number: digest.nullable(),
  page: z.int(),
  /** The top of the heading on that page, in points. */
  top: z.number().nullable(),
  position: z.int(),
});
export type ItemReference = z.infer<typeof itemReference>;

const nameEdit = z.strictObject({
  subject: z.enum(['body', 'person']),
  action: z.enum(['merge', 'split', 'rename', 'undo']),
  /** A merge keeps the name of the first. A split has the whole, then the part that leaves it. */
  targets: z.array(reference),
  /** One document of every other body. A target that is later found to belong to one of them does not drag it along. */
  others: digests.optional(),
  /** The merged people belong to more than one body. */
  acrossBodies: z.boolean().optional(),
  name: z.string().optional(),
  organization: z.string().optional(),
});
export type NameEdit = z.infer<typeof nameEdit>;

/** Says who held an office, or that a name is not a person's. */
const rosterEdit = z.strictObject({
  subject: z.literal('roster'),
  action: z.enum(['set-office', 'end-office', 'remove', 'undo']),
  targets: z.array(reference),
  /** The office that is set, as typed. */
  office: z.string().optional(),
  /** The digest of the `office_key` that is ended. */
  key: digest.optional(),
  from: z.iso.date().optional(),
  /** The last day. An office that is ended without one was never held. */
  to: z.iso.date().optional(),
});
export type RosterEdit = z.infer<typeof rosterEdit>;

/** Says that two items treat one matter, that the matter of one is settled, or that some are a case of their own. */
const matterEdit = z.strictObject({
  subject: z.literal('matter'),
  action: z.enum(['link', 'settle', 'separate', 'undo']),
  targets: z.array(itemReference),
});
export type MatterEdit = z.infer<typeof matterEdit>;

/** Identifies an attachment by its name, the title of its item, and its place in that item's list. */
const attachmentReference = z.strictObject({
  name: digest,
  item: digest.nullable(),
  position: z.int(),
  page: z.int().nullable(),
});

/** Links a paper to a meeting, or to one of its items or attachments, or takes that link away. */
const paperEdit = z.strictObject({
  subject: z.literal('paper'),
  action: z.enum(['link', 'unlink', 'undo']),
  targets: z.array(
    z.strictObject({
      paper: digest,
      /** The minutes, then their other versions. */
      documents: digests,
      item: itemReference.optional(),
      attachment: attachmentReference.optional(),
    }),
  ),
});
export type PaperEdit = z.infer<typeof paperEdit>;

/** Says that payees are one, which keeps the name of the first. Each target is the digest of a `printed_payee_id`. */
const payeeEdit = z.strictObject({
  subject: z.literal('payee'),
  action: z.enum(['merge', 'undo']),
  targets: digests,
});
export type PayeeEdit = z.infer<typeof payeeEdit>;

/** Says that two documents of one day are versions of one meeting, however much they differ. */
const copyEdit = z.strictObject({
  subject: z.literal('copy'),
  action: z.enum(['link', 'undo']),
  targets: z.array(z.strictObject({ documents: digests })),
});
export type CopyEdit = z.infer<typeof copyEdit>;

/** `confirm` says whose minutes these are, and `file` under which body a series belongs. */
const organizationEdit = z.strictObject({
  subject: z.literal('organization'),
  action: z.enum(['confirm', 'file', 'undo']),
  /** The meetings, then each body that gets one of `names`. With an `identity`, the other bodies follow. */
  targets: z.array(reference),
  /** Documents that the user left out, and that would otherwise follow. */
  others: digests.optional(),
  organization: z.string().optional(),
  /** The body of the series, or of the meetings that name none. */
  name: z.string().optional(),
  names: z.array(z.string()).optional(),
  currency: z
    .string()
    .regex(/^[A-Z]{3}$/)
    .optional(),
});

/** What format 4 adds to a confirmation. Its references also keep the ids of the organization and its bodies. */
const identified = z.strictObject({
  /** The same in all answers about one organization. A name that an answer leaves out stays as it is. */
  identity: digest,
  /** By identity: the documents that had followed the answer about another organization, and stay with it. */
  followers: z.record(digest, digests).optional(),
});
export type OrganizationEdit = z.infer<typeof organizationEdit> & Partial<z.infer<typeof identified>>;

/** Each edit has the oldest format that can hold it. A release that meets a newer format asks for an upgrade. */
const formatOf = {
  body: 1,
  person: 1,
  roster: 2,
  matter: 2,
  organization: 3,
  identified: 4,
  paper: 5,
  payee: 6,
  copy: 6,
  separate: 7,
} as const;
const latestFormat = 7;

const storedEdit = z.discriminatedUnion('subject', [
  z.strictObject({ formatVersion: z.literal(formatOf.person), ...nameEdit.shape }),
  z.strictObject({ formatVersion: z.literal(formatOf.roster), ...rosterEdit.shape }),
  z.strictObject({ formatVersion: z.literal([formatOf.matter, formatOf.separate]), ...matterEdit.shape }),
  z.strictObject({ formatVersion: z.literal(formatOf.paper), ...paperEdit.shape }),
  z.strictObject({ formatVersion: z.literal(formatOf.payee), ...payeeEdit.shape }),
  z.strictObject({ formatVersion: z.literal(formatOf.copy), ...copyEdit.shape }),
  z.discriminatedUnion('formatVersion', [
    z.strictObject({ formatVersion: z.literal(formatOf.organization), ...organizationEdit.shape }),
    z.strictObject({ formatVersion: z.literal(formatOf.identified), ...organizationEdit.shape, ...identified.shape }),
  ]),
]);
export type NewEdit = NameEdit | RosterEdit | MatterEdit | OrganizationEdit | PaperEdit | PayeeEdit | CopyEdit;
export type Numbered<Edit> = Edit & { readonly number: number };
export type LinkEdit = Numbered<NewEdit>;

export const documentAnchor = (id: string): string => id.slice(0, digits);
export const digestOf = memoised((name) => hash('sha256', slug(name)).slice(0, digits));

const editKey = (number: number): string => `links/${String(number).padStart(6, '0')}.json`;

async function editNumbers(store: Store): Promise<number[]> {
  const objects = await Array.fromAsync(store.list('links/'));
  return objects.flatMap(({ key }) => /^links\/(\d{6})\.json$/.exec(key)?.[1] ?? []).map(Number);
}

/** The edits in effect, oldest first. Throws `store_corrupt` or `upgrade_required` if one cannot be read. */
export async function readEdits(store: Store): Promise<LinkEdit[]> {
  let edits: LinkEdit[] = [];
  const objects = readAhead(await editNumbers(store), limits.concurrentReads, (number) => store.get(editKey(number)));
  for await (const [number, bytes] of objects) {
    if (bytes === null) continue;
    const edit = parseEdit(bytes, editKey(number));
    const last = edits.findLast(({ subject }) => subject === edit.subject);
    if (edit.action === 'undo') edits = edits.filter((earlier) => earlier !== last);
    else edits.push({ ...edit, number });
  }
  return edits;
}

function parseEdit(bytes: Uint8Array, key: string): NewEdit {
  const name = `${key} (an edit of bodies, people or matters: restore or delete it)`;
  if (parseStored(z.object({ formatVersion: z.int() }), bytes, name).formatVersion > latestFormat)
    throw new MinutebookError('upgrade_required', `${key} was written by a newer minutebook.`);
  return parseStored(storedEdit, bytes, name);
}

/** An edit that repeats the one before it is not stored, so that one undo reverts it. `check` may throw to refuse it. */
export async function appendEdit(store: Store, edit: NewEdit, check?: () => Promise<void>): Promise<void> {
  const formatVersion =
    formatOf['identity' in edit ? 'identified' : edit.action === 'separate' ? edit.action : edit.subject];
  const bytes = Buffer.from(`${JSON.stringify(storedEdit.parse({ formatVersion, ...edit }))}\n`);
  for (let last = (await editNumbers(store)).at(-1) ?? 0; ; last += 1) {
    await check?.();
    const previous = last > 0 && edit.action !== 'undo' && (await store.get(editKey(last)));
    if (previous && bytes.equals(previous)) return;
    if ((await store.putIfAbsent(editKey(last + 1), bytes)) !== 'present') return;
  }
}
