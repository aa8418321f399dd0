// What the routes that edit links have in common: each subject has a latest edit, which an undo reverts.

import * as z from 'zod';
import type { LinkEdit } from '#catalogue/links/edits/repository.ts';
import { afterSaving } from '#pipeline/store/edits/after-saving.ts';
import type { App, ServerContext } from '../app.ts';
import { errorResponses } from '../responses.ts';

const config = { scope: 'review' } as const;

export const undoRequest = z.strictObject({
  action: z.literal('undo'),
  number: z.int().describe('of the latest edit'),
});
type UndoRequest = z.infer<typeof undoRequest>;

interface EditState<Action> {
  latest: { number: number; action: Action | 'undo' } | null;
}

export const editState = <const Action extends string>(
  ...actions: Action[]
): z.ZodObject<{ latest: z.ZodType<EditState<Action>['latest']> }, z.core.$strict> =>
  z.strictObject({
    latest: z
      .object({ number: z.int(), action: z.enum([...actions, 'undo']) })
      .nullable()
      .describe('the edit that an undo would revert'),
  });

interface EditRoutes<Request> {
  readonly url: string;
  readonly subject: LinkEdit['subject'];
  /** Without `get`, only the POST route is added. */
  readonly summaries: { readonly get?: string; readonly post: string };
  readonly body: z.ZodType<Request | UndoRequest>;
  readonly state: z.ZodType;
  save(request: Request): Promise<unknown>;
}

export function addEditRoutes<Request extends { action: string }>(
  app: App,
  { archive }: ServerContext,
  { url, subject, summaries, body, state, save }: EditRoutes<Request>,
): void {
  const response = { 200: state, ...errorResponses };
  const current = (): Promise<unknown> => archive.run('latestLinkEdit', { subject });
  const isUndo = (request: Request | UndoRequest): request is UndoRequest => request.action === 'undo';
  if (summaries.get) app.get(url, { config, schema: { summary: summaries.get, response } }, current);
  app.post(url, { config, schema: { summary: summaries.post, body, response } }, async (request) => {
    const edit = request.body as Request | UndoRequest;
    await (isUndo(edit) ? archive.run('undoLinkEdit', { subject, number: edit.number }) : save(edit));
    return afterSaving(current());
  });
}
