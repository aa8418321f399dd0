// The OCR options, and the configuration that they give.
import { type Command, InvalidArgumentError, Option } from 'commander';
import { type Configuration, type OcrEngine, ocrEngines } from '#pipeline/system/config/configuration.ts';
import type { LimitOverrides } from '#pipeline/system/config/limit-overrides.ts';
import { nativeVersion } from '#pipeline/system/config/native-ocr-version.ts';
import { type OcrLanguage, ocrLanguage } from '#pipeline/system/config/ocr-languages.ts';
import { hasUsableModels } from '#pipeline/system/config/ocr-models/engine-choice.ts';
import { resolveConfiguration } from '#pipeline/system/config/options.ts';
import { limitOption } from './limit-option.ts';

export interface OcrOptions {
  readonly ocr: Configuration['ocr'];
  readonly ocrLanguages?: readonly OcrLanguage[];
  readonly ocrEngine?: OcrEngine | 'auto';
  readonly split?: boolean;
  readonly limit?: LimitOverrides;
}

export const ocrOption = (): Option =>
  new Option(
    '--ocr <when>',
    'when to run OCR: auto (pages with a missing or bad text layer), force (every page), or never, ' +
      'which withholds scans with a text layer from the public',
  )
    .choices(['auto', 'never', 'force'])
    .default('auto');

export const ocrEngineOption = (): Option =>
  new Option(
    '--ocr-engine <name>',
    'OCR engine; auto is paddle after download-ocr-models and tesseract.js before, and native runs the installed tesseract program',
  )
    .choices(['auto', ...ocrEngines])
    .default('auto');

export const nativeAdvice = '--ocr-engine native reads scans faster, in a weaker sandbox';

/** Some minutes of OCR. */
const manyScans = 50;

/** For the end of a run that has read so many pages with OCR. Null unless the native engine works and would have helped. */
export function engineTip(pages: number, engine: OcrEngine | undefined): string | null {
  if (pages < manyScans || (engine ? engine !== 'tesseract.js' : hasUsableModels())) return null;
  try {
    return `Tesseract is installed (${nativeVersion()}): ${nativeAdvice}.`;
  } catch {
    return null;
  }
}

export const ocrLanguagesOption = (): Option =>
  new Option(
    '--ocr-languages <list>',
    `OCR languages, most likely first: ${ocrLanguage.options.join(', ')} (default: auto, detected per document)`,
  ).argParser(languagesFrom);

export const addReadingOptions = (command: Command): Command =>
  command.addOption(ocrOption()).addOption(ocrEngineOption()).addOption(ocrLanguagesOption()).addOption(limitOption());

/** Spread it over the options to drop their defaults, so that a stored file keeps its own. */
export function withoutDefaults(command: Command): Partial<Record<'ocr' | 'ocrEngine' | 'split', undefined>> {
  const unnamed = ['ocr', 'ocrEngine', 'split'].filter((name) => command.getOptionValueSource(name) === 'default');
  return Object.fromEntries(unnamed.map((name) => [name, undefined]));
}

/** More languages at once only make OCR slower and less accurate. */
const maxLanguages = 4;

function languagesFrom(list: string): readonly OcrLanguage[] {
  if (list === 'auto') return [];
  const languages = list.split(',').map((name) => ocrLanguage.safeParse(name.trim()).data);
  const known = languages.filter((language) => language !== undefined);
  if (known.length === languages.length && known.length <= maxLanguages) return [...new Set(known)];
  throw new InvalidArgumentError(
    `It must be up to ${maxLanguages} of ${ocrLanguage.options.join(', ')}, separated by commas.`,
  );
}

export function configurationOf(options: OcrOptions): Configuration {
  return resolveConfiguration({ ...options, limits: options.limit });
}
