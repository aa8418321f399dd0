// Reads the characters of one line with the recognition model, and decodes its CTC output.
import type { GreyImage } from '../../preprocess/grey-image.ts';
import { grown, scaled } from '../../preprocess/resize.ts';
import type { Alphabet } from './alphabet.ts';
import type { Network, Normalisation } from './network.ts';

export interface ReadCharacter {
  readonly text: string;
  /** A column of the strip that lies within the character, or near it. */
  readonly x: number;
  readonly probability: number;
  /** The highest probability of a space between the previous character and this one. */
  readonly spaceBefore: number;
}

const channels: Normalisation = Array.from({ length: 3 }, () => ({ mean: 0.5, deviation: 0.5 }));
const inputHeight = 48;
/** The model gives one set of probabilities for so many columns. */
const stepWidth = 8;
/** Lines are narrowed by this factor. That saves time, and wide typewritten letters are read better. */
const compression = 0.75;
/** Some 400 letters. It bounds time and memory; a longer line is compressed. */
const maxInputWidth = 4_800;

export async function readCharacters(strip: GreyImage, network: Network, alphabet: Alphabet): Promise<ReadCharacter[]> {
  const steps = Math.ceil((compression * strip.width * inputHeight) / strip.height / stepWidth);
  const width = Math.min(maxInputWidth, Math.max(2, steps) * stepWidth);
  // Interpolation alone would skip pixels of large print.
  const source = strip.height > 2 * inputHeight ? scaled(strip, inputHeight / strip.height) : strip;
  const probabilities = await network.run(grown(source, width, inputHeight), channels);
  if (probabilities.length !== (width / stepWidth) * alphabet.classCount)
    throw new Error('The characters do not belong to this OCR model.');
  return decoded(probabilities, alphabet, (stepWidth * strip.width) / width);
}

/** Takes the likeliest character of each step. Repeats are one character, unless a blank is between them. */
function decoded(probabilities: Float32Array, alphabet: Alphabet, columnsPerStep: number): ReadCharacter[] {
  const characters: ReadCharacter[] = [];
  let [previous, spaceBefore] = ['', 0];
  for (let step = 0; step * alphabet.classCount < probabilities.length; step += 1) {
    const row = probabilities.subarray(step * alphabet.classCount, (step + 1) * alphabet.classCount);
    const { text, probability } = likeliest(row, alphabet);
    const repeated = text === previous && text.trim() !== '' ? characters.pop() : undefined;
    spaceBefore = Math.max(spaceBefore, text === ' ' ? 1 : (row.at(-1) ?? 0));
    if (repeated) characters.push({ ...repeated, probability: Math.max(repeated.probability, probability) });
    else if (text.trim() !== '') {
      characters.push({ text, x: (step + 0.5) * columnsPerStep, probability, spaceBefore });
      spaceBefore = 0;
    }
    previous = text;
  }
  return characters;
}

function likeliest(row: Float32Array, { classes }: Alphabet): { text: string; probability: number } {
  let best = { text: '', probability: -1 };
  for (const [text, indices] of classes) {
    const probability = indices.reduce((sum, index) => sum + (row[index] ?? 0), 0);
    if (probability > best.probability) best = { text, probability: Math.min(1, probability) };
  }
  return best;
}
