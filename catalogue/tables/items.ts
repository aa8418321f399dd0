// The tables of items, sections and attachments.
import {
  column,
  confidence,
  confirmedBy,
  link,
  optional,
  optionalOwner,
  owner,
  place,
  places,
  type Row,
  table,
} from './column.ts';

export const items = table({
  name: 'items',
  note: 'One agenda item of a meeting.',
  columns: {
    id: column('text', 'document id and id in the record: `….i3`'),
    meeting: owner('meetings', 'the meeting'),
    position: column('integer', '1, 2, … in printed order'),
    number: optional('text', 'as printed'),
    level: column('integer', '1 for a top item, 2 for a sub-item'),
    parent: link('items', 'the parent item'),
    title: column('text', 'as printed'),
    classification: optional(
      'text',
      '`approval`, `decision`, `information`, `election`, `question`, `report`, `formal`, `other`',
    ),
    public: optional('flag', '0 if the document marks it as closed, 1 if it marks it as public'),
    closed: column('flag', '1 if it or an ancestor item was closed to the public'),
    closed_reason: optional('text', 'as printed'),
    off_agenda: column('flag', '1 if it was added at the meeting'),
    case_number: optional('text', 'as printed'),
    case_id: link('cases', 'the case it belongs to'),
    case_reason: optional('text', 'why it belongs to that case'),
    reference_numbers: column('json', 'journal and document numbers, as printed'),
    recusals: column('json', 'names of recused people, as printed'),
    present: optional('json', 'attendance ids of those present for it, null where no changes are recorded'),
    page_start: column('integer', 'page of its heading'),
    page_end: column('integer', 'page on which it ends'),
    confidence,
    ...place,
    keywords: column('json', 'its most characteristic words, in lowercase, the best first'),
    mentioned_people: column('json', 'people named in an English item'),
    mentioned_organizations: column('json', 'organizations named in an English item'),
    mentioned_places: column('json', 'places named in an English item'),
    next_item: link(
      'items',
      'the next step of its matter: it is taken up again, goes on to another body, or has another reading',
    ),
    next_reason: optional('text', 'why that link was or was not made'),
    reading: optional('integer', '1 for the first reading of a measure, 2 for the second, 3 for a third or final one'),
    confirmed_by: confirmedBy,
    measure: optional('text', 'the ordinance or resolution that it deals with: `ordinance 2024-14`'),
    subject_item: link(
      'items',
      'the item that names its subject, if its title is only a label such as "Public comments"',
    ),
  },
  indices: ['case_number'],
});
export type ItemRow = Row<typeof items>;

export const sections = table({
  name: 'sections',
  note: 'One part of an agenda item, such as its background. Together, the parts hold the whole text of the item.',
  columns: {
    id: column('text', 'item id and running number: `….i3.s1`'),
    item: owner('items', 'the item'),
    position: column('integer', '1, 2, … in printed order'),
    role: column(
      'text',
      '`background`, `proposal`, `recommendation`, `legal`, `finance`, `consultation`, `history`, `discussion`, `decision`, `dissent`, `attachments`, `next-steps`, `other`',
    ),
    heading: optional('text', 'as printed'),
    text: column('text', 'the whole text of the section'),
    ...place,
    places,
  },
  indices: ['role'],
});
export type SectionRow = Row<typeof sections>;

export const passages = table({
  name: 'passages',
  note: 'Text that belongs to no agenda item: the header, an appendix, or all of a document without items.',
  columns: {
    id: column('text', 'document id and running number: `….s1`'),
    meeting: owner('meetings', 'the meeting'),
    position: column('integer', '1, 2, … in printed order'),
    text: column('text', 'as in the canonical text'),
    page_start: column('integer', 'first page that it can be on, judged by the facts around it'),
    page_end: column('integer', 'last page that it can be on'),
    text_start: column('integer', 'where it starts in the whole text of the meeting, in UTF-16 code units'),
  },
  indices: [],
});
export type PassageRow = Row<typeof passages>;

export const attachments = table({
  name: 'attachments',
  note: 'An attachment listed for an item, or for the document as a whole.',
  columns: {
    id: column('text', 'document id and id in the record: `….i3.a1`'),
    meeting: owner('meetings', 'the meeting'),
    item: optionalOwner('items', 'the item, null for a document-level attachment'),
    position: column('integer', '1, 2, … in printed order'),
    number: optional('text', 'as printed'),
    name: column('text', 'as printed'),
    reference: optional('text', 'document or journal number printed with it'),
    case_number: optional('text', 'as printed'),
    file_name: optional('text', 'when the name ends in a file extension'),
    public: optional('flag', '0 if the document marks it as closed, 1 if it marks it as public'),
    closed: column('flag', '1 if it, or its item, was closed to the public'),
    pages: optional('integer', 'number of pages, as printed'),
    url: optional('text', 'target of a link on the name'),
    embedded_file: optional('text', 'name of the matching file embedded in the PDF'),
    confidence,
    ...place,
    confirmed_by: confirmedBy,
  },
  indices: ['reference'],
});
export type AttachmentRow = Row<typeof attachments>;

/** What the item `i` is about: its title, unless that is only a label within another item. */
export const subjectTitle = 'coalesce((SELECT title FROM items WHERE id = i.subject_item), i.title)';

/** The number of items of the document `d`, with its sub-items. */
export const itemCount = '(SELECT count(*) FROM items WHERE meeting = d.id)';
