// Keeps the offices with their holders, and tells visitors from members.
import type { AttendeeAnnotation } from '#extractors/annotations/annotation.ts';
import { regionAt } from '#extractors/annotations/regions.ts';
import { indexAfter, spansIn, withinLine } from '#extractors/annotations/spans.ts';
import { eraOf } from '#extractors/assemble/era.ts';
import { officeOf } from '#extractors/languages/attendance/roles.ts';
import { type Lexicon, perLexicon } from '#extractors/languages/lexicon.ts';
import { nameWordsOf } from '#extractors/languages/names/name-words.ts';
import { attendeeFinder } from '#extractors/parse/people/entries.ts';
import { signaturesIn } from '#extractors/parse/people/signatures.ts';
import { accepted, type Tagging } from '#extractors/tagger/decode/choice.ts';
import { findPhrases, hasPhrase, listMatcher, openingOf, wholeIn } from '#extractors/text/phrases/matcher.ts';
import { sentencesIn } from '#extractors/text/sentences.ts';
import { overlaps, placedIn, type Span, sliceOf } from '#extractors/text/span.ts';
import type { Reading } from '../constraints.ts';
import { nameSpanOf } from './names.ts';
import { openingIn } from './opening.ts';

type Attendee = Reading<AttendeeAnnotation>;

/** Characters on either side of a name that may hold its title. */
const titleReach = 50;
/** Characters at the start of the minutes that name the body. */
const headerLength = 300;
/** Members who must head a list, for a title or an abbreviation to mark those below them as visitors. */
const minPlainMembers = 4;
/** Names with a title in front, which show that a list does not put its titles after the names. */
const minTitled = 3;

const visitorTitles = perLexicon(({ language }) => listMatcher(language.presence.visitors));
const councillors = perLexicon(({ language }) => listMatcher(language.presence.councillors));
const sentBy = perLexicon(({ language }) => listMatcher(language.presence.sentBy));
const deputies = perLexicon(({ language }) =>
  listMatcher(language.attendance.offices.flatMap(([office, phrases]) => (office === 'vice-chair' ? phrases : []))),
);
const chairing = perLexicon(({ language: { attendance } }) =>
  listMatcher(
    [...attendance.offices, ...attendance.meetingOffices, ...attendance.tasks]
      .flatMap(([office, phrases]) => (office === 'chair' || office === 'presiding' ? phrases : []))
      .map((phrase) => phrase.replace(/^\{name\} | \{name\}$/u, ''))
      .filter((phrase) => !phrase.includes('{name}')),
  ),
);

export const isVisitorTitle = (folded: string, lexicon: Lexicon): boolean => hasPhrase(visitorTitles(lexicon), folded);

/** "Vice-chair: Ann Holm⏎Councillors: ~Bo Ek~⏎~Ida Lund~": an office that opens a row ends the one above it. */
export function rowGivesOffice(readings: readonly Attendee[], tagging: Tagging): Attendee[] {
  const { layout, folded, lexicon } = tagging.rules.segmented;
  let officer: Attendee | undefined;
  let isBelowMembers = false;
  return readings.map((each) => {
    if (tagging.isAdapted || !regionAt(tagging, 'roster', each)) return each;
    const name = nameSpanOf(each);
    const line = withinLine(layout.text, name, titleReach);
    const lead = folded.slice(line.start, name.start).replace(/[:\t].{0,8}$| $/u, '');
    const office = lead === '' ? null : officeOf(lead, lexicon);
    const isBare = name.end >= line.end;
    if (office === 'member') isBelowMembers = true;
    else if (office || (lead === '' && !isBare)) isBelowMembers = false;
    if (office === 'vice-chair' && isBare && ['chair', 'member', 'unknown'].includes(each.office)) {
      const hasChair = readings.some((other) => other.office === 'chair' && other.start < each.start);
      officer = hasChair ? { ...each, office } : each;
      return officer;
    }
    if (!isBelowMembers && each.office === 'vice-chair') officer = each;
    const runsOn = isBelowMembers && isBare && officer && each.office === 'vice-chair';
    return runsOn ? { ...each, office: 'member' } : each;
  });
}

