// Which engine `--ocr-engine auto` stands for in one import.
import type { Configuration } from '../configuration.ts';
import { hasFailedCheck } from './failed-check.ts';
import { hasPaddleModels } from './installed.ts';

export type AutoEngine = 'tesseract.js' | 'paddle';

/** With `ask`, a document stops before its first page of OCR, so that the user can be offered the models. */
export type EngineChoice = AutoEngine | 'ask';

/** Stops such a document. It is no failure. */
export class EngineNeeded extends Error {}

/** Milliseconds for which an offer waits. An import that was left alone must still finish. */
export const offerMilliseconds = 600_000;

/** Whether `auto` chooses PP-OCR on this machine. */
export function hasUsableModels(): boolean {
  return hasPaddleModels() && !hasFailedCheck();
}

/** On this machine. With `native`, the pool runs that in place of tesseract.js. */
export function availableEngine({ ocrEngine }: Configuration): AutoEngine {
  return ocrEngine === 'paddle' || (ocrEngine === undefined && hasUsableModels()) ? 'paddle' : 'tesseract.js';
}

/** Whether a download would change the engine. */
export function wouldUseModels({ ocrEngine, ocrLanguages }: Configuration): boolean {
  return ocrEngine === undefined && !ocrLanguages?.includes('frk') && !hasPaddleModels();
}
