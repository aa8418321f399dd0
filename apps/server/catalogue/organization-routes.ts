// Routes that propose whose minutes the archive holds, and save the answer.
import * as z from 'zod';
import { editForAnswer, editForSeries, seriesOf } from '../../../catalogue/links/edits/organization-requests.ts';
import { isConfirmed, listProposals, proposal } from '../../../catalogue/links/edits/proposals.ts';
import { appendEdit, readEdits } from '../../../catalogue/links/edits/repository.ts';
import { portable } from '../../../catalogue/portable.ts';
import type { App, ServerContext } from '../app.ts';
import { errorResponses } from '../responses.ts';
import { documentPath } from '../schemas.ts';
import { addEditRoutes, editState, undoRequest } from './edit-routes.ts';
import { addQueryRoute } from './query-route.ts';

const config = { scope: 'review' } as const;
const typed = z.string().min(1).max(1_000);

const organizationRequest = z.discriminatedUnion('action', [
  z.strictObject({
    action: z.literal('confirm'),
    proposals: z.array(typed).min(1).max(1_000).describe('the ids of those that are one organization'),
    organization: typed.optional(),
    bodies: z
      .array(z.strictObject({ id: typed, name: typed }))
      .max(1_000)
      .optional()
      .describe('those with one name become one'),
    body: typed.optional().describe('of the meetings that name none'),
    currency: typed.optional().describe('ISO 4217, of the sums that show none'),
  }),
  z
    .strictObject({
      action: z.literal('file'),
      documents: z.array(documentPath.shape.id).min(1).max(10_000),
      body: typed,
    })
    .describe('files a series of meetings under a body'),
  undoRequest,
]);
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
  const { store, catalogue } = context;
  app.get(
    '/v1/organizations',
    {
      config,
      schema: {
        summary: 'Propose each organization with its bodies and currency',
        response: { 200: proposalList, ...errorResponses },
      },
    },
    async (_, reply) => {
      const edits = await readEdits(store);
      const proposals = await catalogue.read(false, portable(listProposals, edits));
      return reply
        .code(200)
        .send({ latest: edits.findLast((edit) => edit.subject === 'organization') ?? null, proposals });
    },
  );
  addEditRoutes<Exclude<OrganizationRequest, { action: 'undo' }>>(app, context, {
    url: '/v1/organizations',
    subject: 'organization',
    summaries: { post: 'Confirm an organization, file a series under a body, or undo that' },
    body: organizationRequest,
    state: organizationState,
    async save(body) {
      // The edit remembers how each meeting names its body, which the user may just have corrected.
      await catalogue.caughtUp();
      const edits = await readEdits(store);
      const edit = await catalogue.read(false, (db) =>
        body.action === 'file' ? editForSeries(db, body.documents, body.body) : editForAnswer(db, body, edits),
      );
      await appendEdit(store, edit);
    },
  });
  addQueryRoute(app, catalogue, {
    url: '/v1/series',
    summary: 'The other meetings that name their body as this one does, or not at all',
    query: z.strictObject({ document: documentPath.shape.id }),
    response: series,
    hasPublicView: false,
    run: (db, { document }) => ({ documents: seriesOf(db, document), confirmed: isConfirmed(db, document) }),
  });
}
