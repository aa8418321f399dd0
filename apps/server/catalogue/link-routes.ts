// Routes that edit bodies, people, offices and payees, and list the other versions of a file.

import * as z from 'zod';
import { otherVersion } from '#catalogue/versions/other-versions.ts';
import {
  editPayees,
  editRoster,
  mergeRequest,
  renameRequest,
  splitRequest,
  typedName,
} from '#operations/tasks/links.ts';
import type { InputOf } from '#operations/tasks/registry.ts';
import { replacementsOfFiles } from '#operations/tasks/subjects.ts';
import { afterSaving } from '#pipeline/store/edits/after-saving.ts';
import { replacement } from '#schemas/replacement.ts';
import type { App, ServerContext } from '../app.ts';
import { errorResponses } from '../responses.ts';
import { documentPath } from '../schemas.ts';
import { addTaskRoute } from '../task-route.ts';
import { addEditRoutes, editState, undoRequest } from './edit-routes.ts';
import { addOrganizationRoutes } from './organization-routes.ts';

/** Each one is looked up among all bodies or people, which blocks the server meanwhile. */
const maxTargets = 100;

const config = { scope: 'review' } as const;
const params = z.object({ subject: z.enum(['body', 'person']) });
const naming = { name: typedName.optional(), organization: typedName.optional().describe('of a body') };

const editRequest = z.discriminatedUnion('action', [
  mergeRequest.extend({ ...naming, targets: mergeRequest.shape.targets.max(maxTargets) }),
  renameRequest.extend({ ...naming, name: typedName }),
  splitRequest.extend({ ...naming, parts: splitRequest.shape.parts.max(maxTargets) }),
  undoRequest,
]);
export type LinkEditRequest = z.infer<typeof editRequest>;

const linkState = z.strictObject({
  latest: z
    .object({ number: z.int(), action: z.enum(['merge', 'split', 'rename', 'undo']), name: z.string().optional() })
    .nullable()
    .describe('the edit that an undo would revert'),
});
export type LinkState = z.infer<typeof linkState>;

const rosterRequest = z.discriminatedUnion('action', [...editRoster.input.options, undoRequest]);
export type RosterEditRequest = z.infer<typeof rosterRequest>;

const rosterState = editState('set-office', 'end-office', 'remove');
export type RosterState = z.infer<typeof rosterState>;

export function addLinkRoutes(app: App, context: ServerContext): void {
  const { archive } = context;
  addEditRoutes<InputOf<'editRoster'>>(app, context, {
    url: '/v1/roster',
    subject: 'roster',
    summaries: {
      get: 'The latest edit of an office, or removal of a name',
      post: 'Set or end an office, remove a name that is not a person, or undo that',
    },
    body: rosterRequest,
    state: rosterState,
    save: (request) => archive.run('editRoster', request),
  });
  addEditRoutes<InputOf<'editPayees'>>(app, context, {
    url: '/v1/links/payee',
    subject: 'payee',
    summaries: { get: 'The latest merge of payees', post: 'Merge payees, or undo that' },
    body: z.discriminatedUnion('action', [editPayees.input, undoRequest]),
    state: editState('merge'),
    save: (request) => archive.run('editPayees', request),
  });
  addOrganizationRoutes(app, context);
  const response = { 200: linkState, ...errorResponses };
  const stateOf = (subject: 'body' | 'person'): Promise<LinkState> =>
    archive.run('latestLinkEdit', { subject }) as Promise<LinkState>;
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
      if (body.action === 'undo') await archive.run('undoLinkEdit', { subject, number: body.number });
      else await archive.run('editNames', { ...body, subject });
      return reply.code(200).send(await afterSaving(stateOf(subject)));
    },
  );
  addTaskRoute(app, archive, {
    url: '/v1/other-versions',
    summary: "The versions of a file's meetings that are in other files",
    query: z.strictObject({ file: documentPath.shape.id }),
    response: z.strictObject({ versions: z.array(otherVersion) }),
    task: 'versionsOfFile',
  });
  addTaskRoute(app, archive, {
    url: '/v1/replacements',
    summary: 'The earlier documents that files have replaced, and the corrections that did not carry over',
    query: replacementsOfFiles.input,
    response: z.strictObject({
      replacements: z.array(replacement),
      papers: z.array(z.string()).describe('those of the files that are not minutes'),
    }),
    task: 'replacementsOfFiles',
  });
}
