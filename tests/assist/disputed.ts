// Synthetic minutes that the tagger reads correctly, and an answer with one dispute of each kind.
import type { AnsweredItem, ModelAnswer } from '#schemas/assist/model.ts';
import { answerTo, minutes, pointerTo } from './samples.ts';

export const disputedMinutes = [
  ...minutes().slice(0, 5),
  '!2. Duck pond',
  'RESOLVED that the quotation of £1,250 be accepted.',
  'The motion was carried by 2 votes to 1.',
  '!3. Footpaths',
  'RESOLVED that the matter be deferred to the next meeting.',
];

export function agreeing(text: string): ModelAnswer {
  const block = (words: string) => pointerTo(text, words)?.split('|')[0] ?? '';
  const answer = answerTo(text);
  const counts = { yes: 2, no: 1, abstain: null };
  const facts: Record<string, Partial<AnsweredItem>> = {
    2: {
      decisions: [{ text: [`${block('quotation')}|RESOLVED|accepted`], outcome: 'adopted' }],
      votes: [
        { at: `${block('carried')}|The motion|`, result: 'pass', counts, mover: null, seconder: null, voters: [] },
      ],
    },
    3: { decisions: [{ text: [`${block('deferred')}|RESOLVED|next meeting`], outcome: 'postponed' }] },
  };
  return { ...answer, items: answer.items.map((item) => ({ ...item, ...facts[item.number ?? ''] })) };
}

/** Cora Reed is absent, the vote is omitted, and the deferral is a rejection. */
export function disputing(text: string): ModelAnswer {
  const answer: ModelAnswer = JSON.parse(JSON.stringify(agreeing(text)).replace('postponed', 'rejected'));
  answer.attendance.push({ status: 'absent', role: 'member', names: answer.attendance[1]?.names.splice(1) ?? [] });
  return { ...answer, items: answer.items.map((item) => ({ ...item, votes: [] })) };
}
