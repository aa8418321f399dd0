// Applies supplied metadata to the meeting header, and reports where the document disagrees.
import type { DocumentInput, MeetingRange } from '../../../schemas/input.ts';
import type { MinutesFacts } from '../../facts/facts.ts';
import { issueOf } from '../../validation/issues.ts';
import { metadataIn, suppliedBy } from './state.ts';

type Field = 'organization' | 'body' | 'date';

/** `range` is null unless the meeting is part of a volume. Pure. */
export function applyMetadata(
  start: MinutesFacts,
  inputs: readonly DocumentInput[],
  range: MeetingRange | null,
): MinutesFacts {
  const supplied = suppliedBy(metadataIn(inputs));
  if (Object.keys(supplied).length === 0) return start;
  const named = withName(withName({ ...start, supplied }, 'organization'), 'body');
  return supplied.date === undefined ? named : withDate(named, supplied.date, range !== null);
}

function withName(facts: MinutesFacts, field: Exclude<Field, 'date'>): MinutesFacts {
  const [value, printed] = [facts.supplied?.[field], facts.meeting[field]];
  if (value === undefined) return facts;
  const agrees = printed === null || includesName(printed, value) || includesName(value, printed);
  return withValue(agrees ? facts : withMismatch(facts, field), field, value);
}

/** Only a day, supplied for a single meeting, replaces the printed date. A period is just checked. */
function withDate(facts: MinutesFacts, date: string, isPart: boolean): MinutesFacts {
  const isDay = /^\d{4}-\d\d-\d\d$/.test(date);
  if (isDay && (isPart || facts.segmented.furtherHeads.length > 0)) return facts;
  const [from = date, to = from] = date.split('/');
  const printed = facts.meeting.date;
  const agrees = printed === null || (printed >= from && printed.slice(0, to.length) <= to);
  const checked = agrees ? facts : withMismatch(facts, 'date');
  return isDay ? { ...withValue(checked, 'date', date), dateAmbiguous: false } : checked;
}

/** Evidence stays only if it reads as the value. */
function withValue(facts: MinutesFacts, field: Field, value: string): MinutesFacts {
  const { meeting } = facts;
  const { [field]: _printed, ...others } = meeting.evidence;
  const evidence = meeting[field] === value ? meeting.evidence : others;
  return {
    ...facts,
    meeting: { ...meeting, [field]: value, evidence, confidence: { ...meeting.confidence, [field]: 1 } },
  };
}

function withMismatch(facts: MinutesFacts, field: Field): MinutesFacts {
  const { meeting, supplied, issues = [] } = facts;
  const message = `The supplied ${field} is "${supplied?.[field]}", but the document says "${meeting[field]}".`;
  const issue = issueOf('METADATA_MISMATCH', 'warning', `/meeting/${field}`, message, meeting.evidence[field]);
  return { ...facts, issues: [...issues, issue] };
}

/** Allows for endings, compounds and the ASCII spellings of folder names: "Byraad" is in "Byrådet". */
function includesName(whole: string, part: string): boolean {
  const letters = wordsOf(whole).join('');
  return wordsOf(part).every((word) => letters.includes(word.length > 6 ? word.slice(0, -2) : word));
}

function wordsOf(name: string): string[] {
  const plain = name.toLowerCase().normalize('NFD').replace(/\p{M}/gu, '').replaceAll('æ', 'a').replaceAll('ø', 'o');
  return plain.replace(/(?<=[aou])[ae]/g, '').match(/[\p{L}\d]{1,80}/gu) ?? [];
}
