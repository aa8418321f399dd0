// Routes that say whether the paddle OCR engine has its models, and download them to the server's machine.
import * as z from 'zod';
import { downloadBytes, downloadModels } from '../../../pipeline/config/ocr-models/download.ts';
import { hasPaddleModels, modelsFolder } from '../../../pipeline/config/ocr-models/installed.ts';
import { MinutebookError } from '../../../pipeline/errors.ts';
import type { App, ServerContext } from '../app.ts';
import { errorResponses } from '../responses.ts';

const ocrModels = z.strictObject({
  status: z.enum(['missing', 'downloading', 'installed']),
  bytes: z.int().describe('downloaded so far'),
  totalBytes: z.int(),
  problem: z.string().nullable().describe('why the last download failed, and what to do'),
});
export type OcrModels = z.infer<typeof ocrModels>;

export function addOcrModels(app: App, { closing }: ServerContext): void {
  const download = { isRunning: false, bytes: 0, problem: null as string | null };
  const current = (): OcrModels => {
    const status = download.isRunning ? 'downloading' : hasPaddleModels() ? 'installed' : 'missing';
    const problem = status === 'missing' ? download.problem : null;
    return { status, bytes: download.bytes, totalBytes: downloadBytes, problem };
  };
  const run = async (): Promise<void> => {
    Object.assign(download, { isRunning: true, bytes: 0, problem: null });
    const onProgress = (bytes: number): void => {
      download.bytes = bytes;
    };
    try {
      await downloadModels({ folder: modelsFolder(), signal: closing, onProgress });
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
}
