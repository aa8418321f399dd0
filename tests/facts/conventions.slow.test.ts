// Conventions of council minutes that a parser or a constraint decides, so these cases have no known misses.
import { expect, it } from 'vitest';
import { asAttendance, asItems, type FrameName, inFirstItem, reader } from './minutes-frames.ts';

type Row = [FrameName, string, string];

it.each<Row>([
  ['de', 'Abstimmung (Ja/Nein/Enthaltung): 8/2/1\nDer Antrag ist angenommen.', '8 2 1 pass'],
  ['de', 'Abstimmungsergebnis: 8/2/1 (Nein/Ja/Enthaltung)\nDer Antrag ist abgelehnt.', '2 8 1 fail'],
  ['en', 'On the question of the lease: Ayes, 8. Noes, 2. The motion prevailed.', '8 2 - pass'],
  ['en', 'RESULT:      ADOPTED [2 TO 1]\nMOVER:       Karen Skov', '2 1 - pass'],
  ['en', 'Voting Yea: Skov, Winter\nVoting Nay: Brandt\nMotion passed.', '2 1 - pass'],
  [
    'da',
    '!Beslutning\nFor stemte: Venstre og SF, i alt 8.\nImod stemte: Konservative, i alt 2.\nGodkendt.',
    '8 2 - pass',
  ],
  ['da', '!Beslutning\nGodkendt med 8 stemmer for, idet 2 medlemmer hverken stemte for eller imod.', '8 - 2 pass'],
  ['nl', 'De raad verwerpt het voorstel met acht tegen twee stemmen.', '2 8 - fail'],
  [
    'pt',
    'Votação     PS     PSD     Total\nA favor     7      1       8\nContra      0      2       2\n\nA proposta foi aprovada.',
    '8 2 - pass',
  ],
  [
    'de',
    'Fraktion     Ja     Nein\nSPD          7      0\nCDU          1      2\nGesamt       8      2\n\nDer Antrag ist angenommen.',
    '8 2 - pass',
  ],
  [
    'de',
    'Fraktion     Ja     Nein\nSPD          7      0\nCDU          1      2\n\nDer Antrag ist angenommen.',
    '8 2 - pass',
  ],
  ['da', '!Beslutning\nFor stemte A og F (3 mandater).\nImod stemte C og V (6 mandater).\nForkastet.', '3 6 - fail'],
  ['da', '!Beslutning\nFor: 7 mandater\nImod: Ingen\nUndlod: 2 mandater\nPlanen blev godkendt.', '7 0 2 pass'],
  ['da', '!Beslutning\nFor: Karen Skov og Peter Winter\nImod: Maria Brandt\nTiltrådt.', '2 1 - pass'],
  ['nl', 'Voor: SP, D66 (2 stemmen)\nTegen: CDA, VVD (8 stemmen)\nDe motie is verworpen.', '2 8 - fail'],
  ['sv', 'Det avges 8 ja-röster och 2 nej-röster. 3 ledamöter är frånvarande. Planen antas.', '8 2 - pass'],
  ['de', 'Ergebnis: angenommen\n8 Ja (5 CDU, 3 SPD)\n2 Nein (1 Grüne, 1 FW)', '8 2 - pass'],
  ['fr', 'Le budget est adopté.\n\nEn exercice : 15     Pour : 8\nPrésents : 10        Contre : 2', '8 2 - pass'],
  [
    'en',
    'The Commission had recommended it by a 4-1 vote.\n\nEk moved to approve it. The motion carried 5-2.',
    '5 2 - pass',
  ],
  ['da', '!Beslutning\n8 af byrådets 10 medlemmer stemte for. 2 stemte imod.\nPlanen er vedtaget.', '8 2 - pass'],
  [
    'da',
    '!Beslutning\nVenstre (5) og SF (3) stemte for.\nKonservative (1) og Radikale (1) stemte imod.\nGodkendt.',
    '8 2 - pass',
  ],
  ['en', 'The motion prevailed by the following vote:\nAye 2 - Skov, Winter\nNo 1 - Brandt', '2 1 - pass'],
  ['de', '!Abstimmungsergebnis:\nZustimmung\nJa 8 Nein 2 Enthaltung 1 Befangen 1', '8 2 1 pass'],
  [
    'de',
    'Der Antrag ist angenommen.\nErgebnis     Ja-Stimmen       8\n             Nein-Stimmen     2\n             Enthaltungen     1',
    '8 2 1 pass',
  ],
])('a tally: %s %s', async (language, text, expected) => {
  const read = reader(language, inFirstItem, ({ items }) =>
    items[0]?.votes.map(({ counts: { yes, no, abstain }, result }) =>
      [yes, no, abstain, result].map((each) => each ?? '-').join(' '),
    ),
  );
  expect(await read(text)).toEqual([expected]);
});

