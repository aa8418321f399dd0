// The bodies, people, series and versions that the catalogue has linked.

import * as z from 'zod';
import { seriesOf } from '#catalogue/links/edits/organization-requests.ts';
import { isConfirmed } from '#catalogue/links/edits/proposals.ts';
import { findSubject, inBody, listSubjects, spellingsOf } from '#catalogue/links/edits/subjects.ts';
import { readSnapshot } from '#catalogue/live/snapshot.ts';
import { catalogueFileOf } from '#catalogue/location.ts';
import { organizationField, organizationTest } from '#catalogue/organizations.ts';
import { bodyCounts } from '#catalogue/statistics.ts';
import { isHeld } from '#catalogue/tables/views.ts';
import { type OtherVersion, otherVersions } from '#catalogue/versions/other-versions.ts';
import type { Store } from '#pipeline/store/objects/store.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { organizationFilter } from '#schemas/organization.ts';
import { replacementsBy } from '../runs/successors.ts';
import { documentId } from './documents/stored.ts';
import { defineQuery, defineTask } from './task.ts';

// Finds the other versions of the meetings in some files, for a warning.

/** Reads the catalogue as it is. A missing or unreadable one must not delay or prevent the command. */
export async function cataloguedVersions(store: Store, fileIds: string[], catalogue?: string): Promise<OtherVersion[]> {
  if (fileIds.length === 0) return [];
  try {
    const file = catalogueFileOf(store, catalogue ?? null, { update: false });
    return (await readSnapshot(file, false, (db) => otherVersions(db, fileIds)))?.result ?? [];
  } catch (error) {
    if (error instanceof MinutebookError) return [];
    throw error;
  }
}

/** Lists the bodies with their ids and numbers of meetings. */
export const bodies = defineQuery(z.strictObject({}), (db) => ({
  bodies: bodyCounts(db).sort((one, other) => (one.id < other.id ? -1 : 1)),
}));

const input = z.strictObject({ organization: organizationFilter, body: z.string().optional() });

/** Lists the people with their ids and spellings. */
export const peopleSpellings = defineQuery(input, (db, { organization, body }) => {
  const [isOwn, fieldOf] = [organizationTest(db, organization), organizationField(db)];
  const people = inBody(db, listSubjects(db, 'person'), body).filter((person) => isOwn(person.body));
  return {
    people: people.map((person) => {
      const { appearances, ...fields } = person;
      return { ...fields, ...fieldOf(person.body), names: spellingsOf(person), documents: appearances.length };
    }),
  };
});

/** Lists the documents of a body or person, and why each is linked. */
export const appearances = defineQuery(
  z.strictObject({ subject: z.enum(['body', 'person']), name: z.string(), body: z.string().optional() }),
  (db, { subject, name, body }) => findSubject(db, inBody(db, listSubjects(db, subject), body), subject, name),
);

/** Lists the other meetings that name their body as one does, or not at all. */
export const meetingSeries = defineQuery(z.strictObject({ document: documentId }), (db, { document }) => ({
  documents: seriesOf(db, document),
  confirmed: isConfirmed(db, document),
}));

/** Says what uploaded files have replaced, which corrections did not carry over, and which files are no minutes. */
export const replacementsOfFiles = defineTask({
  input: z.strictObject({ files: z.string().max(6500).describe('the ids of up to 100 files, separated by commas') }),
  async run(context, { files }) {
    // A server's catalogue takes in uploads in the background, and a read does not wait for that.
    await context.catalogue.caughtUp();
    const ids = files.split(',');
    const sql = `SELECT file_id FROM documents d WHERE file_id IN (SELECT value FROM json_each(?))
      GROUP BY file_id HAVING NOT max(${isHeld('d')})`;
    const papers = await context.catalogue.read(false, (db) => db.prepare(sql).all(JSON.stringify(ids)));
    return { replacements: await replacementsBy(context, ids), papers: papers.map(({ file_id }) => String(file_id)) };
  },
});

/** Lists the versions of a file's meetings that are in other files. */
export const versionsOfFile = defineQuery(z.strictObject({ file: documentId }), (db, { file }) => ({
  versions: otherVersions(db, [file]),
}));
