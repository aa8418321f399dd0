import { expect, it } from 'vitest';
import { layOut } from '#extractors/layout/lay-out.ts';
import { matchesIn, searchable } from '#extractors/privacy/masks/matches.ts';
import { merged } from '#extractors/privacy/masks/occurrences.ts';
import { matchesOnPages } from '#extractors/privacy/masks/page-matches.ts';
import type { Match } from '#extractors/privacy/masks/person-names.ts';
import { documentOf } from '../typeset.ts';

const hiddenOf = (text: string, matches: Match[]) =>
  merged(matches.filter(({ isHidden }) => isHidden)).map(({ start, end }) => text.slice(start, end));
const hidden = (language: string, quote: string, text: string) =>
  hiddenOf(text, matchesIn(searchable(text), quote, language, true));

it.each<[string, string, string[]]>([
  [
    'nl',
    'Roos van den Akker',
    ['Akker, Roos van den', 'Van den Akker, Roos', 'R. van den Akker', 'Akker, R.J. van den'],
  ],
  ['nl', 'Akker, Roos van den', ['Roos van den Akker', 'ROOS VAN DEN AKKER', 'van den Akker']],
  ['nl', "Piet van 't Zand", ["Zand, Piet van 't", 'pvantzand@example.org']],
  ['de', 'Jörg von Großkreutz', ['GROSSKREUTZ, JOERG VON', 'Joerg von Grosskreutz', 'Jörg K. von Großkreutz']],
  ['de', 'Ute Süß', ['UTE SUESS', 'Süß Ute', 'Ute Suss', 'ute.suess@example.org', 'u.suess@example.org']],
  ['de', 'GUENTER STRAUSS', ['Günter Strauß', 'Strauß, Günter']],
  ['de', 'Weißdorn', ['WEISSDORN', 'Weissdorns', 'b.weissdorn@example.org']],
  ['en', 'Una Pike', ['Una M. Pike', 'Una M.J. Pike', 'Una Mary Jane Pike', 'Pike, Una M', 'U. Pike', 'Pike\tUna']],
  ['en', 'Una Mary Pike', ['Una Pike', 'Una M Pike', 'Pike, Una Mary', 'unapike71@example.org', 'pikeu@example.org']],
  ['en', 'Mrs Una M. Pike', ['Una Pike', 'Una Mary Pike', 'Pike']],
  ['en', "Sean O'Dwyer", ['O’Dwyer, Sean', "Sean P. O'Dwyer", 'sean.odwyer@example.org']],
  ['en', 'Ben Ashby-Holt', ['Ashby-Holt, Ben', 'Ben T. Ashby-Holt', 'ben.ashbyholt@example.org']],
  ['da', 'Kåre Søgård', ['Kaare Soegaard', 'Kåre Søgaards', 'KARE SOGAARD', 'Søgaard, Kaare', 'ks@soegaard.example']],
  ['da', 'Kaare Kjaergaard', ['Kåre Kjærgård', 'Kåre Kjær-\ngård', 'Kåre Bach Kjærgård']],
  ['da', 'Møllevænget 4', ['Moellevaenget 4']],
  ['no', 'Pål Røed', ['Paal Roeed', 'Røed, Pål E', 'paal.roed@example.org']],
  ['sv', 'Åsa Sjöö', ['Asa Sjoo', 'Aasa Sjoeoe', 'Sjöö, Åsa', 'asa.sjoo@example.org']],
  ['fr', 'Zoé de La Brière', ['DE LA BRIERE Zoé', 'Brière, Zoé de La', 'Zoé-Anne de La Brière']],
  ['es', 'Inés Peña Robles', ['Peña Robles, Inés', 'PENA ROBLES, INES', 'Inés Peña', 'Inés María Peña Robles']],
  ['pt', 'João dos Anjos', ['ANJOS, João dos', 'João P. dos Anjos', 'João Maria dos Anjos', 'joao.anjos@example.org']],
  ['fi', 'Aino Kivimäki', ['Aino Kivimäen', 'Aino Kivimäelle', 'Aino Kivimäkeä', 'Kivimäen Aino', 'Kivimäeltä']],
  ['fi', 'Aino Virtanen', ['Aino Virtaselle', 'Aino Virtasta', 'Aino Virtaseen', 'Virtasen Ainolle']],
  ['fi', 'Aino Kangas', ['Aino Kankaan', 'Aino Kankaalle', 'Aino Kangasta']],
  ['fi', 'Aino Aalto', ['Aino Aallon', 'Aino Aaltoa', 'Aino Aaltoon']],
  ['fi', 'Aino Rinne', ['Aino Rinteen', 'Aino Rinnettä']],
  ['fi', 'Aino Lindholm', ['Aino Lindholmille', 'Aino Lindholmia']],
  ['fi', 'Aino Suojoki', ['Aino Suojoen', 'A. Suojoelle']],
  ['fi', 'Aino Ylilahden', ['Aino Ylilahti']],
])('in %s, hides the forms of %j', (language, quote, forms) => {
  expect(forms.flatMap((form) => hidden(language, quote, `– ${form} –`))).toEqual(forms);
});

