// The constraints on decisions hold whatever the network says, so these cases have no known misses.
import { describe, expect, it } from 'vitest';
import { mainDecisions } from '#extractors/parse/decisions/main-motions.ts';
import { type FrameName, inFirstItem, reader } from './minutes-frames.ts';

const outcomesIn = (language: FrameName, text: string) =>
  reader(language, inFirstItem, ({ items }) =>
    items.flatMap(({ decisions }) => decisions.map(({ outcome }) => outcome)),
  )(text);

describe('a rare outcome', () => {
  it.each<[FrameName, string]>([
    ['da', 'Rådet støtter ansøgningen.'],
    ['da', 'Det ansøgte tillades.'],
    ['da', 'Rådet havde intet at indvende mod regnskabet.'],
    ['da', 'Udvalget ser velvilligt på henvendelsen.'],
    ['de', 'Es wird beschlossen, dem Gesuche zu entsprechen.'],
    ['en', 'Ann Ek agreed to bring the urn.'],
    ['sv', 'Nämnden ställer sig bakom ansökan.'],
  ])('needs words that state it: %s %s', async (language, text) => {
    expect(String(await outcomesIn(language, text))).not.toMatch(/rejected|withdrawn|postponed|elected/u);
  });

  it.each<[FrameName, string, string]>([
    ['da', '!Beslutning\nAnsøgningen blev afslået.', 'rejected'],
    ['de', '!Beschluss:\nDer Punkt wird vertagt.', 'postponed'],
    ['fr', 'La motion est retirée.', 'withdrawn'],
    ['da', 'Det vedtoges at udsætte sagen indtil videre.', 'postponed'],
    ['en', 'It was agreed to refuse the request.', 'rejected'],
    ['en', 'Maria Brandt was elected Vice-Chair.', 'elected'],
  ])('stands where they do: %s %s', async (language, text, outcome) => {
    expect(await outcomesIn(language, text)).toEqual([outcome]);
  });
});

it.each<[FrameName, string]>([
  ['da', '!Indstilling\nBroen males, og udgiften afholdes af driften.'],
  ['no', '!Forslag til vedtak\nFormannskapet vedtar å male brua.'],
  ['de', '!Beschlussvorschlag:\nDer Gemeinderat beschließt den Anstrich der Brücke.'],
  ['en', '!Recommendation\nThat the bridge be painted.'],
  ['da', '!Beslutning i Kulturudvalget den 6. april 2021\nGodkendt.'],
  ['en', 'If the plan is approved, the bridge will be painted.'],
  ['da', 'På sidste møde blev farven vedtaget.'],
  ['en', 'Should the council authorize the clerk to sell the old hall?'],
])('nothing is decided here: %s %s', async (language, text) => {
  expect(await outcomesIn(language, text)).toEqual([]);
});

it.each<[FrameName, string]>([
  ['en', 'The painting of the bridge came next. Carried 3-0.'],
  ['de', 'Die Brücke soll saniert werden.\n\nAbstimmungsergebnis: einstimmig angenommen'],
  ['en', 'Skov moved that the bridge be painted. An amendment to paint it red was lost. The motion was then carried.'],
  ['da', '!Beslutning\nÆndringsforslaget blev forkastet. Indstillingen blev derefter godkendt.'],
])('a passed vote on the main motion is an adoption: %s %s', async (language, text) => {
  expect(String(await outcomesIn(language, text))).toMatch(/adopted$/u);
});

describe("an item's result", () => {
  const main = { text: 'that the ordinance be adopted.', outcome: 'rejected' };

  it.each([
    ['en', 'Ek moved to call the question.'],
    ['en', 'The amendment to exempt Sundays was carried.'],
    ['da', 'Ændringsforslaget blev vedtaget.'],
    ['de', 'Der Antrag auf Schluss der Debatte wird angenommen.'],
  ])('is not that of %s %s', (language, text) => {
    expect(mainDecisions([main, { text, outcome: 'adopted' }], language)).toEqual([main]);
  });

  it('is that of a plan which was approved with an amendment', () => {
    const amended = { text: 'The council approved the plan with the amendment.', outcome: 'adopted' };
    expect(mainDecisions([main, amended], 'en')).toEqual([main, amended]);
  });
});

it.each<[FrameName, string]>([
  ['de', 'Abstimmungsergebnis:\nAnwesend:      15\nFür den Beschluss:      3\nGegen den Beschluss:      12'],
  ['de', 'Abstimmungsergebnis:\nJa:      3\nNein:      12\nAnwesend:      15'],
  ['fr', 'Votants :      15\nPour :      3\nContre :      12'],
])('takes the number present for a row of the tally: %s %s', async (language, text) => {
  const votesIn = reader(language, inFirstItem, ({ items }) =>
    items.flatMap(({ votes }) => votes.map(({ counts, result }) => [counts.yes, counts.no, result])),
  );
  expect(await votesIn(text)).toEqual([[3, 12, 'fail']]);
});
