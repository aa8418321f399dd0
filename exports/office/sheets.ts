// The sheets of the workbook: their names and columns in each language, and the rows that a record gives them.

import { citedPage } from '#catalogue/rows/places.ts';
import { uncertainFacts } from '#catalogue/uncertainty.ts';
import { kindOf } from '#schemas/decision.ts';
import { decidingVote } from '#schemas/decision-summary.ts';
import type { Item, MinutesRecord, Vote } from '#schemas/record.ts';
import { decisionText } from '../decision-text.ts';
import type { OfficeLanguage } from '../format.ts';
import {
  attendanceLabels,
  ballotLabels,
  decisionKindLabels,
  outcomeLabels,
  resultLabels,
  roleLabels,
  topicLabels,
} from '../labels.ts';

export type Value = string | number | null | undefined;
/** A cell with a line for each person. The printed names are replaced once the people are linked and merged. */
export type Names = readonly { readonly name: string; readonly remark?: string }[];
export type RecordRow = (Value | Names)[];
export type Column = Readonly<Record<OfficeLanguage, string>> & { readonly width: number };

interface Sheet extends Readonly<Record<OfficeLanguage, string>> {
  readonly columns: readonly Column[];
  rows(record: MinutesRecord, language: OfficeLanguage): RecordRow[];
  /** Set if the extracts of a meeting share their rows. It takes those of all its files. */
  join?(rows: readonly RecordRow[]): RecordRow[];
}

export const answers = { en: { 0: 'No', 1: 'Yes' }, da: { 0: 'Nej', 1: 'Ja' } } as const;

export const column = (en: string, da: string, width = 14): Column => ({ en, da, width });

/** Every row starts with these, so that no question needs a second sheet. */
export const leadingColumns: readonly Column[] = [column('Date', 'Dato', 12), column('Body', 'Organ', 26)];
export const trailingColumns: readonly Column[] = [
  column('Organisation', 'Organisation', 26),
  column('Superseded', 'Erstattet'),
  column('File', 'Fil', 26),
  column('Document', 'Dokument', 15),
];
/** Not in a public workbook, because the public view leaves out reviews. */
export const reviewedColumn: Column = column('Reviewed', 'Gennemgået', 15);
/** Only in a public workbook that leaves out items. */
export const withheldColumn: Column = column('Items withheld from the meeting', 'Udeladte punkter i mødet', 30);
/** Only in a workbook that has such a document. */
export const transcribedColumn: Column = column('Machine-transcribed by', 'Maskintransskriberet af', 26);
export const uncertainColumn: Column = column('Uncertain outcome', 'Usikkert udfald', 20);
export const kindColumn: Column = column('Kind', 'Art', 16);

export const itemColumns: readonly Column[] = [column('Item', 'Punkt', 9), column('Title', 'Titel', 36)];
export const placeColumns: readonly Column[] = [column('Case number', 'Sagsnummer', 22), column('Page', 'Side', 8)];
const countColumns = [column('For', 'For', 7), column('Against', 'Imod', 11), column('Abstained', 'Undlod', 13)];

const lines = (texts: readonly Value[]): string => texts.filter(Boolean).join('\n');
const countsOf = (vote: Vote | null): Value[] => [vote?.counts.yes, vote?.counts.no, vote?.counts.abstain];

function perItem<Fact extends Pick<Item, 'evidence'>>(
  factsOf: (item: Item) => readonly Fact[],
  cells: (fact: Fact, language: OfficeLanguage, item: Item) => RecordRow,
): Sheet['rows'] {
  return ({ items }, language) =>
    items.flatMap((item) =>
      factsOf(item).map((fact) => [
        item.number,
        item.title,
        ...cells(fact, language, item),
        item.caseNumber,
        citedPage(fact, item),
      ]),
    );
}

const decisionCells = perItem(
  (item) => item.decisions,
  (decision, language, item) => {
    const votes = item.votes.filter(({ id }) => decision.votes.includes(id));
    return [
      decisionText(decision, item),
      decision.outcome === 'unknown' ? null : outcomeLabels[language][decision.outcome],
      Math.round(decision.confidence * 100),
      ...countsOf(decidingVote(decision.outcome, votes)),
      decision.dissent.map(({ person, group, text }) => ({ name: person ?? group ?? text })),
    ];
  },
);

export const sheets: readonly Sheet[] = [
  {
    en: 'Decisions',
    da: 'Beslutninger',
    columns: [
      ...itemColumns,
      column('Decision', 'Beslutning', 60),
      column('Outcome', 'Udfald', 20),
      column('Confidence, %', 'Sikkerhed, %', 17),
      ...countColumns,
      column('Dissent', 'Mindretal', 24),
      ...placeColumns,
      uncertainColumn,
      kindColumn,
      column('Topic', 'Emne', 22),
    ],
    rows(record, language) {
      const uncertain = uncertainFacts(record);
      const decisions = record.items.flatMap((item) => item.decisions);
      const cells = decisionCells(record, language);
      return decisions.map((decision, index) => [
        ...(cells[index] ?? []),
        answers[language][uncertain.has(decision.id) ? 1 : 0],
        decisionKindLabels[language][kindOf(decision)],
        decision.topic && topicLabels[language][decision.topic],
      ]);
    },
  },
  {
    en: 'Items',
    da: 'Punkter',
    columns: [
      ...itemColumns,
      column('Decisions', 'Beslutninger', 60),
      column('Attachments', 'Bilag', 36),
      ...placeColumns,
    ],
    rows: perItem(
      (item) => [item],
      ({ decisions, attachments, sections }) => [
        lines(decisions.map((each) => decisionText(each, { sections }))),
        lines(attachments.map(({ name }) => name)),
      ],
    ),
  },
  {
    en: 'Votes',
    da: 'Afstemninger',
    columns: [
      ...itemColumns,
      column('Motion', 'Forslag', 40),
      column('Result', 'Resultat'),
      ...countColumns,
      column('Named votes', 'Navngivne stemmer', 36),
      ...placeColumns,
    ],
    rows: perItem(
      (item) => item.votes,
      (vote, language) => [
        vote.motion,
        vote.result && resultLabels[language][vote.result],
        ...countsOf(vote),
        vote.ballots.map(({ name, option }) => ({ name, remark: `: ${ballotLabels[language][option]}` })),
      ],
    ),
  },
  {
    en: 'Attendance',
    da: 'Fremmøde',
    columns: [
      column('Name', 'Navn', 28),
      column('Party', 'Parti'),
      column('Role', 'Rolle', 18),
      column('Status', 'Status', 18),
    ],
    rows: ({ attendance }, language) =>
      attendance.map(({ name, party, role, status }) => [
        [{ name }],
        party,
        roleLabels[language][role],
        attendanceLabels[language][status],
      ]),
  },
  {
    en: 'Meetings',
    da: 'Møder',
    columns: [column('Start', 'Start', 9), column('Place', 'Sted', 30), column('Items', 'Punkter', 11)],
    rows: ({ meeting, items }) => [[meeting.startTime, meeting.location, items.length]],
    join(rows) {
      const firstIn = (at: number): RecordRow[number] => rows.find((row) => row[at])?.[at];
      const items = rows.reduce((sum, row) => sum + Number(row[2]), 0);
      return rows.length === 0 ? [] : [[firstIn(0), firstIn(1), items]];
    },
  },
];
