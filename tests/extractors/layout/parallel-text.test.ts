import { expect, it } from 'vitest';
import { layOut } from '#extractors/layout/lay-out.ts';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { column, type Placed, placedDocument } from '../placed-text.ts';

const versions = {
  en: `!Minutes of the board meeting
Date: 9 March 2021
Present: Anna Holm, Bruno Berger

!1. New roof
The board has had an offer of 4 000 euros
for the roof and it is not too high.
Decision: The offer was approved.

!2. Sale of the boat
A member has proposed that the boat be
sold to the school in May.
Decision: The proposal was rejected.`,
  fr: `!Procès-verbal du conseil
Date : 9 mars 2021
Présents : Anna Holm, Bruno Berger

!1. Nouvelle toiture
Le conseil a reçu une offre de 4 000 euros
pour la toiture et elle est dans le budget.
Décision : L'offre est approuvée.

!2. Vente du bateau
Un membre propose que le bateau soit
vendu à une école au mois de mai.
Décision : La proposition est rejetée.`,
  de: `!Protokoll der Vorstandssitzung
Datum: 9. März 2021
Anwesend: Anna Holm, Bruno Berger

!1. Neues Dach
Für das Dach liegt ein Angebot von 4 000
Euro vor und es ist nicht zu hoch.
Beschluss: Das Angebot wird angenommen.

!2. Verkauf des Bootes
Ein Mitglied schlägt vor, das Boot im Mai
an die Schule zu verkaufen.
Beschluss: Der Antrag wird abgelehnt.`,
  fi: `!Hallituksen kokouksen pöytäkirja
Aika: 9.3.2021
Läsnä: Anna Holm, Bruno Berger

!1. Uusi katto
Katosta on saatu 4 000 euron tarjous, joka
ei ole liian kallis ja on myös voimassa.
Päätös: Tarjous hyväksyttiin.

!2. Veneen myynti
Jäsen ehdotti, että vene myydään koululle
toukokuussa tai sen jälkeen.
Päätös: Ehdotus hylättiin.`,
  sv: `!Protokoll från styrelsemöte
Datum: 9 mars 2021
Närvarande: Anna Holm, Bruno Berger

!1. Nytt tak
Styrelsen har fått ett anbud på 4 000 euro
för taket och det är inte för högt.
Beslut: Anbudet godkändes.

!2. Försäljning av båten
En medlem föreslog att båten ska säljas
till skolan i maj.
Beslut: Förslaget avslogs.`,
  cy: `!Cofnodion cyfarfod y bwrdd
Dyddiad: 9 Mawrth 2021
Yn bresennol: Anna Holm, Bruno Berger

!1. To newydd
Cafodd y bwrdd gynnig o 4 000 ewro am
y to ac nid yw'n rhy uchel.
Penderfyniad: Cymeradwywyd y cynnig.

!2. Gwerthu'r cwch
Cynigiodd aelod y dylid gwerthu'r cwch
i'r ysgol ym mis Mai.
Penderfyniad: Gwrthodwyd y cynnig.`,
};

type Code = keyof typeof versions;

function sideBySide(left: Code, right: Code, from = 0, to = Infinity, top = 100): Placed[] {
  const linesOf = (code: Code) => versions[code].split('\n').slice(from, to);
  return [...column(linesOf(left), 50, top), ...column(linesOf(right), 305, top)];
}

async function factsOf(...pages: Placed[][]) {
  const { record } = await extractPages(placedDocument(...pages.map((texts) => ({ texts }))));
  return {
    language: record.language,
    date: record.meeting.date,
    people: record.attendance.map(({ name }) => name),
    items: record.items.map(({ number, decisions }) => `${number} ${decisions.map(({ outcome }) => outcome)}`),
    isLost: record.issues.some(({ code }) => code === 'TEXT_LOST'),
  };
}

const meeting = {
  date: '2021-03-09',
  people: ['Anna Holm', 'Bruno Berger'],
  items: ['1 adopted', '2 rejected'],
  isLost: false,
};

it.each<[Code, Code, Code]>([
  ['en', 'fr', 'en'],
  ['fr', 'de', 'fr'],
  ['de', 'en', 'de'],
  ['fi', 'sv', 'fi'],
  ['cy', 'en', 'en'],
  ['en', 'cy', 'en'],
])('reads %s beside %s as one meeting in %s', async (left, right, language) => {
  expect(await factsOf(sideBySide(left, right))).toEqual({ ...meeting, language });
});

it('reads the same column on every page', async () => {
  expect(await factsOf(sideBySide('fr', 'en', 0, 7), sideBySide('fr', 'en', 7))).toEqual({
    ...meeting,
    language: 'fr',
  });
});

it('keeps what is printed once, across the page or as a list in two columns', async () => {
  const head = [
    ...column(['!Minutes of the board meeting of 9 March 2021 / Procès-verbal du conseil', '!Present:'], 50, 80),
    ...column(['Anna Holm', 'Bruno Berger'], 50, 108),
    ...column(['Clara Lund', 'David Winter'], 305, 108),
  ];
  const { people, ...facts } = await factsOf([...head, ...sideBySide('en', 'fr', 4, Infinity, 160)]);
  expect(people.toSorted()).toEqual(['Anna Holm', 'Bruno Berger', 'Clara Lund', 'David Winter']);
  expect(facts).toMatchObject({ date: meeting.date, items: meeting.items });
});

it.each([
  ['one language', versions.en.replaceAll('roof', 'door')],
  ['another language and other contents', versions.fr.replaceAll(/\d/gu, '7').replace('Anna Holm, Bruno Berger', '')],
])('reads both columns if the second has %s', (_, second) => {
  const texts = [...column(versions.en.split('\n'), 50, 100), ...column(second.split('\n'), 305, 100)];
  expect(layOut(placedDocument({ texts })).furniture).toEqual([]);
});
