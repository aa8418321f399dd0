// Opens the finding aid of a run, if it has one.
import type { FindingAid, MetadataOptions } from './finding-aid.ts';

/** Undefined if the options supply nothing. Throws `bad_args` for an unusable sheet or pattern. */
export async function openFindingAid(options: MetadataOptions): Promise<FindingAid | undefined> {
  if ((options.metadata ?? options.pathPattern ?? options.values) === undefined) return undefined;
  // Reading dates loads the word lists, which would delay the start of every run.
  return (await import('./finding-aid.ts')).findingAidFrom(options);
}
