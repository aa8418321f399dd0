// Finds voting and deciding words that no fact explains: the places where something was probably missed.
//
//   The roll call vote was then taken.      ← and no vote was found nearby
import type { Issue } from '#schemas/codes.ts';
import type { SectionRole } from '#schemas/record.ts';
import type { MinutesFacts } from '../assemble/facts.ts';
import { issueOf } from '../assemble/issues.ts';
import { hasDecisionLabel } from '../confidence/features.ts';
import { type Lexicon, perLexicon } from '../languages/lexicon.ts';
import { evidenceOf } from '../layout/evidence.ts';
import { decisionMatchers, matchesExcept } from '../parse/decisions/matchers.ts';
import { hasPhrase, phraseMatcher } from '../text/phrases/matcher.ts';
import { wordKeys } from '../text/phrases/word-keys.ts';
import { sentencesIn } from '../text/sentences.ts';
import { overlaps, type Span } from '../text/span.ts';
import { validationThresholds as t } from './thresholds.ts';

export interface Unexplained extends Span {
  /** `outcome`: only a word such as "approved", which is too weak for an issue. */
  readonly kind: 'vote' | 'decision' | 'outcome';
}

/** Sections that quote proposals and the decisions of other meetings. */
export const quotingRoles: ReadonlySet<SectionRole> = new Set([
  'background',
  'proposal',
  'recommendation',
  'legal',
  'finance',
  'consultation',
  'history',
  'attachments',
]);

const votingPhrases = perLexicon(({ language: { votes } }) =>
  phraseMatcher([
    [
      true,
      [...votes.held, ...votes.tallyLeads, ...[...votes.results, ...votes.majorities].flatMap(([, list]) => list)],
    ],
  ]),
);

export function unexplainedWording({ segmented, items, kind, corrections, regions = [] }: MinutesFacts): Unexplained[] {
  if (kind === 'agenda') return [];
  const { layout, folded, lexicon } = segmented;
  const maskOf = (spans: readonly Span[], margin = 0): Uint8Array =>
    spans.reduce(
      (mask, { start, end }) => mask.fill(1, Math.max(0, start - margin), end + margin),
      new Uint8Array(layout.bodyEnd),
    );
  const quoted = segmented.items.flatMap(({ heading, sections }) => [
    heading,
    ...sections.flatMap((section) =>
      section.heading ? [section.heading, ...(quotingRoles.has(section.role) ? [section.body] : [])] : [],
    ),
  ]);
  const facts = items.flatMap((item) => [...item.decisions, ...item.votes, ...item.history, ...item.attachments]);
  const rejected =
    corrections?.dismissals.flatMap(({ role, passages }) => (role === 'decision' || role === 'vote' ? passages : [])) ??
    [];
  const explained = maskOf([
    ...quoted,
    ...rejected,
    ...regions.filter((region) => ['correction', 'report', 'agenda'].includes(region.kind)),
    ...segmented.announced,
    ...facts.flatMap(({ evidence }) => evidence),
  ]);
  const nearVote = maskOf(
    items.flatMap(({ votes }) => votes.flatMap(({ evidence }) => evidence)),
    t.voteReach,
  );
  // Where the template labels its decisions, other deciding words in the item are discussion.
  const decided = new Set(
    items.filter((item) => item.decisions.length > 0 && hasDecisionLabel(item)).map(({ id }) => id),
  );
  const nearDecision = maskOf(segmented.items.filter(({ id }) => decided.has(id)).map(({ body }) => body));
  return sentencesIn(layout.text, { start: 0, end: layout.bodyEnd }, lexicon).flatMap(({ start, end }) => {
    if (explained.subarray(start, end).includes(1)) return [];
    const found = kindOf(folded.slice(start, end), lexicon);
    const near = found === 'vote' ? nearVote : nearDecision;
    return found === null || near.subarray(start, end).includes(1) ? [] : [{ kind: found, start, end }];
  });
}

function kindOf(sentence: string, lexicon: Lexicon): Unexplained['kind'] | null {
  const keys = wordKeys(sentence);
  const words = decisionMatchers(lexicon);
  const candidates = [
    ['vote', votingPhrases(lexicon)],
    ['decision', words.formal],
    ['decision', words.resolutions],
    ['outcome', words.outcomes],
  ] as const;
  const found = candidates.find(
    ([, phrases]) => matchesExcept<unknown>(phrases, words.void, sentence, keys).length > 0,
  );
  if (!found || hasPhrase(words.otherTimes, sentence, keys)) return null;
  return found[0] === 'decision' && hasPhrase(words.proposing, sentence, keys) ? 'outcome' : found[0];
}

/** One issue per item and kind, with the evidence of every sentence. */
export function unexplainedIssues({ segmented, items }: MinutesFacts, found: readonly Unexplained[]): Issue[] {
  const pathOf = (span: Span): string => {
    const id = segmented.items.find(({ body }) => overlaps(body, span))?.id;
    const index = items.findIndex((item) => item.id === id);
    return index < 0 ? '/items' : `/items/${index}`;
  };
  const codes = [
    ['vote', 'VOTE_UNEXPLAINED'],
    ['decision', 'DECISION_UNEXPLAINED'],
  ] as const;
  return codes.flatMap(([kind, code]) =>
    Array.from(
      Map.groupBy(
        found.filter((span) => span.kind === kind),
        pathOf,
      ),
      ([path, spans]) => {
        const evidence = spans.flatMap((span) => evidenceOf(segmented.layout, span, 'unexplained-wording'));
        return issueOf(code, 'info', path, `This wording suggests a ${kind} that was not extracted.`, evidence);
      },
    ),
  );
}
