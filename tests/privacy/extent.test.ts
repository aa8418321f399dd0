// A closure hides what was closed and no more, and `show` says what is withheld.
import { stripVTControlCharacters } from 'node:util';
import { describe, expect, it } from 'vitest';
import { recordText } from '#apps/cli/views/record-view.ts';
import { signalOf } from '#extractors/languages/closures/signals.ts';
import { withheldItems } from '#extractors/privacy/closures/withheld.ts';
import { publicView } from '#pipeline/public/view.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { openLines } from '../pipeline/corrections/meeting.ts';

/** An outline such as "3! >a ~": `>` is one level down, `~` has no number, and `!` is closed. */
function withheldIn(outline: string): string {
  const parents: string[] = [];
  const items = outline.split(' ').map((entry, order) => {
    const [, depth = '', number = '', closed] = /^(>*)([^!]+)(!)?$/u.exec(entry) ?? [];
    parents[depth.length] = `i${order}`;
    return {
      ...{ id: `i${order}`, order, parent: parents[depth.length - 1] ?? null, title: '' },
      ...{ number: number === '~' ? null : number, public: closed ? false : null, closedReason: null },
      ...{ pageStart: 1, pageEnd: 1, sections: [], evidence: [], decisions: [], attachments: [] },
    };
  });
  const reasons = withheldItems({ items }, []);
  return items.map(({ id }) => (reasons.get(id) === 'possibly-closed' ? '?' : reasons.has(id) ? 'c' : 'o')).join('');
}

it.each([
  ['~! >250101 >250102 ~ ~', 'cccoo'],
  ['~! >1 >2 ~ >1 >2', 'cccooo'],
  ['~! >1 >>1.1 ~', 'ccco'],
  ['~ >1 >2! ~ >1', 'oocoo'],
  ['B! >1 >2 C', 'ccco'],
  ['IV! >1 >2 V >1', 'cccoo'],
  ['1! >1 >2 >3 2 3', 'ccccoo'],
  ['2! >240310 >240313 3', 'ccco'],
  ['~ >250102! >250087 ~', 'ocoo'],
  ['3.9! 3.10 3.11', 'coo'],
  // Each of these may be a subheading or a list entry within the closed item.
  ['3! ~ ~ 4', 'c??o'],
  ['3! 1 2 4', 'c??o'],
  ['3! >3.1 ~ 4', 'cc?o'],
  ['3 >3.1! ~ 4', 'oc?o'],
  ['~ >250102! >1 >~ ~', 'oc??o'],
])('the outline %s withholds %s', (outline, expected) => expect(withheldIn(outline)).toBe(expected));

const shown = (record: MinutesRecord) => stripVTControlCharacters(recordText(record)).replaceAll(/\s+/gu, ' ');
const published = (record: MinutesRecord) => JSON.stringify(publicView(record).record);

describe('an unnumbered item with numbered sub-items', () => {
  const minutes = [
    'Minutes of the Hollowbrook Town Council',
    'Present: Alma Quill (Chair), Bruno Marlow, Cora Tennant',
    '!CALL TO ORDER',
    'The Chair opened the meeting at 7 pm.',
    '!CLAIMS',
    ...['Zebulon Thrupp', 'Zebra Haulage'].flatMap((claimant, i) => [
      `25010${i + 1}    Sponsor: Town Clerk`,
      `Authorizing the settlement of the claim of ${claimant} for $4,000.`,
      'A motion was made that this Ordinance be Passed. The motion carried.',
    ]),
    '!BUS SHELTER',
    'Marlow moved to spend $2,500 on shingles for the shelter. Motion carried 3-0.',
    '!ADJOURNMENT',
    'The meeting ended at 8:10 p.m.',
  ];

  it('hides only itself when a reviewer closes it', async () => {
    const { original, correct } = await openLines(minutes);
    const parent = original.items.find(({ title }) => title === 'CLAIMS')?.id ?? '';
    expect(original.items.filter((item) => item.parent === parent)).toHaveLength(2);
    const record = await correct({ op: 'close', fact: parent });
    expect(published(record)).toMatch(/shingles.*8:10/u);
    expect(published(record)).not.toContain('Zeb');
    expect(shown(record).match(/withheld from the public: a correction closes it/gu)).toHaveLength(3);
  });

  it('hides only itself, and stays cleared, when a release that did not divide it had closed it', async () => {
    const { original, correct, inputs, extract } = await openLines(minutes);
    const subItems = original.items.filter(({ parent }) => parent !== null);
    await correct(...subItems.map(({ id }) => ({ op: 'delete', fact: id }) as const));
    await correct({ op: 'close', fact: subItems[0]?.parent ?? '' });
    await correct({ op: 'clear' });
    inputs.shift();
    const record = await extract();
    expect(record).toMatchObject({ items: { length: original.items.length }, review: { clearance: 'cleared' } });
    expect(published(record)).toMatch(/shingles.*8:10/u);
    expect(published(record)).not.toContain('Zeb');
  });
});

