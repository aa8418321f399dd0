import { describe, expect, it } from 'vitest';
import { withheldItems } from '#extractors/privacy/closures/withheld.ts';
import type { Minutes } from '#extractors/validation/record-build.ts';
import { extractPages, extractPagesWithoutTagger } from '#pipeline/jobs/workers/extract-pages.ts';
import { publicView } from '#pipeline/public/view.ts';
import type { ReadDocument } from '#schemas/pages.ts';
import { minutesRecord } from '#schemas/record.ts';
import { documentOf } from '../typeset.ts';
import { type Language, page, wording } from './closure-pages.ts';

/** The numbers of the published items, or null for a closed document. A record without `closures` must give the same. */
async function published(
  language: Language,
  script: string,
  extract: (pages: ReadDocument) => Promise<Minutes> = extractPages,
) {
  const { record, text } = await extract(documentOf(page(language, script)));
  const { closures: _closures, ...old } = record;
  const views = [
    publicView(record),
    publicView({ ...old, items: old.items.map((item) => ({ ...item, public: null })) }, text),
  ];
  expect(JSON.stringify(views)).not.toMatch(/secret1/iu);
  const [now, before] = views.map(
    (view) =>
      view.record &&
      minutesRecord
        .parse(view.record)
        .items.map(({ number }) => number)
        .join(''),
  );
  expect(before).toBe(now);
  return now;
}

describe.each(Object.keys(wording) as Language[])('closure in %s', (language) => {
  const [, item, closing, reopening, closedPart, openPart, title] = wording[language];
  it.each([
    ['nothing', '1|2|3', '123'],
    ['one item', `1|2|${item}|~|3`, '13'],
    ['one item, stated at its end', `1|2|${item}|3`, '13'],
    ['the rest of the meeting', `1|2|${closing}|3|4`, '12'],
    ['a session until it reopens', `1|${closing}|2|3|${reopening}|4`, '14'],
    ['a session within an item', `1|2|${closing}|~|${reopening}|3`, '13'],
    ['a part', `1|${closedPart}|2|3|${openPart}|4`, '14'],
    ['a part under a bold heading', `!${openPart}|1|2|!${closedPart}|3|4`, '12'],
    ['the document', `!${title}|1|2|3`, null],
  ])('covers %s', async (_scope, script, open) => {
    expect((await published(language, script))?.replace(/\D/gu, '') ?? null).toBe(open);
  });

  // The tagger may read the heading of the part as an item, and then only the record's closures withhold item 3.
  it('covers a part without item headings', async () => {
    const script = `1|2|3|${closedPart}|~ Secret1.`;
    expect(await published(language, script, extractPagesWithoutTagger)).toBe('12');
    const { record } = await extractPages(documentOf(page(language, script)));
    expect(publicView(record).record?.items.map(({ number }) => number)).toEqual(['1', '2']);
    expect(JSON.stringify(publicView(record))).not.toMatch(/secret1/iu);
  });
});

