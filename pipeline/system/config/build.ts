// Derives the versions in store keys from the stage versions and the configuration.
import { createHash } from 'node:crypto';
import packageFile from '../../../package.json' with { type: 'json' };
import type { Configuration, OcrEngine } from './configuration.ts';
import { hasNativeEngine, nativeVersion } from './native-ocr-version.ts';
import { paddleVersion, paddleVersions } from './ocr-models/installed.ts';
import { ocrStages } from './ocr-version.ts';

/** Hex digits of a digest in a version: enough that two builds of one project do not collide. */
const digestLength = 8;

export interface StageLabel {
  readonly name: string;
  /** Raised whenever the same input may give another output: it is part of the pipeline version. */
  readonly version: string;
}

/** Identifies what produced a result: the same PDF and the same build give the same bytes. */
export interface Build {
  /** Package version and digest of the versions of all stages, such as `0.1.0-1f2e3d4c`. */
  readonly pipelineVersion: string;
  /** SHA-256 of the configuration as canonical JSON, including the version of an optional OCR engine. */
  readonly configHash: string;
  /** Names the page models that a reader of this version and configuration makes. */
  readonly readVersion: string;
  /** Names cached OCR pages, together with their engine and languages. */
  readonly ocrVersion: string;
  /** Names records, texts and failures: pipeline version and configuration in one. */
  readonly version: string;
}

/**
 * Each cache version covers only what can change the cached object, so a later stage can change without reading or
 * running OCR again. With the native engine this asks `tesseract` for its version, and throws `bad_args` if it is missing.
 */
export function describeBuild(stages: readonly StageLabel[], { ocrEngine, ...configuration }: Configuration): Build {
  const untilRead = stages.slice(0, stages.findIndex((stage) => stage.name === 'read') + 1);
  const recognition = stages.filter((stage) => stage.name === 'recognise');
  const pipelineVersion = `${packageFile.version}-${short(labelsOf(stages))}`;
  const engine = engineLabel(ocrEngine);
  const configHash = digest(sortedJson({ ...configuration, ...engine }));
  return {
    pipelineVersion,
    configHash,
    readVersion: short(labelsOf(untilRead) + sortedJson(configuration.limits)),
    ocrVersion: ocrVersionOf(recognition, configuration, ocrEngine === 'native' ? engine : {}),
    version: `${pipelineVersion}-${configHash.slice(0, digestLength)}`,
  };
}

/** The other OCR limits only kill a process, and a page that fails that way is never cached. */
function ocrVersionOf(stages: readonly StageLabel[], { ocrLimits }: Configuration, engine: object): string {
  const { imageMegapixels, pictureMegapixels, pageImages } = ocrLimits ?? {};
  return short(labelsOf(stages) + sortedJson({ imageMegapixels, pictureMegapixels, pageImages, ...engine }));
}

/** The OCR packages of all releases up to 0.12.0. The first stage labelled two of them differently. */
const formerPackages =
  'tesseract.js 7.0.0, pdfjs 6.5.438, canvas 1.1.1, dan 1.0.0, deu 1.0.0, eng 1.0.0, fin 1.0.0, fra 1.0.0, frk 1.0.0, nld 1.0.0, nor 1.0.0, por 1.0.0, spa 1.0.0, swe 1.0.0';

const paddleLabels = paddleVersions.map((version) => ({ ocrEngine: `paddle ${version}` }));

/** What `ocrVersion` may have been in such a release. */
export function formerOcrVersions(stage: number, configuration: Configuration): string[] {
  const { ocrEngine } = configuration;
  if (ocrEngine === 'native' && !hasNativeEngine()) return [];
  const packages =
    stage === ocrStages.first
      ? formerPackages.replace('tesseract.js 7.0.0', 'tesseract 5.5.0').replace('frk 1.0.0, ', '')
      : formerPackages;
  const stages = [{ name: 'recognise', version: `${stage} ${packages}` }];
  const engines = ocrEngine === 'paddle' ? paddleLabels : [engineLabel(ocrEngine)];
  return engines.map((engine) => ocrVersionOf(stages, configuration, engine));
}

/** Empty for `auto`, so that installing the models outdates no record and divides no cluster. */
function engineLabel(engine: OcrEngine | undefined): { ocrEngine?: string } {
  if (engine === 'native') return { ocrEngine: `native ${nativeVersion()}` };
  return engine === 'paddle' ? { ocrEngine: `paddle ${paddleVersion()}` } : {};
}

function labelsOf(stages: readonly StageLabel[]): string {
  return stages.map((stage) => `${stage.name} ${stage.version}\n`).join('');
}

/** Keys in alphabetical order, so that the order in which options were given does not count. */
export function sortedJson(content: object): string {
  const sorted = (_key: string, value: unknown): unknown =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1)))
      : value;
  return JSON.stringify(content, sorted);
}

function digest(text: string): string {
  return createHash('sha256').update(text).digest('hex');
}

function short(text: string): string {
  return digest(text).slice(0, digestLength);
}
