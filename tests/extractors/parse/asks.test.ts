import { expect, it } from 'vitest';
import { lexiconFor } from '#extractors/languages/languages.ts';
import { askOf } from '#extractors/parse/asks/asks.ts';

it.each([
  ['do', 'at planen for havnen godkendes'],
  ['do', 'at der bevilges 40.000 kr. til broen'],
  ['do', 'at vejen ved skolen lukkes'],
  ['do', '3. at klubben får 21.000 kr.'],
  ['do', 'Forvaltningen indstiller, at planen godkendes og sendes i høring.'],
  ['do', 'at udvalget drøfter og godkender mødeplanen'],
  ['do', 'at der ikke udarbejdes en miljøvurdering'],
  ['do', 'at forvaltningen bemyndiges til at afvise for sent indkomne ansøgninger'],
  ['do', 'at der bevilges 20.000 kr. til koret, og at de øvrige ansøgninger afslås'],
  ['do', 'at ansøgningen fra koret afslås, og at klubben bevilges 20.000 kr.'],
  ['do', 'at orienteringen tages til efterretning, og at der frigives 2 mio. kr. til broen'],
  ['do', 'Teknisk Udvalg anbefaler, at planen godkendes.'],
  ['do', 'Økonomiudvalget indstiller til Byrådet, at planen godkendes.'],
  ['do', 'at ansøgningen ikke afvises'],
  ['do', 'at ansøgningen om et lån afslås. I stedet bevilges et tilskud på 20.000 kr.'],
  ['do', 'at der gives afslag på lånet på 90.000 kr. Der bevilges i stedet 20.000 kr.'],
  ['refuse', 'at ansøgningen afslås'],
  ['refuse', 'Sagen afgøres af udvalget. Direktionen indstiller, at ansøgningen afslås.'],
  ['refuse', '2. at de tre ansøgninger om rejsetilskud afslås'],
  ['refuse', 'at ansøgningen ikke imødekommes'],
  ['refuse', 'Direktionen indstiller, at der gives afslag på ansøgningen, da puljen er tom.'],
  ['refuse', 'at udvalget anbefaler byrådet at afslå ansøgningen'],
  ['refuse', 'at der ikke ydes tilskud til koret'],
  ['refuse', 'at klagen afvises'],
  ['refuse', 'Det indstilles at give afslag til:'],
  ['refuse', 'at afslaget fastholdes'],
  ['refuse', 'at forslaget ikke godkendes'],
  ['note', 'at status tages til efterretning'],
  ['do', 'Forvaltningen indstiller, at sagen drøftes.'],
  ['note', 'Til orientering.'],
  ['recommend', 'at udvalget anbefaler byrådet at godkende planen'],
  ['recommend', 'Direktionen indstiller, at udvalget indstiller til byrådet, at planen godkendes.'],
  ['recommend', 'at planen anbefales godkendt'],
  ['put-off', 'at sagen udsættes'],
  ['put-off', 'Formanden indstiller, at sagen udsættes til næste møde.'],
  ['put-off', 'at beslutningen om broen udskydes'],
  ['put-off', 'at udsætte behandlingen af ansøgningen'],
  ['refer', 'at sagen henvises til budgetforhandlingerne'],
  ['refer', 'at sagen sendes tilbage til forvaltningen'],
  ['refer', 'at ansøgningen oversendes til Kulturudvalget'],
])('reads a Danish proposal to %s: %s', (ask, text) => {
  expect(askOf(text, lexiconFor('da'))).toBe(ask);
});

it.fails('reads a referral in words that the labelled councils do not use', () => {
  expect(askOf('at sagen henvises til Teknisk Udvalg', lexiconFor('da'))).toBe('refer');
});

it.each([
  ['en', 'refuse', 'That the application be refused.'],
  ['en', 'do', 'That the clerk be authorised to reject late bids.'],
  ['en', 'note', 'That the report be noted.'],
  ['sv', 'refuse', 'att avslå ansökan'],
  ['sv', 'do', 'att 40 000 kr anslås till bron'],
  ['no', 'refuse', 'Søknaden avslås.'],
  ['de', 'refuse', 'Der Antrag wird abgelehnt.'],
])('reads a proposal in %s to %s by the word lists: %s', (code, ask, text) => {
  expect(askOf(text, lexiconFor(code))).toBe(ask);
});
