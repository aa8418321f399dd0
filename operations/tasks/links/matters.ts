// Links two items that treat the same matter, marks a pending matter as settled, or divides a case.

import type { DatabaseSync } from 'node:sqlite';
import * as z from 'zod';
import { matterEditFor } from '../../../catalogue/links/edits/items.ts';
import { findItem } from '../../../catalogue/lookup.ts';
import { MinutebookError } from '../../../pipeline/errors.ts';
import { defineTask } from '../task.ts';
import { isWholeId, saveLinkEdit, typedName } from './saving.ts';

const items = z.array(typedName).describe('ids, as in search results, or a file and a number, as in march.pdf:4');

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