it('has `show` give the reason for everything that the public view withholds', async () => {
  const { original, correct } = await openLines([
    'Minutes of the Hollowbrook Parish Council',
    ...['!1. Bench', 'Resolved that the bench be repaired.', '!2. Staffing', 'The clerk left the room.'],
    ...['Salaries', 'Resolved that the salary be raised.', '!3. Pond', 'The press and public were excluded.'],
    ...['!4. Lease', 'Resolved that the lease be ended.'],
  ]);
  expect(shown(original)).toMatch(/Lease closed p. 1 withheld from the public: it was taken after .* on p. 1/u);
  await correct({ op: 'split', selection: { quote: 'Salaries' } });
  const record = await correct({ op: 'close', fact: 'i2' });
  expect(shown(record)).toContain('Salaries p. 1 withheld from the public: it may continue the withheld item');
  const reasons = shown(record).match(/(?<=\()[a-z]+-[a-z]+(?=\))/gu);
  expect(reasons).toEqual(publicView(record).withheld.map(({ reason }) => reason));
  expect(shown({ ...record, supplied: { restricted: true } })).toContain(
    'Withheld from the public: its metadata restricts access',
  );
});

describe('an everyday word in capitals', () => {
  it.each([
    ['en', 'Resolved that the land known as PT LANE PL 9 ELMBY CLOSED BY R4410; ELMBY, at 2 Mill Road, be sold.'],
    ['en', 'Legal description: PT RDAL BTN LT 4 AND 5 CLOSED BY BL 77; ELMBY'],
    ['en', 'PT ALLEY PL 9 CLOSED BY R4410, at 2 Mill Road, is to be sold.'],
    ['en', 'CLOSED BY R4410; PT 3 9R1180; ELMBY FALLS, at 2 Mill Road'],
    ['en', 'The by-law conveys PART OF MILL LANE, STOPPED UP AND CLOSED; to the owner.'],
    ['en', 'The by-law conveys THE CLOSED PORTION OF MILL LANE to the owner.'],
    ['en', 'Quill asked about the closed section of the street.'],
    ['en', 'Two signs that read "ROAD CLOSED" were bought.'],
    ['en', 'The sign will read PRIVATE PARKING.'],
    ['en', 'Resolved that LOT 4 BE EXEMPT FROM PART LOT CONTROL for two years.'],
    ['en', 'The by-law amends the RESTRICTED AREA BY-LAW for the harbour.'],
    ['da', 'Der opsættes et skilt med teksten VEJEN ER LUKKET FOR GENNEMKØRSEL ved skolen.'],
    ['da', 'Den lukkede del af Møllevej får ny asfalt.'],
    ['no', 'Det settes opp skilt med LUKKET FOR FERDSEL ved brua.'],
    ['sv', 'En skylt med texten STÄNGT FÖR TRAFIK sätts upp.'],
    ['de', 'Die Fläche wird als WEG NUR INTERN GENUTZT im Plan geführt.'],
    ['nl', 'Het perceel wordt verkocht aan BESLOTEN VENNOOTSCHAP DE MOLEN te Elmby.'],
    ['fr', 'La parcelle dite CHEMIN PRIVÉ DU MOULIN est vendue.'],
    ['es', 'Se coloca una señal de APARCAMIENTO RESERVADO PARA VECINOS en la plaza.'],
    ['pt', 'Será colocado o sinal de LUGAR RESERVADO A MORADORES na praça.'],
    ['fi', 'Sillalle tulee kyltti TIE SULJETTU LIIKENTEELTÄ ensi viikolla.'],
  ])('closes nothing in %s: %s', (language, sentence) => expect(signalOf(sentence, language, 'meta')).toBeNull());

  it.each([
    ['en', 'Staff review CLOSED'],
    ['en', 'Staff review CLOSED FOR LEGAL REASONS'],
    ['en', 'CLOSED DISCIPLINARY HEARING of the groundsman'],
    ['en', 'Case 22/1234 HR CLOSED'],
    ['en', 'Status: CLOSED HR matter about a grievance.'],
    ['en', 'This item was CLOSED TO ALL VISITORS.'],
    ['en', 'The sale of land (EXEMPT) was agreed.'],
    ['en', 'ELMBY TOWN COUNCIL RESTRICTED Page 2 of 3'],
    ['en', 'The closed part of the meeting dealt with the road.'],
    ['da', 'Sagsnr.: 22/1234 JKH LUKKET Sagen handler om en klage.'],
    ['da', 'Sagsnr.: 22/1234 LUKKET KMD har sendt et tilbud.'],
  ])('still closes in %s: %s', (language, sentence) => expect(signalOf(sentence, language, 'meta')).not.toBeNull());
});
