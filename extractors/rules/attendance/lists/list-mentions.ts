// Converts a list entry to a mention with status, role and remarks.

import { type RoleInfo, roleInfoOf } from '#extractors/languages/attendance/roles.ts';
import { attendanceConfidence } from '#extractors/languages/attendance/thresholds.ts';
import type { Lexicon } from '#extractors/languages/lexicon.ts';
import { type NameSpan, namesIn } from '#extractors/languages/names/names.ts';
import type { ListOf, Office } from '#extractors/languages/word-lists/attendance-words.ts';
import type { Mention } from '#extractors/parse/people/mentions.ts';
import { remarksIn, statusWith } from '#extractors/parse/people/remarks.ts';
import { type Span, sliceOf } from '#extractors/text/span.ts';
import type { AttendanceStatus } from '#schemas/record.ts';
import { mentionOf as substituteMention } from '../sentences/substitutions.ts';

/** What a label says of those listed under it. */
export interface ListMeaning {
  readonly id: number;
  readonly status: AttendanceStatus;
  readonly of: ListOf;
  /** The label is an office: "Referent:". */
  readonly office: Office | null;
}

/** A listed person, with titles and remarks from other cells of the row. */
export interface ListEntry {
  readonly person: NameSpan;
  readonly titles: Span[];
  /** Left edge of its paragraph in points. */
  readonly left: number;
  /** Of the line the name begins on, in points. */
  readonly baseline: number;
  /** The person's substitute, from a substitutes column. */
  substitute: NameSpan | null;
}

/** Returns the mentions of the person and of any substitute. */
export function listMentions(entry: ListEntry, list: ListMeaning, text: string, lexicon: Lexicon): Mention[] {
  const mention = listMention(entry, list, text, lexicon);
  const { substitute } = entry;
  if (!substitute) return [mention];
  return [{ ...mention, status: 'substituted' }, substituteMention(substitute, entry.person, list.id)];
}

function listMention(entry: ListEntry, list: ListMeaning, text: string, lexicon: Lexicon): Mention {
  const { person } = entry;
  const remarks = [...person.remarks, ...entry.titles].flatMap((span) => remarksIn(text, span, lexicon));
  const titles = [...person.titles, ...entry.titles, ...person.remarks].map((span) => sliceOf(text, span));
  const substitute = remarks.find(({ meaning }) => meaning === 'substitute');
  const roleInfo = list.office ? officeRoleInfo(list.office) : roleInfoOf(titles, list.of, lexicon);
  return {
    person: entry.titles.length ? { ...person, titles: [...person.titles, ...entry.titles] } : person,
    status: list.office ? list.status : statusWith(list.status, remarks),
    listed: list.status,
    of: list.of,
    roleInfo:
      substitute && list.status === 'present' ? { role: 'substitute', explicit: true, presiding: false } : roleInfo,
    substituteFor:
      substitute?.named ??
      absentOf(entry, list, text, lexicon) ??
      (roleInfo.role === 'substitute' && list.status === 'present' ? absentBeside(entry, text, lexicon) : null),
    remarks,
    list: list.id,
    rule: list.office ? 'office-label' : 'attendance-list',
    confidence: list.of === 'roster' ? attendanceConfidence.roster : attendanceConfidence.list,
  };
}

/**
 * In a list of substitutes, "Councillor Gram for Councillor Hald" names the absent member second, or a cell
 * of the row does.
 */
function absentOf({ person, titles }: ListEntry, list: ListMeaning, text: string, lexicon: Lexicon): NameSpan | null {
  if (list.of !== 'substitutes' || list.status !== 'present') return null;
  const cells = titles.filter((span) => /\p{Ll}\S{0,30}\s\p{Lu}/u.test(sliceOf(text, span)));
  return [...person.remarks, ...cells].flatMap((span) => namesIn(text, span, lexicon))[0] ?? null;
}

/** `Ann Holm    varamedlem    Bo Ek`, where Bo Ek is named elsewhere as well: the absent member in a cell of the row. */
function absentBeside({ titles }: ListEntry, text: string, lexicon: Lexicon): NameSpan | null {
  const cells = titles.filter((span) => /^\p{Lu}\p{Ll}\S{0,30}(?:\s\p{Lu}\S{1,30}){1,3}$/u.test(sliceOf(text, span)));
  const printedTwice = ({ name }: NameSpan) => text.indexOf(name) !== text.lastIndexOf(name);
  return cells.flatMap((span) => namesIn(text, span, lexicon)).find(printedTwice) ?? null;
}

function officeRoleInfo(office: Office): RoleInfo {
  if (office === 'presiding') return { role: 'member', explicit: true, presiding: true };
  return { role: office, explicit: true, presiding: false };
}

/** "A. Ida Holm", "B. Per Ek", "C. Eva Lund": consecutive letters before full names are not initials. */
export function withoutLetters(entries: readonly ListEntry[]): readonly ListEntry[] {
  const isLettered = entries.every(
    ({ person: { name } }, i) => name.charCodeAt(0) - i === 'A'.charCodeAt(0) && /^\p{Lu}\. \S{2,40} \S/u.test(name),
  );
  if (entries.length < 2 || !isLettered) return entries;
  return entries.map((entry) => ({
    ...entry,
    person: { ...entry.person, name: entry.person.name.slice('A. '.length) },
  }));
}
