// A record into objects of OParl 1.1: the body, its meeting with the items, people, organizations, papers.

import { uncertainFacts } from '#catalogue/uncertainty.ts';
import { mainDecisions } from '#extractors/parse/decisions/main-motions.ts';
import { transcribedBy } from '#pipeline/readers/formats/transcriptions/machine-label.ts';
import { kindOf } from '#schemas/decision.ts';
import type { Attachment, Item, MinutesRecord } from '#schemas/record.ts';
import { meetingEnd, meetingStart } from '../date-time.ts';
import { decisionText } from '../decision-text.ts';
import type { ExportSettings } from '../format.ts';
import { type Addresses, addressesBelow, bodyId, bodyLists, committeeId, listPath, typeOf } from './addresses.ts';
import { type LinkedPaper, paperFile } from './files.ts';
import { type OParlObject, organizationsOf, peopleOf } from './people.ts';

export interface OParlDocument {
  readonly body: OParlObject;
  readonly organization: readonly OParlObject[];
  readonly person: readonly OParlObject[];
  readonly meeting: OParlObject;
  readonly paper: readonly OParlObject[];
}

export function oparlDocument(
  record: MinutesRecord,
  settings: ExportSettings,
  withheldItems = 0,
  papers: readonly LinkedPaper[] = [],
): OParlDocument {
  const { baseUrl, timeZone } = settings;
  const addresses = addressesBelow(settings);
  return {
    body: bodyOf(record, addresses, baseUrl),
    organization: organizationsOf(record, addresses),
    person: peopleOf(record, addresses),
    meeting: {
      ...meetingOf(record, addresses, timeZone, papers),
      ...known('minutebook:withheldItems', withheldItems || null),
    },
    paper: record.items.flatMap((item) => papersOf(item, record, addresses)),
  };
}

/** In OParl a body (Körperschaft) is the municipality or company; the council is one of its organizations. */
function bodyOf(record: MinutesRecord, addresses: Addresses, baseUrl: string): OParlObject {
  const { meeting, file } = record;
  return {
    id: addresses.of('Body', bodyId(record)),
    type: typeOf('Body'),
    name: meeting.organization ?? meeting.body ?? file.name,
    ...Object.fromEntries(bodyLists.map((list) => [list, baseUrl + listPath(record, list)])),
    legislativeTerm: [],
  };
}

function meetingOf(
  record: MinutesRecord,
  addresses: Addresses,
  timeZone: string | undefined,
  papers: readonly LinkedPaper[],
): OParlObject {
  const { id, meeting, attendance, items, attachments } = record;
  const own = papers.filter(({ item }) => item === null);
  const invitation = own.find(({ kind, attachment }) => kind === 'agenda' && attachment === null);
  const there = attendance.filter(({ status }) => status === 'present' || status === 'partial' || status === 'remote');
  return {
    id: addresses.of('Meeting', id),
    type: typeOf('Meeting'),
    ...known('name', meeting.title),
    meetingState: 'durchgeführt',
    ...known('start', meetingStart(meeting, timeZone)),
    ...known('end', meetingEnd(meeting, timeZone)),
    ...(meeting.location === null ? {} : { location: locationOf(meeting.location, id, addresses) }),
    organization: [addresses.of('Organization', committeeId(record))],
    participant: there.map((entry) => addresses.of('Person', `${id}.${entry.id}`)),
    ...(invitation && { invitation: paperFile(invitation, addresses) }),
    resultsProtocol: protocolOf(record, addresses),
    ...auxiliaryFiles(
      attachments,
      own.filter((paper) => paper !== invitation),
      record,
      addresses,
    ),
    agendaItem: items.map((item, order) => agendaItemOf(item, order, record, addresses, papers)),
  };
}

function locationOf(description: string, id: string, addresses: Addresses): OParlObject {
  return { id: addresses.of('Location', id), type: typeOf('Location'), description };
}

