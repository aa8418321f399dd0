// Routes that say whether the paddle OCR engine has its models, and download them to the server's machine.
import * as z from 'zod';
import { checkPaddleModels } from '#pipeline/jobs/workers/self-test.ts';
import { hasUsableModels } from '#pipeline/system/config/ocr-models/engine-choice.ts';
import { hasPaddleModels, modelsFolder } from '#pipeline/system/config/ocr-models/installed.ts';
import { MinutebookError } from '#pipeline/system/errors.ts';
import { downloadBytes, downloadModels } from '#sources/ocr-models.ts';
import type { App, ServerContext } from '../app.ts';
import { errorResponses } from '../responses.ts';

const ocrModels = z.strictObject({
  status: z.enum(['missing', 'downloading', 'installed']),
  bytes: z.int().describe('downloaded so far'),
  totalBytes: z.int(),
  problem: z.string().nullable().describe('why the last download, or the test of its models, failed, and what to do'),
  scansAreWaiting: z
    .literal(true)
    .optional()
    .describe('scans from the app wait for the models to be downloaded or declined'),
});
export type OcrModels = z.infer<typeof ocrModels>;

export function addOcrModels(app: App, { closing, modelsOffer }: ServerContext): void {
  const download = { isRunning: false, bytes: 0, problem: null as string | null };
  const current = (): OcrModels => {
    const status = download.isRunning ? 'downloading' : hasUsableModels() ? 'installed' : 'missing';
    const problem = status === 'missing' ? download.problem : null;
    if (status === 'installed') modelsOffer?.end();
    const waiting = modelsOffer?.isWaiting() && { scansAreWaiting: true as const };
    return { status, bytes: download.bytes, totalBytes: downloadBytes, problem, ...waiting };
  };
  const run = async (): Promise<void> => {
    Object.assign(download, { isRunning: true, bytes: 0, problem: null });
    const onProgress = (bytes: number): void => {
      download.bytes = bytes;
    };
    try {
      if (!hasPaddleModels()) await downloadModels({ folder: modelsFolder(), signal: closing, onProgress });
      await checkPaddleModels();
      modelsOffer?.end();
    } catch (error) {
      download.problem = error instanceof MinutebookError ? `${error.message} ${error.advice}` : String(error);
    }
    download.isRunning = false;
  };
  const url = '/v1/ocr-models';
  app.get(
    url,
    {
      config: { scope: 'review' },
      schema: {
        summary: 'Whether the paddle OCR engine has its models',
        response: { 200: ocrModels, ...errorResponses },
      },
    },
    async () => current(),
  );
  app.post(
    url,
    {
      schema: {
        summary: 'Start to download those models from Hugging Face, unless they are there',
        response: { 202: ocrModels, ...errorResponses },
      },
    },
    async (_request, reply) => {
      if (current().status === 'missing') void run();
      return reply.code(202).send(current());
    },
  );
  app.delete(
    `${url}/offer`,
    {
      schema: {
        summary: 'Read the waiting scans without those models',
        response: { 200: ocrModels, ...errorResponses },
      },
    },
    async () => {
      modelsOffer?.end();
      return current();
    },
  );
}
