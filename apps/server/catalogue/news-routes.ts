// Routes that say what is new, and keep the followed searches. They have no public view.

import * as z from 'zod';
import {
  followedList,
  followedSearch,
  followRequest,
  news,
  newsQuery,
  searchName,
  searchTimeline,
} from '../../../catalogue/news/schema.ts';
import { organizationFilter } from '../../../schemas/organization.ts';
import type { App, ServerContext } from '../app.ts';
import { errorResponses } from '../responses.ts';
import { addTaskRoute } from './query-route.ts';

const params = z.object({ search: searchName.describe('its id or name') });
const response = { 200: followedSearch, ...errorResponses };
const config = { scope: 'review' } as const;

export function addNewsRoutes(app: App, { archive }: ServerContext): void {
  addTaskRoute(app, archive, {
    url: '/v1/news',
    summary: 'What is new since a moment',
    query: newsQuery,
    response: news,
    hasPublicView: false,
    task: 'news',
  });
  addTaskRoute(app, archive, {
    url: '/v1/followed',
    summary: 'List the followed searches',
    query: z.strictObject({}),
    response: followedList,
    hasPublicView: false,
    task: 'followedSearches',
  });
  app.post(
    '/v1/followed',
    { config, schema: { summary: 'Follow a search under a name', body: followRequest, response } },
    ({ body }) => archive.run('followSearch', body),
  );
  app.post(
    '/v1/followed/undo',
    { config, schema: { summary: 'Follow again the search that was removed last', response } },
    () => archive.run('restoreSearch', {}),
  );
  const url = '/v1/followed/:search';
  const querystring = z.object({ organization: organizationFilter });
  const timeline = { summary: 'The timeline of a followed search', params, querystring };
  app.get(
    url,
    { config: { scope: 'read' }, schema: { ...timeline, response: { ...response, 200: searchTimeline } } },
    (request) => archive.run('searchTimeline', { ...request.params, ...request.query }),
  );
  const body = z.strictObject({ published: z.boolean() });
  app.patch(
    url,
    { config, schema: { summary: 'Publish a followed search, or make it private', params, body, response } },
    (request) => archive.run('publishSearch', { ...request.params, ...request.body }),
  );
  app.delete(url, { config, schema: { summary: 'Stop following a search', params, response } }, (request) =>
    archive.run('unfollowSearch', request.params),
  );
}