it.each<Row>([
  ['da', '!Beslutning\nUdvalget tog rapporten om udsatte unge til efterretning.', 'noted'],
  ['da', '!Sagsfremstilling\nPlanen blev vedtaget i 2017.', ''],
  ['da', '!Beslutning\nEt forslag om udsættelse blev forkastet.\nHerefter blev indstillingen godkendt.', 'adopted'],
  ['fr', 'Le maire répond que le peintre passera mardi.', ''],
  ['en', 'An amendment to halve the fee was lost. The original motion was then put and carried.', 'adopted'],
  ['en', 'It was proposed that the accounts be approved. Agreed.', 'adopted'],
  [
    'de',
    '!Beschlussvorschlag:\nDie Brücke wird gestrichen.\n\n!Abstimmungsergebnis:\nunverändert beschlossen',
    'adopted',
  ],
  ['de', '!Beschlussvorschlag der Verwaltung:\nDer Stadtrat beschließt den Ausbau.', ''],
  [
    'en',
    'An amendment to halve the fee was moved by Ek and was lost.\n\nThe original motion was then put and CARRIED.',
    'adopted',
  ],
  [
    'da',
    '!Beslutning\nSF foreslog et lavere hegn. Ændringsforslaget blev vedtaget.\nHerefter blev planen godkendt.',
    'adopted-amended',
  ],
])('the outcomes of an item: %s %s', async (language, text, expected) => {
  const read = reader(language, inFirstItem, ({ items }) => items[0]?.decisions.map(({ outcome }) => outcome).join());
  expect(await read(text)).toBe(expected);
});

it.each<Row>([
  [
    'sv',
    '!Beslutande\nAnna Holm (L)\nBo Ek (S), ersättare för Ida Lund (S)',
    'Anna Holm present, Bo Ek present, Ida Lund substituted',
  ],
  [
    'de',
    '!Anwesend\nFrau Anna Holm     SPD\nHerr Bo Ek         CDU     Vertretung für: Frau Ida Lund',
    'Anna Holm present, Bo Ek present, Ida Lund substituted',
  ],
  [
    'de',
    '!Anwesend\nAnna Holm\nBo Ek\n\n!Abwesende und entschuldigte Personen\nIda Lund',
    'Anna Holm present, Bo Ek present, Ida Lund excused',
  ],
  ['en', '!PRESENT\nCr Anna Holm     East Ward\nCr Bo Ek         Lake Ward', 'Anna Holm present, Bo Ek present'],
  ['fr', 'Présents : HOLM Anna - BERG Jean - LUND Ida', 'HOLM Anna present, BERG Jean present, LUND Ida present'],
  ['pt', 'Presentes: Ana Holm / PT ; Ida Lund / MDB', 'Ana Holm present, Ida Lund present'],
  [
    'fi',
    '!Nimi          Tehtävä           Läsnäolo\nHolm Anna     puheenjohtaja     läsnä\nBerg Ida      jäsen             poissa\nLund Eero     jäsen             läsnä',
    'Holm Anna present, Berg Ida absent, Lund Eero present',
  ],
  [
    'da',
    '!Fremmødte (2)\nAnna Holm\nBo Ek\n!Fraværende (1)\nIda Lund',
    'Anna Holm present, Bo Ek present, Ida Lund absent',
  ],
  ['en', '!Present\nCr Anna Holm, East Ward\nCr Bo Ek, Lake Ward', 'Anna Holm present, Bo Ek present'],
  [
    'de',
    'Name          Funktion        Anwesenheit\nAnna Holm     Vorsitzende     anwesend\nIda Lund      Mitglied        entschuldigt',
    'Anna Holm present, Ida Lund excused',
  ],
  ['en', 'Present 2 - Holm, and Berg\nExcused 1 - Lund', 'Holm present, Berg present, Lund excused'],
  [
    'en',
    '!Present\nAnna Holm\nBo Ek\n!Apologies\nCouncillors: Ida Lund',
    'Anna Holm present, Bo Ek present, Ida Lund excused',
  ],
  [
    'sv',
    'Ledamot       Närv.     Frånv.\nAnna Holm     X\nBo Ek                   X\nIda Lund      X',
    'Anna Holm present, Bo Ek absent, Ida Lund present',
  ],
])('an attendance list: %s %s', async (language, text, expected) => {
  const read = reader(language, asAttendance, ({ attendance }) =>
    attendance.map(({ name, status }) => `${name} ${status}`).join(', '),
  );
  expect(await read(text)).toBe(expected);
});

