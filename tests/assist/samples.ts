// Synthetic minutes with a decision that the rules miss, a scripted answer to them, and a store that holds them.

import { modelDefaults, type RequestSettings } from '#assist/endpoint/settings.ts';
import { assistDocument, currentRecord, type Send } from '#assist/reading/assist.ts';
import type { ModelRequest } from '#assist/reading/request.ts';
import { openMemoryStore } from '#pipeline/store/objects/memory.ts';
import type { AnsweredItem, ModelAnswer } from '#schemas/assist/model.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { fileOf, importFile } from '../pipeline/volumes/samples.ts';

export const missed = 'The pond gets its railing before the winter.';

export const minutes = (year = 2031, ...more: string[]) => [
  '!Little Marsh Parish Council',
  `Minutes of the meeting held on 4 March ${year} at 7.00 pm in the Village Hall`,
  'Present: Ada Finch (Chair), Boris Plum, Cora Reed',
  '!1. Previous minutes',
  'RESOLVED that the minutes be approved.',
  '!2. Duck pond',
  `The clerk had two quotations. ${missed}`,
  'Hands went up, 2 keen and 1 cool, the latter Reed.',
  '!3. Footpaths',
  'The stile by the mill is loose, as the survey map shows.',
  ...more,
];

export const settings: RequestSettings = {
  model: 'scripted',
  chunkSize: modelDefaults.chunkSize,
  parameters: {},
  sendConfidential: false,
};

export const textOf = ({ body }: Pick<ModelRequest, 'body'>) =>
  (body.messages as { content: string }[])[1]?.content ?? '';

/** A pointer to the words, or null if the request does not show them. */
export function pointerTo(text: string, words: string) {
  const block = text.split('#').find((each) => each.includes(words));
  return block ? `${Number.parseInt(block, 10)}|${words}` : null;
}

export function answerTo(text: string): ModelAnswer {
  const at = (words: string) => pointerTo(text, words);
  const all = (...quotes: string[]) => quotes.flatMap((words) => at(words) ?? []);
  const decided = (words: string) => all(words).map((pointer) => ({ text: [pointer], outcome: 'adopted' as const }));
  const item = (number: string, words: string, facts: Partial<AnsweredItem>): AnsweredItem[] =>
    all(words).map((title) => ({ title, number, level: 1, decisions: [], votes: [], attachments: [], ...facts }));
  return {
    meeting: {
      organization: at('Little Marsh Parish Council'),
      body: null,
      number: null,
      date: at('4 March'),
      startTime: at('7.00 pm'),
      endTime: null,
      location: at('Village Hall'),
    },
    attendance: [
      { status: 'present', role: 'chair', names: all('Ada Finch') },
      { status: 'present', role: 'member', names: all('Boris Plum', 'Cora Reed') },
    ],
    items: [
      ...item('1', 'Previous minutes', { decisions: decided('RESOLVED that the minutes be approved') }),
      ...item('2', 'Duck pond', {
        decisions: decided(missed),
        votes: all('Hands went').map((opening) => ({
          at: `${opening}|`,
          result: 'pass',
          counts: { yes: 2, no: 1, abstain: null },
          mover: null,
          seconder: null,
          voters: [{ option: 'no', names: ['Reed'] }],
        })),
      }),
      ...item('3', 'Footpaths', { attachments: all('survey map') }),
    ],
    attachments: [],
  };
}

export const factsOf = ({ meeting, attendance, items, attachments, extraction }: MinutesRecord) => ({
  meeting,
  attendance,
  items,
  attachments,
  quality: extraction.quality,
});
export const decisionsOf = ({ items }: MinutesRecord) =>
  items.flatMap(({ decisions }) => decisions.map(({ text }) => text));
export const modelIssues = ({ issues }: MinutesRecord) =>
  issues.map(({ code }) => code).filter((code) => code.startsWith('MODEL_'));

/** Imports the meetings as one file, in this process. */
export async function archiveOf(...meetings: string[][]) {
  const store = openMemoryStore();
  const file = fileOf('marsh.pdf', meetings);
  const rebuilder = {
    rebuild: async () => void (await importFile(store, file)),
    suggest: async () => ({ textSha256: null, suggestions: [] }),
    close: async () => undefined,
  };
  await rebuilder.rebuild();
  const sent: string[] = [];
  const assistWith = (send: Send, change: Partial<RequestSettings> = {}, id = file.id) =>
    assistDocument(id, { store, rebuilder, settings: { ...settings, ...change }, send });
  return {
    ...file,
    store,
    rebuilder,
    sent,
    assistWith,
    record: () => currentRecord(store, file.id),
    assist: (answer = answerTo, change: Partial<RequestSettings> = {}, id = file.id) =>
      assistWith(
        async (request) => {
          sent.push(textOf(request));
          return { answer: answer(textOf(request)) };
        },
        change,
        id,
      ),
  };
}
