// Extracts the people who took part in individual items.
//
//   Økonomichef Ida Lund deltog under punktet.        Bo Ek (items 3 and 4)

import { roleInfoOf } from '#extractors/languages/attendance/roles.ts';
import { attendanceConfidence, attendanceThresholds as t } from '#extractors/languages/attendance/thresholds.ts';
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import type { NameSpan } from '#extractors/languages/names/names.ts';
import type { ItemSegment, SectionSegment, Segmented } from '#extractors/outline/model.ts';
import { labelRole } from '#extractors/outline/sections/labels.ts';
import { hasPhrase, listMatcher } from '#extractors/text/phrases/matcher.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { overlaps, type Span, sliceOf } from '#extractors/text/span.ts';
import { attendedItems } from '../items/item-references.ts';
import { candidateBlocks } from './candidate-blocks.ts';
import { cueMatcher, findCues } from './cues.ts';
import type { Mention } from './mentions.ts';
import { isInBracket, peopleBeside } from './name-ends.ts';
import { fits, nameKey, nameMatchRank } from './person-match.ts';

export interface Participant {
  readonly name: string;
  /** Item id. */
  readonly item: string;
  /** A sentence in the header says so, in place of listing the person as present. */
  readonly isRoll: boolean;
}

interface Participation {
  /** The given mentions without people who were only announced, and with the participants. */
  readonly mentions: readonly Mention[];
  readonly participants: readonly Participant[];
  /** Names of participants within items. Their sentences remain part of the item's text. */
  readonly inItems: readonly Span[];
}

const matcherOf = perLexicon(({ language: { attendance } }: Lexicon) =>
  cueMatcher(
    [
      [{ past: true }, attendance.participated],
      [{ past: false }, attendance.participates],
    ],
    '{names}',
  ),
);

/** Sections that may report the meeting; the others are written before it. */
const reporting: ReadonlySet<SectionSegment['role']> = new Set(['decision', 'discussion', 'dissent', 'other']);

/** Given the mentions of the other rules, adds participants and links them to their items. */
export function participationOf(
  segmented: Segmented,
  known: readonly Mention[],
  firstList: number,
  history: readonly Span[],
): Participation {
  const { layout, folded, lexicon, items } = segmented;
  const found = candidateBlocks(segmented, matcherOf(lexicon))
    .flatMap((block) => sentencesIn(layout.text, block, lexicon))
    .flatMap((sentence) => statedIn(sentence, segmented));
  const others = known.filter(
    ({ person, rule }) =>
      rule !== 'attendance-sentence' || !found.some((other) => other.person.nameSpan.end === person.nameSpan.end),
  );
  const stated = found.filter(
    ({ announced, person }) => !announced && !history.some((span) => overlaps(span, person.span)),
  );
  const isListed = ({ name, span }: NameSpan): boolean =>
    span.start >= segmented.head.end &&
    others.some(({ person }) => nameMatchRank(nameKey(person.name), nameKey(name)) >= fits.surname);
  const remarked = others.flatMap(({ person, listed, remarks }) =>
    listed === 'present' &&
    remarks.length > 0 &&
    remarks.every(({ meaning }) => meaning === 'partial' || meaning === 'present')
      ? [
          {
            person,
            items: remarkedItems(
              folded.slice(person.nameSpan.end, Math.max(person.span.end, ...person.titles.map(({ end }) => end))),
              items,
              lexicon,
            ),
          },
        ]
      : [],
  );
  return {
    mentions: [
      ...others,
      ...stated.filter(({ person }) => !isListed(person)).map(({ person }) => mentionOf(person, segmented, firstList)),
    ],
    inItems: found.map(({ person }) => person.nameSpan).filter(({ start }) => start >= segmented.head.end),
    participants: [...remarked, ...stated].flatMap(({ person, items }, i) =>
      items.map(({ id }) => ({
        name: person.name,
        item: id,
        isRoll: i >= remarked.length && person.span.start < segmented.head.end,
      })),
    ),
  };
}

const exclusionsOf = perLexicon(({ language: { results } }: Lexicon) =>
  listMatcher([...results.negations, ...results.except]),
);

/** "(not item 4)" names an item that was missed. */
function remarkedItems(remark: string, items: readonly ItemSegment[], lexicon: Lexicon): ItemSegment[] {
  return hasPhrase(exclusionsOf(lexicon), remark) ? [] : attendedItems(remark, items, lexicon);
}

interface Stated {
  readonly person: NameSpan;
  readonly items: readonly ItemSegment[];
  readonly announced: boolean;
}

function statedIn(sentence: Span, { layout, folded, lexicon, items }: Segmented): Stated[] {
  const [match] = findCues(matcherOf(lexicon), folded, sentence);
  if (!match || isInBracket(layout.text, match.people)) return [];
  const contains = ({ body }: { body: Span }): boolean => body.start < sentence.end && sentence.end <= body.end;
  const own = items.filter(contains).slice(-1);
  const named = attendedItems(folded.slice(sentence.start, sentence.end), items, lexicon);
  // A sentence that the layout split in two may begin with the end of the block above.
  const from = Math.max(own[0]?.body.start ?? 0, sentence.start - t.nameReach);
  const broken = /[.!?] ([^.!?:\n\t]{1,80}\p{L}\n)$/u.exec(layout.text.slice(from, sentence.start))?.[1]?.length ?? 0;
  // That end may instead be the label of a section, which the layout has joined to the paragraph above.
  const label = broken > 0 ? labelRole(folded.slice(sentence.start - broken, sentence.start - 1), lexicon) : null;
  const role = label ?? own[0]?.sections.find(contains)?.role ?? 'other';
  const announced = role === 'history' || (!match.meaning.past && !reporting.has(role));
  const isBroken = broken > 0 && !label && match.side === 'right';
  const text = isBroken
    ? `${layout.text.slice(0, sentence.start - 1)} ${layout.text.slice(sentence.start, sentence.end)}`
    : layout.text;
  const region = { start: match.people.start - (isBroken ? broken : 0), end: match.people.end };
  return peopleBeside(text, region, match.side, lexicon)
    .filter(({ name, titles }, i, all) => titles.length > 0 || (name.includes(' ') && !endsWithTitle(all[i - 1])))
    .map((person) => ({ person, items: named.length > 0 ? named : own, announced }));
}

/** "Bo Ek, Head of Risk and Internal Audit": an untitled name after this may be the rest of the title. */
function endsWithTitle(person: NameSpan | undefined): boolean {
  return person?.titles.some(({ start }) => start > person.nameSpan.start) ?? false;
}

function mentionOf(person: NameSpan, { layout, lexicon }: Segmented, firstList: number): Mention {
  const { role } = roleInfoOf(
    person.titles.map((span) => sliceOf(layout.text, span)),
    'people',
    lexicon,
  );
  return {
    person,
    status: 'partial',
    listed: 'present',
    of: 'people',
    roleInfo: { role: role === 'staff' ? role : 'guest', explicit: false, presiding: false },
    substituteFor: null,
    remarks: [],
    list: firstList + person.span.start,
    rule: 'item-participant',
    confidence: attendanceConfidence.sentence,
  };
}
