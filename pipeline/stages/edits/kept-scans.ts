// Decides which stored OCR pages a file's record is made from. Text that a person has checked stays, through upgrades
// and on a machine with another engine, until `reread` replaces it. Spelling is corrected after that, so a change to
// extractors/spelling must leave the pages of earlier stages as they were; see `SpellingRules`.

import * as z from 'zod';
import { isCacheable } from '#pipeline/readers/ocr/cache.ts';
import type { OcrContext } from '#pipeline/readers/ocr/context.ts';
import type { OcrPage } from '#pipeline/readers/ocr/ocr-page.ts';
import type { ScanReading } from '#pipeline/readers/ocr/read-pages.ts';
import { readInputs } from '#pipeline/store/edits/repository.ts';
import { gzipped, readCache } from '#pipeline/store/objects/cache.ts';
import { keys } from '#pipeline/store/objects/keys.ts';
import { documentState } from '#pipeline/store/records/repository.ts';
import { baseVersion, isNewer } from '#pipeline/store/records/versions.ts';
import { formerOcrVersions } from '#pipeline/system/config/build.ts';
import { availableEngine, type EngineChoice } from '#pipeline/system/config/ocr-models/engine-choice.ts';
import { hasPaddleModels } from '#pipeline/system/config/ocr-models/installed.ts';
import { ocrStages } from '#pipeline/system/config/ocr-version.ts';
import type { DocumentInput } from '#schemas/edits/input.ts';
import { personalCorrections } from './correction-origins.ts';
import { importOptions } from './stored-options.ts';

const storedReading = z.strictObject({
  stage: z.int().positive(),
  version: z.string().regex(/^[0-9a-f]{8}$/),
  engine: z.enum(['tesseract.js', 'paddle']),
  fallbackPages: z.array(z.int().positive()).optional(),
});

export interface ReadingContext extends OcrContext {
  readonly inputs?: readonly DocumentInput[] | undefined;
  /** The import's choice for `--ocr-engine auto`. By default, this machine's. */
  readonly ocrEngine?: EngineChoice | undefined;
  /** Set if the pages of the current record are wanted, and no new record is made. */
  readonly showsRecord?: boolean;
}

export function newReading({ build, configuration, ocrEngine }: ReadingContext): ScanReading {
  return { stage: ocrStages.current, version: build.ocrVersion, engine: ocrEngine ?? availableEngine(configuration) };
}

export async function readingFor(id: string, context: ReadingContext): Promise<ScanReading> {
  const { store, build, configuration, inputs, showsRecord } = context;
  const { record, allRecords } = await documentState(store, id);
  // Without a record, `verify --repair` may have set it aside.
  const current = await readingOf(id, record?.version ?? build.version, context);
  if (current && (showsRecord || isChecked(inputs ?? (await readInputs(store, id))))) return current;
  const isRepeated = allRecords.some(({ version }) => baseVersion(version) === build.version);
  const own = isRepeated ? await readingOf(id, build.version, context) : null;
  if (own) return own;
  const fresh = newReading(context);
  const lacksModels = configuration.ocrEngine
    ? fresh.engine === 'paddle' && !hasPaddleModels()
    : fresh.engine !== 'paddle';
  // A machine without the models would only make the text worse.
  return record && current?.engine === 'paddle' && lacksModels ? current : fresh;
}

/** Replaces what an attempt that gave no record has stored. `found` may be only some of the file's pages. */
export async function storeReading(
  id: string,
  { engine, fallbackPages: kept = [], ...reading }: ScanReading,
  found: readonly OcrPage[],
  context: ReadingContext,
): Promise<void> {
  if (context.showsRecord) return;
  const key = keys.scanReading(id, context.build.version);
  const stored = await readCache(key, storedReading, context);
  const others = (stored?.fallbackPages ?? []).filter((number) => !found.some(({ page }) => page === number));
  // Where Tesseract has failed too, PP-OCR is tried again.
  const added = found.filter((one) => one.isFallback && isCacheable(one)).map(({ page }) => page);
  const fallbackPages = [...new Set([...kept, ...others, ...added])].sort((one, other) => one - other);
  const wanted = storedReading.parse({
    ...reading,
    engine: engine === 'paddle' ? engine : 'tesseract.js',
    ...(fallbackPages.length > 0 && { fallbackPages }),
  });
  if (JSON.stringify(stored) === JSON.stringify(wanted)) return;
  if (stored) await context.store.delete(key);
  await context.store.putIfAbsent(key, gzipped(wanted));
}

/** Whether a person has corrected, masked, reviewed or approved any meeting of the file. */
function isChecked(inputs: readonly DocumentInput[]): boolean {
  return personalCorrections(inputs).some(({ undone, changes }) => !undone && changes.some(({ op }) => op !== 'undo'));
}

async function readingOf(id: string, version: string, context: ReadingContext): Promise<ScanReading | null> {
  const stored = await readCache(keys.scanReading(id, baseVersion(version)), storedReading, context);
  return stored ?? (baseVersion(version) === context.build.version ? null : formerReading(id, version, context));
}

/** Releases up to 0.12.0 did not store which pages they used. That follows from their version and options. */
async function formerReading(
  id: string,
  recordVersion: string,
  { store, build }: ReadingContext,
): Promise<ScanReading | null> {
  if (isNewer(recordVersion, '0.12.0')) return null;
  const stage = isNewer('0.12.0', recordVersion) ? ocrStages.first : ocrStages.withMarkers;
  const options = await importOptions(store, recordVersion);
  const cached = new Set(
    await Array.fromAsync(store.list(`ocr/${id}/`), ({ key }) => /\/([0-9a-f]{8})-/.exec(key)?.[1] ?? ''),
  );
  const version = formerOcrVersions(stage, options).find((one) => cached.has(one));
  if (version) return { stage, version, engine: options.ocrEngine === 'paddle' ? 'paddle' : 'tesseract.js' };
  if (options.ocrEngine !== 'native') return null;
  // The version of another machine's Tesseract is unknown.
  const [only, ...others] = cached.difference(new Set(['', build.ocrVersion]));
  return only && others.length === 0 ? { stage, version: only, engine: 'tesseract.js' } : null;
}
