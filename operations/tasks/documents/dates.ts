// Lists the dates of a file's meetings.

import * as z from 'zod';
import { meetingDatesOf } from '../../../catalogue/browse/documents.ts';
import { defineQuery } from '../task.ts';
import { documentId } from './ids.ts';

export const meetingDatesOfFile = defineQuery(z.strictObject({ file: documentId }), (db, { file }) =>
  meetingDatesOf(db, file),
);
