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
} from '#catalogue/news/schema.ts';
import { organizationFilter } from '#schemas/organization.ts';
import type { App, ServerContext } from '../app.ts';
import { addTaskRoute } from '../task-route.ts';

const params = z.object({ search: searchName.describe('its id or name') });

export function addNewsRoutes(app: App, { archive }: ServerContext): void {
  addTaskRoute(app, archive, {
    url: '/v1/news',
    summary: 'What is new since a moment',
    query: newsQuery,
    response: news,
    task: 'news',
  });
  addTaskRoute(app, archive, {
    url: '/v1/followed',
    summary: 'List the followed searches',
    query: z.strictObject({}),
    response: followedList,
    task: 'followedSearches',
  });
  addTaskRoute(app, archive, {
    method: 'POST',
    url: '/v1/followed',
    scope: 'review',
    summary: 'Follow a search under a name',
    body: followRequest,
    response: followedSearch,
    task: 'followSearch',
  });
  addTaskRoute(app, archive, {
    method: 'POST',
    url: '/v1/followed/undo',
    scope: 'review',
    summary: 'Follow again the search that was removed last',
    response: followedSearch,
    task: 'restoreSearch',
  });
  const url = '/v1/followed/:search';
  addTaskRoute(app, archive, {
    url,
    summary: 'The timeline of a followed search',
    params,
    query: z.object({ organization: organizationFilter }),
    response: searchTimeline,
    task: 'searchTimeline',
  });
  const body = z.strictObject({ published: z.boolean() });
  addTaskRoute(app, archive, {
    method: 'PATCH',
    url,
    scope: 'review',
    summary: 'Publish a followed search, or make it private',
    params,
    body,
    response: followedSearch,
    task: 'publishSearch',
  });
  addTaskRoute(app, archive, {
    method: 'DELETE',
    url,
    scope: 'review',
    summary: 'Stop following a search',
    params,
    response: followedSearch,
    task: 'unfollowSearch',
  });
}
