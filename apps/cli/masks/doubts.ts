// Lists and decides the doubtful matches of masks.
import type { Command } from 'commander';
import { type Span, sliceOf } from '../../../extractors/text/span.ts';
import { correctOnce } from '../../../operations/kept-kind.ts';
import { MinutebookError } from '../../../pipeline/errors.ts';
import { markedPlaces } from '../../../pipeline/public/markers.ts';
import { findCorrections } from '../../../pipeline/review/corrections/state.ts';
import { listDocuments, readRecord, readText } from '../../../pipeline/store/records/repository.ts';
import { orCorruption } from '../../../pipeline/system-errors.ts';
import type { MinutesRecord } from '../../../schemas/record.ts';
import { storeOf } from '../corrections/reports.ts';
import { reportSkipped } from '../labelled-pages.ts';
import { settingsOf } from '../settings.ts';
import { oneLine, print, printJson } from '../terminal.ts';
import { shownDigits } from '../views/report-view.ts';

/** Characters shown on each side of a match. */
const contextLength = 40;

export function doubtsHint(count: number): string {
  return count === 0 ? '' : `Doubtful matches to decide: ${count}. \`minutebook masks doubts\` lists them.`;
}

/** The places that `placesOf` finds in one document or in all, each with the text around it. */
export async function placesInContext<Place extends Span>(
  prefix: string | undefined,
  command: Command,
  placesOf: (record: MinutesRecord) => readonly Place[],
): Promise<(Place & { id: string; context: string })[]> {
  const store = await storeOf(command);
  const found: (Place & { id: string; context: string })[] = [];
  for await (const { id, record: ref } of listDocuments(store, prefix && (await findCorrections(store, prefix)).id)) {
    const read = async (): Promise<void> => {
      const record = (await readRecord(store, ref))?.record;
      if (!ref || !record || placesOf(record).length === 0) return;
      const text = Buffer.from(await readText(store, record, ref.version)).toString();
      for (const place of placesOf(record)) {
        const before = text.slice(Math.max(0, place.start - contextLength), place.start);
        const context = `${before}[${sliceOf(text, place)}]${text.slice(place.end, place.end + contextLength)}`;
        found.push({ id, ...place, context: context.replaceAll(/\s+/gu, ' ') });
      }
    };
    const error = await orCorruption(read());
    if (error) reportSkipped(id, error, settingsOf(command));
  }
  return found;
}

export async function listDoubts(prefix: string | undefined, command: Command): Promise<void> {
  const doubts = await placesInContext(prefix, command, ({ review }) => review?.doubtfulMatches ?? []);
  if (settingsOf(command).json) return printJson(doubts);
  if (doubts.length === 0) return print('No doubtful match is waiting for a decision.');
  for (const { id, start, quote, hidden, evidence, context } of doubts) {
    const status = `${hidden ? 'hidden' : 'PUBLIC'} until decided`;
    print(oneLine(`${id.slice(0, shownDigits)} ${start}: is this ${quote}? Page ${evidence[0]?.page}, ${status}.`));
    print(`  ${oneLine(context)}`);
  }
  print('`minutebook masks accept ID PLACE` masks a place, and `minutebook masks reject ID PLACE` leaves it public.');
}

/** A place is the offset of a match, which stays the same while others are decided. */
export async function decide(
  op: 'mask' | 'dismiss-mask',
  id: string,
  places: string[],
  command: Command,
): Promise<void> {
  const store = await storeOf(command);
  const { record, revision } = await findCorrections(store, id);
  const waiting = [...markedPlaces(record), ...(record.review?.doubtfulMatches ?? [])];
  const edits = places.map((place) => {
    const match = waiting.find(({ start }) => `${start}` === place);
    if (match) return { op, selection: { start: match.start, end: match.end } };
    throw new MinutebookError(
      'bad_args',
      `No doubtful match is at ${place}. \`minutebook masks doubts\` lists them, and \`minutebook masks markers\` the words under a marker.`,
    );
  });
  const { record: after, ...state } = await correctOnce(store, id, { edits, revision, author: command.opts().author });
  if (settingsOf(command).json) printJson(state);
  else print(`Saved. ${doubtsHint(after.review?.doubtfulMatches?.length ?? 0)}`.trim());
}
