// The table of links between papers and meetings.
import { column, optionalOwner, owner, type Row, table } from './column.ts';

export const paperLinks = table({
  name: 'paper_links',
  note: 'One link from a paper, such as an agenda or a report, to [its meeting](questions.md#papers), or to an item or a listed attachment of that meeting.',
  columns: {
    id: column('text', 'id of the paper, a slash, and the id of the attachment or else of the meeting'),
    paper: owner('documents', 'a document of the kind `agenda` or `other`'),
    meeting: owner('meetings', 'the minutes; each version that lists the attachment has its own link'),
    item: optionalOwner('items', 'the item, null if the paper belongs to the meeting as a whole'),
    attachment: optionalOwner('attachments', 'the listed attachment whose file it is, null if it is not listed'),
    reason: column('text', 'why they are linked'),
  },
  indices: [],
});
export type PaperLinkRow = Row<typeof paperLinks>;
