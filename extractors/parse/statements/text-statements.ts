// Parses a span of item text into statements with their tallies.

import { perLexicon } from '#extractors/languages/lexicon.ts';
import type { Layout } from '#extractors/layout/model.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import { memoised } from '#extractors/text/memoised.ts';
import { overlaps, type Span, spanKey } from '#extractors/text/span.ts';
import type { FactContext } from '../context.ts';
import { talliesIn } from '../votes/ballots.ts';
import type { Tally } from '../votes/labelled-lists.ts';
import { markedRollsIn } from '../votes/marked-rolls.ts';
import { rollCallsIn } from '../votes/roll-calls.ts';
import { voteTablesIn } from '../votes/vote-tables.ts';
import { voterColumnsIn } from '../votes/voter-columns.ts';
import { withCountedSentences } from './counted-sentences.ts';
import { statementOf } from './parse-statement.ts';
import { insideTally, type Source, type Statement, withoutDiscussion } from './statements.ts';
import { type Unit, unitsIn } from './units.ts';
import { votedParagraphs } from './voted-paragraphs.ts';

/** What has been read of one text, by span and by unit. */
interface Parsed {
  readonly spans: Map<number, readonly Statement[]>;
  readonly units: Map<string, Statement>;
}

/**
 * The rules, the resolver and the assembler each have their own outline, but most of their items and sentences are the
 * same. With a profile's words, the same layout is read with another lexicon.
 */
const parsedBy = perLexicon(() => memoised((_: Layout) => new Map<string, Parsed>()));

/** Given a span of an item's text, returns its statements; text inside a tally is part of the tally. */
export function statementsIn(span: Span, segmented: Segmented, context: FactContext): readonly Statement[] {
  const all = parsedBy(segmented.lexicon)(segmented.layout);
  const meeting = `${segmented.language} ${context.meetingDate} ${context.bodies}`;
  const parsed = all.getOrInsertComputed(meeting, () => ({ spans: new Map(), units: new Map() }));
  const statements = parsed.spans.get(spanKey(span)) ?? readIn(span, segmented, context, parsed);
  parsed.spans.set(spanKey(span), statements);
  return statements;
}

function readIn(span: Span, segmented: Segmented, context: FactContext, parsed: Parsed): readonly Statement[] {
  const { layout, folded, lexicon } = segmented;
  const rollCalls = rollCallsIn(layout.text, folded, span, lexicon);
  const tables = [
    ...markedRollsIn(layout, folded, span, lexicon),
    ...voterColumnsIn(span, segmented),
    ...voteTablesIn(layout.text, folded, span, lexicon),
  ].filter((table, i, all) => all.findIndex((other) => overlaps(other.span, table.span)) === i);
  // Read as a list, a table has more voters, since its marks and heads pass for names.
  const others = [...rollCalls, ...talliesIn(layout.text, folded, span, lexicon, layout)].filter(
    (tally) => !tables.some((table) => overlaps(table.span, tally.span)),
  );
  const tallies = [...tables, ...withoutRepeats(others)];
  const units = unitsIn(segmented, span).flatMap((unit) =>
    insideTally(unit, tallies) ? belowTally(unit, tallies, segmented) : [unit],
  );
  const { meetingDate, bodies } = context;
  const source = { text: layout.text, folded, lexicon, meetingDate, bodies };
  const beginning = (unit: Span) => tallies.filter(({ span: { start } }) => start >= unit.start && start < unit.end);
  const statements = units.map((unit) => cachedStatement(source, unit, beginning(unit), parsed));
  return withoutDiscussion(votedParagraphs(withCountedSentences(statements, lexicon), segmented));
}

function cachedStatement(source: Source, unit: Unit, tallies: readonly Tally[], { units }: Parsed): Statement {
  if (tallies.length > 0 || unit.speaker) return statementOf(source, unit, tallies);
  const key = `${unit.start} ${unit.end} ${unit.numbered} ${unit.first} ${unit.listed}`;
  return units.getOrInsertComputed(key, () => statementOf(source, unit, tallies));
}

/** `Imod: 41` without a full stop and on the next line "Stemmelighed, forslaget falder.": the line below the tally is a unit. */
function belowTally(unit: Unit, tallies: readonly Tally[], segmented: Segmented): readonly Unit[] {
  const end = Math.max(...tallies.filter((tally) => overlaps(tally.span, unit)).map((tally) => tally.span.end));
  const gap = /^[ .;]{0,3}\n\s{0,3}(?=\p{Lu})/u.exec(segmented.layout.text.slice(end, Math.min(end + 8, unit.end)));
  return gap ? unitsIn(segmented, { start: end + gap[0].length, end: unit.end }) : [];
}

/** A roll call and a list may be read from the same words: the one with more names stays. */
function withoutRepeats(tallies: readonly Tally[]): Tally[] {
  return tallies.filter((tally, i) => {
    const rivals = tallies.filter((other, k) => k !== i && overlaps(other.span, tally.span));
    return !rivals.some((other) => isBetter(other, tally) || (!isBetter(tally, other) && tallies.indexOf(other) < i));
  });
}

function isBetter(a: Tally, b: Tally): boolean {
  const names = a.ballots.length - b.ballots.length;
  return names > 0 || (names === 0 && a.span.end - a.span.start > b.span.end - b.span.start);
}
