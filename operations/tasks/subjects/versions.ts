// Lists the versions of a file's meetings that are in other files.

import * as z from 'zod';
import { otherVersions } from '../../../catalogue/versions/other-versions.ts';
import { documentId } from '../documents/ids.ts';
import { defineQuery } from '../task.ts';

export const versionsOfFile = defineQuery(z.strictObject({ file: documentId }), (db, { file }) => ({
  versions: otherVersions(db, [file]),
}));