describe('closure', () => {
  it.each<[Language, string, string | null]>([
    ['da', '1|!2. Secret1|Sagsnr.: 22/77 Fortrolig|~|3', '13'],
    ['da', '1|!2. Secret1|Status: Lukket|~|3', '13'],
    ['da', '1|!2. Secret1 [lukket]|~|3', '13'],
    ['da', '1|!2. LUKKET Secret1|~|3', '13'],
    ['da', '1|!2. Lukket personalesag om Secret1|~|3', '13'],
    ['da', '1|!2. Secret1|L U K K E T|~|3', '13'],
    ['da', 'Punkt 2-3 og 5 blev behandlet for lukkede døre.|1|2|3|4|5', '14'],
    ['da', '1|Punkt 3 behandles for lukkede døre.|2|3|4', '124'],
    ['da', '1|2|De følgende punkter blev behandlet for lukkede døre.|3|4', '12'],
    ['da', '1|Salg til Secret1 blev flyttet frem.|2|!3. Lukket: Salg til Secret1|~', '12'],
    ['da', 'Dagsorden|Åbne punkter|1. Alfa|2. Bravo|Lukkede punkter|3. Delta|~|1|2|3', '12'],
    ['da', 'Indhold|Åbent referat|1. Alfa|2. Bravo|3. Delta|Lukket referat|1|2|3', '123'],
    ['da', 'Indhold|Åbent referat|1. Alfa|2. Bravo|Lukket referat|1|2|!3. Secret1|~', '12'],
    ['en', 'Contents|1. Alfa ........ 2|2. Bravo ........ 2|Confidential items ........ 3|1|2', '12'],
    ['da', 'Dagsorden|1. Alfa|2. Bravo|Lukket referat|1|2', null],
    ['da', 'Indhold|Åbent referat|1. Alfa|2. Bravo|Lukket referat|!1. Secret1|~|!2. Salg|~', null],
    ['da', 'FORTROLIGT|1|2|3', null],
    ['da', '1|2|3|Dette referat er fortroligt.', null],
    ['da', '1|2|!Bilag|1. Kort over byen|2. Aftale med Secret1 (lukket)|3', '123'],
    ['da', '1|!2. Lukket vej ved skolen|Vejen er lukket i maj.|Ingen lukkede sager.|3', '123'],
    ['en', '1|!2. Exclusion of press and public|Resolved that the public be excluded.|Carried.|3|4', '12'],
    ['en', '1|!2. Exclusion of press and public|Secret1 was dismissed.|3', '1'],
    ['en', '1|2|The press and public were excluded for this item.|3', '13'],
    ['en', '1|2|The board went into closed session and dismissed Secret1 at once.|3', '1'],
    ['en', '1|!2. Executive Session|~|3|!4. Return to open session|~|5', '145'],
    ['en', '1|!2. Executive Session|The board will return to open session later.|3', '1'],
    ['en', '1|!2. Exclusion of the public|None.|3|4', '1234'],
    ['en', '1|2|The public were readmitted.|3', '13'],
    ['en', '1|!2. Closed churchyard|The public hearing was closed.|3|Meeting closed at 9.15 pm', '123'],
    ['en', '1|!2. Local Plan Part 2|There was no executive session.|3', '123'],
    ['de', '1|!2. Bekanntgabe der Beschlüsse aus nichtöffentlicher Sitzung|~|3', '123'],
    [
      'de',
      'Niederschrift über die öffentliche und nichtöffentliche Sitzung|!Öffentlicher Teil|1|2|Nichtöffentlicher Teil|3',
      '12',
    ],
    ['no', 'Saksnr        Innhold        Lukket|1             Alfa|2             Bravo|~|1|2|3', '123'],
    ['da', '1|!2. Secret1|~|!Beslutning|Lukket|3', '13'],
    ['da', '1|!2. Secret1|Sagsnr.: 22/77 - lukket|~|3', '13'],
    ['da', '1|!2. Secret1|Sagen er undtaget fra offentlighed.|~|3', '13'],
    ['da', '1|!2. Secret1|Dørene var lukkede under dette punkt.|~|3', '13'],
    ['da', '1|!2. Secret1|Dørene blev lukket.|~|Dørene blev åbnet igen.|3', '13'],
    ['da', '1|Resten af mødet var lukket.|2|3', '1'],
    ['da', '1|Mødet blev herefter lukket.|2|Mødet blev åbnet igen.|3', '13'],
    ['da', 'Referat (lukket)|1|2|3', null],
    ['da', '1|!2. Secret1|Behandlet for lukkede døre|~|3', '13'],
    ['en', '1|!2. Secret1 (Part II)|~|3', '13'],
    ['en', '1|!2. Secret1|This item is exempt under paragraph 1 of Schedule 12A.|~|3', '13'],
    ['en', '1|!2. Secret1|Exempt under paragraph 1 of Schedule 12A.|~|3', '13'],
    ['en', '1|!PART B - CONFIDENTIAL BUSINESS|2|3', '1'],
    ['en', '1|ITEMS NOT FOR PUBLICATION|2|3', '1'],
    ['en', '1|Members of the public were asked to leave.|2|3', '1'],
    ['en', '1|The public were excluded.|2|The meeting was reopened to the public.|3', '13'],
    ['en', '1|The public were excluded.|2|The public were not readmitted.|3', '1'],
    ['en', '1|The Board met in executive session at 8:00 pm.|2|The Board reconvened in open session.|3', '13'],
    ['en', '1|Discussion was held behind closed doors.|2|3|The public were readmitted.|4', '4'],
    ['en', 'PRIVATE AND CONFIDENTIAL|1|2|3', null],
    ['en', 'Confidential minutes of the meeting held on 3 May 2022|1|2|3', null],
    ['sv', 'Sekretessbelagda ärenden vid nämndens sammanträde|1|2|3', null],
    ['de', 'Vertrauliches Protokoll der Sitzung vom 3. Mai 2022|1|2|3', null],
    ['de', '1|2|Nicht öffentlicher Teil der Ratssitzung|3|4', '1'],
    ['fr', '1|2|Points confidentiels du conseil|3|4', '1'],
    ['no', '1|2|Møtet ble lukket under behandlingen av saken.|~|3', '13'],
    ['da', '1|2|Der var hemmelig afstemning.|3', '123'],
    ['nl', '1|2|Besloten: het plan gaat door.|3', '123'],
  ])('in %s of %s leaves %s', async (language, script, open) => {
    expect(await published(language, script)).toBe(open);
  });

  it('follows a running header', async () => {
    const pages = ['1', '2', '3'].map((item) => ['Holmby Council - Confidential', '', '', ...page('en', item)]);
    expect(publicView((await extractPages(documentOf(...pages))).record).record).toBeNull();
  });

  it('is recorded with its scope and evidence', async () => {
    const { record, text } = await extractPages(documentOf(page('en', 'UNRESTRICTED ITEMS|1|2|EXEMPT ITEMS|3')));
    expect(record.items.map((item) => item.public)).toEqual([true, true, false]);
    expect(record.closures).toMatchObject([
      { scope: 'part', items: ['i3'], evidence: [{ start: text.indexOf('EXEMPT') }] },
    ]);
  });
});

