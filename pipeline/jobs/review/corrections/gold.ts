// Converts a record to a gold record, for evaluation and learning.

import type { MeetingRange } from '#schemas/edits/input.ts';
import type { GoldAttachment, GoldItem, GoldRecord } from '#schemas/learning/gold.ts';
import type { Attachment, Item, MinutesRecord } from '#schemas/record.ts';

export function goldOf(record: MinutesRecord, range: MeetingRange | null = null): GoldRecord {
  const { file, language, documentKind, meeting, attendance, items, attachments } = record;
  const { organization, body, number, date, startTime, endTime, location } = meeting;
  return {
    file: file.name,
    ...(range && { range }),
    language,
    documentKind,
    meeting: { organization, body, number, date, startTime, endTime, location },
    attendance: attendance.map(({ name, status, role }) => ({ name, status, role })),
    items: items.map(goldItem),
    attachments: attachments.map(goldAttachment),
  };
}

function goldItem(item: Item): GoldItem {
  return {
    number: item.number,
    title: item.title,
    level: item.level > 1 ? 2 : 1,
    page: item.pageStart,
    public: item.public,
    caseNumber: item.caseNumber,
    decisions: item.decisions.map(({ text, outcome }) => ({ text, outcome })),
    votes: item.votes.map(({ counts: { yes, no, abstain }, result, mover, seconder, ballots }) => ({
      counts: { yes, no, abstain },
      result,
      mover,
      seconder,
      ballots: ballots.map(({ name, option }) => ({ name, option })),
    })),
    attachments: item.attachments.map(goldAttachment),
  };
}

function goldAttachment({ name, reference, public: isPublic }: Attachment): GoldAttachment {
  return { name, reference, public: isPublic };
}