it.each<Row>([
  ['no', '!Vedlegg:\nIngen vedlegg.', ''],
  ['fi', 'Liitteet     1     Sopimus\n             2     Kartta', 'Sopimus,Kartta'],
  ['de', '!Anlagen:\n1     öffentlich     Lageplan\n2     öffentlich     Vertrag', 'Lageplan,Vertrag'],
  ['sv', '!Beslut\nPlanen antas.\n\nBilaga 1: Kalkyl\nBilaga 2: Karta', 'Kalkyl,Karta'],
])('a list of attachments: %s %s', async (language, text, expected) => {
  const read = reader(language, inFirstItem, ({ items }) => items[0]?.attachments.map(({ name }) => name).join());
  expect(await read(text)).toBe(expected);
});

it.each<Row>([
  ['en', '!ITEM NO. 1\n!SUBJECT: Harbour\n…\n\n!ITEM NO. 2\n!SUBJECT: School\n…', 'Harbour,School'],
  [
    'en',
    '!Roll Call\nAnna Holm - Present\nBo Ek - Absent\nIda Lund - Present\n\n!1. Harbour\n…\n\n!2. School\n…',
    'Harbour,School',
  ],
  ['en', '!1. Harbour\n…\n\nEnclosures:\n(a) Letter from the pilot\n(b) Map\n\n!2. School\n…', 'Harbour,School'],
  ['de', '!Punkt 1 der Tagesordnung: Hafen\n…\n\n!Punkt 2 der Tagesordnung: Schule\n…', 'Hafen,Schule'],
  ['de', '!Punkt 1 der Tagesordnung:\n!Hafen\n…\n\n!Punkt 2 der Tagesordnung:\n!Schule\n…', 'Hafen,Schule'],
  ['en', '!HARBOUR\n…\n\n!MOTION BY EK, SECOND BY HOLM, TO ACCEPT THE BID.\n\n!SCHOOL\n…', 'HARBOUR,SCHOOL'],
  [
    'fr',
    '!1. FINANCES - Budget du port\n…\n\n!2. FINANCES - Taxe de séjour\n…',
    'FINANCES - Budget du port,FINANCES - Taxe de séjour',
  ],
])('an outline: %s %s', async (language, text, expected) => {
  expect(await reader(language, asItems, ({ items }) => items.map(({ title }) => title).join())(text)).toBe(expected);
});

it('the lead-in of a list is no attachment', async () => {
  const read = reader('es', inFirstItem, ({ items }) => items[0]?.attachments.map(({ name }) => name).join());
  expect(await read('Se adjuntan los siguientes documentos:\na) Plano del puerto\nb) Informe')).not.toMatch(
    /siguientes/u,
  );
});

it('a negated approval adopts nothing', async () => {
  const read = reader('fr', inFirstItem, ({ items }) => items[0]?.decisions.map(({ outcome }) => outcome).join());
  expect(await read('Le compte-rendu de la séance de mars n’est pas adopté.')).not.toMatch(/adopted/u);
});

it('a sentence about several voters is no answer in a roll call', async () => {
  const read = reader('da', inFirstItem, ({ items }) => items[0]?.votes[0]?.ballots.map(({ option }) => option).join());
  const text =
    'Anna Holm og Bo Ek stemte for.\nIda Lund stemte imod.\nPer Dam undlod at stemme.\n\nPlanen blev godkendt.';
  expect(await read(`!Beslutning\n${text}`)).toBe('yes,yes,no,abstain');
});
