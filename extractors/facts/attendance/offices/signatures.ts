// Extracts offices from signature lines: "Referent: X" adds an attendee, "X, Chairman" gives a known one a
// role.
//
//   Mark Trink, Township Clerk         Chairman: J O Holm         Referent: Bo Ek
import { type Lexicon, perLexicon } from '../../../languages/lexicon.ts';
import type { Block } from '../../../layout/model.ts';
import type { Segmented } from '../../../segment/model.ts';
import { listParts, type NameSpan } from '../../../text/names/names.ts';
import { phraseBook, wholeIn } from '../../../text/phrase.ts';
import { type Span, sliceOf } from '../../../text/span.ts';
import { isSameRow } from '../lists/list-geometry.ts';
import type { Mention } from '../mentions.ts';
import { attendanceConfidence, attendanceThresholds as t } from '../thresholds.ts';
import { mayNameOffice, officesIn, roleInfoOf } from './roles.ts';

export interface Signatures {
  /** People labelled with an office of the meeting: they attended. */
  readonly holders: readonly Mention[];
  /** Signers. Their office applies only if they attended and nobody else holds it. */
  readonly signers: readonly Mention[];
  readonly spans: readonly Span[];
}

const officesOf = perLexicon(({ language }) => phraseBook(language.attendance.meetingOffices));

/** Given a segmented document, reads short lines outside its attendance zone. */
export function signaturesOf(segmented: Segmented, inZone: ReadonlySet<Block>, firstList: number): Signatures {
  const { layout, lexicon } = segmented;
  const holders: Mention[] = [];
  const signers: Mention[] = [];
  const spans: Span[] = [];
  const announced = new Set(segmented.announced);
  const closing = closingStart(segmented);
  layout.blocks.forEach((block, i) => {
    if (announced.has(block) || block.end - block.start > t.officeLineCharacters * 2) return;
    const holder = inZone.has(block) ? null : labelled(block, segmented, firstList);
    if (holder) {
      holders.push(...holder);
      spans.push(block);
    } else if (block.start >= closing) {
      const office = officeOf(layout.blocks, i, segmented);
      if (office || mayNameOffice(segmented.folded.slice(block.start, block.end), lexicon))
        signers.push(...signedBy(block, office, layout.text, lexicon, firstList));
    }
  });
  return { holders, signers, spans };
}

/** The closing part: from the start of the last item's text. */
function closingStart({ items, tail }: Segmented): number {
  return Math.min(tail.start, items.at(-1)?.body.start ?? tail.start);
}

/** `Referent: Bo Ek`: an office of the meeting, a colon and one or two names, nothing else. */
function labelled(block: Block, { layout, folded, lexicon }: Segmented, list: number): Mention[] | null {
  if (block.end - block.start > t.officeLineCharacters) return null;
  const colon = folded.slice(block.start, block.end).search(/:(?!\d)/u);
  if (colon < 2) return null;
  const label = folded.slice(block.start, block.start + colon).trim();
  const office = wholeIn(officesOf(lexicon), label);
  if (!office || layout.blocks.filter(({ start }) => folded.startsWith(`${label}:`, start)).length >= t.minSpeeches)
    return null;
  const parts = listParts(layout.text, { start: block.start + colon + 1, end: block.end }, lexicon);
  const people = parts.flatMap((part) => (part.kind === 'person' ? [part.person] : []));
  if (people.length === 0 || people.length > 2 || people.length < parts.length) return null;
  return people.map((person) =>
    mentionOf(person, { role: office.meaning, explicit: true, presiding: false }, list, 'office-label'),
  );
}

/**
 * The office of whoever signs, printed by itself: below the name, before it in its row, or else on the next line.
 *
 *   Ann Holm       Bo Ek            Chairman:  Ann Holm
 *   Secretary      Chairman
 */
function officeOf(blocks: readonly Block[], at: number, { folded, lexicon }: Segmented): Block | undefined {
  const [block, before, next] = [blocks[at], blocks[at - 1], blocks[at + 1]];
  const isOffice = (line: Block) => officesIn(folded.slice(line.start, line.end), lexicon).length > 0;
  if (!block) return undefined;
  const below = blocks.slice(at + 1, at + 1 + t.signaturesInRow).find((other) => isBelow(block, other));
  if (below && isOffice(below)) return below;
  if (before && isInRow(before, block) && /:\s?$/u.test(folded.slice(before.start, before.end)) && isOffice(before))
    return before;
  return next && !isInRow(block, next) && isOffice(next) ? next : undefined;
}

function isBelow({ lines: [one] }: Block, { lines: [other] }: Block): boolean {
  if (!one || !other || one.page !== other.page || isSameRow(one, other.baseline)) return false;
  const down = other.baseline - one.baseline;
  return Math.abs(one.box[0] - other.box[0]) < t.entryAlignPt && down > 0 && down < t.entryGapEm * one.size;
}

function isInRow({ lines: [one] }: Block, { lines: [other] }: Block): boolean {
  return one !== undefined && other !== undefined && one.page === other.page && isSameRow(one, other.baseline);
}

/** `Mark Trink, Township Clerk`, `Chairman: J O Holm`, or a name with its office on the next line. */
function signedBy(block: Block, office: Block | undefined, text: string, lexicon: Lexicon, list: number): Mention[] {
  const parts = listParts(text, block, lexicon);
  const [first] = parts;
  if (parts.length !== 1 || first?.kind !== 'person') return [];
  const beside = first.person.titles.length === 0 && office ? [sliceOf(text, office)] : [];
  const titles = [...titlesOf(first.person, text), ...beside];
  const roleInfo = roleInfoOf(titles, 'people', lexicon);
  return roleInfo.presiding || (roleInfo.explicit && roleInfo.role !== 'member')
    ? [mentionOf(first.person, roleInfo, list, 'signature')]
    : [];
}

/** Titles as printed, and their suffixes: "Holm Township Clerk" signs as "Township Clerk". */
function titlesOf(person: NameSpan, text: string): string[] {
  return person.titles.flatMap((span) => {
    const words = sliceOf(text, span).split(' ');
    return words.map((_, i) => words.slice(i).join(' '));
  });
}

function mentionOf(person: NameSpan, roleInfo: Mention['roleInfo'], list: number, rule: string): Mention {
  return {
    person,
    status: 'present',
    listed: 'present',
    of: 'people',
    roleInfo,
    substituteFor: null,
    remarks: [],
    list: list + person.span.start,
    rule,
    confidence: attendanceConfidence.task,
  };
}
