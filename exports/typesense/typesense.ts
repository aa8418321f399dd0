// Writes items or passages as Typesense documents, with the collection schema.
import type { ExportFormat, PassageTarget } from '../format.ts';
import type { OutFolder } from '../output/out-folder.ts';
import { openParts } from '../output/parts.ts';
import type { PassageDocument } from '../passages/passage-document.ts';
import type { Replacement } from '../passages/replacements.ts';
import { type FeedDocument, type FeedTarget, feedWriter } from '../search/feed.ts';
import type { SearchDocument } from '../search/item-document.ts';

type Field = keyof SearchDocument | keyof PassageDocument;

const value = (name: Field, type = 'string') => ({ name, type, facet: true, optional: true }) as const;
const words = (name: Field, type = 'string') => ({ name, type, optional: true }) as const;

const catalogueFields = [
  ...(['organizationName', 'bodyName', 'bodyId'] as const).map((name) => value(name)),
  value('bodyIds', 'string[]'),
  value('attendees', 'string[]'),
  value('superseded', 'bool'),
  value('dateNumber', 'int32'),
  ...(['kindOutcomes', 'topics', 'topicOutcomes', 'payees', 'payeeIds', 'currencies'] as const).map((name) =>
    value(name, 'string[]'),
  ),
  value('sums', 'float[]'),
  value('expenditure', 'float'),
];

/** The body of `POST /collections`. The id is Typesense's own field, so it is not listed. */
export const collectionSchema = {
  name: 'items',
  fields: [
    words('title'),
    words('text'),
    words('decisions', 'string[]'),
    words('attachments', 'string[]'),
    words('references', 'string[]'),
    words('attachmentReferences', 'string[]'),
    value('document'),
    value('item'),
    value('language'),
    value('kind'),
    value('approval'),
    value('organization'),
    value('body'),
    value('date'),
    value('year', 'int32'),
    value('number'),
    { name: 'order', type: 'int32' },
    value('classification'),
    value('public', 'bool'),
    value('caseNumber'),
    value('shelfMark'),
    value('outcomes', 'string[]'),
    value('results', 'string[]'),
    value('yes', 'int64'),
    value('no', 'int64'),
    value('abstain', 'int64'),
    value('movers', 'string[]'),
    value('voters', 'string[]'),
    value('referredTo', 'string[]'),
    value('keywords', 'string[]'),
    value('mentionedPeople', 'string[]'),
    value('mentionedOrganizations', 'string[]'),
    value('mentionedPlaces', 'string[]'),
    value('meetings', 'string[]'),
    value('meetingItems', 'string[]'),
    value('uncertainOutcomes', 'string[]'),
    value('decisionKinds', 'string[]'),
    { name: 'pageStart', type: 'int32' },
    { name: 'pageEnd', type: 'int32' },
    words('file'),
    value('path'),
    value('sourceUrl'),
    ...catalogueFields,
  ],
  default_sorting_field: 'order',
} as const;

const passageSchema = {
  name: 'passages',
  fields: [
    words('headings', 'string[]'),
    ...(['title', 'text', 'file'] as const).map((name) => words(name)),
    ...(['document', 'revision', 'item', 'language', 'kind', 'approval'] as const).map((name) => value(name)),
    ...(['organization', 'body', 'date', 'number', 'classification'] as const).map((name) => value(name)),
    ...(['caseNumber', 'shelfMark', 'path', 'sourceUrl'] as const).map((name) => value(name)),
    ...(['roles', 'outcomes', 'results', 'meetings', 'meetingItems'] as const).map((name) => value(name, 'string[]')),
    value('uncertainOutcomes', 'string[]'),
    value('decisionKinds', 'string[]'),
    value('year', 'int32'),
    ...catalogueFields,
    value('paper', 'bool'),
    value('public', 'bool'),
    ...['position', 'pageStart', 'pageEnd'].map((name) => ({ name, type: 'int32' })),
  ],
  default_sorting_field: 'position',
} as const;

export const typesense: ExportFormat = {
  name: 'typesense',
  summary: 'Typesense documents, one per item, with the collection schema',
  isSearchFeed: true,
  async open(folder) {
    await folder.put('schema.json', `${JSON.stringify(collectionSchema, null, 2)}\n`);
    return feedWriter(typesenseTarget(folder));
  },
  openPassages,
};

async function openPassages(folder: OutFolder): Promise<PassageTarget> {
  await folder.put('schema.json', `${JSON.stringify(passageSchema, null, 2)}\n`);
  const documents = openParts(folder, 'documents', 'jsonl');
  return {
    index: (passage) => documents.write(`${JSON.stringify(withoutNulls(passage))}\n`),
    async finish(replaced) {
      await documents.finish();
      if (replaced.length > 0) await folder.put('delete-filters.txt', replaced.map(replacedFilter).join(''));
    },
  };
}

const replacedFilter = ({ document, revision }: Replacement): string =>
  `document:=${document}${revision === null ? '' : ` && revision:!=${revision}`}\n`;

/** Documents for `POST /collections/items/documents/import?action=upsert`. */
function typesenseTarget(folder: OutFolder): FeedTarget {
  const documents = openParts(folder, 'documents', 'jsonl');
  const gone: string[] = [];
  return {
    index: (document) => documents.write(`${JSON.stringify(withoutNulls(document))}\n`),
    delete: async (id) => void gone.push(id),
    async finish() {
      await documents.finish();
      if (gone.length === 0) return;
      await folder.put('delete-filters.txt', deleteFilters(gone).join(''));
      await folder.put('deleted.ndjson', gone.map((id) => `${JSON.stringify({ id })}\n`).join(''));
    },
  };
}

/** Typesense limits a query string to 4,000 characters, and an encoded id takes up to 75. */
const idsPerFilter = 50;

/** One line per call of `DELETE /collections/items/documents?filter_by=…`. */
function deleteFilters(ids: readonly string[]): string[] {
  const groups = Map.groupBy(ids, (_, index) => Math.floor(index / idsPerFilter));
  return Array.from(groups.values(), (group) => `id:[${group.join(',')}]\n`);
}

/** An optional field is left out, never null. */
function withoutNulls(document: FeedDocument): object {
  return Object.fromEntries(Object.entries(document).filter(([, content]) => content !== null));
}
