// Files with one decided item, and what a template repeats in each item.
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { documentOf } from '../extractors/typeset.ts';
import { rows, testFacts } from './table.ts';

/** `|` ends a paragraph, and `!` makes it bold. What follows `_` is the footer of the only page. */
async function read(text: string) {
  const [body = '', footer] = text.split('_');
  const lines = body.split('|').flatMap((line) => [line.trim(), '']);
  const gap = footer ? [...Array.from({ length: 61 - lines.length }, () => ''), footer] : [];
  return (await extractPages(documentOf([...lines, ...gap]))).record;
}

async function summary(text: string) {
  const { documentKind, meeting, items } = await read(text);
  const business = items.map(({ number, title, decisions }) => [number, title, ...decisions.map(({ text }) => text)]);
  return [documentKind, meeting.date, meeting.body, ...business.flat()].join(' | ');
}

const danish = `Sagsnr.: 999-2031-4410|!Sagsfremstilling|Læskuret er nedslidt, og det er ikke til at reparere efter vinteren.
  |!1. Taget|Byrådet godkendte den 4. februar 2030, at der skulle ses på taget.|!2. Bænken|Bænken er rådden og skal skiftes.
  |!Indstilling|Vejchefen indstiller, at der opføres et nyt læskur.`;
const history = '!Sagens forløb|!24-01-2031 Økonomiudvalget|Anbefales.';
const shelter = 'minutes | 2031-03-12 | Havne- og Vejudvalget | 8 | Nyt læskur | Godkendt.';
const swedish = `!Ärendebeskrivning|Väntkuren vid färjan är sliten och det går inte att laga den till vintern.
  |Tekniska nämnden yttrade sig den 4 februari 2031 och har inte något att invända.`;
const english = `!Background|The shelter at the ferry is worn out, and it cannot be repaired before the winter.
  |!Options|The Finance Committee considered the costs on 4 February 2031.|!Recommendation|That a new shelter be built.`;
const german = `!Sachverhalt|Das Wartehaus an der Fähre ist alt und kann nicht mehr für den Winter repariert werden.
  |!Kosten|Der Bauausschuss hat am 4. Februar 2031 über die Kosten beraten.`;

