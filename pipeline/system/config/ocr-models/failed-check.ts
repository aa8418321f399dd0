// Remembers that the installed models could not read the test page, so that `auto` does not choose them.
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { errnoOf } from '#pipeline/system/system-errors.ts';
import packageFile from '../../../../package.json' with { type: 'json' };
import { modelsFolder, paddleVersion } from './installed.ts';

const notePath = (): string => path.join(modelsFolder(), 'check-failed.txt');

/** The folder may be copied or shared, and other models, another machine or an upgrade may do better. */
const noteText = (): string =>
  `${paddleVersion()} could not read a test page with minutebook ${packageFile.version} on ${os.hostname()}.\n`;

export function hasFailedCheck(): boolean {
  try {
    return fs.readFileSync(notePath(), 'utf8') === noteText();
  } catch (error) {
    if (errnoOf(error) === null) throw error;
    return false;
  }
}

/** The folder may be read-only. That does no harm, because each OCR process tests the models before it uses them. */
export function noteCheck(result: 'passed' | 'failed'): void {
  try {
    if (result === 'failed') fs.writeFileSync(notePath(), noteText());
    else if (hasFailedCheck()) fs.rmSync(notePath());
  } catch (error) {
    if (errnoOf(error) === null) throw error;
  }
}
