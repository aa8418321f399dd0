// A record into a page of readable text, as one would tell a colleague what the paper says.

import pc from 'picocolors';
import { asAnswered } from '#extractors/privacy/closures/unchecked.ts';
import { isCleared } from '#pipeline/public/clearance.ts';
import { standingOf } from '#pipeline/public/standing.ts';
import { transcriptionNote } from '#pipeline/readers/formats/transcriptions/machine-label.ts';
import type { Issue } from '#schemas/codes.ts';
import { undecidedDisputes } from '#schemas/dispute.ts';
import type { DocumentAnswer } from '#schemas/edits/publication-answer.ts';
import type { Supplied } from '#schemas/edits/supplied.ts';
import type { Failure } from '#schemas/failure.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { disputeText } from '../corrections/fact-view.ts';
import { counted, oneLine } from '../terminal.ts';
import { wrapped } from '../wrapping.ts';
import { attachmentLine, itemText } from './item-view.ts';
import { attendanceText, meetingText } from './meeting-view.ts';
import { shownDigits } from './report-view.ts';
import { type Hold, withholdingOf } from './withheld-view.ts';

/** The whole record; text of the PDF is made safe for a terminal on the way. */
export function recordText(record: MinutesRecord, hold: Hold | null = null, publication?: DocumentAnswer): string {
  const { withoutWording = asAnswered(record, publication?.answer) } = publication ?? {};
  const { document, items } = withholdingOf(withoutWording, hold);
  const { reason } = standingOf(publication ?? {}, { isApproved: isCleared(record) });
  return [
    meetingText(record.meeting),
    aboutText(record),
    reason === 'already-public' ? 'Its file is already public, so its wording withholds nothing.' : '',
    reason === 'needs-approval' || reason === 'taken-down'
      ? pc.magenta('Nothing of it is public until it is approved.')
      : '',
    reason === 'unanswered' && publication && hold === null
      ? pc.magenta('Nothing of it is public until it is approved, or `minutebook publication` has an answer.')
      : '',
    document === null ? '' : wrapped(`${pc.magenta('Withheld from the public:')} ${document}`, 0),
    oneLine(transcriptionNote(record) ?? '', 300),
    list('Supplied', suppliedLines(record.supplied ?? {})),
    attendanceText(record.attendance, record.attendanceChanges),
    ...record.items.map((item) => itemText(item, record, items.get(item.id))),
    list('Attachments', record.attachments.map(attachmentLine)),
    list('Disputes', undecidedDisputes(record).map(disputeText)),
    list('Issues', record.issues.filter(({ severity }) => severity !== 'info').map(issueLine)),
  ]
    .filter((part) => part !== '')
    .join('\n\n');
}

/** What is known of a document that could not be read. */
export function failureText({ code, message, advice, file, stage, attempts, id }: Failure): string {
  return [
    pc.bold(oneLine(file.name)),
    `${pc.red(code)} ${oneLine(message)}`,
    advice,
    pc.dim(`stage ${stage} · ${counted(attempts, 'attempt')} · ${id.slice(0, shownDigits)}`),
  ].join('\n');
}

function aboutText({ documentKind, approvalStatus, language, file, extraction, id }: MinutesRecord): string {
  const approval = approvalStatus === 'unknown' ? [] : [approvalStatus];
  const { coverage, grade } = extraction;
  const { pages: all, textPages, ocrPages, mixedPages, blankPages } = coverage;
  const without = all - textPages - ocrPages - mixedPages - blankPages;
  const pages = counted(all, 'page') + (without > 0 ? ` (${without} without text)` : '');
  const profile = extraction.profile ? [`profile ${oneLine(extraction.profile.name, 40)}`] : [];
  const facts = [documentKind, ...approval, language, pages, `grade ${grade}`, ...profile, id.slice(0, shownDigits)];
  const range = file.part
    ? ` · one meeting of several, p. ${[...new Set([file.part.firstPage, file.part.lastPage])].join('–')}`
    : '';
  return `${pc.dim(oneLine(file.path ?? file.name, 300) + range)}\n${pc.dim(facts.join(' · '))}`;
}

export function suppliedLines({
  organization,
  body,
  date,
  documentKind,
  shelfMark,
  sourceUrl,
  access,
  restricted,
  extra = {},
}: Supplied): string[] {
  const condition = restricted ? `${access} (restricted)` : access;
  const fields = {
    organisation: organization,
    body,
    date,
    kind: documentKind,
    'shelf mark': shelfMark,
    source: sourceUrl,
    access: condition,
  };
  return [...Object.entries(fields), ...Object.entries(extra)].flatMap(([label, value]) =>
    value === undefined ? [] : [`${oneLine(label)}: ${oneLine(value, 300)}`],
  );
}

function list(heading: string, lines: readonly string[]): string {
  return lines.length === 0 ? '' : [pc.bold(heading), ...lines.map((line) => wrapped(line, 2))].join('\n');
}

function issueLine({ severity, code, message, evidence }: Issue): string {
  const colour = severity === 'error' ? pc.red : pc.yellow;
  const page = evidence[0] === undefined ? '' : pc.dim(` p. ${evidence[0].page}`);
  return `${colour(code)} ${oneLine(message, 300)}${page}`;
}
