// Reads the voters or parties that follow a label.
//
//   Ayes: Holm, Ek (2); Nays: (0)        For stemte: A, B og Ø (Ek, Holm)

import type { NamedVote, Voter } from '#extractors/annotations/annotation.ts';
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { mayBeName } from '#extractors/languages/names/name-gaps.ts';
import { linesIn } from '#extractors/layout/evidence.ts';
import type { Layout } from '#extractors/layout/model.ts';
import { wordCount } from '#extractors/text/characters.ts';
import { fold } from '#extractors/text/folding.ts';
import { listMatcher, longestAt, wholeIn } from '#extractors/text/phrases/matcher.ts';
import type { Span } from '#extractors/text/span.ts';
import { sliceOf, trimmed } from '#extractors/text/span.ts';
import { shortOrGroupedNumber, wholeNumberOf } from '#extractors/text/whole-numbers.ts';
import { decisionMatchers } from '../decisions/matchers.ts';
import { noCounts, type VoteCounts } from './counts.ts';
import { nextRowAt, type Part, partsOf } from './list-entries.ts';
import { type ListHead, listHeads } from './list-heads.ts';
import { voteMatchers } from './matchers.ts';
import { isTitle, looksLikeName } from './names.ts';
import { countedAs, countersOf, optionsOf, totalsOf } from './options.ts';
import { countsOthers, countsVotes, type PartyList, partyListAt } from './party-lists.ts';
import { voterBeforeRemark, votersIn, votersOnItem } from './voters.ts';

/** A passage that only reports how people voted. */
export interface Tally {
  readonly span: Span;
  readonly ballots: readonly NamedVote[];
  readonly counts: VoteCounts;
}

/** Each labelled list in a span, whether or not it belongs to a vote. */
export function listsIn(text: string, folded: string, span: Span, lexicon: Lexicon, layout?: Layout): Tally[] {
  const heads = listHeads(text, folded, span, lexicon);
  return heads.map((head, i) => {
    // Below "For ⇥ Against" are the names of both columns.
    const headsColumn =
      head.number === null && /^\t\n$/u.test(text.slice(heads[i - 1]?.end ?? 0, head.start) + text[head.end]);
    // Above "Ja 30 Nein 11", the word "Zustimmung" is the result.
    const [, below = ''] = /^\n(\p{L}{2,20}) \d/u.exec(text.slice(head.end, head.end + 24)) ?? [];
    const limit = headsColumn || optionsOf(lexicon).meaning(fold(below)) ? head.end : (heads[i + 1]?.start ?? span.end);
    const end = layout ? nextRowAt(layout, head, limit, heads[i - 1]) : limit;
    const list = listUnder(text, head, end, lexicon);
    // After a full line, the next sentence is joined to the last name: "…, Bo Ek ⏎ The motion carried."
    const rest = { start: list.span.end, end: list.span.end + 6 };
    const line = layout && /^(?:[,;]| \p{Ll}{1,3} )/u.test(sliceOf(text, rest)) && linesIn(layout, rest).at(-1);
    const toLineEnd = line && listUnder(text, head, Math.min(end, line.words.at(-1)?.end ?? end), lexicon);
    return toLineEnd && toLineEnd.ballots.length > list.ballots.length ? toLineEnd : list;
  });
}

/** Those listed as absent did not vote: they are counted, not listed as ballots. */
function listUnder(text: string, head: ListHead, end: number, lexicon: Lexicon): Tally {
  const entries = head.number === 0 ? nobody(head) : entriesOf(text, { start: head.end, end }, head.number, lexicon);
  const key = countedAs(head.option);
  const ballots = key === 'absent' ? [] : entries.votes.map((voter) => ({ ...voter, option: head.option }));
  const number = head.number ?? entries.number ?? (key === 'absent' ? entries.votes.length || null : null);
  return {
    span: { start: head.start, end: Math.max(entries.end, head.end) },
    ballots,
    counts: key === null || number === null ? noCounts : { ...noCounts, [key]: number },
  };
}

interface Entries {
  readonly votes: readonly Voter[];
  /** "(12)" after the list. */
  readonly number: number | null;
  readonly end: number;
}

