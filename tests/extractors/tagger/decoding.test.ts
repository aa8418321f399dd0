// Decoding, with scores that the test sets in place of the network's.
import { describe, expect, it } from 'vitest';
import { spansIn } from '#extractors/annotations/spans.ts';
import { draftRecord } from '#extractors/annotators/model/acceptance.ts';
import {
  type Attribute,
  attributes,
  columnOf,
  type Role,
  roles,
  scoresPerRole,
  scoresPerToken,
} from '#extractors/tagger/labels.ts';
import { extractDraft, extractRuleFacts } from '#pipeline/jobs/workers/extract-pages.ts';
import { publicView } from '#pipeline/public/view.ts';
import type { Network } from '#pipeline/stages/tagger/network.ts';
import { documentOf } from '../typeset.ts';

type Tag = [Role, string, Partial<Record<Attribute, string[]>>?];

/** The network is sure of the tags and of nothing else. Several values of an attribute are equally likely. */
async function recordWith(lines: string[], ...tags: Tag[]) {
  const document = documentOf(
    ['!Minutes of the Harbour Board', 'Present: Alma Quill, Bruno Marlow', ...lines].flatMap((line) => [line, '']),
  );
  const { text } = (await extractRuleFacts(document)).segmented.layout;
  const network: Network = {
    async run(window) {
      const scores = new Float32Array(window.tokens.length * scoresPerToken).fill(-12);
      for (const [role, quote, values = {}] of tags) {
        expect(text).toContain(quote);
        const own = spansIn(window.tokens, { start: text.indexOf(quote), end: text.indexOf(quote) + quote.length });
        for (const [i, token] of own.entries()) {
          const row = window.tokens.indexOf(token) * scoresPerToken;
          scores.set([i === 0 ? 6 : -12, 2, i === own.length - 1 ? 6 : -12], row + scoresPerRole * roles.indexOf(role));
          for (const [name, chosen] of Object.entries(values) as [Attribute, string[]][])
            scores.set(
              attributes[name].values.map((value) => (chosen.includes(value) ? 0 : -5)),
              row + columnOf(name),
            );
        }
      }
      return { ...window, scores };
    },
  };
  return draftRecord(await extractDraft(document, network));
}

const first = { passage: ['first'] };
const roof: Tag = ['heading', 'Roof'];
const staff: Tag = ['heading', 'Staff'];
const garden: Tag = ['heading', 'Garden'];

describe('a decision that only the tagger finds', () => {
  const lines = ['!1. Roof', 'The roof leaks. Tiles it is, then.', 'Hands went up: two and five.'];
  const outcomesWith = async (outcome: string[], ...more: Tag[]) => {
    const { items } = await recordWith(lines, roof, ['decision', 'Tiles it is, then.', { outcome, ...first }], ...more);
    return items.flatMap(({ decisions }) => decisions.map((decision) => decision.outcome));
  };

  it('has its outcome', async () => {
    expect(await outcomesWith(['adopted'])).toEqual(['adopted']);
  });

  it.each([[['adopted', 'rejected']], [['noted', 'referred', 'recommended']]])(
    'is unknown between %s',
    async (outcomes) => {
      expect(await outcomesWith(outcomes)).toEqual(['unknown']);
    },
  );

  it('is not adopted if its vote was lost', async () => {
    expect(await outcomesWith(['adopted'], ['vote', 'Hands went up: two and five.', { result: ['fail'] }])).toEqual([
      'rejected',
    ]);
  });

  it('ends before the next heading', async () => {
    const { items } = await recordWith([...lines, '!2. Staff', 'Nothing new.'], roof, staff, [
      'decision',
      'two and five.\n2. Staff\nNothing',
      { outcome: ['noted'], ...first },
    ]);
    expect(items.map(({ decisions }) => decisions.map(({ text }) => text))).toEqual([['two and five.'], []]);
  });
});

it('keeps a motion that the rules read as lost, and makes one decision of it', async () => {
  const { items } = await recordWith(
    ['!1. Roof', 'Quill moved, seconded by Marlow, that the plan be approved. The motion was lost.'],
    roof,
    ['decision', 'that the plan be approved.', { outcome: ['adopted'], ...first }],
    ['decision', 'The motion was lost.', { outcome: ['rejected'], ...first }],
  );
  expect(items[0]?.decisions.map(({ outcome }) => outcome)).toEqual(['rejected']);
});

describe('closures', () => {
  const minutes = (wording: string) => [
    '!1. Roof',
    'The roof leaks on the otter.',
    '!2. Staff',
    `${wording} The zebra is unwell.`,
    '!3. Garden',
    'The walrus digs.',
  ];
  const shown = async (wording: string, ...tags: Tag[]) =>
    JSON.stringify(publicView(await recordWith(minutes(wording), ...tags))).match(/otter|zebra|walrus/gu) ?? [];

  it.each([
    ['item', ['otter', 'walrus']],
    ['following', ['otter']],
    ['document', []],
  ])('the tagger closes the scope "%s" in words that no list has', async (scope, expected) => {
    expect(
      await shown('For our ears alone.', roof, staff, garden, ['closed', 'For our ears alone', { scope: [scope] }]),
    ).toEqual(expected);
  });

  it('the tagger never opens an item, even if it misses or adds a heading', async () => {
    const wording = 'This item was considered in private.';
    expect(await shown(wording, roof, staff, garden)).toEqual(['otter', 'walrus']);
    expect(await shown(wording, roof)).toEqual(['otter', 'walrus']);
    expect(await shown(wording, roof, staff, ['heading', 'The zebra'], garden)).toEqual(['otter', 'walrus']);
  });
});

