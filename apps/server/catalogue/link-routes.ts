// Routes that edit bodies, people and offices, and list the other versions of a file.
import * as z from 'zod';
import { appendEdit } from '../../../catalogue/links/edits/repository.ts';
import { editFor } from '../../../catalogue/links/edits/requests.ts';
import { rosterEditFor } from '../../../catalogue/links/edits/roster-requests.ts';
import { latestEdit, undoEdit } from '../../../catalogue/links/edits/undo.ts';
import { otherVersion, otherVersions } from '../../../catalogue/links/other-versions.ts';
import { portable } from '../../../catalogue/portable.ts';
import type { App, ServerContext } from '../app.ts';
import { errorResponses } from '../responses.ts';
import { documentPath } from '../schemas.ts';
import { addOrganizationRoutes } from './organization-routes.ts';
import { addQueryRoute } from './query-route.ts';

/** Each one is looked up among all bodies or people, which blocks the server meanwhile. */
const maxTargets = 100;

const config = { scope: 'review' } as const;
const params = z.object({ subject: z.enum(['body', 'person']) });
const typed = z.string().min(1).max(1_000);
const naming = { name: typed.optional(), organization: typed.optional().describe('of a body') };
const targets = z.array(typed).describe('ids or names');

const editRequest = z.discriminatedUnion('action', [
  z.strictObject({ action: z.literal('merge'), targets: targets.min(2).max(maxTargets), ...naming }),
  z.strictObject({ action: z.literal('rename'), targets: targets.length(1), ...naming, name: typed }),
  z.strictObject({
    action: z.literal('split'),
    targets: targets.length(1),
    parts: z.array(typed).min(1).max(maxTargets).describe('the spellings, file names or document ids that leave'),
    ...naming,
  }),
  z.strictObject({ action: z.literal('undo'), number: z.int().describe('of the latest edit') }),
]);
export type LinkEditRequest = z.infer<typeof editRequest>;

const linkState = z.strictObject({
  latest: z
    .object({ number: z.int(), action: z.enum(['merge', 'split', 'rename', 'undo']), name: z.string().optional() })
    .nullable()
    .describe('the edit that an undo would revert'),
});
export type LinkState = z.infer<typeof linkState>;

const person = typed.describe('an id or a name');
const rosterRequest = z.discriminatedUnion('action', [
  z.strictObject({
    action: z.literal('set-office'),
    person,
    office: typed,
    from: z.iso.date().optional(),
    to: z.iso.date().optional(),
  }),
  z.strictObject({
    action: z.literal('end-office'),
    person,
    office: typed,
    to: z.iso.date().nullable().describe('the last day; null if the person never held the office'),
  }),
  z.strictObject({ action: z.literal('remove'), person }),
  z.strictObject({ action: z.literal('undo'), number: z.int().describe('of the latest edit') }),
]);
export type RosterEditRequest = z.infer<typeof rosterRequest>;

const rosterState = z.strictObject({
  latest: z
    .object({ number: z.int(), action: z.enum(['set-office', 'end-office', 'remove', 'undo']) })
    .nullable()
    .describe('the edit that an undo would revert'),
});
export type RosterState = z.infer<typeof rosterState>;

function addRosterRoutes(app: App, { store, catalogue }: ServerContext): void {
  const response = { 200: rosterState, ...errorResponses };
  const state = async (): Promise<RosterState> => ({ latest: (await latestEdit(store, 'roster')) ?? null });
  app.get(
    '/v1/roster',
    { config, schema: { summary: 'The latest edit of an office, or removal of a name', response } },
    async (_, reply) => reply.code(200).send(await state()),
  );
  const summary = 'Set or end an office, remove a name that is not a person, or undo that';
  app.post('/v1/roster', { config, schema: { summary, body: rosterRequest, response } }, async ({ body }, reply) => {
    if (body.action === 'undo') await undoEdit(store, 'roster', body.number);
    else {
      const request = { ...body, to: body.action === 'remove' ? undefined : (body.to ?? undefined) };
      await appendEdit(store, await catalogue.read(false, portable(rosterEditFor, request)));
    }
    catalogue.changed(null);
    return reply.code(200).send(await state());
  });
}

export function addLinkRoutes(app: App, context: ServerContext): void {
  const { store, catalogue } = context;
  addRosterRoutes(app, context);
  addOrganizationRoutes(app, context);
  const response = { 200: linkState, ...errorResponses };
  const stateOf = async (subject: 'body' | 'person'): Promise<LinkState> => ({
    latest: (await latestEdit(store, subject)) ?? null,
  });
  app.get(
    '/v1/links/:subject',
    { config, schema: { summary: 'The latest edit of bodies or of people', params, response } },
    async (request, reply) => reply.code(200).send(await stateOf(request.params.subject)),
  );
  app.post(
    '/v1/links/:subject',
    {
      config,
      schema: { summary: 'Merge, split or rename bodies or people, or undo that', params, body: editRequest, response },
    },
    async ({ params: { subject }, body }, reply) => {
      if (body.action === 'undo') await undoEdit(store, subject, body.number);
      else await appendEdit(store, await catalogue.read(false, portable(editFor, { ...body, subject })));
      catalogue.changed(null);
      return reply.code(200).send(await stateOf(subject));
    },
  );
  addQueryRoute(app, catalogue, {
    url: '/v1/other-versions',
    summary: "The versions of a file's meetings that are in other files",
    query: z.strictObject({ file: documentPath.shape.id }),
    response: z.strictObject({ versions: z.array(otherVersion) }),
    hasPublicView: false,
    run: (db, { file }) => ({ versions: otherVersions(db, [file]) }),
  });
}
