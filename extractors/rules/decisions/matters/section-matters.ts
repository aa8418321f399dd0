// Extracts the matters of one section, with or without a decision label.

import type { SectionSegment, Segmented } from '#extractors/outline/model.ts';
import type { FactContext } from '#extractors/parse/context.ts';
import { decisionThresholds as t } from '#extractors/parse/decisions/thresholds.ts';
import { ownRecommendation } from '#extractors/parse/statements/own-recommendations.ts';
import type { Statement } from '#extractors/parse/statements/statements.ts';
import { statementsIn } from '#extractors/parse/statements/text-statements.ts';
import { closingPair } from '#extractors/parse/votes/mover-pairs.ts';
import { joinedFacts, noVote, type VoteFacts, voteFactsIn } from '#extractors/parse/votes/vote-facts.ts';
import { wordKeys } from '#extractors/text/phrases/word-keys.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import type { Span } from '#extractors/text/span.ts';
import { passages } from '../passages/passages.ts';
import { separatorRule, withoutClosing, withoutRepeatedHeadings } from '../zones/text-end.ts';
import { labelledMatter } from './labelled.ts';
import type { Matter } from './matters.ts';
import { mattersOf } from './steps.ts';

/** Each of several motions under a label is a matter; otherwise the whole text is one. */
export function underLabel(section: SectionSegment, segmented: Segmented, context: FactContext): Matter[] {
  const recommended = ownRecommendation(section, segmented, context) !== null;
  return mattersUnder(section, segmented, context).map((matter) => (recommended ? { ...matter, recommended } : matter));
}

function mattersUnder(section: SectionSegment, segmented: Segmented, context: FactContext): Matter[] {
  const { heading } = section;
  const body = withoutClosing(withoutRepeatedHeadings(section.body, segmented), segmented);
  const opens = heading !== null && /,\s{0,2}$/u.test(segmented.layout.text.slice(heading.start, heading.end));
  const statements = statementsIn(opens ? { start: heading.start, end: body.end } : body, segmented, context).map(
    (statement) => withMajority(statement, segmented),
  );
  const end = separatorRule(body, segmented);
  const motions = statements.filter(({ kind, unit }) => kind === 'motion' && unit.start < end).length;
  if (motions > 1) return mattersOf(statements, passages(segmented, statements));
  const apart = [...context.attendanceStatements, ...(context.voteColumns?.spans ?? [])];
  const matter = labelledMatter(statements, apart, segmented, end);
  if (!matter) return [];
  const moved = withClosingPair(matter, segmented);
  return [heading ? { ...moved, vote: joinedFacts(moved.vote, headingVote(heading, segmented)) } : moved];
}

/** "Motion: To buy the pump (Ek/Holm)  /  CARRIED 7-2": mover and seconder follow the wording. */
function withClosingPair(matter: Matter, { layout: { text }, lexicon }: Segmented): Matter {
  const last = matter.texts.at(-1);
  const pair = last && matter.vote.held && !matter.vote.mover ? closingPair(text, last, lexicon) : null;
  if (!pair) return matter;
  const { mover, seconder } = pair;
  return { ...matter, vote: { ...matter.vote, mover, seconder, moverSpans: [...matter.vote.moverSpans, pair] } };
}

/**
 * "The shop, all in favour, gets new doors.", "CUATRO VOTOS A FAVOR.": under a decision label, any sentence
 * may report the vote.
 */
function withMajority(statement: Statement, { layout, folded, lexicon }: Segmented): Statement {
  const { kind, unit, vote } = statement;
  if (kind !== 'other' || vote.held) return statement;
  const reading = { movers: false, verdicts: 'none', tallies: [], keys: unit.keys } as const;
  const stated = voteFactsIn(layout.text, folded, unit, lexicon, reading);
  return stated.majority !== null || (stated.counts.yes !== null && stated.result !== null)
    ? { ...statement, vote: stated }
    : statement;
}

/** "… adopta por UNANIMIDAD el siguiente ACUERDO:", "Enstemmig vedtak:": the label itself reports the vote. */
function headingVote(label: Span, segmented: Segmented): VoteFacts {
  const { layout, folded, lexicon } = segmented;
  const heading = { start: leadIn(label, segmented), end: label.end };
  const printed = folded.slice(heading.start, heading.end);
  const reading = { movers: false, verdicts: 'none', tallies: [], keys: wordKeys(printed) } as const;
  const vote = voteFactsIn(layout.text, folded, heading, lexicon, reading);
  return printed.trim().split(/\s+/u).length < t.voteLabelWords && vote.majority === null ? noVote : vote;
}

/**
 * "Put to the vote, by 4 votes to 2 the following is adopted  /  RESOLUTION": the start of a sentence that
 * ends in a label.
 */
function leadIn({ start }: Span, { layout: { text }, lexicon }: Segmented): number {
  const from = Math.max(0, start - t.leadInChars);
  const above = text.slice(from, start);
  if (!/[\p{Ll}\p{Lu},:]\s{1,3}$/u.test(above)) return start;
  const sentence = sentencesIn(text, { start: from, end: start }, lexicon).at(-1);
  return sentence && (from === 0 || sentence.start > from) ? sentence.start : start;
}

/** The matters of a text without a decision label, in printed order. */
export function withoutLabel(span: Span, segmented: Segmented, context: FactContext): Matter[] {
  const statements = statementsIn(span, segmented, context);
  if (statements.every((statement) => statement.kind === 'other')) return [];
  return mattersOf(statements, passages(segmented, statements));
}
