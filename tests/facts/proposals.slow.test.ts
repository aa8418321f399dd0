// Each proposal gets its outcome from what it asks and from its verdict, before any are joined.
import { expect, it } from 'vitest';
import { anchorEdits } from '#pipeline/jobs/review/corrections/changes.ts';
import { extractPages, segmentPages } from '#pipeline/jobs/workers/extract-pages.ts';
import type { Edit } from '#schemas/edits/correction.ts';
import type { Decision } from '#schemas/record.ts';
import type { Code } from '../extractors/lexicons.ts';
import { itemMinutes } from './item-minutes.ts';

const points = {
  note: 'at status for puljen tages til efterretning',
  refuse: 'at der gives afslag på ansøgningen om en udflugt',
  grant: 'at der bevilges 21.000 kr. til nye borde i Roklubben',
  delay: 'at sagen udsættes til næste møde',
} as const;
type Point = keyof typeof points;

function minutesOf(asked: readonly Point[], verdict: string) {
  const list = asked.map((each, i) => `${i + 1}. ${points[each]}`);
  const text = ['!Indstilling', 'Forvaltningen indstiller,', ...list, '!Beslutning', verdict].join('\n');
  return itemMinutes('da', text, { metBy: 'Byrådet' });
}

async function decisionsIn(...given: Parameters<typeof extractPages>): Promise<Decision[]> {
  return (await extractPages(...given)).record.items[1]?.decisions ?? [];
}

function summaryOf({ outcome, operative = [] }: Decision): string {
  const own = Object.entries(points).filter(([, words]) => operative.some(({ text }) => text.includes(words)));
  return [outcome, ...own.map(([name]) => name)].join(' ');
}

const all: Point[] = ['note', 'refuse', 'grant'];

it.each<[Point[], string, string]>([
  [all, 'Godkendt.', 'noted note, rejected refuse, adopted grant'],
  [all, 'Ad 1) Taget til efterretning\nAd 2-3) Godkendes', 'noted note, rejected refuse, adopted grant'],
  [all, 'Anbefales.', 'recommended note grant, rejected refuse'],
  [['grant', 'refuse'], 'Tiltrådt.', 'adopted grant, rejected refuse'],
  [['note', 'grant'], '1. Status blev taget til efterretning.\n2. Godkendt.', 'noted note, adopted grant'],
  [['grant', 'refuse'], 'Ad 1. Godkendt.\nAd 2. Ikke godkendt.', 'adopted grant, unknown refuse'],
  [['grant', 'refuse'], 'Ad 1. Godkendt.\nAd 2. Ansøgningen afslås.', 'adopted grant, rejected refuse'],
  [['delay'], 'Godkendt.', 'postponed delay'],
  [['grant', 'delay'], 'Godkendt.', 'adopted grant delay'],
  [['note', 'grant'], 'Ad 1. Godkendt.\nAd 2. Byrådet ønsker at udskyde købet.', 'noted note, postponed grant'],
  [['note', 'grant'], 'Ad 1. Godkendt.\nAd 2. Det tidligere afslag står ved magt.', 'noted note, rejected grant'],
])('%j with "%s" gives %s', async (asked, verdict, expected) => {
  expect((await decisionsIn(minutesOf(asked, verdict))).map(summaryOf).join(', ')).toBe(expected);
});

it.each([
  'Ansøgningen imødekommes.',
  'Godkendt trods forvaltningens indstilling.',
  'Byrådet besluttede, imod indstillingen, at bevilge 20.000 kr.',
  'Byrådet besluttede:\nat imødekomme ansøgningen med 7.278 kr.',
])('does not take a grant for the refusal that was recommended: %s', async (verdict) => {
  expect((await decisionsIn(minutesOf(['refuse'], verdict))).map(({ outcome }) => outcome)).toEqual(['adopted']);
});

it.each([
  ['Udvalget afslog ansøgningen i maj. Forvaltningen indstiller nu:', 'adopted'],
  ['Forvaltningen indstiller, at der gives afslag på følgende ansøgninger:', 'rejected'],
])('lets only the lead-in itself ask for all points: %s', async (lead, expected) => {
  const text = [
    '!Indstilling',
    lead,
    '1. Nye borde til Roklubben',
    '2. Nye stole til koret',
    '!Beslutning',
    'Godkendt.',
  ];
  const decisions = await decisionsIn(itemMinutes('da', text.join('\n'), { metBy: 'Byrådet' }));
  expect(decisions.map(({ outcome }) => outcome)).toEqual([expected]);
});

it('gives a grant beside a refusal its sum, and both rows the vote on their verdict', async () => {
  const decisions = await decisionsIn(minutesOf(['refuse', 'grant'], 'Godkendt.\nFor stemte 3. Imod stemte 1.'));
  expect(decisions.map(({ amounts, votes }) => [amounts.map(({ value }) => value), votes])).toEqual([
    [[], ['i2.v1']],
    [[21_000], ['i2.v1']],
  ]);
});

it('keeps the numbers of the points that a row joins', async () => {
  const [row] = await decisionsIn(minutesOf(['grant', 'refuse', 'note'], 'Ad 1 og 3. Anbefales.\nAd 2. Udsat.'));
  expect(row?.operative?.map(({ text }) => text)).toEqual([`1. ${points.grant}`, `3. ${points.note}`]);
});

