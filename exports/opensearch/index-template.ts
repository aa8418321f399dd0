// The fields of a search document into an index template: which are words, which are values, in which language.
import { settingsByCode } from '#languages/compiled/settings.ts';
import type { DecisionFields } from '../search/decision-fields.ts';
import type { CatalogueFields } from '../search/item-document.ts';

/** The analysers of languages that Elasticsearch and OpenSearch bring along, by the code of the language. */
export const languageAnalyzers: Readonly<Record<string, string>> = Object.fromEntries(
  settingsByCode.flatMap(({ code, search }) => (search.openSearchAnalyzer ? [[code, search.openSearchAnalyzer]] : [])),
);

/** Names of the index and its template. */
export const indexName = 'minutebook-items';
export const passageIndexName = 'minutebook-passages';

const keyword = { type: 'keyword', ignore_above: 1024 } as const;
const words = { type: 'text', analyzer: 'folded' } as const;
/** Words that are looked for and counted as they stand. */
const name = { ...words, fields: { raw: keyword } } as const;
const number = { type: 'integer' } as const;
/** A company counts its votes by shares, which can be billions. */
const votes = { type: 'long' } as const;

/** Items and passages have them alike. */
const catalogueFields = {
  organizationName: name,
  bodyName: name,
  bodyId: keyword,
  bodyIds: keyword,
  superseded: { type: 'boolean' },
  dateNumber: number,
  // Only a filter. As words, a member's name would match every item of the meeting.
  attendees: keyword,
} as const satisfies Record<keyof CatalogueFields, object>;

/** Likewise. */
const decisionFields = {
  decisionKinds: keyword,
  kindOutcomes: keyword,
  topics: keyword,
  topicOutcomes: keyword,
  payees: name,
  payeeIds: keyword,
  sums: { type: 'double' },
  currencies: keyword,
  expenditure: { type: 'double' },
} as const satisfies Record<keyof DecisionFields, object>;

const fields = {
  id: keyword,
  document: keyword,
  item: keyword,
  language: keyword,
  kind: keyword,
  approval: keyword,
  organization: name,
  body: name,
  date: { type: 'date', format: 'strict_date' },
  year: number,
  number: keyword,
  order: number,
  title: words,
  classification: keyword,
  public: { type: 'boolean' },
  caseNumber: keyword,
  references: keyword,
  text: words,
  decisions: words,
  outcomes: keyword,
  results: keyword,
  yes: votes,
  no: votes,
  abstain: votes,
  movers: name,
  voters: name,
  attachments: words,
  attachmentReferences: keyword,
  referredTo: name,
  keywords: keyword,
  mentionedPeople: name,
  mentionedOrganizations: name,
  mentionedPlaces: name,
  pageStart: number,
  pageEnd: number,
  file: keyword,
  path: keyword,
  shelfMark: keyword,
  sourceUrl: keyword,
  meetings: keyword,
  meetingItems: keyword,
  uncertainOutcomes: keyword,
  transcribedBy: keyword,
  itemUrl: keyword,
  pageUrl: keyword,
  ...decisionFields,
  ...catalogueFields,
} as const;

const sharedWithPassages: ReadonlySet<string> = new Set<keyof typeof fields>([
  ...(['id', 'document', 'item', 'language', 'kind', 'approval', 'organization', 'body', 'date', 'year'] as const),
  ...(['number', 'title', 'classification', 'public', 'caseNumber', 'outcomes', 'results', 'text'] as const),
  ...(['pageStart', 'pageEnd', 'file', 'path', 'shelfMark', 'sourceUrl', 'transcribedBy'] as const),
  ...(['meetings', 'meetingItems', 'uncertainOutcomes', 'itemUrl', 'pageUrl'] as const),
]);

const passageFields = {
  ...Object.fromEntries(Object.entries(fields).filter(([field]) => sharedWithPassages.has(field))),
  ...decisionFields,
  ...catalogueFields,
  position: number,
  revision: keyword,
  paper: { type: 'boolean' },
  headings: words,
  roles: keyword,
  box: { type: 'float', index: false },
} as const;

/** `stemmed.da` holds title, text and decisions of Danish items once more, with Danish endings taken off. */
function stemmedFields(): object {
  const byLanguage = Object.entries(languageAnalyzers).map(([code, analyzer]) => [code, { type: 'text', analyzer }]);
  return { properties: { ...Object.fromEntries(byLanguage), other: words } };
}

/**
 * The body of `PUT /_index_template/minutebook-items`, for Elasticsearch from 7.9 and OpenSearch. Fields beside those
 * described are refused (`strict`), so that no text is ever taken for a number or a date.
 */
export function indexTemplate(passages = false): object {
  return { index_patterns: [`${passages ? passageIndexName : indexName}*`], template: indexDefinition(passages) };
}

export interface IndexDefinition {
  readonly settings: { readonly analysis: { readonly analyzer: object } };
  readonly mappings: { readonly dynamic: 'strict'; readonly properties: object };
}

export function indexDefinition(passages = false): IndexDefinition {
  return {
    settings: {
      analysis: {
        analyzer: { folded: { type: 'custom', tokenizer: 'standard', filter: ['lowercase', 'asciifolding'] } },
      },
    },
    mappings: { dynamic: 'strict', properties: { ...(passages ? passageFields : fields), stemmed: stemmedFields() } },
  };
}
