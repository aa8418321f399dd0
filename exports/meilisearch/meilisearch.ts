// Writes items or passages as Meilisearch documents, with index settings.
import { settingsByCode } from '#languages/compiled/settings.ts';
import type { ExportFormat, PassageTarget, WriterSettings } from '../format.ts';
import type { OutFolder } from '../output/out-folder.ts';
import { openParts } from '../output/parts.ts';
import { type ReplacedGroup, replacedGroups } from '../passages/replacements.ts';
import { withoutDecisions } from '../search/decision-fields.ts';
import { type FeedTarget, feedWriter } from '../search/feed.ts';
import { withStems } from './stems.ts';
import { wordSettingsOf } from './word-settings.ts';

const catalogueFields = [
  ...['organizationName', 'bodyName', 'bodyId', 'bodyIds', 'superseded', 'dateNumber', 'attendees'],
  ...Object.keys(withoutDecisions),
];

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
    'bodyName',
    'organizationName',
    'movers',
    'voters',
    'payees',
    'stems',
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
    'meetings',
    'meetingItems',
    'uncertainOutcomes',
    ...catalogueFields,
  ],
  sortableAttributes: ['date', 'dateNumber', 'order', 'expenditure'],
};

export const passageSettings = {
  searchableAttributes: [
    'headings',
    'text',
    'caseNumber',
    'shelfMark',
    'body',
    'organization',
    'bodyName',
    'organizationName',
    'stems',
  ],
  filterableAttributes: [
    ...[
      'document',
      'revision',
      'item',
      'position',
      'language',
      'kind',
      'paper',
      'organization',
      'body',
      'date',
      'year',
    ],
    ...[
      'roles',
      'classification',
      'public',
      'caseNumber',
      'shelfMark',
      'outcomes',
      'results',
      'meetings',
      'meetingItems',
      'uncertainOutcomes',
    ],
    ...catalogueFields,
  ],
  sortableAttributes: ['date', 'dateNumber', 'position'],
};

/** Restricts language detection to the supported languages. Before 1.10, Meilisearch rejects settings that include this. */
export const localizedAttributes = [
  { attributePatterns: ['*'], locales: settingsByCode.flatMap(({ search }) => search.meilisearchLocale ?? []) },
];

export const meilisearch: ExportFormat = {
  name: 'meilisearch',
  summary: 'Meilisearch documents, one per item, with index settings',
  isSearchFeed: true,
  async open(folder, given) {
    await putSettings(folder, settings, given);
    return feedWriter(meilisearchTarget(folder));
  },
  openPassages,
};

async function putSettings(
  folder: OutFolder,
  chosen: object,
  { catalogue, publicStore }: WriterSettings,
): Promise<void> {
  const words = await wordSettingsOf(catalogue, publicStore !== undefined);
  await folder.put('settings.json', `${JSON.stringify({ ...chosen, ...words }, null, 2)}\n`);
  await folder.put('localized-attributes.json', `${JSON.stringify(localizedAttributes, null, 2)}\n`);
}

async function openPassages(folder: OutFolder, given: WriterSettings): Promise<PassageTarget> {
  await putSettings(folder, passageSettings, given);
  const documents = openParts(folder, 'documents', 'ndjson');
  return {
    index: (passage) => documents.write(`${JSON.stringify(withStems(passage))}\n`),
    async finish(replaced) {
      await documents.finish();
      const filters = replacedGroups(replaced).map((group) => `${JSON.stringify(replacedFilter(group))}\n`);
      if (filters.length > 0) await folder.put('delete-queries.ndjson', filters.join(''));
    },
  };
}

/** The body of `POST /indexes/<index>/documents/delete`. */
export function replacedFilter({ documents, revisions }: ReplacedGroup): { filter: string } {
  const others = revisions.length > 0 ? ` AND revision NOT IN ${JSON.stringify(revisions)}` : '';
  return { filter: `document IN ${JSON.stringify(documents)}${others}` };
}

/** Documents for `POST /indexes/items/documents?primaryKey=id`, ids for `POST /indexes/items/documents/delete-batch`. */
function meilisearchTarget(folder: OutFolder): FeedTarget {
  const documents = openParts(folder, 'documents', 'ndjson');
  const gone: string[] = [];
  return {
    index: (document) => documents.write(`${JSON.stringify(withStems(document))}\n`),
    delete: async (id) => void gone.push(id),
    async finish() {
      await documents.finish();
      if (gone.length > 0) await folder.put('deleted.json', `${JSON.stringify(gone)}\n`);
    },
  };
}
