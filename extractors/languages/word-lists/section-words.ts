// The schema of sections.yaml: the labels of sections within an item.
import * as z from 'zod';
import { sectionRole } from '#schemas/item.ts';
import { rows } from './list-schemas.ts';

export const sectionWords = z.strictObject({
  /** Labels with their role; a label may be followed by a body and date ("Beslutning i U den D"). */
  labels: rows(sectionRole),
});
