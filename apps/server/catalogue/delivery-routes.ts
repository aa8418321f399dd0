// Routes that count what waits for an answer, and sort files into minutes and papers.
import * as z from 'zod';
import { fileGroups, fileGroupsQuery } from '../../../catalogue/browse/kinds.ts';
import { openQuestions } from '../../../catalogue/browse/open-questions.ts';
import { sortFiles, sortingReport } from '../../../operations/tasks/documents/sorting.ts';
import type { App, ServerContext } from '../app.ts';
import { errorResponses } from '../responses.ts';
import { addTaskRoute } from './query-route.ts';

export function addDeliveryRoutes(app: App, { archive }: ServerContext): void {
  addTaskRoute(app, archive, {
    url: '/v1/open-questions',
    summary: "Count what waits for the archivist's answer",
    query: z.strictObject({}),
    response: openQuestions,
    hasPublicView: false,
    task: 'openQuestions',
  });
  addTaskRoute(app, archive, {
    url: '/v1/sorting',
    summary: 'List the minutes or the papers in groups of similar file names, the doubtful ones first',
    query: fileGroupsQuery,
    response: fileGroups,
    hasPublicView: false,
    task: 'fileGroups',
  });
  const schema = {
    summary: 'Say that files are minutes, or that they are papers',
    body: sortFiles.input,
    response: { 200: sortingReport, ...errorResponses },
  };
  app.post('/v1/sorting', { config: { scope: 'review' }, schema }, ({ body }) => archive.run('sortFiles', body));
}
