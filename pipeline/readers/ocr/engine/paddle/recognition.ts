// Reads the characters of one line with the recognition model, and decodes its CTC output.
import type { GreyImage } from '#pipeline/readers/ocr/preprocess/grey-image.ts';
import { grown, scaled } from '#pipeline/readers/ocr/preprocess/resize.ts';
import type { Variant } from '../hocr.ts';
import { type Alphabet, plainLetters } from './alphabet.ts';
import type { Network, Normalisation } from './network.ts';

export interface ReadCharacter {
  readonly text: string;
  /** A column of the strip that lies within the character, or near it. */
  readonly x: number;
  readonly probability: number;
  /** The highest probability of a space between the previous character and this one. */
  readonly spaceBefore: number;
  /** Other forms of the letter, such as å for a, and a similar letter that is nearly as likely. */
  readonly variants: readonly Variant[];
}

/** From this probability the model's space stands, however narrow the gap: thin type has wide gaps between its letters too. */
export const sureSpace = 0.5;

const channels: Normalisation = Array.from({ length: 3 }, () => ({ mean: 0.5, deviation: 0.5 }));
const inputHeight = 48;
/** The model gives one set of probabilities for so many columns. */
const stepWidth = 8;
/** Lines are narrowed by this factor. That saves time, and wide typewritten letters are read better. */
const compression = 0.75;
/** With more `characters` a step, narrow ones get lost. Such a line is read again if one is below `probability`. */
const crowded = { characters: 0.62, probability: 0.85, stretch: 1.1 } as const;
/** Less likely characters are ignored. */
const minProbability = 0.001;
/** In geometric fonts, only a small hook tells these letters apart. From this probability, the second choice is kept. */
const similar = { letters: 'tf', probability: 0.1 } as const;
/** Some 400 letters. It bounds time and memory; a longer line is compressed. */
const maxInputWidth = 4_800;

export async function readCharacters(strip: GreyImage, network: Network, alphabet: Alphabet): Promise<ReadCharacter[]> {
  const stepsAt = (factor: number): number =>
    Math.ceil((factor * strip.width * inputHeight) / strip.height / stepWidth);
  const first = await readInSteps(strip, stepsAt(compression), network, alphabet);
  const count = first.length + first.filter(({ spaceBefore }) => spaceBefore === 1).length;
  const isUnsure = first.some(
    ({ text, probability }) => probability < crowded.probability && /[\p{L}\p{N}]/u.test(text),
  );
  if (!isUnsure || count < crowded.characters * stepsAt(compression)) return first;
  const second = await readInSteps(strip, stepsAt(crowded.stretch), network, alphabet);
  const weightOf = (characters: readonly ReadCharacter[]): number =>
    characters.reduce((sum, { probability }) => sum + probability, 0);
  return weightOf(second) > weightOf(first) ? second : first;
}

async function readInSteps(
  strip: GreyImage,
  steps: number,
  network: Network,
  alphabet: Alphabet,
): Promise<ReadCharacter[]> {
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
    const [{ text, probability } = { text: '', probability: 0 }, ...others] = likeliest(row, alphabet);
    const repeated = text === previous && text.trim() !== '' ? characters.pop() : undefined;
    spaceBefore = Math.max(spaceBefore, text === ' ' ? 1 : (row.at(-1) ?? 0));
    if (repeated) characters.push({ ...repeated, probability: Math.max(repeated.probability, probability) });
    else if (text.trim() !== '') {
      const variants = others.filter((other) => isVariant(other, text));
      characters.push({ text, x: (step + 0.5) * columnsPerStep, probability, spaceBefore, variants });
      spaceBefore = 0;
    }
    previous = text;
  }
  return characters;
}

function likeliest(row: Float32Array, { classes }: Alphabet): Variant[] {
  const found: Variant[] = [];
  for (const [text, indices] of classes) {
    let probability = 0;
    for (const index of indices) probability += row[index] ?? 0;
    if (probability >= minProbability) found.push({ text, probability: Math.min(1, probability) });
  }
  return found.sort((one, other) => other.probability - one.probability);
}

function isVariant({ text: one, probability }: Variant, other: string): boolean {
  if (one !== '' && [one, other].every((letter) => similar.letters.includes(letter)))
    return probability >= similar.probability;
  return /[^ -~]/.test(one + other) && [...plainLetters(one)].some((letter) => plainLetters(other).includes(letter));
}