it.each<[string, string, string[]]>([
  ['da', 'Karsten Pedersen', ['Karsten Petersen', 'Carsten Pedersen', 'Mie Pedersen', 'Pedersen, Mie', 'B. Pedersen']],
  ['da', 'Karsten Pedersen', ['Mie Pedersen, Karsten Holm', 'Karsten Holm\nMie Pedersen', 'k.petersen@example.org']],
  ['da', 'Karsten Bo Pedersen', ['Karsten Bo Holm']],
  ['de', 'Hannelore Bauer', ['Hannelore Baur', 'der Bauernhof']],
  ['en', 'Una Pike', ['Una Pikeman', 'a pike', 'Pike Street', 'spike@example.org', 'Edna Pike']],
  ['en', 'Cornelia Burnett', ['Cornelia Barnett', 'Comelia Burnett']],
  ['fi', 'Aino Koski', ['Aino Koskinen', 'Aino Koskela', 'Aino Koskisen', 'ainoa']],
  ['fi', 'Aino Salonen', ['Aino Salon', 'Aino Salo']],
])('in %s, a mask on %j leaves other people', (language, quote, others) => {
  expect(others.flatMap((other) => hidden(language, quote, `– ${other} –`))).toEqual([]);
});

it('hides a surname alone only where the person is named in full', () => {
  const find = (text: string) => matchesIn(searchable(text), 'Una Pike', 'en');
  expect(find('Mrs Pike spoke, as did Edna Pike.')).toMatchObject([{ reason: 'partial-name', isHidden: false }]);
  const text = 'Una Pike wrote. Mrs Pike spoke, as did Edna Pike. The clerk said that Pike agreed.';
  expect(hiddenOf(text, find(text))).toEqual(['Una Pike', 'Pike', 'Pike']);
});

it.each([
  ['en', 'The path was cleared by Vindum, Plum and Reed.', 1],
  ['en', 'Against: Reed, Vindum, Plum.', 1],
  ['en', 'Against: Vindum, Plum\nFor: Reed', 1],
  ['en', 'According to Vindum, Plum had left.', 1],
  ['en', 'Present: Ada Plum\nVindum, Plum', 1],
  ['da', 'Imod stemte Vindum, Holm Berg og Krog.', 1],
  ['de', 'Dagegen: Vindum, Pflaum sowie Ried', 1],
  ['en', 'Objections: Reed, Vindum, Plum; in favour: Cole', 1],
  ['en', 'Objections: Vindum, Plum; in favour: Cole, Reed', 1],
  ['en', 'Letters came from Vindum, Plum; none was late.', 1],
  ['en', 'Present: Vindum, Ada; Reed, Cora', 0],
  ['en', 'Present: Reed, Cora; Vindum, Ada; Cole, Amy', 0],
  ['en', 'Present\nVindum, Ada Mary (Chair)\nReed, Cora', 0],
  ['en', 'We thanked Ada Vindum. The order was signed Vindum, Ada and dated.', 0],
])('in %s, tells a list of surnames from an inverted name: %j', (language, text, count) => {
  expect(hidden(language, 'Tobias Vindum', text)).toEqual(Array(count).fill('Vindum'));
});

it('tells the first word of a sentence from the given name of someone else', () => {
  expect(hidden('fi', 'Aino Kivimäki', 'Asia siirtyi. Naapuri Kivimäen aita kaatui.')).toEqual(['Kivimäen']);
  expect(hidden('da', 'Ib Holm', 'Til stede: Hans Holm, Mie Bak\nHans Holm læste hans brev op.')).toEqual([]);
});

it.each([
  ['Una Pike', ['Una          Hire of the hall   12.00', 'Pike         in March'], ['Una\nPike']],
  ['Una Pike', ['Hire of the hall   Pike,      12.00', 'in March           Una'], ['Pike, Una']],
  ['Una Pike', ['Una      Hire of    12.00', 'Mary     the', 'Pike     hall'], ['Una', 'Mary', 'Pike']],
  ['12 Heron Lane', ['Hire of the hall   12 Heron     12.00', 'in March           Lane'], ['12 Heron\nLane']],
  ['Una Pike', ['Una Holt     12.00', 'Edna Pike    14.00'], []],
])('follows %j down a table cell', (quote, rows, expected) => {
  const layout = layOut(documentOf(['Payments were approved as follows.', '', ...rows]));
  expect(hiddenOf(layout.text, matchesOnPages(layout, quote, 'en'))).toEqual(expected);
});

it('hides a similar spelling in a scan, and only points it out in real text', () => {
  const { info, pages } = documentOf(['A letter from Cornelia Barnett was read.']);
  const find = (page: object) =>
    matchesOnPages(layOut({ info, pages: pages.map((each) => ({ ...each, ...page })) }), 'Cornelia Burnett', 'en');
  expect(find({})).toMatchObject([{ reason: 'similar-spelling', isHidden: false }]);
  expect(find({ layerFinding: 'hidden-layer' })).toMatchObject([{ isHidden: true }]);
  const words = pages[0]?.words.map((word) => ({ ...word, confidence: 0.9 }));
  expect(find({ textSource: 'ocr', words })).toMatchObject([{ isHidden: true }]);
});

it('hides the given name of a partner whose surname is printed once', () => {
  expect(hidden('en', 'Una Pike', 'Present: Una and Ben Pike (late); Una & Tom Reed')).toEqual(['Una']);
  expect(hidden('da', 'Mie Holm', 'Til stede: Mie & Karsten Holm')).toEqual(['Mie']);
});
