// Routes that count what waits for an answer, and sort files into minutes and papers.
import * as z from 'zod';
import { fileGroups, fileGroupsQuery } from '#catalogue/browse/kinds.ts';
import { openQuestions } from '#catalogue/browse/open-questions.ts';
import { sortFiles, sortingReport } from '#operations/tasks/documents/catalogued.ts';
import type { App, ServerContext } from '../app.ts';
import { addTaskRoute } from '../task-route.ts';

export function addDeliveryRoutes(app: App, { archive }: ServerContext): void {
  addTaskRoute(app, archive, {
    url: '/v1/open-questions',
    summary: "Count what waits for the archivist's answer",
    query: z.strictObject({}),
    response: openQuestions,
    task: 'openQuestions',
  });
  addTaskRoute(app, archive, {
    url: '/v1/sorting',
    summary: 'List the minutes or the papers in groups of similar file names, the doubtful ones first',
    query: fileGroupsQuery,
    response: fileGroups,
    task: 'fileGroups',
  });
  addTaskRoute(app, archive, {
    method: 'POST',
    url: '/v1/sorting',
    scope: 'review',
    summary: 'Say that files are minutes, or that they are papers',
    body: sortFiles.input,
    response: sortingReport,
    task: 'sortFiles',
  });
}
