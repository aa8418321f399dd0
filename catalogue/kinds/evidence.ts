// Stores what each document and its file's name say about its kind.

import type { DatabaseSync } from 'node:sqlite';
import { weighKind } from '#extractors/assemble/kind/weighing.ts';
import type { Sign } from '#extractors/assemble/kind/weights.ts';
import { lexiconFor } from '#extractors/languages/languages.ts';
import { enclosureNote } from '#extractors/validation/word-checks.ts';
import { hasSettledKind } from '#pipeline/stages/edits/kept-kind.ts';
import { isPaperKind } from '#schemas/papers.ts';
import type { DocumentKind, MinutesRecord } from '#schemas/record.ts';
import { readFileName } from '../links/dates/file-names.ts';
import { slug } from '../links/names.ts';
import { enclosedDates } from './enclosed-dates.ts';
import { mayBeMisjudged, namedKind, titledKind } from './file-name.ts';

/** `chooseKinds` compares only the documents that have one of these in common. */
export const sharedKeys = ['file', 'folder', 'sitting'] as const;

export const kindDefinitions: readonly string[] = [
  `CREATE TABLE link_kinds (document TEXT PRIMARY KEY REFERENCES documents(id) ON DELETE CASCADE, evidence TEXT NOT NULL,
    doubt TEXT, file TEXT NOT NULL, folder TEXT NOT NULL, sitting TEXT) STRICT`,
  ...sharedKeys.map((key) => `CREATE INDEX link_kinds_${key} ON link_kinds(${key}, document)`),
];

export interface KindEvidence {
  readonly id: string;
  readonly file: string;
  readonly isPart: boolean;
  /** As in the record. */
  readonly kind: DocumentKind;
  /** A person has given the kind, or has corrected or approved the document. */
  readonly isSettled: boolean;
  /** Only the first of those. */
  readonly isGiven?: true;
  readonly named: DocumentKind | null;
  /** What its title calls it. */
  readonly titled: DocumentKind | null;
  /** Equal for the documents that print the same organization, body and date. Null without a date. */
  readonly sitting: string | null;
  readonly startTime: string | null;
  readonly folder: string;
  /** Equal for the files of one folder whose names differ only in their dates and numbers. */
  readonly series: string;
  readonly date: string | null;
  /** Null if nothing speaks against the record's kind, or its text is missing. */
  readonly weighed: { readonly weight: number; readonly signs: readonly Sign[] } | null;
  /** Set if it is an agenda that encloses earlier minutes. */
  readonly encloses: { readonly dates: readonly string[] } | null;
}

/** `record` is as it is stored. */
export function kindEvidenceWriter(db: DatabaseSync): (record: MinutesRecord, text: string | null) => void {
  const insert = db.prepare('INSERT INTO link_kinds VALUES (?, ?, NULL, ?, ?, ?)');
  return (record, text) => {
    const evidence = evidenceOf(record, text);
    insert.run(record.id, JSON.stringify(evidence), ...sharedKeys.map((key) => evidence[key]));
  };
}

function evidenceOf(record: MinutesRecord, text: string | null): KindEvidence {
  const { id, file, language, meeting, documentKind: kind, issues } = record;
  const path = file.path ?? file.name;
  const folder = path.split('/').slice(0, -1).join('/');
  const isPacket = isPaperKind(kind) && issues.some(({ message }) => message.startsWith(enclosureNote));
  return {
    id,
    file: file.sha256,
    isPart: file.part !== undefined,
    kind,
    isSettled: hasSettledKind(record),
    ...(record.supplied?.documentKind && { isGiven: true }),
    named: namedKind(record),
    titled: titledKind(meeting.title ?? '', language),
    sitting: meeting.date && [meeting.organization, meeting.body, meeting.date].map((part) => slug(part ?? '')).join(),
    startTime: meeting.startTime,
    folder,
    series: `${folder} ${readFileName(path, language).pattern}`,
    date: meeting.date,
    weighed: text !== null && !isPacket && mayBeMisjudged(record) ? weighed(record, text) : null,
    encloses: isPacket ? { dates: text === null ? [] : enclosedDates(record, text) } : null,
  };
}

function weighed(record: MinutesRecord, text: string): KindEvidence['weighed'] {
  const [body = '', margins = ''] = text.split('\f');
  if (body.trim() === '') return null;
  const [lexicon, isPart] = [lexiconFor(record.language), record.file.part !== undefined];
  const { weight, signs, kind } = weighKind({ ...record, body, margins, lexicon, isPart });
  // An index of meetings has no date, and is a paper whatever its weight.
  const isIndex = isPaperKind(record.documentKind) && !isPaperKind(kind) && record.meeting.date === null;
  return isIndex ? null : { weight, signs };
}
