import { expect, it } from 'vitest';
import { contactsIn } from '../../../extractors/masks/contacts.ts';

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
  ['de', 'Tel.: ', '030/23125-123'],
  ['fr', 'Le gardien : ', '01 99 00 12 34'],
  ['sv', 'Hon nås på ', '070-174 06 05'],
  ['pt', 'Telefone: ', '912 345 678'],
  ['fi', 'puh. ', '040 1234567'],
])('finds a contact in %s after %j: %s', (language, before, contact) => {
  expect(found(`${before}${contact}. Slut`, language)).toEqual([contact]);
});

it.each([
  'Mødet den 20.12.2024 og 20-12-2024 og 2024-12-20 og 20 12 2024',
  'Budget 2024-2027 på 25.000.000 kr. og 25 000 000 kr.',
  'Telefonudgifter udgør 1.250.000 kr.',
  'Telefonmøde 20.12.2024',
  'Sagsnr. 24/123456 og 2024-1234 og 00.30.10-P19-1-24 og 20241234',
  'CVR 29189420, cpr 070761-4285, konto 3001 0012345678',
  'Dnr 09.034 042, saker 21/11 - 26/11',
  'kl. 19.00-21.30',
  '20\t12\t34\t56',
  '3 stk. @ 12.50',
])('finds none in %j', (text) => {
  for (const language of ['da', 'en', 'de', 'no', 'sv']) expect(found(text, language), language).toEqual([]);
});
