// The interface of an OCR engine, and the parameters that every engine gives to Tesseract.
import type { OcrLanguage } from '#pipeline/system/config/ocr-languages.ts';
import type { GreyImage } from '../preprocess/grey-image.ts';
import type { HocrLine } from './hocr.ts';

export interface Engine {
  /** Reads one image at a time; the result does not depend on earlier images. `resolution` is in dpi. */
  read(
    image: GreyImage,
    resolution: number,
    languages: readonly OcrLanguage[],
    options?: ReadOptions,
  ): Promise<readonly HocrLine[]>;
  close(): Promise<void>;
}

export interface ReadOptions {
  /** Defaults to `page`. */
  readonly layout?: keyof typeof segmentationModes;
  /** True if the image has light text on a dark background. Low-confidence lines are then also read inverted. */
  readonly invertedText?: boolean;
}

/** Tesseract's page segmentation modes: full layout analysis, or a single line. */
const segmentationModes = { page: '3', line: '7' } as const;

/** The Tesseract parameters for one image. */
export function tesseractParameters(
  resolution: number,
  { layout = 'page', invertedText = false }: ReadOptions = {},
): Record<string, string> {
  return {
    tessedit_pageseg_mode: segmentationModes[layout],
    tessedit_do_invert: invertedText ? '1' : '0',
    user_defined_dpi: String(Math.round(resolution)),
  };
}
