// Turns a request to link or unlink a paper into a durable edit, and finds what such an edit refers to.
import type { DatabaseSync } from 'node:sqlite';
import { rowsOf } from '#catalogue/check-up/rows.ts';
import type { PaperLinkRow } from '#catalogue/tables/papers.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { slug } from '../names.ts';
import { paperKinds } from '../papers/documents.ts';
import { itemOf, referenceToItem } from './items.ts';
import { digestOf, documentAnchor, type PaperEdit } from './repository.ts';

export interface PaperRequest {
  readonly action: 'link' | 'unlink';
  readonly paper: string;
  /** The id of a meeting, an item or an attachment. */
  readonly target: string;
}

type Target = Omit<PaperLinkRow, 'id' | 'reason'>;
type Reference = NonNullable<PaperEdit['targets'][number]['attachment']>;

interface Attachment {
  readonly id: string;
  readonly meeting: string;
  readonly item: string | null;
  readonly name: string;
  readonly title: string | null;
  readonly position: number;
  readonly page: number | null;
}

const attachmentsSql = `SELECT a.id, a.meeting, a.item, a.name, i.title, a.position, a.page
  FROM attachments a LEFT JOIN items i ON i.id = a.item`;

const referenceTo = ({ name, title, position, page }: Attachment): Reference => ({
  name: digestOf(name),
  item: title === null ? null : digestOf(title),
  position,
  page,
});

/** Throws `bad_args` if the edit would have no effect. */
export function paperEditFor(db: DatabaseSync, { action, paper, target }: PaperRequest): PaperEdit {
  const [meeting = ''] = target.split('.');
  const kindOf = db.prepare(
    `SELECT kind IN ${paperKinds} AS paper FROM documents JOIN meetings USING (id) WHERE id = ?`,
  );
  for (const [id, wanted, message] of [
    [paper, 1, 'Only a paper can be linked, and that document counts as minutes. Change its kind first.'],
    [meeting, 0, 'A paper can only be linked to minutes, and that document is a paper too.'],
  ] as const) {
    const found = kindOf.get(id)?.paper;
    if (found !== wanted)
      throw new MinutebookError('bad_args', found === undefined ? `No document has the id ${id}.` : message);
  }
  const versions = rowsOf<{ id: string }>(
    db,
    'SELECT id FROM meetings WHERE meeting_key = (SELECT meeting_key FROM meetings WHERE id = ?1) ORDER BY id <> ?1, id',
    meeting,
  ).map(({ id }) => id);
  const [attachment] = rowsOf<Attachment>(db, `${attachmentsSql} WHERE a.id = ?`, target);
  if (!attachment && /\.a\d+$/u.test(target))
    throw new MinutebookError('bad_args', `No attachment has the id ${target}.`);
  const item = attachment || target === meeting ? undefined : referenceToItem(db, target);
  const isLinked = db.prepare(
    `SELECT 1 FROM paper_links WHERE paper = ?1
      AND (?2 IN (attachment, item) OR ?2 = ?3 AND meeting IN (SELECT value FROM json_each(?4)))`,
  );
  if (action === 'unlink' && !isLinked.get(paper, target, meeting, JSON.stringify(versions)))
    throw new MinutebookError('bad_args', 'The paper has no such link. `minutebook papers` lists the links.');
  const ends = { paper: documentAnchor(paper), documents: versions.map(documentAnchor) };
  return { subject: 'paper', action, targets: [{ ...ends, item, attachment: attachment && referenceTo(attachment) }] };
}

/** One for each version that lists the attachment. None if an end is gone, or is of another kind now. */
export function paperTargets(db: DatabaseSync, { targets: [target] }: PaperEdit): Target[] {
  if (target === undefined) return [];
  const anchored = (anchors: readonly string[], kinds: string): { id: string; key: string }[] =>
    rowsOf(
      db,
      `SELECT m.id, m.meeting_key AS key FROM json_each(?) a CROSS JOIN meetings m ON m.id >= a.value AND m.id < a.value || '~'
        JOIN documents d ON d.id = m.id WHERE d.kind ${kinds} ORDER BY a.key`,
      JSON.stringify(anchors),
    );
  const paper = anchored([target.paper], `IN ${paperKinds}`)[0]?.id;
  const [minutes] = anchored(target.documents, `NOT IN ${paperKinds}`);
  if (paper === undefined || minutes === undefined) return [];
  const { attachment: wanted } = target;
  if (wanted === undefined) {
    const item = target.item ? itemOf(db, target.item) : null;
    return [{ paper, meeting: item?.split('.')[0] ?? minutes.key, item, attachment: null }];
  }
  const listed = rowsOf<Attachment>(
    db,
    `${attachmentsSql} WHERE a.meeting IN (SELECT id FROM meetings JOIN documents USING (id)
      WHERE meeting_key = ? AND kind NOT IN ${paperKinds}) ORDER BY a.id`,
    minutes.key,
  );
  return [...Map.groupBy(listed, ({ meeting }) => meeting)].flatMap(([meeting, own]) => {
    const found = findAttachment(db, own, wanted, documentAnchor(meeting) === target.documents[0]);
    return found ? [{ paper, meeting, item: found.item, attachment: found.id }] : [];
  });
}

/** By its name and its item. In the document that the user saw, the name or the item's title may have been corrected. */
function findAttachment(
  db: DatabaseSync,
  listed: readonly Attachment[],
  wanted: Reference,
  isOwn: boolean,
): Attachment | undefined {
  const same = (...fields: (keyof Reference)[]): Attachment[] =>
    listed.filter((each) => fields.every((field) => referenceTo(each)[field] === wanted[field]));
  const corrected = isOwn ? [same('name', 'page', 'position'), same('item', 'page', 'position')] : [];
  const only = (...groups: Attachment[][]) => groups.find(({ length }) => length === 1)?.[0];
  const named = only(same('name', 'item', 'position'), same('name', 'item'));
  return named ?? only(renamed(db, same('item'), wanted.name), ...corrected);
}

/** The words of a name that an earlier version read, at most. */
const maxNameWords = 30;

/** The attachments of an item that were read with more or fewer words of their row, such as "2031-10432 - Site map". */
function renamed(db: DatabaseSync, listed: readonly Attachment[], digest: string): Attachment[] {
  const sql = "SELECT text FROM sections WHERE item = ? AND role = 'attachments'";
  const words = rowsOf<{ text: string }>(db, sql, listed[0]?.item ?? '').flatMap(({ text }) => text.split(/\s/u));
  const former = words
    .values()
    .flatMap((_, at) => words.slice(at, at + maxNameWords).map((_, more) => words.slice(at, at + more + 1).join(' ')))
    .find((name) => digestOf(name) === digest);
  if (former === undefined) return [];
  const holds = (whole: string, part: string): boolean => `-${slug(whole)}-`.includes(`-${slug(part)}-`);
  return listed.filter(({ name }) => holds(former, name) || holds(name, former));
}
