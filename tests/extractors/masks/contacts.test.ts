import { expect, it } from 'vitest';
import { contactsIn } from '#extractors/privacy/masks/contacts.ts';
import { matchesIn, searchable } from '#extractors/privacy/masks/matches.ts';

const found = (text: string, language: string) =>
  contactsIn(text, language).map(({ start, end }) => text.slice(start, end));

it.each([
  ['da', 'Skriv til ', 'ida.brink+bo@post.example.dk'],
  ['da', 'Hun træffes på ', '20 12 34 56'],
  ['da', 'Tlf. ', '20123456'],
  ['da', 'Tlf.nr.: ', '2012 3456'],
  ['da', 'Kontakt ', '+45 2012 3456'],
  ['en', 'The clerk is on ', '020 7946 0958'],
  ['en', 'The clerk is on ', '01223 496012'],
  ['en', 'Reach her at ', '(202) 555-0143'],
  ['en', 'Reach her at ', '202-555-0143'],
  ['en', 'Dee Ure (', '202.555.0143'],
  ['da', 'Ida Brink (', '+45 2012 3456'],
  ['de', 'Tel.: ', '030/23125-123'],
  ['fr', 'Le gardien : ', '01 99 00 12 34'],
  ['sv', 'Hon nås på ', '070-174 06 05'],
  ['pt', 'Telefone: ', '912 345 678'],
  ['fi', 'puh. ', '040 1234567'],
])('finds a contact in %s after %j: %s', (language, before, contact) => {
  expect(found(`${before}${contact}. Slut`, language)).toEqual([contact]);
});

it.each<[string, string[]]>([
  ['da', ['2012 3456', '20-12-34-56', '20.12.34.56', '201 23 456', '0045 20 12 34 56', '20\u00A012\u00A034\u00A056']],
  ['no', ['412 34 567', '22 12 34 56', '4123 4567']],
  ['sv', ['070-1740605', '070 - 174 06 05', '08-465 004 12', '0701740605', '031-390 06 12']],
  ['fi', ['040-1234567', '040 123 4567', '(09) 310 12345', '0401234567']],
  ['de', ['0171-3920012', '030/23125123', '030 / 23 12 51 23', '(089) 99998 123', '0664 1234567', '079 123 45 67']],
  ['nl', ['06-12345678', '06 12 34 56 78', '020-123 45 67', '0612345678', '0470/12.34.56']],
  ['fr', ['06-12-34-56-78', '06.12.34.56.78', '0612345678', '02/513.45.67', '514 555-0143']],
  ['es', ['612 345 678', '612 34 56 78', '91 123 45 67', '612345678', '55 1234 5678']],
  ['pt', ['912 345 678', '21 234 5678', '(11) 91234-5678', '11 91234-5678']],
  ['en', ['07400 123456', '07400123456', '0121 496 0123', '202.555.0143', '1-202-555-0143', '0412 345 678']],
])('finds numbers without a label in their usual spacing in %s', (language, numbers) => {
  expect(numbers.flatMap((number) => found(`Ida Brink, ${number}, Bo Holm`, language))).toEqual(numbers);
});

it.each(['912 345 678 €', '€ 612 345 678', '912 345 678,50', '612 345 000', '2023 2024', '0221/2024', '612.345.678'])(
  'takes %j for no telephone number',
  (text) => {
    for (const language of ['da', 'de', 'es', 'pt']) expect(found(text, language), language).toEqual([]);
  },
);

it.each([
  'Mødet den 20.12.2024 og 20-12-2024 og 2024-12-20 og 20 12 2024',
  'Budget 2024-2027 på 25.000.000 kr. og 25 000 000 kr.',
  'Telefonudgifter udgør 1.250.000 kr.',
  'Telefonmøde 20.12.2024',
  'Sagsnr. 24/123456 og 2024-1234 og 00.30.10-P19-1-24 og 20241234',
  'CVR 29189420, cpr 070761-4285, konto 3001 0012345678',
  'Dnr 09.034 042, saker 21/11 - 26/11',
  'kl. 19.00-21.30',
  'vom 03.06.-09.06.2024',
  'Librarian 2019-3530-01',
  '20\t12\t34\t56',
  '3 stk. @ 12.50',
])('finds none in %j', (text) => {
  for (const language of ['da', 'en', 'de', 'no', 'sv']) expect(found(text, language), language).toEqual([]);
});

