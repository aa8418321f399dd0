// Finds the offices of an election, and pairs them with the names of its sentence.

import { officesIn as rolesOf } from '#extractors/languages/attendance/roles.ts';
import { attendeeKey, type Scope } from '#extractors/parse/context.ts';
import { fold } from '#extractors/text/folding.ts';
import type { Span } from '#extractors/text/span.ts';
import { type Name, wordBefore } from './names.ts';
import { cuesIn, detailWords, hasCue } from './words.ts';

export function officeCues(span: Span, { segmented: { folded, lexicon } }: Scope): Span[] {
  return cuesIn(detailWords(lexicon).offices, folded, span).map(({ start, end }) => ({
    start: start + folded.slice(start, end).search(/[^\s-]/u),
    end,
  }));
}

/** The offices that are filled. Those that one person holds together are one span: "Secretary/Treasurer". */
export function officesIn(span: Span, scope: Scope): Span[] {
  const { layout, folded, lexicon } = scope.segmented;
  const { othersAfter, othersBefore } = detailWords(lexicon);
  const [leads, verbs] = [cuesIn(othersAfter, folded, span), cuesIn(othersBefore, folded, span)];
  const offices: Span[] = [];
  for (const office of officeCues(span, scope)) {
    // "The board proposed …", "… seconded by the Chair"
    if (verbs.some(({ start }) => start === office.end + 1) || leads.some(({ end }) => end === office.start - 1))
      continue;
    // "the Mayor's Youth Council"
    if (/^['’]s /u.test(folded.slice(office.end, office.end + 3))) continue;
    const last = offices.at(-1);
    const between = layout.text.slice(last?.end ?? office.start, office.start);
    const isJoined =
      /^ ?[/-] ?$/u.test(between) ||
      (between === ' ' && /^[,;.]/u.test(folded.charAt(office.end))) ||
      lexicon.language.general.and.some((word) => between === ` ${word} `);
    if (last && isJoined) offices[offices.length - 1] = { start: last.start, end: office.end };
    else offices.push(office);
  }
  return offices;
}

/** "Chairman of the Finance Committee" is not the chair of the body that elects him, unless that is the committee. */
export function withCommittee(office: Span, { segmented, context }: Scope): Span {
  const { layout, folded, lexicon } = segmented;
  const { committees, electing } = detailWords(lexicon);
  const [clause = '', link = ''] =
    /^ (\p{Ll}{1,3}) [\p{L} &-]{3,70}/u.exec(layout.text.slice(office.end, office.end + 76)) ?? [];
  const [noun] = cuesIn(committees, folded, { start: office.end, end: office.end + clause.length });
  if (!noun || !lexicon.language.details.prepositions.includes(link)) return office;
  const words = folded.slice(office.end + link.length + 2, noun.end).split(' ');
  const name = words.filter((word, i) => i > 0 || !lexicon.language.meeting.articles.includes(word)).join(' ');
  const isOwn = context.bodies.some((body) => fold(body).includes(name));
  const whole = { start: office.start, end: noun.end };
  const isOneName = officeCues({ start: office.end, end: noun.start }, { segmented, context }).length === 0;
  return isOwn || !isOneName || hasCue(electing, folded, whole) ? office : whole;
}

/** "Tournament Secretary: Ann Ek": the whole label, if it ends in an office. */
export function labelOf({ start, end }: Span, scope: Scope): Span | undefined {
  const { layout, folded, lexicon } = scope.segmented;
  const match =
    /^((?:[^\p{L}\d]{1,4}|\(?[a-z]\) )?)([\p{L}\d][\p{L}\d ./&-]{1,45}?)(?: ?:\s| [-–]\s|\t)\s{0,2}\p{Lu}/u.exec(
      layout.text.slice(start, end),
    );
  if (!match) return undefined;
  const label = {
    start: start + (match[1]?.length ?? 0),
    end: start + (match[1]?.length ?? 0) + (match[2]?.length ?? 0),
  };
  const [office] = officesIn(label, scope).slice(-1);
  const { electing, nominating } = detailWords(lexicon);
  if (office?.end !== label.end || hasCue(electing, folded, label) || hasCue(nominating, folded, label))
    return undefined;
  const words = folded.slice(label.start, office.start).split(' ');
  return words.some((word) => lexicon.language.general.functionWords.includes(word)) ||
    attendeeKey(scope.context, words.join(' ').trim())
    ? office
    : label;
}

/**
 * An office with one holder is only the title of the first of these names if it is a mayor's, if others share the
 * appointment, or if the sentence goes on to name a body. It is not after "as" or "to".
 *
 *   Resolved that ~Mayor~ Holm and Bo Ek be nominated to the Harbour Commission.
 */
function isFormOfAddress(office: Span, [name, next]: readonly Name[], sentence: Span, scope: Scope): boolean {
  const { folded, lexicon } = scope.segmented;
  const { general, meeting } = lexicon.language;
  const roles = rolesOf(folded.slice(office.start, office.end), lexicon);
  const word = wordBefore({ from: office.start }, folded);
  const opensPhrase = [general.and, general.that, meeting.articles].some((words) => words.includes(word));
  if (!name || (general.functionWords.includes(word) && !opensPhrase)) return false;
  if (roles.includes('presiding')) return true;
  if (!roles.some((role) => role === 'chair' || role === 'vice-chair')) return false;
  const isShared = next && officeCues({ start: name.end, end: next.start }, scope).length === 0;
  return isShared || hasCue(detailWords(lexicon).bodies, folded, { start: name.end, end: sentence.end });
}

/** `mentioned` are all names of the sentence, also those of movers. */
export function officeFor(
  sentence: Span,
  names: readonly Name[],
  mentioned: readonly Name[],
  scope: Scope,
): (name: Name) => Span | undefined {
  const { layout, folded, lexicon } = scope.segmented;
  if (hasCue(detailWords(lexicon).respectively, folded, sentence)) {
    const paired = officeCues({ start: names.at(-1)?.end ?? sentence.start, end: sentence.end }, scope);
    return (name) => (paired.length >= names.length ? paired[names.indexOf(name)] : undefined);
  }
  const printed = officesIn(sentence, scope);
  // "Councillor Ek was elected": the office that the person already holds.
  const isHeld = ({ start, end }: Span): boolean =>
    /\p{Lu}/u.test(layout.text.charAt(start)) &&
    rolesOf(folded.slice(start, end), lexicon).includes('member') &&
    hasCue(detailWords(lexicon).electing, folded, sentence);
  const isTitle = (office: Span): boolean =>
    mentioned.some(
      (name) =>
        /^ {1,2}$/u.test(layout.text.slice(office.end, name.start)) &&
        (!names.includes(name) ||
          isHeld(office) ||
          (names.length === 1 && printed.some(({ start }) => start > name.end)) ||
          isFormOfAddress(office, names.slice(names.indexOf(name)), sentence, scope)),
    );
  const inBrackets = (office: Span): boolean => folded.charAt(office.start - 1) === '(';
  const offices = printed.filter((office) => !isTitle(office) && !inBrackets(office));
  const [first, last] = [names[0], names.at(-1)];
  const leads =
    first && offices[0] && offices[0].start < first.start && !(last && offices.some(({ start }) => start > last.end));
  return (name) => {
    const own = printed.find(
      (office) => inBrackets(office) && office.start >= name.end && office.start - name.end <= 2,
    );
    if (own) return own;
    const earlier = offices.findLast(({ end }) => end <= name.start);
    if (leads) return earlier;
    const later = offices.filter(({ start }) => start >= name.end);
    // "Ek, Holm and Lund as chair, secretary and treasurer" does not say who holds what.
    const isAmbiguous =
      names.length > 1 &&
      last &&
      later.length > 1 &&
      later.every(({ start }) => start > last.end) &&
      folded.slice(later[0]?.end, later[1]?.start).trim() === ',';
    return isAmbiguous ? undefined : (later[0] ?? earlier);
  };
}