/** One letter for each item: open, closed, or `?` for one that is withheld until a reviewer decides. */
async function statuses(lines: string[]) {
  const { record } = await extractPages(documentOf(lines));
  const reasons = withheldItems(record, record.closures ?? []);
  return record.items
    .map(({ id }) => (reasons.get(id) === 'possibly-closed' ? '?' : reasons.has(id) ? 'c' : 'o'))
    .join('');
}

describe('an announced closure', () => {
  const later = 'The Chair proposed to exclude the press and public later in the meeting.';
  it.each<[Language, string, string]>([
    ['en', '1|It was resolved that the public be excluded for item 4.|2|3|4|5', 'oooco'],
    ['en', '1|It was resolved that the public be excluded from item 4 onwards.|2|3|4|5', 'oooc?'],
    ['en', '1|It was resolved that the public be excluded for item 2.|2|3', 'oc?'],
    ['en', '1|!2. Exclusion of press and public|Resolved to exclude the public for items 4 and 5.|3|4|5', 'ooocc'],
    ['en', '1|!2. Exclusion of press and public|Item 4 will be taken in private.|3|4|5', 'oooco'],
    ['en', `1|${later}|2|3|The public were excluded.|4|5`, 'ooocc'],
    ['en', `1|${later}|2|3|EXEMPT ITEMS|4`, 'oooc'],
    ['en', `1|2|${later}|3|4`, 'o???'],
    ['en', `1|${later}|2|The public were readmitted.|3|The public were excluded.|4`, '??oc'],
    ['en', `1|${later}|2|This item was considered in private.|3|EXEMPT ITEMS|4`, 'oc?c'],
    ['en', '1|Resolved to exclude the public for item 5.|2|3|The public were readmitted.|4|5', '???oc'],
    ['en', '1|Resolved to exclude the public for the rest of the meeting, including item 3.|2|3', 'occ'],
    ['en', '1|Later in the meeting the public were excluded.|2|3|EXEMPT ITEMS|4', 'occc'],
    ['en', '1|Resolved that the public be excluded and the grant be taken later.|2|EXEMPT ITEMS|3', '?cc'],
    ['en', '1|Resolved that the public be excluded under item 3 of Schedule 2.|2|3|4', '?ccc'],
    ['en', '1|Resolved that the public be excluded until item 4.|2|3|4', 'occc'],
    ['en', '1|The board went into closed session to discuss item 4.|2|3|4', '?ccc'],
    ['en', '1|It was resolved that the public be excluded for items 3, 4, and 5.|2|3|4|5', 'oocc?'],
    ['en', '1|It was resolved that the public be excluded for items 3 (Staffing) and 4 (Lease).|2|3|4|5', 'ooc??'],
    ['en', '1|It was resolved that the public be excluded for items 3 to the end.|2|3|4|5', 'ooc??'],
    ['en', '1|It was resolved that the public be excluded for items 3 thru 5.|2|3|4|5', 'ooc?c'],
    ['en', '1|It was resolved that the public be excluded for items 4 (Lease) and 3 (Staffing).|2|3|4|5', '?cccc'],
    ['en', '1|It was resolved that the public be excluded for items 3 and 4.|2|3|4|5', 'oocco'],
    ['en', '1|Later in the meeting it was resolved to exclude the public.|2|3|EXEMPT ITEMS|4', 'occc'],
    ['da', '1|Formanden foreslog at lukke dørene under punkt 4.|2|3|4|5', 'oooco'],
    ['da', '1|Det blev foreslået at lukke dørene senere på mødet.|2|Dørene blev lukket.|3', 'ooc'],
    ['de', '1|Es wird beantragt, die Öffentlichkeit ab TOP 3 auszuschließen.|2|3|4', 'ooc?'],
  ])('in %s of %s gives %s', async (language, script, expected) => {
    expect(await statuses(page(language, script))).toBe(expected);
  });
});

