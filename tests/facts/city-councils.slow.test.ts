// Minutes from an agenda system: series of matters, consent lists, and the outcome of each motion.
import { describe, expect, it } from 'vitest';
import { withoutConsentEntries } from '#evaluation/consent-entries.ts';
import { annotateFound } from '#extractors/annotators/annotators.ts';
import { explainMeeting } from '#extractors/explain/explain.ts';
import { withheldItems } from '#extractors/privacy/closures/withheld.ts';
import { exampleOf } from '#learning/profile/example.ts';
import { train } from '#learning/profile/train.ts';
import {
  extractPages,
  extractPagesWithoutTagger,
  extractRuleFacts,
  extractWithCandidates,
} from '#pipeline/jobs/workers/extract-pages.ts';
import type { GoldRecord } from '#schemas/learning/gold.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import type { Code } from '../extractors/lexicons.ts';
import { documentOf } from '../extractors/typeset.ts';
import { openLines } from '../pipeline/corrections/meeting.ts';
import { itemMinutes } from './item-minutes.ts';

const minutes = (...business: string[]) => [
  ...['!Minutes of the Elmford City Council', 'March 12, 2024', 'Present: Ada Quill, Bo Ek, Ida Lund'],
  ...['!1. Call to Order', 'The Mayor called the meeting to order at 7:00 p.m.', ...business],
  ...['!3. Public Comment', 'Two residents spoke about the traffic on the bridge.'],
];
const read = async (...business: string[]) => (await openLines(minutes(...business))).original;
const subItems = ({ items }: MinutesRecord) => items.filter(({ level }) => level === 2);
const results = (record: MinutesRecord) =>
  subItems(record).map(({ title, decisions }) => `${title}: ${decisions.map(({ outcome }) => outcome)}`);

const titles = ['Minutes of the February meeting', 'Purchase of a mower for $9,400', 'Lease of the north pier'];
const entries = titles.map((title, i) => `${'abc'[i]}) ${title}`);
const head = '!2. Consent Agenda';
const motion = (rest = '', result = 'carried 3-0') => [
  `Ek moved to approve the consent agenda${rest}.`,
  `Lund seconded. The motion ${result}.`,
];
const decided = (...outcomes: string[]) => titles.map((title, i) => `${title}: ${outcomes[i] ?? outcomes[0]}`);

