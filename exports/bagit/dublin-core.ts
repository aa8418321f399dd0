// Describes an original file in Dublin Core, from its meetings and its supplied metadata.

import { closuresOf } from '#extractors/privacy/closures/closures.ts';
import type { WithheldParts } from '#pipeline/public/view.ts';
import { transcriptionNote } from '#pipeline/readers/formats/transcriptions/machine-label.ts';
import type { Supplied } from '#schemas/edits/supplied.ts';
import type { Failure } from '#schemas/failure.ts';
import type { MinutesRecord } from '#schemas/record.ts';

/** What the description needs of a record, so that the records of a volume need not be in memory together. */
export interface BaggedMeeting {
  readonly id: string;
  readonly organization: string | null;
  readonly body: string | null;
  readonly date: string | null;
  readonly language: string;
  readonly pages: string | null;
  readonly items: number;
  readonly isWithheld: boolean;
  /** What the original has that the public must not see, in words. */
  readonly restrictions: readonly string[];
  readonly hasUnreadPages: boolean;
  readonly transcription: string | null;
}

export interface BaggedFile {
  readonly id: string;
  /** The name and relative path at import. */
  readonly name: string;
  readonly path: string;
  /** Paths in the bag: the original, and the folder of its records and inputs if it has any. */
  readonly original: string;
  readonly folder: string | null;
  readonly pages: number | null;
  readonly supplied: Supplied;
  readonly meetings: readonly BaggedMeeting[];
  readonly failure: Failure | null;
  readonly isPending: boolean;
}

/** The values of each column. Every row has the same columns. */
export type Row = Readonly<Record<string, readonly (string | null | undefined)[]>>;

export function describeMeeting(record: MinutesRecord, view: WithheldParts): BaggedMeeting {
  const { id, language, file, meeting, items, review, issues } = record;
  const found = {
    'closed business':
      view.withheld.some(({ outdated }) => !outdated) || closuresOf(record, view.fullText()).length > 0,
    'masked passages': Boolean(review?.masks?.length),
    'personal identity numbers': issues.some(({ code }) => code === 'PERSONAL_NUMBER'),
    'hidden or redacted text': view.outdated || issues.some(({ code }) => code === 'HIDDEN_TEXT'),
  };
  return {
    id,
    organization: meeting.organization,
    body: meeting.body,
    date: meeting.date,
    language,
    pages: file.part ? `pages ${file.part.firstPage}-${file.part.lastPage}` : null,
    items: items.length,
    transcription: transcriptionNote(record),
    isWithheld: view.withheld[0]?.type === 'document',
    restrictions: Object.entries(found).flatMap(([name, isFound]) => (isFound ? [name] : [])),
    hasUnreadPages: issues.some(
      ({ code, severity }) => code === 'PAGE_FAILED' || (code === 'PAGE_WITHOUT_TEXT' && severity !== 'info'),
    ),
  };
}

export function dublinCore(file: BaggedFile): Row {
  const { id, meetings, supplied, pages } = file;
  const organizations = [supplied.organization, ...meetings.map(({ organization }) => organization)];
  const bodies = [supplied.body, ...meetings.map(({ body }) => body)];
  const dates = [...new Set(meetings.flatMap(({ date }) => date ?? []))].sort();
  const date = dates.length > 1 ? `${dates[0]}/${dates.at(-1)}` : (dates[0] ?? supplied.date);
  const creator = bodies.find(Boolean) ?? organizations.find(Boolean);
  const contents = meetings.map((one) => [one.date, one.body, one.pages].filter(Boolean).join(', '));
  return {
    filename: [file.original],
    'dc.title': [creator && date ? `${creator}, ${date}` : file.name],
    'dc.creator': [...organizations, ...bodies],
    'dc.date': [date],
    'dc.description': [status(file)],
    'dc.type': ['Text'],
    'dc.format': [pages === null ? null : 'application/pdf'],
    'dc.identifier': [`sha256:${id}`, supplied.shelfMark],
    'dc.source': [supplied.sourceUrl],
    'dc.language': meetings.map(({ language }) => language).filter((language) => language !== 'und'),
    'dc.relation': [file.folder],
    'dc.rights': [rights(file)],
    'dcterms.accessRights': [supplied.access],
    'dcterms.extent': [pages === null ? null : `${pages} ${pages === 1 ? 'page' : 'pages'}`],
    'dcterms.tableOfContents': [meetings.length > 1 ? contents.join('; ') : null],
    original_filename: [file.name],
    original_path: [file.path],
    shelf_mark: [supplied.shelfMark],
    supplied_date: [supplied.date],
    supplied_metadata: Object.entries(supplied.extra ?? {}).map(([header, value]) => `${header}: ${value}`),
  };
}

function status({ meetings, failure, isPending }: BaggedFile): string {
  const failed = failure && `(${failure.code}): ${failure.message}`;
  if (meetings.length === 0) return failed ? `Extraction failed ${failed}` : 'Not processed yet.';
  return [
    meetings.length > 1 && `A volume of ${meetings.length} meetings.`,
    'Values that were not supplied or corrected are machine-read.',
    ...new Set(meetings.map(({ transcription }) => transcription)),
    meetings.some(({ hasUnreadPages }) => hasUnreadPages) && 'Some pages could not be read.',
    failed && `A later extraction failed ${failed}`,
    isPending && 'An update of the records was pending.',
  ]
    .filter(Boolean)
    .join(' ');
}

function rights({ supplied, meetings, isPending }: BaggedFile): string {
  if (supplied.restricted) return `Restricted: the supplied access condition is "${supplied.access ?? 'restricted'}".`;
  if (meetings.length > 0 && meetings.every(({ isWithheld }) => isWithheld))
    return 'Restricted: the whole document is withheld from the public.';
  const found = new Set(meetings.flatMap(({ restrictions }) => restrictions));
  if (found.size > 0) return `Partly restricted: the document has ${[...found].join(', ')}.`;
  if (meetings.length === 0 || isPending || meetings.some(({ hasUnreadPages }) => hasUnreadPages))
    return 'Unknown: the document has not been fully checked for restrictions.';
  return 'No restriction detected. Detection is incomplete, and the document may contain personal data.';
}
