import type { Annotated, Draft } from '#extractors/assemble/draft.ts';
import type { Publication } from '#extractors/assemble/facts.ts';
import type { DocumentInput, MeetingRange } from '#schemas/edits/input.ts';
import { correctionLog, isCarried } from './log.ts';
import { masksOf } from './masks.ts';

export function withPublication(
  { input, segmented }: Draft,
  inputs: readonly DocumentInput[],
  range: MeetingRange | null,
): Annotated {
  const log = correctionLog(inputs).filter(({ undone }) => !undone);
  const publication: Omit<Publication, 'range'> = {
    ...masksOf(segmented, log, range),
    clearances: [],
    released: [],
    plainReviews: [],
  };
  const { clearances } = publication;
  for (const { number, changes, inherited } of log)
    for (const change of changes) {
      if (change.op === 'review' && change.clear === false) publication.plainReviews.push(number);
      else if (change.op === 'clear' || change.op === 'review')
        clearances.push({ ...change, isCarried: isCarried({ inherited }) });
      if (change.op === 'release') publication.released.push(change.page);
    }
  const isEmpty = Object.values(publication).every((list) => list.length === 0);
  return isEmpty ? input : { ...input, notes: { ...input.notes, publication: { ...publication, range } } };
}
