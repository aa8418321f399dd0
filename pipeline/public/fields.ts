// The allowlist of the public view. A field that is not listed is left out, and a test fails until it is classified.

/**
 * - `copied`: holds no text from the document
 * - `text`: text from the document, which is masked
 * - `references`: ids of items, votes or people; those of withheld ones are removed
 * - `nested`: objects that have their own entry in the table, under the name of the field
 * - `cleared`: replaced with null or an empty list
 * - `omitted`: an optional field that is left out
 */
const policies = ['copied', 'text', 'references', 'nested', 'cleared', 'omitted'] as const;
export type Policy = (typeof policies)[number];

const table: Readonly<Record<string, Partial<Record<Policy, string>>>> = {
  record: {
    copied: 'schemaVersion id type language documentKind approvalStatus',
    nested: 'file supplied extraction meeting attendance attendanceChanges items attachments closures disputes issues',
    omitted: 'review',
  },
  file: {
    copied: 'size sha256 mediaType pageCount createdAt encrypted revised',
    nested: 'part',
    text: 'name',
    cleared: 'title author creator producer attachmentsEmbedded',
    omitted: 'path',
  },
  supplied: {
    copied: 'date documentKind restricted',
    text: 'organization body shelfMark sourceUrl access',
    omitted: 'extra',
  },
  part: { copied: 'firstPage lastPage' },
  extraction: {
    copied: 'pipelineVersion configHash textSha256 quality grade',
    nested: 'coverage pages',
    omitted: 'signals profile model',
  },
  coverage: {
    copied:
      'pages textPages ocrPages mixedPages blankPages failedPages handwrittenPages poorPages secondEnginePages characters charactersAssigned',
  },
  pages: {
    copied: 'number width height rotation textSource textTrust ocrConfidence unchecked',
    nested: 'machineTranscription',
    omitted: 'transcription',
  },
  machineTranscription: { copied: 'model placed' },
  meeting: {
    copied:
      'classification date yearInferred startTime endTime previousMeeting nextMeeting typed confirmed confidence evidence',
    text: 'organization body number location title',
    references: 'chair secretary',
    nested: 'quorum',
  },
  quorum: { copied: 'required present met' },
  attendance: {
    copied: 'id role status typed confirmed confidence evidence',
    text: 'name verbatim party organization title',
    references: 'substituteFor proxyHolder',
  },
  attendanceChanges: { copied: 'change timing time confirmed evidence', text: 'verbatim', references: 'person item' },
  items: {
    copied: 'id order level classification public offAgenda pageStart pageEnd typed confirmed confidence evidence',
    text: 'number title caseNumber references recusals',
    references: 'parent presentIds participantIds',
    nested: 'sections decisions amounts votes attachments history referrals actions',
    cleared: 'closedReason',
  },
  sections: { copied: 'role evidence', text: 'heading text' },
  decisions: {
    copied: 'id kind topic outcome doubtful typed confirmed confidence evidence',
    text: 'number text outcomeVerbatim',
    references: 'votes',
    nested: 'dissent amounts parts operative elected',
  },
  parts: { copied: 'evidence', text: 'text' },
  operative: { copied: 'evidence', text: 'text' },
  dissent: { copied: 'evidence', text: 'person group text', references: 'personId' },
  amounts: {
    copied: 'value currency kind period spent confirmed confidence evidence',
    text: 'verbatim',
    nested: 'payee',
  },
  payee: { copied: 'evidence', text: 'name' },
  elected: { copied: 'evidence', text: 'name office', references: 'personId' },
  votes: {
    copied: 'id method majority result typed confirmed confidence evidence',
    text: 'motion mover seconder resultVerbatim',
    references: 'appliesTo',
    nested: 'counts ballots reconciliation',
  },
  counts: { copied: 'yes no abstain absent' },
  ballots: { copied: 'option basis evidence', text: 'name party', references: 'person appliesTo' },
  reconciliation: { copied: 'status', text: 'notes' },
  attachments: {
    copied: 'id public pages typed confirmed confidence evidence',
    text: 'number name reference caseNumber fileName url',
    nested: 'appended',
    cleared: 'embeddedFile',
  },
  appended: { copied: 'pageStart pageEnd' },
  history: { copied: 'date confirmed evidence', text: 'body itemNumber text' },
  referrals: { copied: 'date confirmed evidence', text: 'body text' },
  actions: { copied: 'deadline confirmed evidence', text: 'text responsible' },
  closures: { copied: 'scope items suspectedItems evidence' },
  disputes: { copied: 'id role fact fields decided', cleared: 'evidence', omitted: 'readings' },
  issues: { copied: 'code severity path evidence', text: 'message', omitted: 'dismissed' },
};

/** By `owner.field`, such as `decisions.text`. */
export const fieldPolicies: ReadonlyMap<string, Policy> = new Map(
  Object.entries(table).flatMap(([owner, lists]) =>
    policies.flatMap((policy) =>
      (lists[policy]?.split(' ') ?? []).map((field) => [`${owner}.${field}`, policy] as const),
    ),
  ),
);

export interface Redaction {
  readonly mask: (text: string) => string;
  readonly withheldIds: ReadonlySet<unknown>;
}

/** Applies the table to the value of the field `owner`. */
export function allowedFields<Value>(value: Value, owner: string, redaction: Redaction): Value;
export function allowedFields(value: unknown, owner: string, redaction: Redaction): unknown {
  if (Array.isArray(value)) return value.map((entry: unknown) => allowedFields(entry, owner, redaction));
  if (typeof value !== 'object' || value === null) return null;
  const allowed: Record<string, unknown> = {};
  for (const [field, content] of Object.entries(value)) {
    const policy = fieldPolicies.get(`${owner}.${field}`) ?? 'omitted';
    // Unlike the other references, `personId` is optional and cannot be null.
    if (field === 'personId' && redaction.withheldIds.has(content)) continue;
    if (policy !== 'omitted' && content !== undefined) allowed[field] = redact(content, field, policy, redaction);
  }
  return allowed;
}

function redact(value: unknown, field: string, policy: Policy, redaction: Redaction): unknown {
  if (policy === 'copied') return value;
  if (policy === 'nested') return allowedFields(value, field, redaction);
  if (Array.isArray(value))
    return value.map((entry: unknown) => redact(entry, field, policy, redaction)).filter((entry) => entry !== null);
  if (typeof value !== 'string' || policy === 'cleared') return null;
  if (policy === 'text') return redaction.mask(value);
  return redaction.withheldIds.has(value) ? null : value;
}

/** The values of all fields with text from the document. */
export function textsIn(value: unknown, owner = 'record'): string[] {
  if (Array.isArray(value)) return value.flatMap((entry: unknown) => textsIn(entry, owner));
  return Object.entries(value ?? {}).flatMap(([field, content]: [string, unknown]) => {
    const policy = fieldPolicies.get(`${owner}.${field}`);
    if (policy === 'nested') return textsIn(content, field);
    return policy === 'text' ? [content].flat().filter((each) => typeof each === 'string') : [];
  });
}
