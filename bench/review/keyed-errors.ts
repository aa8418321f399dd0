// Judges an entry of To check by the keys of an archive, which name decisions, items and members by a few printed words.

import { type Fact, passageOf } from '#apps/review/document/facts/facts.ts';
import { wordsOf } from '#catalogue/look-alikes/wording.ts';
import { textOfItem } from '#catalogue/prompts/item-text.ts';
import { sliceOf } from '#extractors/text/span.ts';
import type { Decision, MinutesRecord } from '#schemas/record.ts';

/** From `key.json` and `business.json`. */
export interface Keys {
  readonly organization: readonly string[];
  readonly members: Readonly<Record<string, readonly string[]>>;
  readonly meetings: readonly { file: string; date: string; present?: string[]; absent?: string[] }[];
  readonly files: readonly { file: string; decisions: KeyDecision[]; items?: string[]; attachments?: string[] }[];
  readonly optional?: readonly string[];
}

interface KeyDecision {
  readonly words: string;
  readonly outcome: string;
}

/** True for an error, and undefined if the keys cannot tell. */
type Judge = (fact: Fact) => boolean | undefined;

/** The share of a key's words that a decision, or the name of an item or attachment, must have. */
const minShare = { decision: 3 / 4, name: 2 / 3 };
const sameOutcome: Readonly<Record<string, readonly string[]>> = {
  'adopted-amended': ['adopted'],
  elected: ['adopted'],
  noted: ['adopted'],
  recommended: ['adopted', 'referred'],
  returned: ['referred'],
};

function shareIn(key: string, text: string): number {
  const wanted = new Set(wordsOf(key));
  return wanted.intersection(new Set(wordsOf(text))).size / wanted.size;
}

export function judgeOf(keys: Keys, record: MinutesRecord, text: string): Judge {
  const isOwn = ({ file }: { file: string }): boolean => file.normalize() === record.file.name.normalize();
  const business = keys.files.find(isOwn);
  const [meeting, second] = keys.meetings.filter(isOwn);
  const judges = [
    business && decisionJudge(business.decisions, keys.optional ?? [], record, text),
    business?.items && nameJudge('heading', business.items, record),
    business?.attachments && nameJudge('attachment', business.attachments, record),
    meeting && !second && meetingJudge(keys, meeting, record),
  ];
  return (fact) => judges.map((judge) => (judge ? judge(fact) : undefined)).find((verdict) => verdict !== undefined);
}

function decisionJudge(
  wanted: readonly KeyDecision[],
  optional: readonly string[],
  record: MinutesRecord,
  text: string,
): Judge {
  const ours = record.items.flatMap(({ title, decisions }) =>
    decisions.map((decision) => {
      const own = [decision, ...(decision.operative ?? [])].map((part) => part.text).join(' ');
      return { decision, own, whole: `${own} ${title}` };
    }),
  );
  const agrees = (key: KeyDecision, { outcome }: Decision): boolean =>
    [outcome, ...(sameOutcome[outcome] ?? [])].includes(key.outcome);
  const pairs = wanted
    .flatMap((key) => ours.map((row) => ({ key, ...row, share: shareIn(key.words, row.whole) })))
    .filter(({ share }) => share >= minShare.decision)
    .sort(
      (a, b) =>
        b.share - a.share ||
        Number(agrees(b.key, b.decision)) - Number(agrees(a.key, a.decision)) ||
        shareIn(b.key.words, b.own) - shareIn(a.key.words, a.own),
    );
  const keyOf = new Map<Decision, KeyDecision>();
  for (const { key, decision } of pairs)
    if (!keyOf.has(decision) && ![...keyOf.values()].includes(key)) keyOf.set(decision, key);
  const missed = wanted.filter(
    (key) => ![...keyOf.values()].includes(key) && ours.every(({ own }) => shareIn(key.words, own) < minShare.decision),
  );
  const hasMissed = (passage: string): boolean =>
    missed.some((key) => shareIn(key.words, passage) >= minShare.decision);
  return (fact) => {
    const { kind, issue, item, suggestion } = fact;
    const passage = passageOf(fact);
    if (issue?.code === 'DECISION_MISSING' && item) return hasMissed(sliceOf(text, textOfItem(record, item, text)));
    if (passage && (issue?.code === 'DECISION_UNEXPLAINED' || (suggestion && kind === 'decision')))
      return hasMissed(`${sliceOf(text, passage)} ${item?.title ?? ''}`);
    if (kind !== 'decision' && issue?.code !== 'OUTCOME_UNKNOWN') return undefined;
    const decision = item?.decisions[Number((issue?.path ?? fact.pointer).split('/')[4])];
    const key = decision && keyOf.get(decision);
    if (!decision || key) return decision && key && !agrees(key, decision);
    // The keys leave out what only takes note. Without an outcome, such a decision still needs a correction.
    return (
      !['noted', 'no-decision'].includes(decision.outcome) && optional.every((each) => shareIn(each, decision.text) < 1)
    );
  };
}

function nameJudge(role: 'heading' | 'attachment', wanted: readonly string[], record: MinutesRecord): Judge {
  const ours =
    role === 'heading'
      ? record.items.map(({ title }) => title)
      : [record, ...record.items].flatMap(({ attachments }) => attachments.map(({ name }) => name));
  const fits = (key: string, name: string): boolean => shareIn(key, name.split(/\s+/u, 25).join(' ')) >= minShare.name;
  const missed = wanted.filter((key) => !ours.some((name) => fits(key, name)));
  return ({ kind, text, suggestion }) => {
    if (kind !== role) return undefined;
    return suggestion ? missed.some((key) => fits(key, text)) : !wanted.some((key) => fits(key, text));
  };
}

/** The keys list members only, so other attendees cannot be judged. */
function meetingJudge(keys: Keys, meeting: Keys['meetings'][number], record: MinutesRecord): Judge {
  const { date, present = [], absent = [] } = meeting;
  const memberOf = (name: string): string | undefined =>
    [...present, ...absent].find((id) => keys.members[id]?.some((each) => shareIn(each, name) === 1));
  return ({ kind, text, issue, suggestion, values = {} }) => {
    if (issue?.code === 'NO_ATTENDANCE') return present.length > 0;
    if (issue?.code === 'NO_DATE' || issue?.code === 'DATE_AMBIGUOUS' || kind === 'date')
      return suggestion ? text === date : record.meeting.date !== date;
    if (kind === 'organization') {
      const isRight = (name: string | null): boolean =>
        keys.organization.some((each) => shareIn(each, name ?? '') === 1);
      return !isRight(record.meeting.organization) && (!suggestion || isRight(text));
    }
    const member = kind === 'attendee' && memberOf(text);
    if (!member) return undefined;
    if (suggestion) return !record.attendance.some(({ name }) => memberOf(name) === member);
    return present.includes(member) === ['absent', 'excused'].includes(values.status ?? '');
  };
}
