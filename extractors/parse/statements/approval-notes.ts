// Detects notes on the approval or signing of the minutes themselves, which are not decisions.
//
//   Approved November 4, 2019        Godkendt: Ann Ek, dirigent        These minutes were approved on July 12, 2016.
import { type Lexicon, perLexicon } from '../../languages/lexicon.ts';
import { wordCount } from '../../text/characters.ts';
import { findDates } from '../../text/dates.ts';
import { fold } from '../../text/folding.ts';
import { findPhrases, hasPhrase, listMatcher, wholeIn } from '../../text/phrases/matcher.ts';
import { decisionMatchers } from '../decisions/matchers.ts';
import { decisionThresholds as t } from '../decisions/thresholds.ts';
import { looksLikeName } from '../votes/names.ts';
import type { Source } from './statements.ts';
import type { Unit } from './units.ts';

/** Words for minutes and similar documents. */
export const minutesMatcher = perLexicon(({ language }: Lexicon) => listMatcher(language.decisions.papers));

/** "Approved: 8/15/2016", "approved at the meeting held on ______" are signed below the minutes; they decide nothing in them. */
export function isStamp(unit: Unit, source: Source): boolean {
  const { folded } = unit;
  if (isDayOfApproval(unit, source) || isSignature(unit, source)) return true;
  if (/_{4}|\.{6}|…{3}/u.test(folded)) return true;
  return /^\p{L}{1,20}:[^\p{L}\d]{0,10}\d{1,4}[-./][^\p{L}]{1,30}$/u.test(folded);
}

/**
 * "Approved November 4, 2019", "These minutes were approved by the council on July 12, 2016": a date after
 * the meeting, written below the minutes when they were approved.
 */
function isDayOfApproval({ folded, words }: Unit, { lexicon, meetingDate }: Source): boolean {
  if (meetingDate === null || words > t.approvalNote || !/\d/u.test(folded)) return false;
  const [date] = findDates(folded, lexicon.calendar);
  if (!date?.iso || date.iso <= meetingDate) return false;
  const label = folded.slice(0, date.start);
  const found = findPhrases(decisionMatchers(lexicon).outcomes, label).filter(({ meaning }) => meaning === 'adopted');
  const isShort = words <= t.approvalWords && wordCount(label) <= t.approvalLabel;
  if (isShort && found.some(({ start }) => start === 0)) return true;
  const isOfDay = found.some(({ end }) => wordCount(label.slice(end)) <= t.approvalGap);
  return isOfDay && hasPhrase(minutesMatcher(lexicon), label);
}

/** "Approved: Ann Ek, chair": who signed below the minutes. */
function isSignature(unit: Unit, { text, lexicon }: Source): boolean {
  if (!unit.first || !unit.last || unit.words > t.approvalWords) return false;
  const [, label, name] =
    /^(\p{Lu}\p{L}{2,20}):\s([^,:]{3,50}),\s\p{Ll}{3,20}\.?$/u.exec(text.slice(unit.start, unit.end).trim()) ?? [];
  if (!label || !name || !looksLikeName(name)) return false;
  return wholeIn(decisionMatchers(lexicon).outcomes, fold(label))?.meaning === 'adopted';
}