it.each<[string, string[]]>([
  ['da', ['20123453', '33123456', '2012 34 53', '2612-3453', '004520123453']],
  ['no', ['22123456', '41234567']],
  ['de', ['03023125123', '0171 39 20 012', '+49 (0)30 23125123']],
  ['en', ['2025550143', '202/555-0143', '555-0144', '07700 900123', '02079460958', '202-555-\n0143', '(555) 234-0143']],
])('finds any valid number in %s, however it is grouped', (language, numbers) => {
  expect(numbers.flatMap((number) => found(`Ida Brink, Lærkevej 8, ${number} om sagen`, language))).toEqual(numbers);
});

it.each([
  ['en', '+1 202\n555 0169'],
  ['en', '+44 (0)20 7946\n0291'],
  ['da', '30 58 92\n14'],
  ['da', '30 58\n92 14'],
  ['da', '22 815 937'],
  ['fr', '06 39 98\n82 05'],
])('finds a number in running text in %s: %j', (language, number) => {
  expect(found(`Ida Brink, Bo Holm: ${number}, Lund`, language)).toEqual([number]);
});

it.each(['Budgettet var 450 000, og forbruget 22 815 937 i alt', 'Drift\t22 815 937', 'Post\t2012\n3456'])(
  'takes the figure in %j for an amount',
  (text) => expect(found(text, 'da')).toEqual([]),
);

it('finds two grouped numbers with a slash between them', () => {
  expect(found('Ida Brink on 0141-496-0825/0131 496 0607.', 'en')).toEqual(['0141-496-0825', '0131 496 0607']);
});

it('takes no number of the next item into a whole number', () => {
  expect(found('Ida Brink, 20 12 34 56\n12. Eventuelt', 'da')).toEqual(['20 12 34 56']);
});

it.each([' / ', ' ', '/', ' - '])('finds two numbers with %j between them', (gap) => {
  expect(found(`Ida Brink ${['20123453', '40123453'].join(gap)}.`, 'da')).toEqual(['20123453', '40123453']);
});

it.each(['Prisen er 25123456 kr.', 'Fakturanr. 40123453', 'kl. 20.00-21.30', 'mellem 2500-3000 gæster', '24122024'])(
  'takes %j for something else',
  (text) => expect(found(text, 'da')).toEqual([]),
);

it.each([
  'dee.\nure@hollis-gap.example.org',
  'dee.u\nre@hollis-gap.example.org',
  'dee\n.ure@hollis-gap.example.org',
  'dee.ure\n@hollis-gap.example.org',
  'dee.ure@\nhollis-gap.example.org',
  'dee.ure@hol\nlis-gap.example.org',
  'dee.ure@hollis-\ngap.example.org',
  'dee.ure@hollis-gap.\nexample.org',
  'dee.ure@hollis-gap.exam\nple.org',
  'dee.ure@hollis-gap.example\n.org',
  'dee.ure@hollis-gap.example.\norg',
  'Anne-Mette.Egeskov@example. org',
])('finds the wrapped address %j', (address) => {
  expect(found(`Replies go to ${address} by the end of May.`, 'en')).toEqual([address]);
});

it('takes no word of the next line into a whole address', () => {
  const text = 'Write to dee@example.org.\nThe clerk is at\njoan@example.org\nor at home.';
  expect(found(text, 'en')).toEqual(['dee@example.org', 'joan@example.org']);
});

