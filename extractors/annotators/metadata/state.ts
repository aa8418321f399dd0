// Resolves the metadata inputs of a file into the values that apply now.
import type { DocumentInput } from '#schemas/edits/input.ts';
import { type MetadataState, metadataState, type Supplied } from '#schemas/edits/supplied.ts';
import { isPaperKind } from '#schemas/papers.ts';

export const noMetadata: MetadataState = { formatVersion: 1, fromPath: {}, values: {} };

/** Each input holds the whole state, so the last one counts. */
export function metadataIn(inputs: readonly DocumentInput[]): MetadataState {
  const last = inputs.findLast(({ kind }) => kind === 'metadata');
  return last ? metadataState.parse(last.data) : noMetadata;
}

export function suppliedBy({ fromPath, values }: Omit<MetadataState, 'formatVersion'>): Supplied {
  return overlay(fromPath, values);
}

export const isSaidMinutes = (supplied: Supplied | undefined): boolean =>
  supplied?.documentKind !== undefined && !isPaperKind(supplied.documentKind);

/** Free columns are sorted, so that their order in a sheet does not change the record. */
export function overlay(under: Supplied, over: Supplied): Supplied {
  const extra = Object.entries({ ...under.extra, ...over.extra }).sort(([one], [other]) => (one < other ? -1 : 1));
  return { ...under, ...over, ...(extra.length > 0 && { extra: Object.fromEntries(extra) }) };
}
