// Converts an item to the flat document that search engines index.

import { keywordsOf } from '#catalogue/facets/keywords.ts';
import { mentionsOf } from '#catalogue/facets/mentions.ts';
import { adopted, filtersFinding } from '#catalogue/outcomes.ts';
import { uncertainFacts } from '#catalogue/uncertainty.ts';
import { mainDecisions, standingDecisions } from '#extractors/parse/decisions/main-motions.ts';
import { transcribedBy } from '#pipeline/readers/formats/transcriptions/machine-label.ts';
import { kindOf } from '#schemas/decision.ts';
import { decidingVote } from '#schemas/decision-summary.ts';
import type { Item, MinutesRecord, Vote } from '#schemas/record.ts';
import { decisionText } from '../decision-text.ts';
import { type DecisionFields, distinct, withoutDecisions } from './decision-fields.ts';
import { type SiteLinks, type SitePlace, siteLinks } from './site-links.ts';

/** What the catalogue makes of the document. A linked paper or an extract has the names and the date of its meeting. */
export interface CatalogueFields {
  readonly organizationName: string | null;
  readonly bodyName: string | null;
  readonly bodyId: string | null;
  /** `bodyId`, then the other bodies of a joint meeting. */
  readonly bodyIds: readonly string[];
  /** Another version counts instead, or the minutes that this extract repeats. */
  readonly superseded: boolean;
  /** 20240305 for 5 March 2024. */
  readonly dateNumber: number | null;
  /** Those who were at the meeting, for all or part of it, each in one spelling. */
  readonly attendees: readonly string[];
}

/** Only a linked paper or an extract has the two lists. Its meeting's heading then takes the place of what it prints. */
export interface FeedMeeting extends CatalogueFields, Pick<MinutesRecord['meeting'], 'date' | 'body' | 'organization'> {
  /** The `document` of each version of the minutes, and of any further meeting that had the paper. */
  readonly meetings?: readonly string[];
  /** The `id` of each of their items that it belongs to. */
  readonly meetingItems?: readonly string[];
  /** By the id of each item that has decisions or sums. */
  readonly items?: Readonly<Record<string, DecisionFields>> | undefined;
  readonly site?: SitePlace | undefined;
}

/** Field names are the same for every engine. Lists are empty and values null where the document does not say. */
export interface SearchDocument
  extends CatalogueFields,
    DecisionFields,
    SiteLinks,
    Pick<FeedMeeting, 'meetings' | 'meetingItems'> {
  /** Document id and id in the record: `…_i3`, with the one separator that all engines allow in an id. */
  readonly id: string;
  readonly document: string;
  readonly item: string;
  readonly language: string;
  readonly kind: MinutesRecord['documentKind'];
  readonly approval: MinutesRecord['approvalStatus'];
  readonly organization: string | null;
  readonly body: string | null;
  readonly date: string | null;
  readonly year: number | null;
  readonly number: string | null;
  readonly order: number;
  readonly title: string;
  readonly classification: Item['classification'];
  readonly public: boolean | null;
  readonly caseNumber: string | null;
  readonly references: readonly string[];
  /** The whole text of the item, section by section. */
  readonly text: string;
  /** Each with its operative text. A field of its own would be refused by the strict mapping of an existing index. */
  readonly decisions: readonly string[];
  /** With `adopted` beside `adopted-amended`, so that a filter finds both. */
  readonly outcomes: readonly string[];
  /** Those of `outcomes` that rest only on decisions that may be misread. Omitted if there are none. */
  readonly uncertainOutcomes?: readonly string[];
  readonly results: readonly string[];
  readonly yes: number | null;
  readonly no: number | null;
  readonly abstain: number | null;
  readonly movers: readonly string[];
  readonly voters: readonly string[];
  readonly attachments: readonly string[];
  readonly attachmentReferences: readonly string[];
  readonly referredTo: readonly string[];
  readonly keywords: readonly string[];
  /** Named in the text; English items only. */
  readonly mentionedPeople: readonly string[];
  readonly mentionedOrganizations: readonly string[];
  readonly mentionedPlaces: readonly string[];
  readonly pageStart: number;
  readonly pageEnd: number;
  readonly file: string;
  readonly path: string;
  readonly shelfMark: string | null;
  readonly sourceUrl: string | null;
  /** Omitted unless a language model transcribed the document, so that an older strict mapping takes all others. */
  readonly transcribedBy?: string;
}

/** The id of an item in a search engine. */
export function searchId(document: string, item: string): string {
  return `${document}_${item}`;
}

