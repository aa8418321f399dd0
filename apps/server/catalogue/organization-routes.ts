// Routes that propose whose minutes the archive holds, and save the answer.

import * as z from 'zod';
import { proposal } from '#catalogue/links/edits/proposals.ts';
import { editOrganization } from '#operations/tasks/links.ts';
import type { App, ServerContext } from '../app.ts';
import { errorResponses } from '../responses.ts';
import { documentPath } from '../schemas.ts';
import { addTaskRoute } from '../task-route.ts';
import { addEditRoutes, editState, undoRequest } from './edit-routes.ts';

const organizationRequest = z.discriminatedUnion('action', [...editOrganization.input.options, undoRequest]);
export type OrganizationRequest = z.infer<typeof organizationRequest>;

const organizationState = editState('confirm', 'file');
export type OrganizationEditState = z.infer<typeof organizationState>;

const proposalList = organizationState.extend({ proposals: z.array(proposal).describe('largest first') });
export type ProposalList = z.infer<typeof proposalList>;

const series = z.strictObject({
  documents: z.array(z.string()),
  confirmed: z.boolean().describe('true if a user has confirmed its organization'),
});
export type Series = z.infer<typeof series>;

export function addOrganizationRoutes(app: App, context: ServerContext): void {
  const { archive } = context;
  const summary = 'Propose each organization with its bodies and currency';
  const schema = { summary, response: { 200: proposalList, ...errorResponses } };
  app.get('/v1/organizations', { config: { scope: 'review' }, schema }, () => archive.run('proposeOrganizations', {}));
  addEditRoutes<Exclude<OrganizationRequest, { action: 'undo' }>>(app, context, {
    url: '/v1/organizations',
    subject: 'organization',
    summaries: { post: 'Confirm an organization, file a series under a body, or undo that' },
    body: organizationRequest,
    state: organizationState,
    save: (request) => archive.run('editOrganization', request),
  });
  addTaskRoute(app, archive, {
    url: '/v1/series',
    summary: 'The other meetings that name their body as this one does, or not at all',
    query: z.strictObject({ document: documentPath.shape.id }),
    response: series,
    task: 'meetingSeries',
  });
}
