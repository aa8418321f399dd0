// Reads the meetings of a store for the code that saves or replays a model's answers.
import { currentRecord } from '#assist/reading/assist.ts';
import { outlineNow } from '#assist/reading/reading-now.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { readMeeting } from '#pipeline/public/meeting-pages.ts';
import { openStore } from '#pipeline/store/objects/address.ts';
import { currentRecords } from '#pipeline/store/records/repository.ts';
import type { DocumentInput } from '#schemas/edits/input.ts';
import type { MinutesRecord } from '#schemas/record.ts';

export interface ReadMeeting {
  readonly file: string;
  readonly record: MinutesRecord;
  readonly segmented: Segmented;
  readonly inputs: readonly DocumentInput[];
}

export async function* meetingsIn(place: string): AsyncIterable<ReadMeeting> {
  const store = await openStore(place, { create: false });
  for await (const { id } of currentRecords(store)) {
    const [record, meeting] = [await currentRecord(store, id), await readMeeting(store, id)];
    yield { file: record.file.name.normalize(), record, segmented: await outlineNow(meeting), inputs: meeting.inputs };
  }
}