it('takes no attachment from the bare word for one', async () => {
  const lines = ['!1. Roof', 'The surveyor brought the roof survey along. More is in the appendix.'];
  const { items } = await recordWith(lines, roof, ['attachment', 'roof survey'], ['attachment', 'appendix.']);
  expect(items.flatMap(({ attachments }) => attachments.map(({ name }) => name))).toEqual(['roof survey']);
});

it.each(['"', '-"-', 'do.', 'Ditto'])('gives the decision %s the outcome of the one before', async (mark) => {
  const { items } = await recordWith(
    ['!1. Roof', 'Refused for now.', '!2. Staff', mark, '!3. Garden', 'It grows.'],
    roof,
    staff,
    garden,
    ['decision', 'Refused for now.', { outcome: ['rejected'], ...first }],
    ['decision', mark, { outcome: ['adopted'], ...first }],
  );
  expect(items.flatMap(({ decisions }) => decisions.map(({ outcome }) => outcome))).toEqual(['rejected', 'rejected']);
});

it('gives the marked operative text to the decision of its own item', async () => {
  const { items } = await recordWith(
    ['!1. Roof', 'Slates would do.', 'Thumbs up.', '!2. Staff', 'A cook would do.', '!3. Garden', 'Nods all round.'],
    roof,
    staff,
    garden,
    ['operative', 'Slates would do.'],
    ['operative', 'A cook would do.'],
    ['decision', 'Thumbs up.', { outcome: ['adopted'], ...first }],
    ['decision', 'Nods all round.', { outcome: ['adopted'], ...first }],
  );
  expect(
    items.map(({ decisions }) => decisions.flatMap(({ operative = [] }) => operative.map(({ text }) => text))),
  ).toEqual([['Slates would do.'], [], []]);
});

it('takes no sentence of a numbered item for a heading', async () => {
  const [report, estimate] = ['The clerk read a letter on the leak.', 'The builder then sent his own estimate in.'];
  const lines = ['!1. Roof', report, 'All hands rose.', estimate, '!2. Staff', 'Nothing new.'];
  const { items } = await recordWith(lines, roof, ['heading', report], ['heading', estimate], staff);
  expect(items.map(({ title }) => title)).toEqual(['Roof', 'Staff']);
});

describe('a name that only the tagger finds', () => {
  const peopleIn = async (lines: string[], names: string[]) => {
    const tags = names.map((name): Tag => ['attendee', name, { status: ['present'], office: ['member'] }]);
    return (await recordWith(lines, ...tags)).attendance.filter(({ name }) => names.includes(name));
  };

  it('is replaced by a substitute in its row, for the items given there', async () => {
    const prose = 'Ordföranden berättade om arbetet i hamnen och att det inte är klart för den som vill dit.';
    const rows = [
      ['Siv Alm', 'Bo Ek (M) ersätter §§ 1-2'],
      ['Ida Lund', 'Per Rask (M) ersätter § 2'],
      ['Eva Gran', 'Dan Frisk (M), ersättare § 2'],
    ] as const;
    const lines = rows.map(([member, other]) => `${member} (M)`.padEnd(35) + other);
    const people = await peopleIn(
      [prose, prose, ...lines, '!§ 1 Taket', prose, '!§ 2 Hamnen', prose],
      rows.map(([member]) => member),
    );
    expect(people.map(({ status }) => status)).toEqual(['substituted', 'partial', 'present']);
  });
});

describe('what a decision does not say', () => {
  const decided = async (...texts: [string, string][]) => {
    const tags = texts.map(([text, outcome]): Tag => ['decision', text, { outcome: [outcome], ...first }]);
    const { items } = await recordWith(
      ['!1. Roof', ...texts.flatMap(([text]) => [...text.split('\n'), 'Some talk followed.'])],
      roof,
      ...tags,
    );
    return items.flatMap(({ decisions }) => decisions);
  };

  it('a tie rejects nothing', async () => {
    expect(await decided(['The vote was tied.', 'rejected'])).toMatchObject([{ outcome: 'unknown' }]);
  });

  it('a lost motion to defer postpones nothing', async () => {
    expect(
      await decided(
        ['It was proposed by Cllr Quill and seconded by Cllr Marlow to defer the item.', 'postponed'],
        ['The clerk declared the proposal to defer the item defeated.', 'rejected'],
      ),
    ).toMatchObject([{ outcome: 'rejected' }]);
  });

  it.each([
    ['Bo Ek', ['Bo Ek']],
    ['Per Rask', ['Per Rask', 'Ann Holm', 'Bo Ek', 'Ida Lund']],
  ])('a list that repeats the elected person elects nobody else: %s', async (name, elected) => {
    const text = `${name} was elected a member, and the panel is as follows:\n• Ann Holm\n• Bo Ek\n• Ida Lund`;
    const { items } = await recordWith(
      ['!1. Roof', ...text.split('\n'), 'Some talk followed.'],
      roof,
      ['decision', text, { outcome: ['elected'], ...first }],
      ...[name, 'Ann Holm', 'Bo Ek', 'Ida Lund'].map((each): Tag => ['elected', each]),
    );
    const [decision] = items.flatMap(({ decisions }) => decisions);
    expect(decision?.elected?.map((each) => each.name)).toEqual(elected);
  });
});
