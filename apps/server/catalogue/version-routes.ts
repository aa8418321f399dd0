// Routes for the versions of a meeting. They have no public view.
import { byId } from '../../../operations/tasks/documents/ids.ts';
import { meetingVersions, versionRequest } from '../../../schemas/versions.ts';
import type { App, ServerContext } from '../app.ts';
import { errorResponses } from '../responses.ts';
import { addTaskRoute } from './query-route.ts';

export function addVersionRoutes(app: App, { archive }: ServerContext): void {
  const url = '/v1/versions';
  addTaskRoute(app, archive, {
    url,
    summary: "The versions of a document's meeting, and the corrections that did not carry over",
    query: byId,
    response: meetingVersions,
    hasPublicView: false,
    task: 'versions',
  });
  const summary = 'Reorder the versions of a meeting, take one out, or dismiss lost corrections';
  const schema = { summary, body: versionRequest, response: { 200: meetingVersions, ...errorResponses } };
  app.post(url, { config: { scope: 'review' }, schema }, ({ body }) => archive.run('editVersions', body));
}