describe('a consent list', () => {
  it.each([
    ['after it', [...entries, ...motion()]],
    ['before it', [...motion(), ...entries]],
    ['after its bullets', [...titles.map((title) => `• ${title}`), ...motion()]],
    ['after its plain paragraphs', [...titles, ...motion()]],
    ['after its file numbers', [...titles.map((title, i) => `24-010${2 * i} ${title}`), ...motion()]],
  ])('is decided by the motion %s', async (_, lines) => {
    const record = await read(head, ...lines);
    expect(results(record)).toEqual(decided('adopted'));
    expect(record.items[1]?.votes.map(({ appliesTo }) => appliesTo)).toEqual([['i3', 'i4', 'i5']]);
    const sums = record.items.map(({ decisions }) =>
      decisions.flatMap(({ amounts }) => amounts.map(({ value }) => value)),
    );
    expect(sums).toEqual([[], [], [], [9400], [], []]);
  });

  it('is decided by a motion under a later item', async () => {
    const { original } = await openLines([...minutes(head, ...entries), '!4. Votes', ...motion()]);
    expect(results(original)).toEqual(decided('adopted'));
  });

  it.each([
    ['no motion', [], decided('')],
    ['a lost motion', motion('', 'failed 1-2'), decided('rejected')],
    ['an exception by letter', motion(' except item b'), decided('adopted', '')],
    ['a postponed entry', motion(' with item b tabled'), decided('adopted', '')],
    ['two postponed entries', motion(' with items b and c tabled'), decided('adopted', '', '')],
    ['a removed entry', motion(' with item b removed'), decided('adopted', '')],
    [
      'a lost motion on two pulled entries',
      [
        'Lund pulled items b and c.',
        ...motion(),
        'Lund moved to approve items b and c. Ek seconded. The motion failed 1-2.',
      ],
      decided('adopted', '', ''),
    ],
    ['an exception by name', motion(' except the mower purchase'), decided('adopted', '')],
    ['an exception that names no entry', motion(' except the one for Parks'), decided('')],
    [
      'a pulled entry',
      ['Lund pulled item b.', ...motion(), 'Lund moved to table item b. Ek seconded. The motion carried 2-1.'],
      decided('adopted', 'postponed'),
    ],
  ])('with %s', async (_, lines, expected) => {
    expect(results(await read(head, ...entries, ...lines))).toEqual(expected);
  });

  it('gives no decision to a group heading, a sponsor, an attachment or "None"', async () => {
    const [minute = '', mower = '', pier = ''] = entries;
    const lines = [minute, '!Public Works', mower, 'Sponsor: Ada Quill', 'Attachments:', '1. Quote', '2. Photo', pier];
    const record = await read(head, ...motion(), ...lines, 'd) Appointments: None');
    expect(results(record).filter((each) => !each.endsWith(': '))).toEqual(decided('adopted'));
  });

  it('is read in the same way with a profile', async () => {
    const { original } = await openLines(minutes(head, ...entries, ...motion()), {
      profile: { labels: { decision: ['Upshot'] } },
    });
    expect(results(original)).toEqual(decided('adopted'));
  });

  it('is read in the same way with weights that were learned from minutes without entries', async () => {
    const lines = minutes(head, ...entries, ...motion());
    const items = ['Call to Order', 'Consent Agenda', 'Public Comment'].map((title, i) => ({
      ...{ number: `${i + 1}`, title, level: 1 as const, page: 1, public: null, caseNumber: null },
      decisions: i === 1 ? [{ text: `${motion()[0]}`, outcome: 'adopted' as const }] : [],
    }));
    const rules = await extractRuleFacts(documentOf(lines.flatMap((line) => [line, ''])));
    const example = await exampleOf({ file: 'a.pdf', language: 'en', documentKind: 'minutes', items }, rules);
    const profile = await train([example, example])({ formatVersion: '1.0.0', name: 'elmford' });
    expect(profile.learned?.models).toHaveProperty(['tagger.heading']);
    expect(results((await openLines(lines, { profile })).original)).toEqual(decided('adopted'));
  });

  it('follows a correction of its motion', async () => {
    const { correct } = await openLines(minutes(head, ...entries, ...motion()));
    expect(results(await correct({ op: 'set', fact: 'i2.d1', values: { outcome: 'postponed' } }))).toEqual(
      decided('postponed'),
    );
    expect(results(await correct({ op: 'delete', fact: 'i2.d1' }))).toEqual(decided(''));
  });

  it('is left out of a score against gold without its entries', async () => {
    const record = await read(head, ...entries, ...motion());
    const gold = { items: [{ number: 'a', title: titles[0], decisions: [] }] } as unknown as GoldRecord;
    expect(results(withoutConsentEntries(record, gold))).toEqual([`${titles[0]}: `]);
  });
});

