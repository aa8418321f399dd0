// The search engines that `push` supports. Each client is loaded on first use.
import type { OpenIndex } from './search-index.ts';

export const engines = {
  opensearch: async (): Promise<OpenIndex> => (await import('./opensearch.ts')).openIndex,
  meilisearch: async (): Promise<OpenIndex> => (await import('./meilisearch.ts')).openIndex,
};

export type Engine = keyof typeof engines;
