// Stores the few facts of each meeting that body resolution compares, so that an update need not read records again.

import type { DatabaseSync, SQLOutputValue } from 'node:sqlite';
import { type Fingerprint, fingerprintOf } from '#extractors/annotators/profile/template/fingerprint.ts';
import { judgementThresholds } from '#extractors/judgement/thresholds.ts';
import { isPaperKind } from '#schemas/papers.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { memoised } from '../memoised.ts';
import { bodyPrefixesIn } from './bodies/body-prefixes.ts';
import { spellingsIn } from './bodies/capitals.ts';
import { type Members, memberKey, membersOf } from './bodies/members.ts';
import { nameWords } from './names.ts';
import { textOrNull } from './values.ts';

export const signatureDefinitions: readonly string[] = [
  `CREATE TABLE link_signatures (meeting TEXT PRIMARY KEY REFERENCES meetings(id) ON DELETE CASCADE, language TEXT NOT NULL,
    members TEXT NOT NULL, supplied_organization INTEGER NOT NULL, supplied_body INTEGER NOT NULL, extract_key TEXT,
    scanned INTEGER NOT NULL, volume TEXT, body_prefixes TEXT NOT NULL, spellings TEXT NOT NULL, scanned_pages TEXT NOT NULL,
    answer INTEGER, default_currency TEXT) STRICT`,
  `CREATE TABLE link_templates (meeting TEXT PRIMARY KEY REFERENCES meetings(id) ON DELETE CASCADE,
    wording BLOB NOT NULL, names BLOB NOT NULL) STRICT`,
];

export interface Signature {
  readonly id: string;
  readonly date: string | null;
  readonly language: string;
  readonly organization: string | null;
  readonly body: string | null;
  /** 1 if a person has given the body, and 0 if there is none. */
  readonly bodyConfidence: number;
  /** Which names came from metadata. */
  readonly supplied: { readonly organization: boolean; readonly body: boolean };
  /** Equal for single-item documents with the same header from the same software. */
  readonly extractKey: string | null;
  readonly isScan: boolean;
  /** Its names were read by OCR, or from the text layer of a scan. */
  readonly hasScannedHeader: boolean;
  /** The id of its file, if that holds several meetings. */
  readonly volume: string | null;
  /** True unless an earlier meeting lies in the same file. */
  readonly opensFile: boolean;
  /** It is an agenda or another paper, and not minutes. */
  readonly isPaper: boolean;
  readonly fileName: string;
  /** Where the file lay in its delivery, without its name. Public output has no folders. */
  readonly folder: string;
  readonly title: string | null;
  /** A person has corrected, reviewed or supplied its body. */
  readonly isBodyConfirmed: boolean;
  readonly location: string | null;
  /** Without staff and guests. */
  members(): Members;
  /** The capitalised words that its text prints before the name of its body: "Elm Park" in "Elm Park Town Council". */
  bodyPrefixes(): readonly string[];
  /** How its text writes the names that its heading prints in capitals. */
  spellings(): readonly string[];
  template(): Fingerprint;
}

/** The opening of a section tends to be boilerplate; the rest is its subject. */
const openingLength = 120;

/** Enough to tell templates apart, and small enough for two rows to fit a database page. */
const maxWording = 400;

export function signatureWriter(db: DatabaseSync): (record: MinutesRecord) => void {
  const signature = db.prepare('INSERT INTO link_signatures VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, NULL, NULL)');
  const template = db.prepare('INSERT INTO link_templates VALUES (?, ?, ?)');
  return (record) => {
    const { id, language, meeting, attendance, items, supplied } = record;
    const members = attendance.flatMap(({ name, role }) =>
      role === 'staff' || role === 'guest' ? [] : memberKey(name),
    );
    signature.run(
      id,
      language,
      members.join(),
      supplied?.organization ? 1 : 0,
      supplied?.body ? 1 : 0,
      extractKey(record),
      Number(record.extraction.coverage.textPages === 0),
      record.file.part ? record.file.sha256 : null,
      JSON.stringify(bodyPrefixesIn(record)),
      JSON.stringify(spellingsIn(record)),
      JSON.stringify(scannedPages(record)),
    );
    // From the record, not the canonical text, so that a public catalogue holds no hashes of closed text.
    const text = [
      ...[meeting.title, meeting.organization, meeting.body, meeting.location],
      ...attendance.map(({ verbatim }) => verbatim),
      ...items.flatMap(({ title, sections }) => [title, ...sections.map((part) => part.text.slice(0, openingLength))]),
    ].join('\n');
    const { wording, names } = fingerprintOf({ text });
    template.run(id, wording.slice(0, maxWording), names);
  };
}

