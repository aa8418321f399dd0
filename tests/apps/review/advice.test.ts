// The app chooses its advice by the messages that the product really gives.
import { expect, it } from 'vitest';
import { causeOf } from '../../../apps/review/archive/failure-causes.ts';
import { mailError, notPdfError } from '../../../pipeline/formats/formats.ts';
import { NeedsLibreOffice } from '../../../pipeline/formats/office/installed.ts';

it.each([
  ['empty', notPdfError('')],
  ['format', notPdfError('GIF89a')],
  ['mail', mailError()],
  ['libreoffice', new NeedsLibreOffice()],
  [undefined, notPdfError('text')],
])('finds the cause %s', (cause, { message }) => {
  expect(causeOf(message)).toBe(cause);
});
