// The search engines that `push` supports. Each client is loaded on first use.
import type { OpenIndex } from './search-index.ts';

export const engineNames = ['opensearch', 'meilisearch'] as const;
export type Engine = (typeof engineNames)[number];

export const engines: Readonly<Record<Engine, () => Promise<OpenIndex>>> = {
  opensearch: async () => (await import('./opensearch.ts')).openIndex,
  meilisearch: async () => (await import('./meilisearch.ts')).openIndex,
};

export const credentialVariables =
  'MINUTEBOOK_OPENSEARCH_USER and MINUTEBOOK_OPENSEARCH_PASSWORD, or MINUTEBOOK_MEILISEARCH_KEY';

/** Valid in both engines, and never a pattern that a reset would expand. */
export const validIndexName = /^[a-z0-9][a-z0-9_-]{0,99}$/;