/** "Secretary ~Bo Ek~, Trustee ~Ida Lund~ and Vice Chair ~Dan Friis~": only the one with that title is the vice-chair. */
export function titleNamesViceChair(readings: readonly Attendee[], tagging: Tagging): readonly Attendee[] {
  const { layout, folded, lexicon } = tagging.rules.segmented;
  if (tagging.isAdapted) return readings;
  const titles = readings.map((each, i) => {
    const name = nameSpanOf(each);
    const from = Math.max(withinLine(layout.text, name, titleReach).start, readings[i - 1]?.end ?? 0);
    const [, entry = ''] = /[,:] ([^,;:\t()]{1,50}) $/u.exec(folded.slice(from, name.start)) ?? [];
    const words = entry.split(' ').filter((word, at) => at > 0 || !lexicon.language.general.and.includes(word));
    return entry === '' ? null : officeOf(words.join(' '), lexicon);
  });
  if (!titles.includes('vice-chair') || titles.filter((title) => title !== null).length < minTitled) return readings;
  return readings.map((each, i) => {
    const title = titles[i];
    if (title === 'vice-chair' && ['member', 'unknown'].includes(each.office)) return { ...each, office: title };
    return each.office === 'vice-chair' && (title === 'secretary' || title === 'member')
      ? { ...each, office: title }
      : each;
  });
}

/** "The Chairman welcomed ~Bo Ek~": outside the roster, a chair needs words that say so and are no one else's title. */
export function officerIsNamedSo(readings: readonly Attendee[], tagging: Tagging): Attendee[] {
  const { layout, folded, lexicon } = tagging.rules.segmented;
  const headings = accepted(tagging, 'heading');
  const hasChair = readings.some((each) => each.office === 'chair' && regionAt(tagging, 'roster', each));
  return readings.map((each) => {
    if (tagging.isAdapted || !hasChair || each.entry || each.office !== 'chair' || regionAt(tagging, 'roster', each))
      return each;
    const [block = each] = spansIn(layout.blocks, each);
    const [sentence = each] = spansIn(sentencesIn(layout.text, block, lexicon), each);
    const isOwn = (cue: Span): boolean =>
      !/^,? \p{Lu}/u.test(layout.text.slice(cue.end, cue.end + 3)) ||
      (cue.end <= each.start && !/ \p{Ll}/u.test(layout.text.slice(cue.end, each.start)));
    const cues = findPhrases(chairing(lexicon), folded.slice(sentence.start, sentence.end));
    const heading = headings[indexAfter(headings, each.start) - 1];
    const isChair =
      cues.some((cue) => isOwn(placedIn(cue, sentence))) ||
      (heading && hasPhrase(chairing(lexicon), sliceOf(folded, heading)));
    return isChair ? each : { ...each, office: 'guest' };
  });
}