describe('a series of file numbers', () => {
  const matters = [
    'Authorizing a contract for the repair of the pier.',
    'Vacating the alley behind the old school.',
    'Setting the opening hours of the city pool.',
  ];
  const passed = 'A motion was made that this Ordinance be Passed. The motion carried 3-0.';
  const verdicts = [passed, 'referred to the Finance Committee', passed];
  const series = [
    '!2. Ordinances',
    ...matters.flatMap((matter, i) => [
      `!24031${3 * i}`,
      'Sponsor: Ada Quill',
      matter,
      'Sponsors: Quill, Ek and Lund',
      `${verdicts[i]}`,
    ]),
  ];
  const withheld = (record: MinutesRecord) => [...withheldItems(record, record.closures ?? []).keys()];

  it('gives each matter its title, verdict and operative text', async () => {
    const record = await read(...series);
    expect(results(record)).toEqual(matters.map((matter, i) => `${matter}: ${i === 1 ? 'referred' : 'adopted'}`));
    expect(subItems(record)[0]).toMatchObject({ number: '240310', decisions: [{ operative: [{ text: matters[0] }] }] });
  });

  it('stays closed as a whole if words in its last matter close the item', async () => {
    const record = await read(...series, 'This item was considered in closed session.');
    expect(subItems(record)).toHaveLength(3);
    expect(withheld(record)).toEqual(expect.arrayContaining(['i2', 'i3', 'i4', 'i5']));
    expect(withheld(record)).not.toContain('i1');
  });

  it('stays closed if a reviewer closed the item before it was divided', async () => {
    const { correct, inputs, extract } = await openLines(minutes(...series));
    await correct(...['i3', 'i4', 'i5'].map((fact) => ({ op: 'delete' as const, fact })));
    await correct({ op: 'close', fact: 'i2' });
    inputs.shift();
    expect(withheld(await extract())).toEqual(expect.arrayContaining(['i2', 'i3', 'i4', 'i5']));
  });
});

const decisionsIn = async (code: Code, text: string, title?: string) =>
  (await extractPages(itemMinutes(code, text, { title }))).record.items[1]?.decisions ?? [];

it.each<[Code, string, string]>([
  ['en', 'Ek moved to accept the lowest bid and reject all others. Motion carried 4-0.', 'adopted'],
  ['en', 'Resolved to accept the lowest bid and reject all others.', 'adopted'],
  ['en', 'Ek moved to reject all bids and approve a new tender. Motion carried 4-0.', 'rejected'],
  ['en', 'Ek moved to accept the recommendation and deny the appeal. Motion carried 4-0.', 'rejected'],
  ['en', 'Ek moved to approve. Lund seconded the motion.\nVote: 1 - 3 - 0. Motion Failed.', 'rejected'],
  ['en', 'Ek moved to refer the plan to the Finance Committee. Ayes: 1. Noes: 3.', 'rejected'],
  ['de', '!Beschluss:\nDer Gemeinderat stimmt dem Antrag auf einen Radweg zu.\nAbstimmungsergebnis: 4:16', 'rejected'],
  [
    'en',
    'Proposed Cllr Ek, seconded Cllr Lund and RESOLVED to accept the quotation of T Holm at £1,125, work to be done in the school holidays.',
    'adopted',
  ],
  [
    'en',
    'Decision: The first amendment was lost. The second amendment was carried. The motion was then adopted.',
    'adopted-amended',
  ],
  ['de', '!Beschluss:\nDem Änderungsantrag wird zugestimmt.\nAbstimmung: Ja 4 Nein 16', 'rejected'],
  ['de', '!Beschluss:\nAbgelehnt Ja 4 Nein 16\nDer Gemeinderat beschließt, dem Antrag zuzustimmen.', 'rejected'],
])('sets the outcome by the vote, and then by the main verb: %s %s', async (code, text, outcome) => {
  expect((await decisionsIn(code, text)).map((each) => each.outcome)).toEqual([outcome]);
});

