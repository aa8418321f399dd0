// The app chooses its advice by the reason that comes with a rejected file.
import { Readable } from 'node:stream';
import { expect, it } from 'vitest';
import { fileResultOf } from '#apps/server/file-results.ts';
import { saveUpload } from '#pipeline/jobs/intake/upload.ts';
import { mailError, notPdfError } from '#pipeline/readers/formats/formats.ts';
import { NeedsLibreOffice } from '#pipeline/readers/formats/office/installed.ts';

const text = await saveUpload(Readable.from([Buffer.from('Notes')]), 'notes.txt', 100).catch((error) => error);

it.each([
  ['empty', notPdfError('')],
  ['format', notPdfError('GIF89a')],
  ['mail', mailError()],
  ['libreoffice', new NeedsLibreOffice()],
  ['text', text],
  [undefined, notPdfError('text')],
])('gives the reason %s', (reason, error) => {
  const result = fileResultOf('file', error);
  expect('problem' in result && result.problem.reason).toBe(reason);
});