it.each<[Edit, string[]]>([
  [{ op: 'set', fact: 'i2.d2', values: { outcome: 'postponed' } }, ['rejected refuse', 'postponed grant']],
  [{ op: 'delete', fact: 'i2.d1' }, ['adopted grant']],
  [{ op: 'review' }, ['rejected refuse', 'adopted grant']],
])('leaves the other row of a verdict alone: %j', async (edit, expected) => {
  const pages = minutesOf(['refuse', 'grant'], 'Godkendt.');
  const [{ record }, { layout }] = [await extractPages(pages), await segmentPages(pages)];
  const changes = anchorEdits({ record, layout }, [edit], null);
  const data = { formatVersion: '1.0.0', author: 'Zelda', time: '2024-04-01T10:00:00Z', changes };
  const inputs = [{ number: 1, kind: 'correction', at: null, data } as const];
  expect((await decisionsIn(pages, undefined, undefined, undefined, inputs)).map(summaryOf)).toEqual(expected);
});

it.each<[Code, string, string[]]>([
  [
    'en',
    '!Recommendation\n1. That the grant to the choir be refused.\n2. That £900 be granted to the rowing club.\n!Decision\nApproved as recommended.',
    ['rejected', 'adopted'],
  ],
  [
    'sv',
    '!Beslut\nStyrelsen beslutar:\n1. Internbudgeten för 2025 antas.\n2. Beslutet översänds till kommunstyrelsen.',
    ['adopted'],
  ],
  [
    'da',
    '!Beslutning\nFølgende blev besluttet:\nRoklubben - ansøgningen imødekommes. Elmeby Kor - ansøgningen imødekommes ikke. Skakklubben - ansøgningen imødekommes.',
    ['adopted', 'rejected', 'adopted'],
  ],
  ['da', '!Beslutning\nTaget til efterretning med disse bemærkninger: Skolen høres om planen.', ['noted']],
  [
    'da',
    '!Indstilling\nForvaltningen indstiller, at planen godkendes.\n!Beslutning\nIndstillingen anbefales.',
    ['recommended'],
  ],
  ['da', '!Beslutning\nUdvalget ønsker at genoptage sagen, når udgifterne er opgjort.', ['postponed']],
  ['da', '!Beslutning\nRoklubben inviteres til næste møde om havnen.', ['adopted']],
  ['da', '!Beslutning\nTiltrådte indstillingen, idet der til næste møde vedlægges en oversigt.', ['adopted']],
  ['sv', '!Beslut\nRapporten godkänns och översänds till kommunstyrelsen.', ['adopted']],
  ['en', 'Ek moved that the boat be sold.\nFor: 2. Against: 2.\n!Tied, Defeated', ['rejected']],
])('%s: %s', async (code, text, expected) => {
  expect((await decisionsIn(itemMinutes(code, text))).map(({ outcome }) => outcome)).toEqual(expected);
});

it.each([
  ['Uppdra åt hamnchefen att informera båtägarna.', ['recommended', 'adopted']],
  ['Ärendet bordläggs till nästa sammanträde.', ['postponed']],
])('reads a body’s own proposal to a higher one beside: %s', async (decision, expected) => {
  const text = [
    ...['!TEKNISKA NÄMNDENS BESLUTSFÖRSLAG TILL KOMMUNFULLMÄKTIGE', 'Hamnavgiften höjs med 12 % från den 1 januari.'],
    ...['!TEKNISKA NÄMNDENS BESLUT', decision],
  ];
  const decisions = await decisionsIn(itemMinutes('sv', text.join('\n'), { metBy: 'Tekniska nämnden' }));
  expect(decisions.map(({ outcome }) => outcome)).toEqual(expected);
});

it('refuses the motion in the title by following the advice to refuse it', async () => {
  const text = [
    'Der Bauausschuss empfiehlt, den Antrag abzulehnen.',
    ...['!Beschluss:', 'Der Gemeinderat folgt der Beschlussempfehlung des Bauausschusses.'],
  ];
  const decisions = await decisionsIn(itemMinutes('de', text.join('\n'), { title: 'Antrag auf Tempo 30 am Hafen' }));
  expect(decisions.map(({ outcome }) => outcome)).toEqual(['rejected']);
});

it('does not show advice that a member’s proposal has beaten as what was adopted', async () => {
  const text = [
    ...['!Rådmannens innstilling:', 'Åsen skole legges ned fra høsten 2025.'],
    ...['!Behandling:', 'Bo Ek fremmet følgende forslag:', 'Åsen skole opprettholdes.'],
    ...['!Vedtak:', 'Åsen skole opprettholdes.'],
  ];
  const decisions = await decisionsIn(itemMinutes('no', text.join('\n')));
  expect(decisions.map(({ outcome, operative }) => [outcome, operative])).toEqual([['adopted', undefined]]);
});

it.each<[Point, string]>([
  ['grant', 'For stemte 6 (A, F og O).\nImod stemte 5 (V og C).\nForslaget blev vedtaget.'],
  ['grant', 'Forslaget blev vedtaget. Forvaltningens indstilling bortfaldt dermed.'],
  ['refuse', 'For stemte 7, imod stemte 4.\nForslaget blev vedtaget.'],
])('adopts a member’s motion, and not the advice to %s: %s', async (asked, result) => {
  const motion = 'Bo Ek (F) stillede forslag om, at der bevilges 9.000 kr. til en bro i Kajakklubben.';
  const decisions = await decisionsIn(minutesOf([asked], `${motion}\n${result}`));
  expect(decisions.map(summaryOf)).toEqual(['adopted']);
  expect(decisions[0]?.amounts?.flatMap(({ value, kind }) => (kind === 'expenditure' ? value : []))).toEqual([9000]);
});

it('keeps the advice that passes beside a member’s motion', async () => {
  const text = 'Bo Ek (F) foreslog, at der også købes stole.\nForslaget blev vedtaget.\nIndstillingen blev godkendt.';
  expect((await decisionsIn(minutesOf(['grant'], text))).map(summaryOf).join()).toContain('adopted grant');
});
