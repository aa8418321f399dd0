// Finds the OCR models that `.ci/servers` installs.
import fs from 'node:fs';
import path from 'node:path';
import { toolFolder } from '#tests/servers/program.ts';

const folder = process.env.MINUTEBOOK_TEST_MODELS || path.join(toolFolder, 'ocr-models');

/** A folder that does not exist. */
export const noModels = path.join(toolFolder, 'no-ocr-models');

export function testModels(): string {
  if (fs.existsSync(folder)) return folder;
  throw new Error(`The OCR models are not in ${folder}. Run .ci/servers, or set MINUTEBOOK_OCR_MODELS.`);
}
