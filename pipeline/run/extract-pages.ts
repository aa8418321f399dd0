// Runs the pipeline in this process on pages that are already read, without OCR or a store. For evaluation and tests.

import type { CalibrationTable } from '../../extractors/confidence.ts';
import type { Minutes, Original } from '../../extractors/making.ts';
import type { ReadDocument } from '../../schemas/pages.ts';
import { describeBuild } from '../config/build.ts';
import type { Configuration } from '../config/configuration.ts';
import { extraction } from '../pipeline.ts';
import type { ProfileOffer } from '../profiles/offer.ts';
import type { Context } from '../stages/stage.ts';
import { stageLabels } from '../stages/versions.ts';
import { openNullStore } from '../store/null.ts';

const configuration: Configuration = { ocr: 'never', limits: {} };

export async function extractPages(
  document: ReadDocument,
  original: Original = { sha256: '0'.repeat(64), name: 'minutes.pdf', size: 1 },
  calibration?: CalibrationTable,
  offer?: ProfileOffer,
): Promise<Minutes> {
  const context: Context = {
    store: openNullStore(),
    build: describeBuild(stageLabels, configuration),
    configuration,
    calibration,
    offer,
    signal: new AbortController().signal,
    read: async () => document,
    recognise: () => Promise.reject(new Error('OCR was requested although it is turned off.')),
    note: () => undefined,
  };
  const { content } = await extraction.run({ ...original, path: original.name }, context, () => undefined);
  return content;
}
