// Runs the library calls that read and save corrections.
import { correctOnce } from '../../../operations/kept-kind.ts';
import { findMaskSuggestions } from '../../../pipeline/review/corrections/mask-suggestions.ts';
import { findCorrections } from '../../../pipeline/review/corrections/state.ts';
import { type CorrectionState, correctionRequest } from '../../../schemas/edits/correction.ts';
import type { MaskSuggestion } from '../../../schemas/edits/masks.ts';
import { inputs, parseInput } from './inputs.ts';
import { storeOf } from './read.ts';

const correctInput = inputs.get.extend({
  edits: correctionRequest.shape.edits,
  options: correctionRequest.omit({ edits: true }).partial(),
});

export async function getCorrections(input: unknown): Promise<CorrectionState> {
  const { archive, id } = parseInput(inputs.get, input);
  return findCorrections(await storeOf(archive), id);
}

export async function getMaskSuggestions(input: unknown): Promise<MaskSuggestion[]> {
  const { archive, id } = parseInput(inputs.get, input);
  return (await findMaskSuggestions(await storeOf(archive), id)).suggestions;
}

export async function correct(input: unknown): Promise<CorrectionState> {
  const { archive, id, edits, options } = parseInput(correctInput, input);
  return correctOnce(await storeOf(archive), id, { ...options, edits });
}