/** The minutes themselves. */
function protocolOf({ id, file, supplied, extraction }: MinutesRecord, addresses: Addresses): OParlObject {
  return {
    id: addresses.of('File', id),
    type: typeOf('File'),
    ...addresses.pdf({ id, file: file.sha256, fileName: file.name, size: file.size }),
    ...known('minutebook:transcribedBy', transcribedBy({ extraction })),
    ...known('web', supplied?.sourceUrl ?? null),
  };
}

function agendaItemOf(
  item: Item,
  order: number,
  record: MinutesRecord,
  addresses: Addresses,
  papers: readonly LinkedPaper[],
): OParlObject {
  const own = papers.filter((paper) => paper.item === `${record.id}.${item.id}`);
  const { decisions, attachments } = item;
  const last = mainDecisions(decisions, record.language).at(-1);
  return {
    id: addresses.of('AgendaItem', `${record.id}.${item.id}`),
    type: typeOf('AgendaItem'),
    ...known('number', item.number),
    order,
    name: item.title,
    ...known('public', item.public),
    ...(item.caseNumber === null ? {} : { consultation: addresses.of('Consultation', `${record.id}.${item.id}`) }),
    ...known('result', last?.outcome ?? null),
    ...(last && uncertainFacts({ ...record, items: [item] }).has(last.id) && { 'minutebook:uncertainResult': true }),
    ...(last && { 'minutebook:decisionKind': kindOf(last) }),
    ...(last?.topic && { 'minutebook:topic': last.topic }),
    ...(decisions.length === 0
      ? {}
      : { resolutionText: decisions.map((each) => decisionText(each, item)).join('\n\n') }),
    ...auxiliaryFiles(attachments, own, record, addresses),
    ...(item.references.length === 0 ? {} : { keyword: item.references }),
  };
}

/** A listed attachment keeps its id, name and printed link when it gets a file. */
function auxiliaryFiles(
  attachments: readonly Attachment[],
  papers: readonly LinkedPaper[],
  record: MinutesRecord,
  addresses: Addresses,
): OParlObject {
  const listed = attachments.map((attachment) => {
    const paper = papers.find((each) => each.attachment === `${record.id}.${attachment.id}`);
    const printed = fileOf(attachment, record, addresses);
    if (paper === undefined) return printed;
    const file = paperFile(paper, addresses);
    return { ...file, ...printed, accessUrl: attachment.url ?? file.accessUrl };
  });
  const others = papers.filter(({ attachment }) => attachment === null).map((paper) => paperFile(paper, addresses));
  return listed.length + others.length === 0 ? {} : { auxiliaryFile: [...listed, ...others] };
}

/** Where OParl has no field for the number of a paper, its name carries it as printed. */
function fileOf({ id, name, fileName, url }: Attachment, record: MinutesRecord, addresses: Addresses): OParlObject {
  return {
    id: addresses.of('File', `${record.id}.${id}`),
    type: typeOf('File'),
    name,
    ...known('fileName', fileName),
    accessUrl: url ?? addresses.of('File', `${record.id}.${id}`),
  };
}

/** A case is a paper in consultation: that is how OParl leads from one meeting to the next. */
function papersOf(item: Item, record: MinutesRecord, addresses: Addresses): OParlObject[] {
  if (item.caseNumber === null) return [];
  const paper = addresses.of('Paper', `${record.id}.${item.id}`);
  return [
    {
      id: paper,
      type: typeOf('Paper'),
      body: addresses.of('Body', bodyId(record)),
      name: item.title,
      reference: item.caseNumber,
      consultation: [
        {
          id: addresses.of('Consultation', `${record.id}.${item.id}`),
          type: typeOf('Consultation'),
          paper,
          agendaItem: addresses.of('AgendaItem', `${record.id}.${item.id}`),
          meeting: addresses.of('Meeting', record.id),
          organization: [addresses.of('Organization', committeeId(record))],
          authoritative: item.decisions.length > 0,
        },
      ],
    },
  ];
}

/** A field that is left out where nothing is known: OParl has no null. */
function known(name: string, value: unknown): OParlObject {
  return value === null ? {} : { [name]: value };
}