/** The vote that settled the item: on the last of its main motions that was adopted, or else on the last of them. */
function voteOn({ decisions, votes }: Item, language: string): Vote | null {
  const business = decisions.filter((decision) => kindOf(decision) === 'business');
  const main = mainDecisions(business.length > 0 ? business : decisions, language);
  const last = main.findLast(({ outcome }) => adopted.includes(outcome)) ?? main.at(-1);
  const isOnlyMatter = decisions.length <= 1 && votes.length === 1;
  return decidingVote(
    last?.outcome ?? 'unknown',
    isOnlyMatter ? votes : votes.filter(({ id }) => last?.votes.includes(id)),
  );
}

export function searchDocument(record: MinutesRecord, item: Item, linked?: FeedMeeting): SearchDocument {
  const counted = voteOn(item, record.language)?.counts;
  const [keywords = []] = keywordsOf({ ...record, attendance: [], items: [item] });
  const mentions = mentionsOf(item, record.language);
  return {
    id: searchId(record.id, item.id),
    document: record.id,
    item: item.id,
    ...meetingFields(record, linked),
    number: item.number,
    order: item.order,
    title: item.title,
    classification: item.classification,
    public: item.public,
    caseNumber: item.caseNumber,
    references: item.references,
    text: item.sections.map(sectionText).join('\n\n'),
    decisions: item.decisions.map((each) => decisionText(each, item)),
    ...outcomeFields(record, item, linked),
    yes: counted?.yes ?? null,
    no: counted?.no ?? null,
    abstain: counted?.abstain ?? null,
    movers: distinct(item.votes.flatMap(({ mover, seconder }) => [mover, seconder])),
    voters: distinct(item.votes.flatMap(({ ballots }) => ballots.map(({ name }) => name))),
    attachments: item.attachments.map(({ name }) => name),
    attachmentReferences: distinct(item.attachments.map(({ reference }) => reference)),
    referredTo: distinct(item.referrals.map((referral) => referral.body)),
    keywords,
    mentionedPeople: mentions.people,
    mentionedOrganizations: mentions.organizations,
    mentionedPlaces: mentions.places,
    pageStart: item.pageStart,
    pageEnd: item.pageEnd,
    ...siteLinks(linked?.site, record, item.id, item.pageStart),
    ...fileFields(record),
  };
}

export type MeetingFields = Pick<
  SearchDocument,
  'language' | 'kind' | 'approval' | 'organization' | 'body' | 'date' | 'year' | 'meetings' | 'meetingItems'
> &
  CatalogueFields;

export function meetingFields(record: MinutesRecord, linked?: FeedMeeting): MeetingFields {
  const { organization, body } = linked?.meetings ? linked : record.meeting;
  const { date } = linked ?? record.meeting;
  const ids = linked?.meetings && { meetings: linked.meetings, meetingItems: linked.meetingItems ?? [] };
  return {
    language: record.language,
    kind: record.documentKind,
    approval: record.approvalStatus,
    organization,
    body,
    date,
    year: date === null ? null : Number(date.slice(0, 4)),
    ...ids,
    organizationName: linked?.organizationName ?? null,
    bodyName: linked?.bodyName ?? null,
    bodyId: linked?.bodyId ?? null,
    bodyIds: linked?.bodyIds ?? [],
    superseded: linked?.superseded ?? false,
    dateNumber: linked?.dateNumber ?? null,
    attendees: linked?.attendees ?? [],
  };
}

export type OutcomeFields = Pick<SearchDocument, 'outcomes' | 'uncertainOutcomes' | 'results'> & DecisionFields;

export function outcomeFields(record: MinutesRecord, item: Item, linked?: FeedMeeting): OutcomeFields {
  const uncertain = uncertainFacts({ ...record, items: [item] });
  const found = standingDecisions(item.decisions, record.language).flatMap(({ id, outcome }) =>
    filtersFinding(outcome).map((value) => ({ id, value })),
  );
  const standing = Map.groupBy(found, ({ value }) => value);
  const uncertainOutcomes = [...standing].flatMap(([outcome, decisions]) =>
    decisions.every(({ id }) => uncertain.has(id)) ? outcome : [],
  );
  return {
    outcomes: [...standing.keys()],
    ...(uncertainOutcomes.length > 0 && { uncertainOutcomes }),
    ...(linked?.items?.[item.id] ?? { ...withoutDecisions, decisionKinds: distinct(item.decisions.map(kindOf)) }),
    results: distinct(item.votes.map(({ result }) => result)),
  };
}

export type FileFields = Pick<SearchDocument, 'file' | 'path' | 'shelfMark' | 'sourceUrl' | 'transcribedBy'>;

export function fileFields(record: MinutesRecord): FileFields {
  const models = transcribedBy(record);
  return {
    file: record.file.name,
    path: record.file.path ?? record.file.name,
    shelfMark: record.supplied?.shelfMark ?? null,
    sourceUrl: record.supplied?.sourceUrl ?? null,
    ...(models && { transcribedBy: models }),
  };
}

function sectionText({ heading, text }: Item['sections'][number]): string {
  return heading === null ? text : `${heading}\n${text}`;
}