/** The pages whose letters may be misread. A record shows a scan's own text layer only by its lower trust. */
function scannedPages({ extraction }: MinutesRecord): number[] {
  return extraction.pages.flatMap(({ number, textSource, textTrust, machineTranscription }) => {
    const isLayer = textSource !== 'none' && textTrust <= judgementThresholds.hiddenTrust;
    return textSource === 'ocr' || isLayer || machineTranscription ? number : [];
  });
}

function extractKey({ meeting: { body, date, startTime, location }, items, file }: MinutesRecord): string | null {
  if (body === null || date === null || items.filter(({ level }) => level === 1).length !== 1) return null;
  return JSON.stringify([nameWords(body), date, startTime, location, file.producer]);
}

/**
 * Of these meetings or of all, oldest first. Members and templates are loaded on demand, because most are never
 * compared. `onLoad` is told the name of each such detail that is loaded.
 */
export function readSignatures(
  db: DatabaseSync,
  only?: readonly string[],
  onLoad?: (detail: string, id: string) => void,
): Signature[] {
  const loader = <Detail>(name: string, sql: string, read: (row: Row) => Detail): ((id: string) => Detail) => {
    const select = db.prepare(`${sql} WHERE meeting = ?`);
    return memoised((id) => {
      onLoad?.(name, id);
      return read(select.get(id) ?? {});
    });
  };
  const membersAt = loader('members', 'SELECT members, scanned_pages FROM link_signatures', (row) =>
    membersOf(String(row.members).match(/[^,]+/g) ?? [], row.scanned_pages !== '[]'),
  );
  const listIn = (row: Row): string[] => JSON.parse(String(row.list));
  const prefixesAt = loader('bodyPrefixes', 'SELECT body_prefixes AS list FROM link_signatures', listIn);
  const spellingsAt = loader('spellings', 'SELECT spellings AS list FROM link_signatures', listIn);
  const templateAt = loader('template', 'SELECT wording, names FROM link_templates', (row) => ({
    wording: hashesOf(row.wording),
    names: hashesOf(row.names),
  }));
  const rows = db.prepare(
    `SELECT m.id, m.date, m.organization, m.body, m.location, d.name, d.file_id, s.language, s.supplied_organization,
      s.supplied_body, s.extract_key, s.scanned, s.volume, m.body_confidence, m.body_confirmed_by, m.title, d.path, d.kind,
      iif(s.scanned_pages = '[]', 0, EXISTS (SELECT 1 FROM json_each(s.scanned_pages)
        WHERE value = coalesce(m.body_page, m.date_page, value))) AS scanned_header
      FROM meetings m JOIN link_signatures s ON s.meeting = m.id JOIN documents d ON d.id = m.id
      ${only ? 'WHERE m.id IN (SELECT value FROM json_each(?))' : ''} ORDER BY m.date, m.id`,
  );
  return rows.all(...(only ? [JSON.stringify(only)] : [])).map((row): Signature => {
    const id = String(row.id);
    return {
      id,
      date: textOrNull(row.date),
      language: String(row.language),
      organization: textOrNull(row.organization),
      body: textOrNull(row.body),
      bodyConfidence: row.body === null ? 0 : row.supplied_body === 1 ? 1 : Number(row.body_confidence),
      supplied: { organization: row.supplied_organization === 1, body: row.supplied_body === 1 },
      extractKey: textOrNull(row.extract_key),
      isScan: row.scanned === 1,
      hasScannedHeader: row.scanned_header === 1,
      volume: textOrNull(row.volume),
      opensFile: row.id === row.file_id,
      isPaper: isPaperKind(row.kind),
      fileName: String(row.name),
      folder: String(row.path).split('/').slice(0, -1).join('/'),
      title: textOrNull(row.title),
      isBodyConfirmed: row.body !== null && row.body_confirmed_by !== null,
      location: textOrNull(row.location),
      members: () => membersAt(id),
      bodyPrefixes: () => prefixesAt(id),
      spellings: () => spellingsAt(id),
      template: () => templateAt(id),
    };
  });
}

type Row = Readonly<Record<string, SQLOutputValue>>;

const hashesOf = (blob: unknown): Int32Array =>
  blob instanceof Uint8Array ? new Int32Array(blob.slice().buffer) : new Int32Array();