/** Reads names up to the first entry that is not one. */
function entriesOf(text: string, span: Span, total: number | null, lexicon: Lexicon): Entries {
  const parties = partyListAt(text, span, lexicon);
  if (countsOthers(text, span, total, parties, lexicon)) return { votes: [], number: null, end: span.start };
  if (parties && parties.parties.length > 1) return ofParties(text, parties);
  // The bracket around "(Ek (V), Holm (A))" may close beyond the span.
  const opening = /^\s{0,3}[([](?=\p{L}[^()]{0,400}\(\p{L})/u.exec(text.slice(span.start, span.end))?.[0].length ?? 0;
  const names = namesFrom(text, { start: span.start + opening, end: span.end }, total, lexicon);
  const mayBeAlone = total === null ? text.slice(span.start - 3, span.start).includes(':') : total === 1;
  const alone = names.votes.length === 0 && !parties && mayBeAlone && voterBeforeRemark(text, span, lexicon);
  if (alone) return { votes: [alone], number: null, end: Math.max(names.end, alone.name.end) };
  if (opening > 0 && names.end < span.end && text[names.end] === ')') return { ...names, end: names.end + 1 };
  return parties && names.votes.length === 0 && !countsVotes(text, parties, lexicon) ? ofParties(text, parties) : names;
}

/** "Against: 0": nobody, whoever is named on the next line. */
function nobody({ end }: Span): Entries {
  return { votes: [], number: 0, end };
}

/** A longer entry is a clause. */
const maxEntryWords = 5;

function namesFrom(text: string, span: Span, total: number | null, lexicon: Lexicon): Entries {
  const votes: Voter[] = [];
  let number: number | null = null;
  let end = span.start;
  let group: Group | null = null;
  const parts = partsOf(text, span, lexicon);
  for (const [i, printedPart] of parts.entries()) {
    if (votes.length > 0 && opensRow(text, printedPart, votes.length === total)) break;
    const opened = groupOf(text, printedPart, lexicon);
    // After plain names, "Jury Duty: Ek" is another row and no party.
    if (opened?.party && !group && i > 0 && votes.every(({ heads }) => heads === 'one')) break;
    group = opened ?? group;
    const part = withoutGroup(text, printedPart, group, lexicon);
    const printed = text.slice(part.start, part.end);
    const count = countOf(printed, lexicon);
    // A page number may stand between two names.
    if (
      count !== null &&
      count < votes.length &&
      !part.last &&
      /^, \d{1,3}\n$/u.test(text.slice(part.start - 1, part.end + 1))
    )
      continue;
    if (count !== null) {
      number = count;
      end = part.end;
      break;
    }
    if (tellsResult(printed, lexicon)) break;
    const tail = closingCount(lexicon).exec(printed);
    const body = tail ? { start: part.start, end: part.start + tail.index } : part;
    const plain = votersIn(text, body, lexicon);
    const onItem = plain ? null : votersOnItem(text, body, lexicon);
    const found = plain ?? onItem ?? unparsedVoter(text, part, parts[i + 1], lexicon);
    // "Against: Ek⏎For the Library, the clerk said …": a line that goes on as prose is no row of names.
    const above = parts[i - 2];
    if (
      !found &&
      above &&
      text[above.end] === '\n' &&
      text[part.start - 1] === ',' &&
      wordCount(printed) > maxEntryWords
    )
      return { votes: votes.filter(({ name }) => name.end <= above.end), number, end: above.end };
    if (!found) break;
    if (found.length === 0 && votes.length === 0 && !tail) number = 0;
    votes.push(...found.map((voter) => ofGroup(voter, group)));
    end = body.end;
    // More items may follow the first: "Ek on items B, C and D".
    if (tail || (onItem && text[part.end] !== ';')) break;
    if (part.last) break;
  }
  // The count that closes the row holds even if a name before it is not understood.
  const [rest = ''] = text.slice(end, span.end).split(/[\n;]|(?<=\d\))|\.\s(?!\()/u, 1);
  const closing =
    number === null && (end > span.start || /^\s?\p{L}{1,12} \(/u.test(rest)) ? closingCount(lexicon).exec(rest) : null;
  return closing ? { votes, number: Number(closing[1]), end: end + rest.length } : { votes, number, end };
}

/** "Ek, Holm (2)", "Ek, Holm - 2", "SP, D66 (8 votes)" */
const closingCount = perLexicon((lexicon) => {
  const counter = countersOf(lexicon).source;
  return new RegExp(
    String.raw`(?<!\s|(?<!\p{Lu}\d?)\d)\s?(?:\(|[–—=-]\s?)(\d{1,3})(?: (?:${counter}))?\)?[\s.;]{0,3}$`,
    'u',
  );
});

/** The list ends with the row that completes its printed count, and before another label with a count: "Leave: 1 - Ek". */
function opensRow(text: string, { start, end }: Span, isComplete: boolean): boolean {
  const isLabel =
    /^[^:\d]{2,30}:\s{0,3}(?:\d|$)/u.test(text.slice(start, end)) && /:\s{0,3}\d/u.test(text.slice(start, end + 4));
  return isLabel || (isComplete && text[start - 1] === '\n');
}

/** An entry that does not parse is kept as printed if a name follows it in the same sentence. */
function unparsedVoter(text: string, part: Part, next: Part | undefined, lexicon: Lexicon): Voter[] | null {
  const name = trimmed(text, part);
  const printed = text.slice(name.start, name.end);
  if (!next || part.last || /[\n\t]/u.test(text.charAt(part.end)) || !/^\S?\p{L}/u.test(printed)) return null;
  const isInside = /[,;]/u.test(text.charAt(part.start - 1));
  const words = fold(printed).split(' ');
  const isProse = words.some((word) => lexicon.language.general.functionWords.includes(word));
  const isEntry = isInside ? mayBeName(printed) || (words.length <= 2 && !isProse) : mayBeName(printed) && !isProse;
  return isEntry && votersIn(text, next, lexicon)?.length ? [{ name, party: null, heads: 'one-if-known' }] : null;
}

const loneCount = new RegExp(
  String.raw`^[\s(]{0,3}(?:(\p{Ll}[\p{Ll} ]{2,12}) )?(${shortOrGroupedNumber})(?:\s(\p{L}{3,12}))?\s?\)?[\s.;]{0,3}$`,
  'u',
);

/** "12", "(12)", "12 votes" or "in total 12" in place of names. */
function countOf(printed: string, lexicon: Lexicon): number | null {
  const [, lead, count, word] = loneCount.exec(printed) ?? [];
  const isOther =
    (lead && !totalsOf(lexicon).meaning(lead)) ||
    (word && !isTitle(fold(word), lexicon) && !countersOf(lexicon).meaning(word));
  return isOther ? null : wholeNumberOf(count);
}

function ofParties(text: string, { parties, number, end }: PartyList): Entries {
  const votes = parties.map((name): Voter => ({ name, party: text.slice(name.start, name.end), heads: 'unknown' }));
  return { votes, number, end };
}

/** "CARRIED", "Motion carried (3 to 2)", "Stemmelighed": the line below a list. */
export function tellsResult(printed: string, lexicon: Lexicon): boolean {
  const bare = fold(printed).replace(/^\s{1,3}|(?:\s?\([^()]{1,40}\))?[\s.!]{0,3}$/gu, '');
  const { verdicts, results, beside } = voteMatchers(lexicon);
  const isOutcome = /^\s?\p{Lu}/u.test(printed) && wholeIn(decisionMatchers(lexicon).bare, bare) !== null;
  const isStamp =
    /^\P{Ll}{8,60}$/u.test(printed) && wholeIn(decisionMatchers(lexicon).bare, bare.split(' ')[0] ?? '') !== null;
  return isOutcome || isStamp || [verdicts, results, beside].some((each) => wholeIn(each, bare));
}

/** "CDA: …": a party before its voters; "de fracties van …": the voters are parties. */
interface Group {
  readonly party: string | null;
  readonly end: number;
}

function groupOf(text: string, part: Span, lexicon: Lexicon): Group | null {
  const printed = text.slice(part.start, part.end);
  const named = /^\s{0,3}([^\s:][^:\n]{0,40}?)\s?:\s{1,2}(?=\S)/u.exec(printed);
  if (named?.[1] && looksLikeName(named[1].replace(/[!\d]{1,3}$/u, '')))
    return { party: named[1], end: part.start + named[0].length };
  const lead = /^\s{0,3}/u.exec(printed)?.[0].length ?? 0;
  const end = longestAt(groupLeads(lexicon), fold(printed), lead, printed.length);
  return end > lead ? { party: null, end: part.start + end } : null;
}

const groupLeads = perLexicon(({ language }: Lexicon) => listMatcher(language.votes.groupLeads));

/** The part after the group's name, without the article of a party. */
function withoutGroup(text: string, part: Part, group: Group | null, lexicon: Lexicon): Part {
  if (!group) return part;
  const start = Math.max(part.start, group.end);
  const first = /^\s{0,3}(\p{Ll}{1,4})\s{1,2}(?=\p{Lu})/u.exec(text.slice(start, part.end));
  const isArticle = group.party === null && lexicon.language.meeting.articles.some((word) => word === first?.[1]);
  return { ...part, start: first && isArticle ? start + first[0].length : start };
}

function ofGroup(voter: Voter, group: Group | null): Voter {
  if (!group || (group.party === null && voter.heads === 'one' && voter.party !== null)) return voter;
  return group.party === null ? { ...voter, heads: 'unknown' } : { ...voter, party: voter.party ?? group.party };
}
