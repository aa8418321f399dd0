// Routes to read and save the corrections of a document, and to export it as gold.
import { goldOf } from '../../../pipeline/corrections/gold.ts';
import { saveCorrection } from '../../../pipeline/corrections/save.ts';
import { readCorrections } from '../../../pipeline/corrections/state.ts';
import { MinutebookError } from '../../../pipeline/errors.ts';
import { documentState } from '../../../pipeline/records/repository.ts';
import { type CorrectionState, correctionRequest, correctionState } from '../../../schemas/correction.ts';
import { goldRecord } from '../../../schemas/gold.ts';
import { otherwise } from '../answers.ts';
import type { App, Premises } from '../app.ts';
import { documentPath } from '../messages.ts';
import { Refusal } from '../refusals.ts';

export function addCorrections(app: App, premises: Premises): void {
  const response = { 200: correctionState, ...otherwise };
  app.get(
    '/v1/documents/:id/corrections',
    {
      config: { scope: 'read' },
      schema: {
        summary: 'The corrections of a document, with its record and revision',
        params: documentPath,
        response,
      },
    },
    ({ params }) => stateOf(premises, params.id),
  );
  app.post(
    '/v1/documents/:id/corrections',
    {
      config: { scope: 'review' },
      schema: {
        summary: 'Correct a document',
        description: 'Responds once the corrected record is current, or with 409 if the revision is outdated.',
        params: documentPath,
        body: correctionRequest,
        response,
      },
    },
    async ({ params, body, accessKey }) => {
      await requireRecord(premises, params.id);
      // A client may name the person who uses a shared key, but cannot sign as another key.
      const signer = accessKey?.author ?? '';
      const author = body.author === undefined || body.author === signer ? signer : `${body.author} (${signer})`;
      return saveCorrection(premises, params.id, { ...body, author });
    },
  );
  app.get(
    '/v1/documents/:id/gold',
    {
      config: { scope: 'read' },
      schema: {
        summary: 'A reviewed document as a gold record',
        params: documentPath,
        response: { 200: goldRecord, ...otherwise },
      },
    },
    async ({ params }) => {
      const { status, record } = await stateOf(premises, params.id);
      if (status !== 'reviewed') throw new MinutebookError('conflict', 'Mark the document as reviewed first.');
      return goldOf(record);
    },
  );
}

async function stateOf(premises: Premises, id: string): Promise<CorrectionState> {
  await requireRecord(premises, id);
  return (await readCorrections(premises.store, id)).state;
}

export async function requireRecord({ store }: Premises, id: string): Promise<void> {
  if ((await documentState(store, id)).record === null)
    throw new Refusal('not_found', 'There is no record of this document.');
}
