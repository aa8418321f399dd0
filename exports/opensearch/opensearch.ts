// Writes items or passages as bulk requests for OpenSearch and Elasticsearch, with an index template.

import type { ExportFormat, PassageTarget } from '../format.ts';
import type { OutFolder } from '../output/out-folder.ts';
import { openParts } from '../output/parts.ts';
import { type ReplacedGroup, replacedGroups } from '../passages/replacements.ts';
import { type FeedDocument, type FeedTarget, feedWriter } from '../search/feed.ts';
import { indexName, indexTemplate, languageAnalyzers, passageIndexName } from './index-template.ts';

export const opensearch: ExportFormat = {
  name: 'opensearch',
  summary: 'OpenSearch and Elasticsearch bulk requests, with an index template',
  isSearchFeed: true,
  async open(folder) {
    await folder.put('index-template.json', `${JSON.stringify(indexTemplate(), null, 2)}\n`);
    return feedWriter(bulkTarget(folder));
  },
  openPassages,
};

async function openPassages(folder: OutFolder): Promise<PassageTarget> {
  await folder.put('index-template.json', `${JSON.stringify(indexTemplate(true), null, 2)}\n`);
  const parts = openParts(folder, 'bulk', 'ndjson');
  return {
    index: (passage) => parts.write(indexAction(passage, passageIndexName)),
    async finish(replaced) {
      await parts.finish();
      const queries = replacedGroups(replaced).map((group) => `${JSON.stringify(replacedQuery(group))}\n`);
      if (queries.length > 0) await folder.put('delete-queries.ndjson', queries.join(''));
    },
  };
}

/** The body of `POST /<index>/_delete_by_query`. */
export function replacedQuery({ documents, revisions }: ReplacedGroup): object {
  return {
    query: { bool: { filter: { terms: { document: documents } }, must_not: { terms: { revision: revisions } } } },
  };
}

/** Each action is a line, followed by its document: https://docs.opensearch.org/latest/api-reference/document-apis/bulk/ */
function bulkTarget(folder: OutFolder): FeedTarget {
  const parts = openParts(folder, 'bulk', 'ndjson');
  return {
    index: (document) => parts.write(indexAction(document, indexName)),
    delete: (id) => parts.write(deleteAction(id, indexName)),
    finish: parts.finish,
  };
}

export function indexAction(document: FeedDocument, index: string): string {
  const source = JSON.stringify(stemmed(document));
  return `${JSON.stringify({ index: { _index: index, _id: document.id } })}\n${source}\n`;
}

export function deleteAction(id: string, index: string): string {
  return `${JSON.stringify({ delete: { _index: index, _id: id } })}\n`;
}

function stemmed(document: FeedDocument): object {
  const { language, text } = document;
  const texts = 'headings' in document ? [...document.headings, text] : [document.title, text, ...document.decisions];
  const code = language.slice(0, 2);
  const field = Object.hasOwn(languageAnalyzers, code) ? code : 'other';
  return { ...document, stemmed: { [field]: texts.join('\n') } };
}
