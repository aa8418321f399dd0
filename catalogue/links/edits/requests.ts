// Checks a user's request against the catalogue and turns it into a durable edit.
import type { DatabaseSync } from 'node:sqlite';
import { documentsNamed, onlyMatch } from '#catalogue/lookup.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { slug } from '../names.ts';
import { spellingOf } from './filing.ts';
import { digestOf, documentAnchor, type NameEdit, type Reference } from './repository.ts';
import { type Appearance, findSubject, inBody, listSubjects, type Subject } from './subjects.ts';

export interface EditRequest {
  readonly subject: NameEdit['subject'];
  readonly action: 'merge' | 'split' | 'rename';
  /** Ids or names. */
  readonly targets: readonly string[];
  /** What a split takes out: spellings, file names or document ids. */
  readonly parts?: readonly string[];
  /** Look for the targets in this body only. */
  readonly body?: string | undefined;
  readonly name?: string | undefined;
  readonly organization?: string | undefined;
}

const maxNameLength = 200;

/** Throws `bad_args` if the request is ambiguous or would change nothing. */
export function editFor(db: DatabaseSync, request: EditRequest): NameEdit {
  const { subject, action } = request;
  const all = listSubjects(db, subject);
  const candidates = inBody(db, all, request.body);
  const named = [...new Set(request.targets.map((typed) => findSubject(db, candidates, subject, typed)))];
  if (action === 'merge' && named.length < 2)
    throw new MinutebookError('bad_args', `These are already one ${subject}: ${named[0]?.id}.`);
  const elsewhere =
    action === 'split' ? [] : all.filter(({ across }) => across !== null && named.some((one) => one.across === across));
  const targets = [...new Set([...named, ...elsewhere])];
  const others = subject === 'body' ? all.filter((body) => !targets.includes(body)) : [];
  return {
    subject,
    action,
    targets: [
      ...targets.map((target) => referenceTo(subject, target.id, target.appearances)),
      ...(action === 'split' ? targets.map((target) => leavingPart(db, target, request)) : []),
    ],
    others: others
      .flatMap(({ appearances }) => appearances.slice(0, 1))
      .map(({ document }) => documentAnchor(document)),
    acrossBodies: subject === 'person' && new Set(targets.map(({ body }) => body)).size > 1,
    name: checkedName(request.name),
    organization: checkedName(request.organization),
  };
}

export function checkedName(typed: string | undefined): string | undefined {
  const name = typed
    ?.normalize('NFC')
    .replaceAll(/[\s\p{Cc}]+/gu, ' ')
    .trim();
  if (name === undefined || (slug(name) !== '' && name.length <= maxNameLength)) return name;
  throw new MinutebookError('bad_args', `A name needs a letter or digit, and at most ${maxNameLength} characters.`);
}

export function referenceTo(
  subject: NameEdit['subject'],
  id: string,
  appearances: readonly Pick<Appearance, 'document' | 'name' | 'organization'>[],
): Reference {
  const spellings = appearances.map(({ name, organization }) =>
    subject === 'body' ? spellingOf({ organization, body: name }) : digestOf(name ?? ''),
  );
  return {
    id: digestOf(id),
    documents: [...new Set(appearances.map(({ document }) => documentAnchor(document)))],
    spellings: [...new Set(spellings)],
  };
}

/** Has only the spellings that leave entirely, which later imports then follow. */
function leavingPart(db: DatabaseSync, whole: Subject, { subject, parts = [] }: EditRequest): Reference {
  const leaving = new Set(parts.flatMap((typed) => appearancesNamed(db, whole, typed)));
  const staying = whole.appearances.filter((appearance) => !leaving.has(appearance));
  if (staying.length === 0)
    throw new MinutebookError('bad_args', `Nothing would be left of ${whole.id}. Use rename instead.`);
  const kept = referenceTo(subject, whole.id, staying);
  const { id, documents, spellings } = referenceTo(subject, whole.id, [...leaving]);
  return {
    id,
    documents: documents.filter((document) => !kept.documents.includes(document)),
    spellings: spellings.filter((spelling) => !kept.spellings.includes(spelling)),
  };
}

function appearancesNamed(db: DatabaseSync, { id, appearances }: Subject, typed: string): Appearance[] {
  const spelled = appearances.filter(({ name, organization }) =>
    [name, organization].some((text) => text !== null && slug(text) === slug(typed)),
  );
  if (spelled.length > 0) return spelled;
  const own = documentsNamed(db, typed).filter((found) => appearances.some(({ document }) => document === found.id));
  const chosen = onlyMatch(own, `spelling or document of ${id}`, typed, 'The show subcommand lists them.');
  return appearances.filter(({ document }) => document === chosen.id);
}