testFacts([
  ...rows('the header names the body in the genitive', summary, [
    [
      `!Auszug aus der Niederschrift|über die Sitzung des Bauausschusses am 12.03.2031|!TOP 8 Neues Wartehaus|${german}|!Beschluss:|Der Neubau wird beschlossen.`,
      'minutes | 2031-03-12 | Bauausschuss | 8 | Neues Wartehaus | Der Neubau wird beschlossen.',
    ],
  ]),
  ...rows('the label names the meeting', summary, [
    [
      `!TOP 8 Neues Wartehaus|${german}|!Sitzung des Bauausschusses am 12. März 2031:|Der Neubau wird beschlossen.`,
      'minutes | 2031-03-12 | Bauausschuss | 8 | Neues Wartehaus | Der Neubau wird beschlossen.',
    ],
    [`!8. Nyt læskur|${danish}|!Havne- og Vejudvalgets beslutning den 12.03.2031 Punkt 8|Godkendt.`, shelter],
    [`!8. Nyt læskur|${danish}|!Havne- og Vejudvalgets møde den 12. marts 2031:|Godkendt.`, shelter],
    [`!§ 8 Nyt læskur|${danish}|${history}|!Havne- og Vejudvalget, 12. marts 2031, pkt. 8:|Godkendt.`, shelter],
    [`!8. Nyt læskur|!Beslutning i Havne- og Vejudvalget den 12-03-2031|Godkendt.|${danish}|${history}`, shelter],
    [
      `!8. Nyt læskur|!Byrådet den 30. januar 2031 Punkt 5|${danish}|!Havne- og Vejudvalgets beslutning den 12.03.2031|Godkendt.`,
      shelter,
    ],
    [
      `!8. Godkendelse af dagsorden|!Byrådets beslutning den 12.03.2031 Punkt 8|Dagsordenen blev godkendt, og der var ikke mere til den.`,
      'minutes | 2031-03-12 | Byrådet | 8 | Godkendelse af dagsorden | Dagsordenen blev godkendt, og der var ikke mere til den.',
    ],
    [
      `Bilaga 1|!§ 12 Ny väntkur|${swedish}|!Kommunstyrelsens beslut den 12 mars 2031|En ny väntkur ska byggas.`,
      'minutes | 2031-03-12 | Kommunstyrelsen | 12 | Ny väntkur | En ny väntkur ska byggas.',
    ],
    [
      `!7. New shelter|${english}|!Harbour Committee, 12 March 2031:|The recommendation was approved.`,
      'minutes | 2031-03-12 | Harbour Committee | 7 | New shelter | The recommendation was approved.',
    ],
  ]),
  ...rows('the label is in plain type', summary, [
    [
      `8. Nyt læskur|${danish}|BESLUTNING, HAVNE- OG VEJUDVALGET 12-03-2031|Godkendt.`,
      shelter.replace('Havne- og Vejudvalget', 'HAVNE- OG VEJUDVALGET'),
    ],
    [`8. Nyt læskur|${danish}|Havne- og Vejudvalgets møde den 12. marts 2031: Godkendt.`, shelter],
  ]),
  ...rows('the item has no number', summary, [
    [
      `Nyt læskur|${danish}|Havne- og Vejudvalgets møde den 12. marts 2031:|Godkendt.`,
      shelter.replace('| 8 |', '|  |'),
    ],
  ]),
  ...rows('the page names the meeting', summary, [
    [`Havne- og Vejudvalget, 12. marts 2031|!Punkt 8: Nyt læskur|!Beslutning|Godkendt.|${danish}|${history}`, shelter],
    [`Bilag 1|!8 (Åben) Nyt læskur|${danish}|!Beslutning|Godkendt._Havne- og Vejudvalget 12-03-2031`, shelter],
    [
      `Bilaga 1|Kommunstyrelsen|Sammanträdesdatum 2031-03-12|!§ 12 Ny väntkur|!Beslut|En ny väntkur ska byggas.|${swedish}`,
      'minutes | 2031-03-12 | Kommunstyrelsen | 12 | Ny väntkur | En ny väntkur ska byggas.',
    ],
    [
      `!TOP 4 Neues Wartehaus|${german}|!Beschluss:|Ein neues Wartehaus wird gebaut._Gemeinderat, 12.03.2031`,
      'minutes | 2031-03-12 | Gemeinderat | 4 | Neues Wartehaus | Ein neues Wartehaus wird gebaut.',
    ],
    [
      `Formannskapet 12.03.2031|!Sak 14/31 Nytt leskur|!Saksopplysninger|Leskuret ved ferja er slitt, og det ble ikke reparert etter vinteren.
      |!Vedtak|Det bygges et nytt leskur.`,
      'minutes | 2031-03-12 | Formannskapet | 14/31 | Nytt leskur | Det bygges et nytt leskur.',
    ],
  ]),
  ...rows(
    'the history has an item of the same number',
    summary,
    [
      `Havne- og Vejudvalget|Referat 2031-03-12|!8. Nyt læskur|${danish}|!Beslutning|Godkendt.|!Beslutningshistorik|!Økonomiudvalget, 05.03.2031, Punkt 8|Indstilles godkendt.`,
      `Havne- og Vejudvalget, 12. marts 2031|!8. Nyt læskur|!Sagens forløb|!Økonomiudvalget, 05.03.2031, Punkt 8|Anbefales.|${danish}|!Beslutning|Godkendt.`,
      `Havne- og Vejudvalget, 12. marts 2031|!8. Nyt læskur|${danish}|!Økonomiudvalget, 5. marts 2031, pkt. 8:|Anbefales.|!Beslutning|Godkendt.`,
      `!8. Nyt læskur|${danish}|!Beslutning|Godkendt.|!Beslutningshistorik|!Økonomiudvalget, 05.03.2031, Punkt 8|Anbefales._Havne- og Vejudvalget 12-03-2031`,
      `!8. Nyt læskur|${danish}|!Havne- og Vejudvalget, 12.03.2031, Punkt 8|Godkendt.|!Økonomiudvalget, 05.03.2031, Punkt 8|Anbefales.`,
    ].map((text) => [text, shelter]),
  ),
  ...rows(
    'an earlier item of the same number stands above the decision, and the head has no plain name of a body',
    async (text: string) => {
      const { meeting } = await read(text);
      return [meeting.date, meeting.body === 'Økonomiudvalget'];
    },
    [
      '!Referat fra Byrådets møde den 12-03-2031',
      '!Udskrift af Byrådets protokol|12. marts 2031',
      'Mødedato: 12.03.2031',
    ].map((head) => [
      `!Havrelund Kommune|${head}|!8. Nyt læskur|${danish}|!Økonomiudvalget, 5. marts 2031, pkt. 8:|Anbefales.|!Beslutning|Godkendt.`,
      ['2031-03-12', false],
    ]),
  ),
  ...rows('the history has an item of the same number, in other languages', summary, [
    [
      `Kommunstyrelsen|Sammanträdesdatum 2031-03-12|!§ 12 Ny väntkur|!Beslut|En ny väntkur ska byggas.|${swedish}|!Tidigare behandling|!Tekniska nämnden 2031-02-04 § 12|Förslaget tillstyrks.`,
      'minutes | 2031-03-12 | Kommunstyrelsen | 12 | Ny väntkur | En ny väntkur ska byggas.',
    ],
    [
      `Gemeinderat, 12.03.2031|!TOP 4 Neues Wartehaus|${german}|!Bauausschuss, 04.02.2031, TOP 4|Der Neubau wird empfohlen.|!Beschluss:|Ein neues Wartehaus wird gebaut.`,
      'minutes | 2031-03-12 | Gemeinderat | 4 | Neues Wartehaus | Ein neues Wartehaus wird gebaut.',
    ],
    [
      `Town Council, 12 March 2031|!7. New shelter|${english}|!Harbour Committee, 4 February 2031, item 7|Recommended.|!Decision|The recommendation was approved.`,
      'minutes | 2031-03-12 | Town Council | 7 | New shelter | The recommendation was approved.',
    ],
  ]),
  ...rows(
    'a note below the decision is no second one',
    async (text: string) => (await read(text)).items[0]?.decisions.length,
    [
      [
        `Havne- og Vejudvalget, 12. marts 2031|!8. Nyt læskur|${danish}|!Beslutning|Godkendt.|Følgende deltog ikke i behandlingen af punktet:|Asta Tornby`,
        1,
      ],
    ],
  ),
  ...rows('nothing names the meeting', summary, [
    [`!8. Nyt læskur|!Beslutning|Godkendt.|${danish}|${history}`, 'minutes |  |  | 8 | Nyt læskur | Godkendt.'],
  ]),
  ...rows('an undecided item is no minutes', async (text: string) => (await read(text)).documentKind === 'minutes', [
    [`!8. Nyt læskur|${danish}`, false],
    [`!8. Nyt læskur|${danish}|${history}`, false],
    [`!8. Nyt læskur|${danish}|!Havne- og Vejudvalgets beslutning den 12.03.2031 Punkt 8`, false],
    [`!7. New shelter|${english}`, false],
  ]),
  ...rows(
    'a second number starts an item',
    async (text: string) => (await read(text)).items.map(({ title }) => title),
    [
      [
        `Havne- og Vejudvalget, 12. marts 2031|!1. Nyt læskur|Læskuret er nedslidt, og det er ikke til at reparere.|!Beslutning|Godkendt.
      |!2. Eventuelt|Der var ikke noget til punktet.`,
        ['Nyt læskur', 'Eventuelt'],
      ],
    ],
  ),
]);