/** "Ann Holm (in the Chair)⏎~Bo Ek~": where the minutes say who is in the chair, another chair needs words of their own. */
export function chairIsOnePerson(readings: readonly Attendee[], tagging: Tagging): readonly Attendee[] {
  const { rules, isAdapted } = tagging;
  const chairs = readings.filter(({ office }) => office === 'chair');
  if (isAdapted || chairs.length < 2) return readings;
  const { layout, folded, lexicon } = rules.segmented;
  const namesChair = (start: number, end: number): boolean => hasPhrase(chairing(lexicon), folded.slice(start, end));
  const bracketEnd = ({ end }: Span): number =>
    end + (/^\s?\([^()]{1,50}\)/u.exec(folded.slice(end, end + 53))?.[0].length ?? 0);
  // " (Green) (Chair)", " - in the Chair", ", presiding"
  const markEnd = ({ end }: Span): number =>
    end +
    (/^(?:\s?\([^()]{1,50}\)){0,2}(?: [-–] [^,;\n]{1,30}|,(?: \p{Ll}{1,20}){1,2}(?=[.,;]))?/u.exec(
      layout.text.slice(end, end + 140),
    )?.[0].length ?? 0);
  const isMarked = (each: Attendee): boolean => namesChair(nameSpanOf(each).end, markEnd(nameSpanOf(each)));
  // Some titles name a deputy or an acting chair. Beside the chair, it is the deputy.
  const isDeputy = (each: Attendee): boolean =>
    wholeIn(deputies(lexicon), folded.slice(nameSpanOf(each).end + 2, bracketEnd(nameSpanOf(each)) - 1)) !== null;
  const hasChair = chairs.some((each) => each.status === 'present' && isMarked(each) && !isDeputy(each));
  const find = attendeeFinder(readings, rules.segmented);
  // In a list, "presiding" after one name is also next to the others.
  const isNeighbour = (name: Span): boolean =>
    chairs.some((each) => overlaps(each, name) && !isMarked(each) && regionAt(tagging, 'roster', each)) &&
    chairs.some(
      (each) =>
        isMarked(each) &&
        !layout.text.slice(Math.min(each.end, name.end), Math.max(each.start, name.start)).includes('.'),
    );
  const presiding = rules.reading.mentions.flatMap(({ rule, roleInfo, person }) =>
    rule === 'office-holder' && roleInfo.role === 'chair' && !isNeighbour(person.nameSpan) ? find(person.name) : [],
  );
  return readings.map((each, i) => {
    const next = readings[i + 1];
    // "~Ann Holm~ and Bo Ek (in the Chair)"
    const isBeside =
      next && isMarked(next) && lexicon.language.general.and.includes(folded.slice(each.end, next.start).trim());
    if (each.office !== 'chair' || (presiding.includes(each) && !isBeside)) return each;
    if (hasChair && isDeputy(each)) return { ...each, office: 'vice-chair' };
    const [previous, name] = [readings[i - 1], nameSpanOf(each)];
    const from = Math.max(
      previous ? Math.max(previous.end, bracketEnd(nameSpanOf(previous))) : 0,
      name.start - 2 * titleReach,
    );
    const following = accepted(tagging, 'attendee').find(({ start }) => start >= each.end);
    const to = Math.min(
      next?.start ?? Infinity,
      following?.start ?? Infinity,
      withinLine(layout.text, name, titleReach).end,
    );
    const hasRival = chairs.some(
      (other) => other !== each && (isMarked(other) || (!each.entry && presiding.includes(other))),
    );
    return hasRival && !namesChair(from, to) ? { ...each, office: 'member' } : each;
  });
}

/**
 * A signer's own office replaces one that was taken from the block beside it. Otherwise it counts only where the office
 * is vacant, because the minutes may be signed by the officers of a later meeting.
 */
export function signatureGivesOffice(
  readings: readonly Attendee[],
  { rules, isAdapted }: Tagging,
): readonly Attendee[] {
  const signatures = isAdapted ? [] : signaturesIn(rules.segmented);
  if (signatures.length === 0) return readings;
  const find = attendeeFinder(readings, rules.segmented);
  const signers = signatures.map(({ name, office }) => ({
    person: find(name),
    office: office === 'presiding' ? ('chair' as const) : office,
  }));
  const start = Math.min(...signatures.map((each) => each.start));
  const isListedAs = (each: Attendee): boolean =>
    rules.reading.mentions.some(
      ({ person, roleInfo }) => person.span.end < start && roleInfo.role === each.office && find(person.name) === each,
    );
  const isMistaken = (each: Attendee): boolean =>
    signers.some(({ person, office }) => person !== each && office === each.office) && !isListedAs(each);
  return readings.map((each) => {
    const office = signers.find(({ person }) => person === each)?.office;
    if (!office || office === each.office) return each;
    const isVacant =
      each.status === 'present' &&
      each.office === 'member' &&
      signers.filter((other) => other.office === office).length === 1 &&
      readings.every((other) => other.office !== office || isMistaken(other));
    return isVacant || isMistaken(each) ? { ...each, office } : each;
  });
}

/**
 * Nobody is a member who holds office in another body, or who is said to have come from one.
 *
 *   County Councillor Bo Ek      Ida Lund (ECC)      Dan Friis was present from Elm Estates.
 */
