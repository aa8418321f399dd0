// Routes for the versions of a meeting. They have no public view.
import { byId } from '#operations/tasks/documents/stored.ts';
import { meetingVersions, versionRequest } from '#schemas/versions.ts';
import type { App, ServerContext } from '../app.ts';
import { addTaskRoute } from '../task-route.ts';

export function addVersionRoutes(app: App, { archive }: ServerContext): void {
  const url = '/v1/versions';
  addTaskRoute(app, archive, {
    url,
    summary: "The versions of a document's meeting, and the corrections that did not carry over",
    query: byId,
    response: meetingVersions,
    task: 'versions',
  });
  const summary = 'Reorder the versions of a meeting, join two meetings, take one out, or dismiss lost corrections';
  addTaskRoute(app, archive, {
    method: 'POST',
    url,
    scope: 'review',
    summary,
    body: versionRequest,
    response: meetingVersions,
    task: 'editVersions',
  });
}
