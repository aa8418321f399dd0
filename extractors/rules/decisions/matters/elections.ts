// Treats the names under an election item as elected when no sentence states a decision.
//
//   6. Valg af kasserer            6. Valg af dirigent og referent        6. Wahlen
//   Bo Ek                          Bo Ek er dirigent og referent          Kassier: Bo Ek (30 Ja, 2 Nein)

import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { listParts } from '#extractors/languages/names/names.ts';
import type { ItemSegment, Segmented } from '#extractors/outline/model.ts';
import { decisionMatchers } from '#extractors/parse/decisions/matchers.ts';
import type { FoundOutcome } from '#extractors/parse/decisions/outcome.ts';
import { decisionThresholds as t } from '#extractors/parse/decisions/thresholds.ts';
import { isElection } from '#extractors/parse/items/elections.ts';
import type { Statement } from '#extractors/parse/statements/statements.ts';
import { noVote } from '#extractors/parse/votes/vote-facts.ts';
import { wordCount } from '#extractors/text/characters.ts';
import { fold } from '#extractors/text/folding.ts';
import { findPhrases, hasPhrase, listMatcher, startsWithPhrase } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';
import type { Matter } from './matters.ts';

const matchersOf = perLexicon(({ language: { attendance } }: Lexicon) => ({
  offices: listMatcher(attendance.meetingOffices.flatMap(([, offices]) => offices)),
  allOffices: listMatcher(attendance.offices.flatMap(([, offices]) => offices)),
}));

/** Under an election heading, a short adoption is an election: "The committee's proposal was adopted." */
export function ofElection(
  stated: FoundOutcome | null,
  { kind, texts }: Matter,
  item: ItemSegment,
  segmented: Segmented,
): FoundOutcome | null {
  if (stated?.outcome !== 'adopted') return stated;
  const words = texts.reduce((sum, { start, end }) => sum + wordCount(segmented.folded.slice(start, end)), 0);
  const elects = kind === 'elected' || (words <= t.adoptedCandidates && isElection(item, segmented));
  return elects ? { outcome: 'elected', span: stated.span } : stated;
}

/** Returns the names at the start of the item as one matter; null if other text comes first. */
export function namedElection(statements: readonly Statement[], segmented: Segmented): Matter | null {
  if (statements.length > t.electionStatements || !statements.every(({ kind }) => naming.has(kind))) return null;
  const end = statements.findIndex((statement) => !namesElected(statement, segmented));
  const named = end < 0 ? statements : statements.slice(0, end);
  if (named.length === 0) return null;
  const texts = named.map(({ unit }) => unit);
  const votes = named.map(({ vote }) => vote).filter(({ held }) => held);
  return {
    kind: 'elected',
    deciding: null,
    texts,
    vote: votes.at(-1) ?? noVote,
    earlier: votes.slice(0, -1),
    open: false,
    worded: true,
    at: named.length,
  };
}

/** Statement kinds that can list names; names with vote counts are tallies. */
const naming: ReadonlySet<Statement['kind']> = new Set(['other', 'tally']);

/** Nothing but names, or a name with its office: "Bo Ek er dirigent". */
function namesElected({ unit }: Statement, { layout, lexicon }: Segmented): boolean {
  if (unit.words > t.entryWords || hasPhrase(decisionMatchers(lexicon).void, unit.folded, unit.keys)) return false;
  const parts = listParts(layout.text, unit, lexicon);
  const [first] = parts;
  const people = parts.flatMap((part) => (part.kind === 'person' ? [part.person] : []));
  const isNamed =
    people.some(({ name, titles }) => name.includes(' ') || titles.length > 0) ||
    people.length > 1 ||
    (people.length > 0 && parts.some(({ kind }) => kind === 'title'));
  const isList = isNamed && parts.every(({ kind }) => kind === 'person' || kind === 'title');
  if (isList || isOfficeWithName(unit, layout.text, lexicon)) return true;
  if (first?.kind !== 'person' || !first.person.name.includes(' ') || unit.words > t.electedWords) return false;
  const after = fold(layout.text.slice(first.person.nameSpan.end, unit.end));
  return findPhrases(matchersOf(lexicon).offices, after).some(({ start }) => start <= t.officeReach);
}

/** "suppleant Tina": an office in lowercase before a first name. */
function isOfficeWithName({ start, end, folded }: Span & { folded: string }, text: string, lexicon: Lexicon): boolean {
  const office = startsWithPhrase(matchersOf(lexicon).allOffices, folded);
  return (
    office !== null &&
    /^[\s:]{1,3}\p{Lu}\p{Ll}{1,30}(?:\s\p{Lu}\p{L}{1,30}){0,3}$/u.test(text.slice(start + office.end, end))
  );
}
