// A row of decisions says what was decided, once, and by whom it was moved.
import { describe, expect, it } from 'vitest';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { inventedPages } from '#training/data/invented.ts';

const head = [
  '# Eastby Town Council',
  'Minutes of the meeting of the Council held on 4 March 2031',
  '**Present:** Ada Quill (Chair), Boris Finch, Cy Plum, Dot Marsh, Eli Rowan',
  '**1. Apologies**',
  'There were no apologies.',
];

async function itemsOf(...paragraphs: string[]) {
  const markup = [...head, ...paragraphs].join('\n');
  const { record } = await extractPages(inventedPages(markup, 'business', 0).document);
  expect(record.issues.filter(({ code }) => code === 'EVIDENCE_MISMATCH')).toEqual([]);
  return record.items.slice(1);
}

async function itemOf(title: string, ...paragraphs: string[]) {
  const [item] = await itemsOf(`**2. ${title}**`, ...paragraphs, '**3. Other business**', 'There was none.');
  if (!item) throw new Error('The item was not found.');
  return item;
}

describe('titles', () => {
  it.each([
    ['A. Quill, B. Finch', 'That we buy a mower for the cemetery'],
    ['Quill/Finch', 'That we buy a mower for the cemetery'],
    ['Resolution No. 2031-12', 'Resolution No. 2031-12 That we buy a mower for the cemetery'],
    ['Budget 2031', 'Budget 2031'],
    ['Parks, Cemeteries', 'Parks, Cemeteries'],
  ])('calls the motion under "%s" "%s"', async (heading, title) => {
    expect((await itemOf(heading, 'That we buy a mower for the cemetery. Carried.')).title).toBe(title);
  });

  it('adds the caption below the number of a paper', async () => {
    const item = await itemOf('File No. 31/204', 'Naming of the streets in Mill Field', 'Approved unanimously.');
    expect(item.title).toContain('Naming of the streets in Mill Field');
  });

  it('keeps two items apart that have the same number and similar titles', async () => {
    const items = await itemsOf(
      ...['**2. Votes**', '**1. Change to the street cleaning rules**', 'The change was approved unanimously.'],
      ...['**1. Change to the street cleaning fees**', 'The change was approved by 4 votes to 1.'],
    );
    expect(items.slice(-2).map(({ decisions }) => decisions.length)).toEqual([1, 1]);
  });

  it('nests no heading in one of the same style that has text', async () => {
    const items = await itemsOf(
      ...['**Reports**', 'The Chair spoke of her visit to the school.', '**Footpaths**', 'The stile is broken.'],
      ...['**Allotments**', 'Two plots are free.', '**Bus shelter**', 'It was agreed to paint the shelter.'],
    );
    expect(new Set(items.map(({ level }) => level)).size).toBe(1);
  });
});

describe('decisions', () => {
  it.each([
    [
      ['Moved by Quill, seconded by Finch.', 'That the old school be sold to the county.', 'Carried.'],
      'old school be sold',
    ],
    [
      ['Motion to the county:', '1. A crossing at the school.', '2. A lower speed limit.', 'Carried unanimously.'],
      'speed limit',
    ],
    [['The council, by a unanimous vote, authorises the Clerk to take out a loan for the roof.'], 'loan for the roof'],
  ])('says what was decided in %j', async (paragraphs, words) => {
    const { decisions } = await itemOf('General business', ...paragraphs);
    expect(decisions).toHaveLength(1);
    expect([decisions[0]?.text, ...(decisions[0]?.operative ?? []).map(({ text }) => text)].join(' ')).toContain(words);
  });

  it('leaves out the initials of an action column', async () => {
    const items = await itemsOf(
      '| 2 | **Gate** // It was agreed to repair the gate before the fair. | AQ/BF |',
      '| 3 | **Pond** // It was agreed to dredge the pond in the autumn. | CP |',
    );
    expect(items.flatMap(({ decisions }) => decisions.map(({ text }) => text))).toEqual([
      'It was agreed to repair the gate before the fair.',
      'It was agreed to dredge the pond in the autumn.',
    ]);
  });

  it.each(['Approved by the Council', 'Approved and signed April 8, 2031.'])(
    'takes "%s" for a stamp',
    async (stamp) => {
      const [item] = await itemsOf('**2. Adjournment**', 'The meeting was adjourned at 9.05 pm.', stamp);
      expect(item?.decisions).toEqual([]);
    },
  );

  it.each(['Two options were put to the vote:', 'The council voted on two options:'])(
    'adopts only the option that won after "%s"',
    async (opening) => {
      const { decisions } = await itemOf(
        'Colour of the bridge',
        ...[opening, '1) Paint the bridge red: 1 vote'],
        '2) Paint the bridge green: 4 votes. ADOPTED.',
      );
      const adopted = decisions.filter(({ outcome }) => outcome === 'adopted').map(({ text }) => text);
      expect(adopted).toEqual([expect.stringContaining('green')]);
      expect(adopted[0]).not.toContain('red');
    },
  );

  it('gives no motion the tally of the next', async () => {
    const { decisions } = await itemOf(
      'Machinery',
      'Motion was made by Cllr Boris J. Finch, Jr., seconded by Cllr Cy A. Plum, vote unanimous, to buy a new mower.',
      'Motion was made by Cllr Dot Marsh to sell the tractor. This motion was seconded by Cllr Rowan and failed 2-3.',
    );
    expect(decisions.map(({ outcome }) => outcome)).toEqual(['adopted', 'rejected']);
    expect(decisions[0]?.text).toMatch(/^Motion was made by .* mower\.?$/);
  });
});

describe('votes', () => {
  it('reads those who cast the dissenting votes', async () => {
    const { votes } = await itemOf(
      'Sale of the tractor',
      'Motion was made by Cllr Marsh to sell the tractor. This motion was seconded by Cllr Rowan and vote was ayes - three (3); noes - two (2), with the dissenting votes being cast by Cllrs Quill and Finch.',
    );
    expect(votes.map(({ ballots }) => ballots.map(({ name, option }) => `${name} ${option}`))).toEqual([
      ['Quill no', 'Finch no'],
    ]);
  });

  it.each([
    ['The minutes of the last meeting were approved. Prop: AQ 2nd: BF', ['AQ', 'BF']],
    ['Quill made a motion to accept the minutes. Seconded by Finch. All approved.', ['Quill', 'Finch']],
  ])('finds one vote in "%s"', async (text, expected) => {
    const { votes } = await itemOf('Minutes of the last meeting', text);
    expect(votes.map(({ mover, seconder }) => [mover, seconder])).toEqual([expected]);
  });
});

it('takes the unanimous resolution of the body that meets for its own, and not for an earlier one', async () => {
  const markup = [
    ...[
      '# Commune de Valombre',
      'Compte rendu du conseil municipal du 4 mars 2031',
      'Présents : Moreau, Garnier, Lefort',
    ],
    '**Achat d’une tondeuse**',
    'Le conseil municipal décide à l’unanimité d’acheter une tondeuse pour un montant de 2 410.00 € HT.',
    '**Contrat du photocopieur**',
    'Le conseil municipal, à l’unanimité, décide de renouveler le contrat avec la société Copiex pour trois ans.',
  ].join('\n');
  const { record } = await extractPages(inventedPages(markup, 'business', 0).document);
  expect(record.items.map(({ decisions }) => decisions.map(({ outcome }) => outcome))).toEqual([
    ['adopted'],
    ['adopted'],
  ]);
});