it('publishes an item that is marked open, without its list that has a closed attachment', async () => {
  const rows = [
    ['1 - 3366958', 'Åben', 'Plan for havnen.pdf'],
    ['2 - 3366957', 'Åben', 'Notat om broen.docx'],
    ['3 -', 'Lukket', 'Zebra tilbud.pdf'],
  ].map((cells) => cells.map((cell) => cell.padEnd(20)).join(''));
  const lines = page('da', '1|!2. Havnen|Åben Sag|~|!Beslutning|Udvalget godkendte planen.|!Bilag:');
  const { record } = await extractPages(documentOf([...lines, ...rows]));
  const view = JSON.stringify(publicView(record).record);
  expect([view.includes('godkendte planen'), view.includes('Zebra')]).toEqual([true, false]);
});

describe('a marker in a table', () => {
  it.each([
    ['Tree,Work,Decision|Oak,Reduce crown,Approved.|Ash,Fell,Exempt.|Elm,Prune,Refused.', 'ooo'],
    ['Oak,Fell,Exempt.|Ash,Reduce crown,No objection.', 'ooo'],
    ['Tree,Work,Decision|Oak,Reduce crown,Approved|Ash,Fell,Exempt', 'ooo'],
    ["Ref,Description,Status|A,Clerk's salary,Exempt|B,Grievance,Exempt", 'o?o'],
    ['Ref,Description,Status|A,Budget,Final|B,Grievance,Exempt', 'o?o'],
    ['Ref,Description,Note|A,Salary,Exempt|B,Grievance,Exempt', 'o?o'],
    ['Tree,Work,Status|Oak,Prune,Exempt.|Ash,Fell,Exempt.', 'ooo'],
    ['Road,Surface,Upkeep|Mill Lane,Gravel,Private|High Street,Asphalt,Adopted', 'ooo'],
    ['Report,Author,Status|Budget,Clerk,Final|Lease,Solicitor,Exempt', 'o?o'],
    ['Topic,Author,Status|Budget,Clerk,Public|Lease,Solicitor,Exempt', 'o?o'],
    ['Action,Responsible,Status|Order paint,Clerk,Closed', 'o?o'],
    ['Ward,All|Status,Exempt|Author,Clerk', 'oco'],
    ['Tree,Work,Decision|Ash,Fell,Confidential|Oak,Reduce crown,Approved', 'oco'],
  ])('of %s gives %s', async (table, expected) => {
    const rows = table.split('|').map((row) => row.replace(/([^,]+),/gu, (_, cell) => cell.padEnd(22)));
    expect(await statuses([...page('en', '1|2'), ...rows, '', ...page('en', '3')])).toBe(expected);
  });
});

describe('a labelled identity number', () => {
  it.each<[Language, string]>([
    ['da', 'CPR: 77 77 77 77 77'],
    ['da', 'cpr7777777777'],
    ['da', 'Hans personnummer er ifølge skemaet 77/77/77—7777.'],
    ['da', 'Det gælder 7777777777 (CPR-nr.).'],
    ['da', 'Cpr-numre:|Ib 777777 7777|~|Bo 777777 7778'],
    ['da', 'Cpr-nr. 777777-|7777 er oplyst.'],
    ['en', 'SSN 777 77 7777'],
    ['en', 'Her National Insurance number is QQ 77 77 77 C.'],
    ['en', 'His Danish CPR no. 777777.7777 was given.'],
    ['no', 'Fødselsnr. 777777 77777'],
    ['sv', 'Personnr 19777777–7777'],
    ['de', 'Sozialversicherungsnummer 77 777777 M 777'],
    ['nl', 'Burgerservicenummer 7777.77.777'],
    ['fr', 'N° de sécurité sociale : 7 77 77 2A 777 777 77'],
    ['es', 'Con D.N.I. nº 77.777.777-X'],
    ['pt', 'CPF 777777777/77'],
    ['fi', 'Henkilötunnus 777777A777X'],
  ])('is masked in %s: %s', async (language, line) => {
    const { record } = await extractPages(documentOf(page(language, `1|2|${line}|~ 12.10.2022, 250.000 kr.|3`)));
    const texts = JSON.stringify(publicView(record).record?.items, (_key, value) =>
      typeof value === 'number' ? 0 : value,
    );
    expect(texts).not.toContain('77');
    expect(texts).toContain('12.10.2022, 250.000');
  });
});
