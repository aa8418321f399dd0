// A scripted language model that reads the manual's example correctly.
import fs from 'node:fs';
import path from 'node:path';
import type { PageAnswer } from '#assist/transcription/prompt.ts';
import { packageRoot } from '#pipeline/system/config/installation.ts';
import type { AnsweredItem, ModelAnswer } from '#schemas/assist/model.ts';
import { completion, type Scripted } from '../servers/model.ts';

/** The script for `startScriptedModel`. A request with images has a list instead of a text. */
export const readExample = (content: unknown): Scripted =>
  completion(typeof content === 'string' ? factsIn(content) : transcription(), {}, 3500);

function transcription(): PageAnswer {
  const rows = fs.readFileSync(path.join(packageRoot, 'fixtures', 'example', 'book.txt'), 'utf8').split('\n');
  const lines = rows.flatMap((text, row) => (text ? { text, y: 81 + 31.8 * row } : []));
  return { rotation: 0, regions: [{ kind: 'body', left: 120, right: 850, lines }] };
}

interface Block {
  readonly number: string;
  readonly text: string;
}

/** Points at the first group of each match. */
const pointers = (blocks: readonly Block[], pattern: RegExp) =>
  blocks.flatMap(({ number, text }) => Array.from(text.matchAll(pattern), ([, words]) => `${number}|${words}`));

function factsIn(request: string): ModelAnswer {
  const blocks = Array.from(request.matchAll(/#(\d+) (?:\{.*?\} )?([^#]*)/g), ([, number = '', text = '']) => ({
    number,
    text: text.replaceAll(/\s+/g, ' ').trim(),
  }));
  const first = (pattern: RegExp) => pointers(blocks, pattern)[0] ?? null;
  const starts = blocks.flatMap(({ text }, index) => (/^\d\. /.test(text) ? index : []));
  const header = blocks.slice(0, starts[0]);
  return {
    meeting: {
      organization: first(/(Hollowbrook Parish Council)/g),
      body: first(/(Parish Council)/g),
      number: null,
      date: first(/(\d+ \w+ \d{4})/g),
      startTime: first(/(7\.00 pm)/g),
      endTime: first(/closed at (.+ pm)/g),
      location: first(/(Village Hall)/g),
    },
    attendance: [
      { status: 'present', role: 'chair', names: pointers(header, /(\w+ \w+) \(Chair/g) },
      { status: 'present', role: 'member', names: pointers(header, /(?:Present:|,) (\w+ \w+)\b(?! \()/g) },
      { status: 'excused', role: 'member', names: pointers(header, /Apologies: (\w+ \w+)/g) },
    ],
    items: starts.map((start, index) => itemIn(blocks.slice(start, starts[index + 1]))),
    attachments: [],
  };
}

const outcomes = { deferred: 'postponed', noted: 'noted', lost: 'rejected' } as const;

function itemIn(blocks: readonly Block[]): AnsweredItem {
  const votes = pointers(blocks, /((?:Carried|The motion was lost) with \d votes for and \d against)/g);
  return {
    title: pointers(blocks, /^\d\. (.+?)(?: The |$)/g)[0] ?? null,
    number: blocks[0]?.text[0] ?? null,
    level: 1,
    decisions: pointers(blocks, /((?:Resolved that|The pond gets|The motion was)[^.]+\.)/gi).map((pointer) => ({
      text: [pointer],
      outcome: Object.entries(outcomes).find(([word]) => pointer.includes(word))?.[1] ?? 'adopted',
    })),
    votes: votes.map((at) => {
      const [yes = 0, no = 0] = Array.from(at.matchAll(/ (\d) /g), ([, count]) => Number(count));
      return {
        at,
        result: yes > no ? 'pass' : 'fail',
        counts: { yes, no, abstain: null },
        mover: pointers(blocks, /((?<=Proposed by )\w+ \w+|\w+ \w+(?= proposed))/g)[0] ?? null,
        seconder: pointers(blocks, /seconded by (\w+ \w+)/g)[0] ?? null,
        voters: [],
      };
    }),
    attachments: [],
  };
}
