// Reads the roll that is called again when a meeting resumes. Whoever is present at only one of the two attended in part.
//
//   The meeting reconvened on Thursday.
//   Present: Ann Holm, Bo Ek
import { spansIn } from '#extractors/annotations/spans.ts';
import { perLexicon } from '#extractors/languages/lexicon.ts';
import type { Segmented } from '#extractors/outline/model.ts';
import type { Mention } from '#extractors/parse/people/mentions.ts';
import { fits, nameKey, nameMatchRank } from '#extractors/parse/people/person-match.ts';
import { talliesIn } from '#extractors/parse/votes/ballots.ts';
import { findPhrases, listMatcher } from '#extractors/text/phrases/matcher.ts';
import { overlaps, placedIn, type Span } from '#extractors/text/span.ts';
import { gather } from './collect-mentions.ts';

/** Characters after the words "reconvened" in which the roll begins: room for a date, a place and a heading. */
const rollReach = 400;
/** Keeps these lists distinct from those of the first roll. */
const firstList = 12e9;

const resumed = perLexicon(({ language }) => listMatcher(language.presence.resumed));

export function withLaterRolls(mentions: readonly Mention[], segmented: Segmented): readonly Mention[] {
  const { layout, folded, lexicon } = segmented;
  const from = mentions.find(({ rule }) => rule !== 'office-holder')?.person.span.end;
  if (from === undefined) return mentions;
  const rest = { start: from, end: layout.bodyEnd };
  const windows = findPhrases(resumed(lexicon), folded.slice(rest.start, rest.end))
    .map((cue) => placedIn(cue, rest))
    .map(({ start }): Span => ({ start, end: Math.min(rest.end, start + rollReach) }))
    // Who is absent from a vote is not absent from the roll.
    .map(({ start, end }) => ({
      start,
      end: talliesIn(layout.text, folded, { start, end }, lexicon)[0]?.span.start ?? end,
    }));
  const [first] = windows;
  if (!first) return mentions;
  const roll = mentions
    .filter(({ person }) => person.span.end <= first.start)
    .map(({ person }) => nameKey(person.name));
  const blocks = [...new Set(windows.flatMap((window) => spansIn(layout.blocks, window)))];
  const zone = blocks.map((block) => ({
    block,
    start: block.start,
    end: block.end,
    item: null,
    heading: false,
    expected: true,
  }));
  const later = gather(segmented, zone).mentions.filter(
    ({ person, of, rule }) =>
      person.span.start > first.start &&
      of !== 'roster' &&
      (rule === 'attendance-list' || rule === 'attendance-sentence') &&
      roll.some((known) => nameMatchRank(known, nameKey(person.name)) >= fits.surname),
  );
  if (!later.some(({ status }) => status === 'present')) return mentions;
  return [
    ...mentions.filter(({ person }) => !later.some((other) => overlaps(other.person.nameSpan, person.nameSpan))),
    ...later.map(
      (mention): Mention => ({ ...mention, of: 'closing', list: firstList + mention.list, rule: 'later-roll' }),
    ),
  ];
}
