// Gives the committed answers to the product as the results of a batch, so that they pass through the same code as real ones.
import fs from 'node:fs';
import { modelDefaults, type RequestSettings } from '#assist/endpoint/settings.ts';
import { disclosureOf } from '#assist/reading/disclosure.ts';
import { requestFor } from '#assist/reading/request.ts';
import type { Build } from '#bench/compare/builds.ts';
import { copyOf, runMinutebook, updateCatalogue } from '#bench/compare/readings.ts';
import { promptBlocks } from '#extractors/annotators/model/blocks.ts';
import { chunksOf } from '#extractors/annotators/model/chunks.ts';
import type { ModelAnswer } from '#schemas/assist/model.ts';
import { keyedNames, readLines } from '../archives.ts';
import { importListed, type Measured, type MeasureOptions, scored } from '../measure.ts';
import { meetingsIn } from './meetings.ts';
import { answerAt } from './placed.ts';
import { type SavedAnswer, savedAnswer } from './save.ts';

const settings: RequestSettings = {
  model: 'committed',
  chunkSize: modelDefaults.chunkSize,
  parameters: {},
  sendConfidential: false,
};

export const committedAnswers = (name: string): SavedAnswer[] => readLines(name, 'answers', savedAnswer);

export async function measureAnswers(name: string, options: MeasureOptions, build: Build): Promise<Measured> {
  const imported = await importListed(name, options, build, keyedNames(name));
  return scored({
    ...imported,
    store: imported.store && (await replayed(imported.store, committedAnswers(name), build)),
  });
}

/** Returns a copy of the store that has the answers. */
export async function replayed(offline: string, saved: readonly SavedAnswer[], build: Build): Promise<string> {
  const store = copyOf(offline, 'answered');
  const [requests, responses] = [`${store}.requests.jsonl`, `${store}.responses.jsonl`];
  runMinutebook(build, ['assist', '--store', store, '--all', '--model', settings.model, '--requests', requests]);
  const answers = await answersByRequest(store, saved);
  const results = (fs.readFileSync(requests, 'utf8').match(/.+/gu) ?? []).flatMap((line) => {
    const { custom_id }: { custom_id: string } = JSON.parse(line);
    const answer = answers.get(custom_id.split('-').at(-1) ?? '');
    const choices = [{ finish_reason: 'stop', message: { content: JSON.stringify(answer) } }];
    return answer ? [`${JSON.stringify({ custom_id, response: { body: { choices } } })}\n`] : [];
  });
  fs.writeFileSync(responses, results.join(''));
  runMinutebook(build, ['assist', '--store', store, '--responses', responses]);
  updateCatalogue(store, build);
  return store;
}

/** By the hash of the request. */
async function answersByRequest(store: string, saved: readonly SavedAnswer[]): Promise<Map<string, ModelAnswer>> {
  const answers = new Map<string, ModelAnswer>();
  for await (const { file, record, segmented } of meetingsIn(store)) {
    const { layout, items } = segmented;
    const all = promptBlocks(layout, disclosureOf(record, segmented, settings));
    const own = saved.filter((each) => each.file === file);
    const chunks = own.length > 0 && all.length > 0 ? chunksOf(all, items, settings.chunkSize) : [];
    for (const blocks of chunks) {
      const parts = own.map(({ answer }) => answerAt(answer, { layout, blocks }));
      const [only] = parts;
      const isWhole = only && parts.length === 1 && chunks.length === 1;
      answers.set(requestFor(blocks, all, settings).hash, isWhole ? only : shownIn(parts));
    }
  }
  return answers;
}

const isShown = (pointer: string | null | undefined): pointer is string => /^[1-9]/u.test(pointer ?? '');

/** What the answers say about one request. Long minutes are divided where the offline reader finds items, which can change. */
function shownIn(parts: readonly ModelAnswer[]): ModelAnswer {
  const field = (name: keyof ModelAnswer['meeting']): string | null =>
    parts.map(({ meeting }) => meeting[name]).find(isShown) ?? null;
  const listed = (name: 'attachments' | 'otherMeetings' | 'privatePersons'): string[] =>
    parts.flatMap((part) => part[name] ?? []).filter(isShown);
  const items = parts
    .flatMap((part) => part.items)
    .map((item) => ({
      ...item,
      title: isShown(item.title) ? item.title : null,
      decisions: item.decisions.filter(({ text }) => isShown(text[0])),
      votes: item.votes.filter(({ at }) => isShown(at)),
      attachments: item.attachments.filter(isShown),
      closed: isShown(item.closed) ? item.closed : null,
    }));
  return {
    meeting: {
      ...{ organization: field('organization'), body: field('body'), number: field('number'), date: field('date') },
      ...{ startTime: field('startTime'), endTime: field('endTime'), location: field('location') },
    },
    attendance: parts
      .flatMap((part) => part.attendance)
      .map((group) => ({ ...group, names: group.names.filter(isShown) })),
    items: items.filter(
      ({ title, decisions, votes, attachments }) => title ?? decisions[0] ?? votes[0] ?? attachments[0],
    ),
    attachments: listed('attachments'),
    otherMeetings: listed('otherMeetings'),
    privatePersons: listed('privatePersons'),
    proxies: parts.flatMap((part) => part.proxies ?? []).filter(({ giver }) => isShown(giver)),
  };
}
