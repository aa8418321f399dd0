// Gives a source the stricter answer that all its files have just got. Otherwise its next file would be public again.
import path from 'node:path';
import { withParents } from '../../pipeline/formats/source.ts';
import type { Store } from '../../pipeline/store/objects/store.ts';
import type { AnswerRequest } from '../../schemas/edits/publication-answer.ts';
import { isSource } from '../../schemas/updates.ts';
import { changePlace, readPlaces } from './places.ts';

const leastStrictFirst = ['already-public', 'by-wording', 'none', 'needs-approval'];

/** Only an import makes a source less strict. */
export async function restrictSources(store: Store, request: AnswerRequest): Promise<void> {
  const { answer, paths = [], documents = [], body, answered } = request;
  if (answer === undefined || answer === 'undo' || documents.length > 0 || body !== undefined) return;
  const named = new Set(paths.flatMap((given) => [given, path.resolve(given)]));
  for (const { id, place, answer: own = 'none' } of (await readPlaces(store)).places.filter(isSource)) {
    const isSelected =
      (answered ?? own) === own && (named.size === 0 || withParents(place).some((each) => named.has(each)));
    if (isSelected && leastStrictFirst.indexOf(answer) > leastStrictFirst.indexOf(own))
      await changePlace(store, id, (source) => ({ ...source, answer: answer === 'none' ? undefined : answer }));
  }
}
