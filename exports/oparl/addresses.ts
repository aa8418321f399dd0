// Builds the URLs that identify OParl objects and lists.
import { hash } from 'node:crypto';
import type { MinutesRecord } from '#schemas/record.ts';
import type { ExportSettings } from '../format.ts';
import { documentPath } from '../output/document-files.ts';

export interface Addresses {
  /** The address of an object of a type, such as `https://example.org/oparl/agendaitem/3fa0….i3`. */
  of(type: OParlType, id: string): string;
  /** The fields of a `File` that describe a document's PDF. In a public export, that is its public PDF. */
  pdf(document: StoredPdf): Readonly<Record<string, string | number>>;
}

export interface StoredPdf {
  readonly id: string;
  readonly file: string;
  readonly fileName: string;
  readonly size: number;
}

export type OParlType =
  | 'AgendaItem'
  | 'Body'
  | 'Consultation'
  | 'File'
  | 'Location'
  | 'Meeting'
  | 'Membership'
  | 'Organization'
  | 'Paper'
  | 'Person';

export function addressesBelow({ baseUrl, publicStore, meetingIds }: ExportSettings): Addresses {
  const of: Addresses['of'] = (type, id) => {
    const isOfMeeting = type === 'Meeting' || type === 'Location';
    return `${baseUrl}${type.toLowerCase()}/${encodeURIComponent((isOfMeeting && meetingIds?.get(id)) || id)}`;
  };
  const mimeType = 'application/pdf';
  return {
    of,
    pdf: ({ id, file, fileName, size }) =>
      publicStore
        ? { fileName: `${id}.pdf`, mimeType, accessUrl: `${baseUrl}file/${documentPath(id, 'pdf')}` }
        : { fileName, mimeType, size, accessUrl: `${of('File', file)}.pdf` },
  };
}

/** What every object says it is. */
export function typeOf(type: OParlType): string {
  return `https://schema.oparl.org/1.1/${type}`;
}

/** The same for every document that names the organisation. If none is named, the file is a Body of its own. */
export function bodyId({ meeting, file }: MinutesRecord): string {
  return meeting.organization === null ? file.sha256 : nameDigest(meeting.organization);
}

/** The council, board or committee that met. */
export function committeeId(record: MinutesRecord): string {
  return `${bodyId(record)}-${nameDigest(record.meeting.body ?? '')}`;
}

function nameDigest(name: string): string {
  return hash(
    'sha256',
    name
      .normalize('NFC')
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{N}]/gu, ''),
  ).slice(0, 16);
}

export const bodyLists = ['organization', 'person', 'meeting', 'paper'] as const;

/** Relative to both the base URL and the export folder. */
export function listPath(record: MinutesRecord, list: (typeof bodyLists)[number]): string {
  return `lists/${bodyId(record)}/${list}`;
}

/** The default base URL, which no server can have (RFC 2606). */
export const unknownAddress = 'https://minutebook.invalid/oparl/';
