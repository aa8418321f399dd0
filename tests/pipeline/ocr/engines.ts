// The tests hide the OCR models. Those about the privacy of scans must also see the engine that users get with them.
import type { AutoEngine } from '#pipeline/system/config/ocr-models/engine-choice.ts';
import { noModels, testModels } from './paddle/test-models.ts';

export const engines: readonly AutoEngine[] = ['tesseract.js', 'paddle'];

/** The value of `MINUTEBOOK_OCR_MODELS` with which `--ocr-engine auto` chooses an engine. */
export const modelsFor = (engine: AutoEngine): string => (engine === 'paddle' ? testModels() : noModels);