const doubts = (text: string, quote: string, language: string) =>
  matchesIn(searchable(text), quote, language).map(({ start, end, reason, isHidden }) => [
    text.slice(start, end),
    reason,
    isHidden,
  ]);

it.each([
  ['da', 'Søndre Strandvej 41', 'Sdr. Strandvej 41'],
  ['da', 'Søndre Strandvej 41', 'Søndre Strandvej nr. 41'],
  ['da', 'Søndre Strandvej 41, 8000 Aarhus C', 'Strandvej 41'],
  ['da', 'Solsikken 4', 'Solsikken nr. 4'],
  ['da', 'Gammel Skolevej 12B', 'Gl. Skolevej 12 B'],
  ['de', 'Am Alten Mühlenweg 7a', 'Mühlenweg 7'],
  ['en', '14 Orchard Road', '14 Orchard'],
  ['en', '14 North Orchard Road', '14 N. Orchard Rd'],
  ['en', '14 Orchard Road', '14A Orchard Road'],
  ['fr', '3 rue Jean Moulin', '3, rue J. Moulin'],
])('doubts another form of a masked address in %s: %s as %s', (language, quote, printed) => {
  expect(doubts(`Ida Brink, ${printed}, spurgte.`, quote, language)).toEqual([[printed, 'other-form', true]]);
});

it.each(['16 Orchard Road', 'Orchard Road was closed for 14 days', 'On 14 March the orchard was sold'])(
  'sees no masked address in %j',
  (text) => expect(doubts(text, '14 Orchard Road', 'en')).toEqual([]),
);

it.each([
  ['en', 'Policy no. 202-555-0143'],
  ['en', 'The claim number is 020 7946 0958'],
  ['en', 'Parcel #202-555-0143'],
  ['en', 'The land at 20-255-501-43'],
  ['da', 'Forsikringsnummer 40 12 34 53'],
  ['da', 'Medlemsnr. 40123453'],
  ['de', 'Mitglieds-Nr. 01713920012'],
  ['da', 'CVR 40 12 34 53'],
  ['da', 'Ejendomsnr.: 40123453'],
  ['da', 'Skade nr. 40123453 og 40123454'],
  ['de', 'Versicherungsschein-Nr. 030/23125123'],
  ['fr', 'Contrat n° 0612345678'],
])('takes another kind of number in %s for none: %j', (language, text) => expect(found(text, language)).toEqual([]));

it.each([
  ['da', 'Spørg kontoret på ', '20123453', '.'],
  ['da', 'Journalisten: ', '20123453', '.'],
  ['da', 'Hendes nummer er ', '20123453', '.'],
  ['da', 'Ida Brink, Lærkevej 8 ', '20 12 34 53', '.'],
  ['en', 'Contact the company on ', '07400123456', '.'],
  ['da', 'Der resterer 1 250 000 kr.\nIda Brink, ', '40 726 915', '.'],
  ['fr', 'Mme Petit (', '0639987702', ').'],
  ['da', 'Ida Brink 22-03-2019 ', '3058 4719', '.'],
  ['da', 'Nr. 12 ', '+4542916378', '.'],
  ['da', 'Ida Brink\tMedlem\t', '20123453', '.'],
  ['no', 'Nytt medlem: ', '41234567', '.'],
  ['sv', 'Bo Ek, medlem ', '070-1740605', '.'],
  ['de', 'Hans Roth\tMitglied\t', '0171-3920012', '.'],
  ['en', 'Contact Cllr Grant (', '07400123456', ').'],
  ['en', 'Ask Reg, ', '07400123456', '.'],
  ['en', 'Or in any case ', '202-555-0143', '.'],
  ['en', 'Dee is on ', '020 7946 0958', ' 24 hours a day.'],
  ['de', 'Der Rechnungsprüfer (', '01713920012', ') hilft.'],
])('finds a number after what only looks like a label or a figure in %s: %j', (language, before, number, after) => {
  expect(found(before + number + after, language)).toEqual([number]);
});