const titles = ['Marina', 'Skatepark', 'Festival'];
const minutes = (head: string, item: (number: number) => string): string =>
  [head, ...titles.map((title, i) => `!${i + 1}. ${title}|${item(i + 1)}`)].join('|');
const heads = {
  da: '!Referat af møde i Byrådet den 12. marts 2031|Til stede: Asta Tornby, Bertil Okholm',
  en: '!Minutes of the Harbour Board, 12 March 2031|Present: Ada Thorne, Basil Okoro',
  de: '!Niederschrift über die Sitzung des Gemeinderates am 12. März 2031|Anwesend: Anke Brandt, Bernd Ohm',
};
const thrice = (text: string | null) => titles.map(() => text);
const decisions = async (text: string) => (await read(text)).items.flatMap((item) => item.decisions.map((d) => d.text));
const cases = async (text: string) => (await read(text)).items.map(({ caseNumber }) => caseNumber);

testFacts([
  ...rows(
    'an address is no item',
    async (text: string) => (await read(text)).items.some(({ number }) => number === '40'),
    [
      [
        `!Harbour Board, 12 March 2031|!40 Mill Lane|The meeting was called to order at 7 pm, and all of the members were there.
      |!MINUTES|The minutes of the last meeting were read.|Motion: That the minutes be approved. Carried.|!SHELTER|The clerk reported on the costs.`,
        false,
      ],
    ],
  ),
  ...rows('a repeated label ends the decision', decisions, [
    [
      minutes(heads.da, () => '!Beslutning|Sagen blev godkendt.|!Ekspederes af|Det er sekretariatet, som svarer.'),
      thrice('Sagen blev godkendt.'),
    ],
    [
      minutes(heads.en, () => 'Decision|The plan was approved.|Copies go to|The clerk and the harbour master.'),
      thrice('The plan was approved.'),
    ],
    [
      minutes(heads.de, () => '!Beschluss:|Der Plan wird genehmigt.|!Weiterer Ablauf:|Das Bauamt erhält die Akte.'),
      thrice('Der Plan wird genehmigt.'),
    ],
  ]),
  ...rows('a label with the day of the meeting', decisions, [
    ...[
      'Byrådets beslutning den 12.03.2031 Punkt N',
      'Byrådet, 12. marts 2031, pkt. N:',
      'Byrådets møde den 12. marts 2031:',
    ].map((label): [string, unknown] => [
      minutes(
        heads.da,
        (n) => `${history}|!${label.replace('N', `${n}`)}|Byrådet godkendte Økonomiudvalgets indstilling.`,
      ),
      thrice('Byrådet godkendte Økonomiudvalgets indstilling.'),
    ]),
  ]),
  ...rows('a number of one shape is the case number', cases, [
    [
      minutes(heads.da, (n) => `Arkivnøgle: 31-00${n}417|!Beslutning|Sagen blev godkendt af de fremmødte.`),
      ['31-001417', '31-002417', '31-003417'],
    ],
    [
      minutes(heads.en, (n) => `Tracking code 2031/4${n}7|Resolved that the plan be approved.`),
      ['2031/417', '2031/427', '2031/437'],
    ],
    [minutes(heads.en, () => 'Helpline: 555-0100-22|Resolved that the plan be approved.'), thrice(null)],
    [minutes(heads.de, (n) => `Frist: 0${n}.04.2031|!Beschluss:|Der Plan wird genehmigt.`), thrice(null)],
  ]),
]);
