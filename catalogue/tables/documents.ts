// The tables of documents, failures and issues.
import { column, optional, optionalOwner, owner, place, type Row, table } from './column.ts';

export const documents = table({
  name: 'documents',
  note: 'One imported PDF, whether it could be read or not, or one meeting of a PDF that holds several.',
  columns: {
    id: column(
      'text',
      'SHA-256 of the PDF, or derived from it for the later meetings of a volume; `minutebook show` accepts a prefix',
    ),
    name: column('text', 'file name at import; not an identifier'),
    status: column('text', '`read`, `partly-read` (pages are missing), `failed`, or `unread` (no result yet)'),
    language: optional('text', 'BCP 47 code, `und` if undetermined'),
    kind: optional(
      'text',
      '`minutes` or `decision-list`, or for a [paper](importing.md#minutes-and-papers) `agenda` or `other`; the name and neighbours of the file can overrule the record',
    ),
    approval: optional(
      'text',
      'status stated in the document: `draft`, `provisional`, `approved`, `corrected`, else `unknown`',
    ),
    grade: optional('text', 'extraction quality: `excellent`, `good`, `fair`, `poor`'),
    size: column('integer', 'bytes of the PDF'),
    pages: optional('integer', 'pages of this document'),
    text_pages: optional('integer', 'pages read from their text layer'),
    ocr_pages: optional('integer', 'pages read by OCR'),
    mixed_pages: optional('integer', 'pages read partly from their text layer and partly by OCR'),
    blank_pages: optional('integer', 'blank pages'),
    failed_pages: optional('integer', 'pages that could not be read'),
    characters: optional('integer', 'characters of body text'),
    characters_assigned: optional('integer', 'how many of those characters belong to a fact or section'),
    title: optional('text', 'from the metadata of the PDF'),
    author: optional('text', 'from the metadata of the PDF'),
    creator: optional('text', 'program the document was written with, from the metadata of the PDF'),
    producer: optional('text', 'program that made the PDF, from its metadata'),
    created_at: optional('text', 'ISO 8601, from the metadata of the PDF'),
    schema_version: optional('text', 'schema version of the record'),
    pipeline_version: optional('text', 'version of the pipeline that read it'),
    config_hash: optional('text', 'hash of the configuration'),
    version: optional('text', 'version of the current record, as in its path in the store'),
    record_sha256: optional('text', 'SHA-256 of that record'),
    text_sha256: optional('text', 'SHA-256 of its canonical text'),
    file_id: column('text', 'SHA-256 of the PDF; shared by the meetings of a volume'),
    first_page: optional('integer', 'first PDF page of this document'),
    last_page: optional('integer', 'last PDF page of this document'),
    review: optional('text', '`unreviewed`, `corrected` or `reviewed`'),
    path: optional('text', 'path within the imported folder or ZIP file; only the name in the public view'),
    shelf_mark: optional('text', 'shelf mark from your metadata'),
    source_url: optional('text', 'web address of the source, from your metadata'),
    access: optional('text', 'access condition from your metadata'),
    restricted: optional('integer', '1 if that condition withholds the document from public output, else 0'),
    supplied: optional(
      'text',
      "all your metadata as JSON; to read an extra column named Box, use `supplied ->> '$.extra.Box'`",
    ),
    cleared: optional('integer', '1 if it is approved for publication'),
    withheld: optional(
      'integer',
      '1 if the public gets nothing of it, even if it is approved, else 0. The public catalogue has 0 for earlier versions',
    ),
    transcribed_by: optional('text', 'the language models that transcribed any of its pages, separated by commas'),
    withheld_items: optional('integer', 'in public output, the number of items that are left out; otherwise 0'),
    read_by: optional('text', 'the language model whose answer gave its facts; null in public output'),
    publication_answer: optional(
      'text',
      '`already-public`, `needs-approval` or `by-wording`, if the user has said so of its file; null in public output',
    ),
  },
  indices: ['status', 'language', 'grade', 'file_id'],
});
export type DocumentRow = Row<typeof documents>;

export const failures = table({
  name: 'failures',
  note: 'Why the latest attempt to read a document failed.',
  columns: {
    document: owner('documents', 'the document'),
    version: column('text', 'version of the record that could not be made, as in its path in the store'),
    code: column('text', 'error code, such as `encrypted`'),
    message: column('text', 'what went wrong'),
    advice: column('text', 'what to do about it'),
    stage: column('text', 'stage of the pipeline that failed'),
    attempts: column('integer', 'number of attempts'),
    pipeline_version: column('text', 'version of the pipeline that tried it'),
  },
  indices: ['code'],
});
export type FailureRow = Row<typeof failures>;

export const issues = table({
  name: 'issues',
  note: 'A warning or note about how a meeting was read, for a person to check.',
  columns: {
    id: column('text', 'document id and running number: `….x1`'),
    document: owner('documents', 'the document'),
    position: column('integer', '1, 2, … as in the record'),
    code: column('text', 'such as `ITEM_NUMBER_GAP`; all codes are listed in docs/record.md'),
    severity: column('text', '`info`, `warning` or `error`'),
    path: column('text', 'JSON Pointer into the record'),
    message: column('text', 'description of the issue'),
    item: optionalOwner('items', 'the affected item'),
    ...place,
  },
  indices: ['code', 'severity'],
});
export type IssueRow = Row<typeof issues>;

export const disputes = table({
  name: 'disputes',
  note: 'A fact on which a language model and the offline reader disagree.',
  columns: {
    id: column('text', 'document id and running number: `….q1`'),
    document: owner('documents', 'the document'),
    role: column('text', '`heading`, `decision`, `vote`, `attendee`, `attachment` or a field of the meeting'),
    fact: optional('text', 'id of the row of that fact, if it has one'),
    text: optional('text', 'as printed'),
    model: optional('json', "the model's values; null if it omits the fact"),
    tagger: optional('json', "the offline reader's values"),
    decided: column('flag', '1 if a correction, a review or supplied metadata decided it'),
    ...place,
    recurrence: optional('text', 'a key that is the same for all disputes with the same readings of the same wording'),
  },
  indices: [],
});
export type DisputeRow = Row<typeof disputes>;
