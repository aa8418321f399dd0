// Joins the files of a meeting that has extracts into one OParl meeting.
import type { MinutesRecord } from '#schemas/record.ts';
import type { ExportSettings } from '../format.ts';
import { type MeetingFile, withheldIn } from '../selection/meetings.ts';
import { addressesBelow } from './addresses.ts';
import { type OParlDocument, oparlDocument } from './document.ts';
import { type LinkedPaper, paperFile } from './files.ts';
import type { OParlObject } from './people.ts';

const listOf = (object: OParlObject, name: string): OParlObject[] => (object[name] as OParlObject[] | undefined) ?? [];

/** An extract becomes the `resolutionFile` of its item. */
export function joinedDocument(
  main: MinutesRecord,
  others: readonly MinutesRecord[],
  files: readonly MeetingFile[],
  settings: ExportSettings,
  papers?: ReadonlyMap<string, readonly LinkedPaper[]>,
): OParlDocument {
  const addresses = addressesBelow(settings);
  const first = oparlDocument(main, settings, withheldIn(files), papers?.get(main.id));
  // The ids of the body and the committee follow from the heading, or else from the file.
  const rest = others.map((record) =>
    oparlDocument({ ...record, meeting: main.meeting, file: main.file }, settings, 0, papers?.get(record.id)),
  );
  const all = [first, ...rest];
  const extracts = files.filter(({ isExtract }) => isExtract);
  const agendaItem = [main, ...others]
    .flatMap((record, at) =>
      record.items.map(({ id, level }, position) => {
        const extract =
          extracts.find((file) => file.id === record.id && level === 1) ??
          extracts.find(({ extractOf }) => extractOf === `${record.id}.${id}`);
        const item = listOf(all[at]?.meeting ?? {}, 'agendaItem')[position];
        return { ...item, ...(extract && { resolutionFile: paperFile({ ...extract, title: null }, addresses) }) };
      }),
    )
    .map((item, order) => ({ ...item, order }));
  const auxiliaryFile = all.flatMap(({ meeting }) => listOf(meeting, 'auxiliaryFile'));
  const invitation = all.find(({ meeting }) => meeting.invitation)?.meeting.invitation;
  const { resultsProtocol: _, ...withoutMinutes } = first.meeting;
  // Each extract may list the same attendees again.
  const listing = all.find(({ person }) => person.length > 0) ?? first;
  return {
    ...listing,
    meeting: {
      ...(extracts.some(({ id }) => id === main.id) ? withoutMinutes : first.meeting),
      participant: listing.meeting.participant,
      ...(invitation !== undefined && { invitation }),
      ...(auxiliaryFile.length > 0 && { auxiliaryFile }),
      agendaItem,
    },
    paper: all
      .flatMap(({ paper }) => paper)
      .map((paper) => ({
        ...paper,
        consultation: listOf(paper, 'consultation').map((each) => ({ ...each, meeting: first.meeting.id })),
      })),
  };
}
