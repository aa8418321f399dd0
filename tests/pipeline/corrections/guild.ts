// PDFs of a template that the rules misread, and the edits with which a reviewer would correct them.
import type { Edit, FactRole, FactValues } from '#schemas/edits/correction.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { makePdf } from '#tests/apps/command.ts';
import { guildMinutes } from '#tests/learning/guild-minutes.ts';

export const add = (role: FactRole, quote: string, values?: FactValues): Edit => ({
  op: 'add',
  role,
  selection: { quote, occurrence: 1 },
  values,
});

export function guildPdf(meeting: number) {
  return makePdf(
    guildMinutes(meeting).pages.map((lines) => ({ lines: lines.filter(Boolean).map((line) => line.replace('!', '')) })),
  );
}

export function guildEdits(meeting: number, record: MinutesRecord): Edit[] {
  const {
    pages,
    gold: { meeting: header = {}, attendance = [], items = [] },
  } = guildMinutes(meeting);
  const tallies = pages.flat().filter((line) => line.startsWith('Pebbles'));
  const misread = [
    ...record.attendance,
    ...record.attachments,
    ...record.items.flatMap((item) => [item, ...item.decisions, ...item.votes, ...item.attachments]),
  ];
  return [
    ...misread.map(({ id }): Edit => ({ op: 'delete', fact: id })),
    add('organization', header.organization ?? ''),
    add('body', header.body ?? ''),
    add('date', pages.flat().find((line) => line.startsWith('Gathered')) ?? ''),
    ...attendance.map(({ name, status }) => add('attendee', name, { status })),
    ...items.flatMap(({ title, decisions = [], votes = [], attachments = [] }, i) => [
      add('heading', title),
      ...decisions.map(({ text, outcome }) => add('decision', text, { outcome })),
      ...votes.map(({ counts, ...vote }) => add('vote', tallies[i] ?? '', { ...counts, ...vote })),
      ...attachments.map(({ name }) => add('attachment', name)),
    ]),
  ];
}
