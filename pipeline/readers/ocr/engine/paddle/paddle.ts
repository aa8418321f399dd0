// The paddle OCR engine: PP-OCRv6. It reads all languages alike. The models load with the first image.
// No library: paddleocr and ppu-paddle-ocr return only whole lines, but masks and evidence need a box and a confidence
// for each word. PaddlePaddle's own package is made for browsers.
import fs from 'node:fs';
import type { ModelPaths } from '#pipeline/system/config/ocr-models/installed.ts';
import type { Engine } from '../engine.ts';
import type { HocrLine } from '../hocr.ts';
import { type Alphabet, alphabetOf, charactersInModel, charactersInYaml } from './alphabet.ts';
import { detectLines } from './detection.ts';
import { type Network, openNetwork } from './network.ts';
import { pruned } from './pruning.ts';
import { readCharacters } from './recognition.ts';
import { stripOf, withDarkLetters } from './strip.ts';
import { lineOf } from './words.ts';

interface Models {
  readonly detection: Network;
  readonly recognition: Network;
  readonly alphabet: Alphabet;
}

export function openPaddle(paths: ModelPaths): Engine {
  let models: Models | undefined;
  return {
    async read(image, resolution, _languages, options) {
      models ??= await loadModels(paths);
      const whole = { left: 0, right: image.width, middle: image.height / 2, slope: 0, height: image.height };
      const regions = options?.layout === 'line' ? [whole] : await detectLines(image, resolution, models.detection);
      const lines: HocrLine[] = [];
      for (const region of regions) {
        const strip = stripOf(image, region);
        const line = lineOf(
          await readCharacters(strip, models.recognition, models.alphabet),
          withDarkLetters(strip),
          region,
        );
        if (line !== null) lines.push(line);
      }
      return lines;
    },
    async close() {
      await models?.detection.close();
      await models?.recognition.close();
      models = undefined;
    },
  };
}

async function loadModels({ detection, recognition, characters }: ModelPaths): Promise<Models> {
  const model = fs.readFileSync(recognition);
  const list = characters === null ? charactersInModel(model) : charactersInYaml(fs.readFileSync(characters, 'utf8'));
  const latin = pruned({ model, alphabet: alphabetOf(list) });
  return {
    detection: await openNetwork(fs.readFileSync(detection)),
    recognition: await openNetwork(latin.model),
    alphabet: latin.alphabet,
  };
}
