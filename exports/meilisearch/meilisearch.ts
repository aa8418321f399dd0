// Writes items as Meilisearch documents, with index settings.
import { settingsByCode } from '../../languages/compiled/settings.ts';
import type { ExportFormat } from '../format.ts';
import type { OutFolder } from '../output/out-folder.ts';
import { openParts } from '../output/parts.ts';
import { type FeedTarget, feedWriter } from '../search/feed.ts';

/** The body of `PATCH /indexes/items/settings`. Searchable fields are in order of weight. */
export const settings = {
  searchableAttributes: [
    'title',
    'decisions',
    'caseNumber',
    'shelfMark',
    'text',
    'attachments',
    'references',
    'body',
    'organization',
    'movers',
    'voters',
  ],
  filterableAttributes: [
    'document',
    'language',
    'kind',
    'organization',
    'body',
    'date',
    'year',
    'classification',
    'public',
    'caseNumber',
    'shelfMark',
    'outcomes',
    'results',
    'voters',
    'movers',
    'referredTo',
    'keywords',
    'mentionedPeople',
    'mentionedOrganizations',
    'mentionedPlaces',
  ],
  sortableAttributes: ['date', 'order'],
};

/** Restricts language detection to the supported languages. Before 1.10, Meilisearch rejects settings that include this. */
export const localizedAttributes = [
  { attributePatterns: ['*'], locales: settingsByCode.flatMap(({ search }) => search.meilisearchLocale ?? []) },
];

export const meilisearch: ExportFormat = {
  name: 'meilisearch',
  summary: 'Meilisearch documents, one per item, with index settings',
  publicByDefault: true,
  async open(folder) {
    await folder.put('settings.json', `${JSON.stringify(settings, null, 2)}\n`);
    await folder.put('localized-attributes.json', `${JSON.stringify(localizedAttributes, null, 2)}\n`);
    return feedWriter(meilisearchTarget(folder));
  },
};

/** Documents for `POST /indexes/items/documents?primaryKey=id`, ids for `POST /indexes/items/documents/delete-batch`. */
function meilisearchTarget(folder: OutFolder): FeedTarget {
  const documents = openParts(folder, 'documents', 'ndjson');
  const gone: string[] = [];
  return {
    index: (document) => documents.write(`${JSON.stringify(document)}\n`),
    delete: async (id) => void gone.push(id),
    async finish() {
      await documents.finish();
      if (gone.length > 0) await folder.put('deleted.json', `${JSON.stringify(gone)}\n`);
    },
  };
}