export function visitorIsGuest(readings: readonly Attendee[], tagging: Tagging): Attendee[] {
  if (tagging.isAdapted || eraOf(tagging.rules) === 'old') return [...readings];
  const visitors = new Set([
    ...titledVisitors(readings, tagging),
    ...abbreviatedVisitors(readings, tagging),
    ...representatives(readings, tagging),
  ]);
  return readings.map((each) =>
    visitors.has(each) && ['member', 'unknown'].includes(each.office) ? { ...each, office: 'guest' } : each,
  );
}

/** A title whose first word names this body, or that most attendees have, is that of its own members. */
function titledVisitors(readings: readonly Attendee[], { rules: { segmented } }: Tagging): Attendee[] {
  const { layout, folded, lexicon } = segmented;
  const header = folded.slice(0, Math.min(readings[0]?.start ?? 0, headerLength)).split(/\P{L}/u);
  const titled = readings.filter((each, i) => {
    const name = nameSpanOf(each);
    const line = withinLine(layout.text, name, titleReach);
    const previous = readings[i - 1]?.end ?? 0;
    // What follows the previous name in the row may be that person's title.
    const separator = previous > line.start ? /[,;)\t]/u : /[,;]/u;
    const before = folded.slice(Math.max(line.start, previous), name.start).split(separator).at(-1);
    const [bracket = ''] = /^ \([^()]{1,50}\)/u.exec(folded.slice(name.end, line.end)) ?? [];
    const words = `${before}${bracket}`;
    const isOtherBody = ({ start, end }: Span): boolean =>
      !header.includes(words.slice(start, end).split(' ')[0] ?? '');
    return i >= minPlainMembers && findPhrases(visitorTitles(lexicon), words).some(isOtherBody);
  });
  return 2 * titled.length < readings.length ? titled : [];
}

/** The members head the list with nothing after their names. Initials, parties and offices are no other body. */
function abbreviatedVisitors(readings: readonly Attendee[], tagging: Tagging): Attendee[] {
  const { layout, folded, lexicon } = tagging.rules.segmented;
  const abbreviationOf = (each: Attendee): string | undefined => {
    const name = nameSpanOf(each);
    const [, letters] = /^ \((\p{Lu}{3,4})\)/u.exec(layout.text.slice(name.end, name.end + titleReach)) ?? [];
    const words = letters && folded.slice(name.end + 2, name.end + 2 + letters.length);
    const { any, parties, honours } = nameWordsOf(lexicon);
    return words && !hasPhrase(any, words) && !hasPhrase(parties, words) && !honours.has(words) ? letters : undefined;
  };
  const roll = readings.filter((each) => regionAt(tagging, 'roster', each));
  const first = roll.findIndex(abbreviationOf);
  const members = first < 0 ? roll : roll.slice(0, first);
  const isCouncil = members.some((each) =>
    hasPhrase(councillors(lexicon), sliceOf(folded, withinLine(layout.text, each, titleReach))),
  );
  const hasBrackets = members.filter((each) => layout.text.startsWith(' (', nameSpanOf(each).end)).length > 2;
  if (members.length < minPlainMembers || !isCouncil || hasBrackets) return [];
  return readings.filter((each) => abbreviationOf(each) && each.start > (members.at(-1)?.start ?? 0));
}

/** A sentence of their own, after the one that names the members. */
function representatives(readings: readonly Attendee[], tagging: Tagging): Attendee[] {
  const { layout, folded, lexicon } = tagging.rules.segmented;
  const { paragraphs } = openingIn(tagging);
  return readings.filter((each, i) => {
    const name = nameSpanOf(each);
    if (i < 2 || each.status !== 'present' || !paragraphs.some((block) => overlaps(block, each))) return false;
    const [, verb, rest] =
      /^((?: \p{Ll}{1,12}){0,3}?) (\p{Ll}{2,12} \p{Lu})/u.exec(layout.text.slice(name.end, name.end + titleReach)) ??
      [];
    if (rest === undefined || !/[.]\s$/u.test(layout.text.slice(each.start - 2, each.start))) return false;
    const from = name.end + (verb?.length ?? 0) + 1;
    return openingOf(sentBy(lexicon), folded.slice(from, from + rest.length)) !== null;
  });
}
