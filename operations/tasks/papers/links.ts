// Lists the links of papers, and the papers that have none: all, or those of one document.

import * as z from 'zod';
import { listPaperLinks, listUnlinkedPapers } from '../../../catalogue/browse/papers.ts';
import { findDocumentNamed } from '../../../catalogue/lookup.ts';
import { defineQuery } from '../task.ts';

export const paperLinks = defineQuery(z.strictObject({ document: z.string().optional() }), (db, { document }) => {
  const id = document === undefined ? null : findDocumentNamed(db, document);
  return {
    links: listPaperLinks(db, id),
    unlinked: listUnlinkedPapers(db).filter((each) => each.id === (id ?? each.id)),
  };
});