it.each<[Code, string, string, string]>([
  ['da', 'Indstilling', 'At broen males til foråret.', 'Beslutning\nEnstemmigt vedtaget.'],
  [
    'en',
    'Proposal',
    'That the bridge be painted.',
    "Decision\nThe board heard the manager and approved the director's proposal.",
  ],
  ['no', 'Kommunedirektørens innstilling', 'Brua males til våren.', 'Vedtak\nEnstemmig vedtatt.'],
  [
    'sv',
    'Förslag till beslut',
    'Bron målas till våren.',
    'Beslut\nStyrelsen hörde chefen och godkände direktörens förslag.',
  ],
  [
    'fi',
    'Ehdotus\nEsittelijä: Anna Holm',
    'Silta maalataan keväällä.',
    'Päätös\nHallitus kuuli päällikköä ja hyväksyi johtajan päätösehdotuksen.',
  ],
  [
    'de',
    'Beschlussvorschlag',
    'Die Brücke wird gestrichen.',
    'Beschluss\nDer Rat hört den Leiter und stimmt dem Beschlussvorschlag zu.',
  ],
  ['nl', 'Voorstel', 'De brug in het voorjaar te schilderen.', 'Besluit\nUnaniem aangenomen.'],
  ['fr', 'Proposition', 'Repeindre le pont au printemps.', 'Décision\nAdopté à l’unanimité.'],
  ['es', 'Propuesta', 'Pintar el puente en primavera.', 'Acuerdo\nAprobado por unanimidad.'],
  [
    'pt',
    'Proposta',
    'Pintar a ponte na primavera.',
    'Deliberação\nOuvido o Diretor, a Câmara deliberou concordar com o proposto.',
  ],
])('takes the proposal as the operative text of a bare verdict: %s', async (code, label, proposal, verdict) => {
  const decisions = await decisionsIn(code, `!${label}\n${proposal}\n!${verdict}`);
  expect(decisions).toMatchObject([{ outcome: 'adopted', operative: [{ text: proposal }] }]);
});

it.each<[Code, string, string[]]>([
  ['da', 'Valg af dirigent: Alma', ['Alma']],
  ['sv', 'Val av sekreterare: Alma Friis', ['Alma Friis']],
  ['de', 'Wahl des Schriftführers: Alma Friis', ['Alma Friis']],
  ['en', 'Election of Chair: Alma Friis', ['Alma Friis']],
  ['da', 'Valg af dirigent: Ingen', []],
  ['da', 'Valg af belægning: Granit', []],
])('reads an election in a title: %s %s', async (code, title, names) => {
  expect((await decisionsIn(code, '', title)).flatMap(({ elected = [] }) => elected.map(({ name }) => name))).toEqual(
    names,
  );
});

it("explains an outcome by its reason and the network's own score", async () => {
  const { found } = await extractWithCandidates(itemMinutes('en', 'Ek moved to approve the plan. Ayes: 1. Noes: 3.'));
  expect(explainMeeting(found, annotateFound(found), 'a.pdf')).toMatch(
    /outcome rejected.*; reason lostVote; network \d\.\d\d/u,
  );
});

it('counts the sum of a consent entry that spends it', async () => {
  const { items } = await read(head, ...entries, 'd) Acceptance of a $75,000 grant from the State', ...motion());
  const amounts = items.flatMap(({ decisions }) => decisions.flatMap((each) => each.amounts));
  expect(amounts.filter(({ kind }) => kind === 'expenditure').map(({ value }) => value)).toEqual([9400]);
});

it('finds stacked section headings without the tagger', async () => {
  const sections = ['FINAL READINGS', 'SECOND READINGS', 'FIRST READINGS', 'SPECIAL ACTIONS', 'HELD MATTERS'];
  const text = 'The clerk read out the titles of the ordinances that had been filed for this part of the meeting.';
  const lines = [
    ...minutes().slice(0, 3),
    ...['!CALL TO ORDER', '!ROLL CALL', '!PLEDGE OF ALLEGIANCE', text],
    ...sections.flatMap((title, i) => [`!${title}`, `!WARD ${'ABCDE'[i]} COMMITTEE`, text]),
  ];
  const { record } = await extractPagesWithoutTagger(documentOf(lines.flatMap((line) => [line, ''])));
  expect(record.items.map(({ title }) => title)).toEqual(expect.arrayContaining(sections));
});

it('keeps the thousands of a sum in its cell', async () => {
  const table = [
    'Association          Demandé      Voté',
    'Chorale                400 €       400 €',
    'Fanfare              2 800 €     2 500 €',
    'Judo                   600 €       500 €',
  ];
  const { text } = await extractPages(documentOf(table));
  expect(text).toContain('Fanfare\t2 800 €\t2 500 €');
});
