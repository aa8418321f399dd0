// The name of private minutes may begin a closed part, or say which minutes an item approves.
import { expect, it } from 'vitest';
import type { Language } from './closure-pages.ts';
import { published } from './published.ts';

const name = 'Minutes of the Private Council Meeting';
const signed = '!2. Approval of minutes|The minutes were signed.';
const signedInDanish = '!2. Underskrift af referat|Referatet blev underskrevet.';

it.each<[Language, string]>([
  ['en', `!2. Approval of minutes|~|${name}`],
  ['en', `!2. Approval of minutes|RESOLVED that they be signed.|!${name.toUpperCase()}|Present: Ann Reed, Tom Hale`],
  ['en', `!2. Approval of minutes|RESOLVED that they be signed.|${name}|RESOLVED that the claim be settled.`],
  ['en', `!2. Public forum (15 minutes)|~|${name}|The Mayor took the chair.`],
  ['en', `!2. ${name}`],
  ['en', `!2. ${name}|Present: Ann Reed, Tom Hale`],
  [
    'en',
    `!2. Approval of minutes|The minutes were signed by the Mayor.|!${name.toUpperCase()}|Minutes taken by Ann Reed`,
  ],
  ['en', `!2. Approval of minutes|Noted.|${name}|Moved by Quill that the claim be settled.`],
  ['en', `!2. Public forum (15 minutes)|~|${name}|RESOLVED that the claim be settled.`],
  [
    'en',
    `!2. Minutes of committees|The minutes were received.|!${name}|The minutes of the last private meeting were approved.`,
  ],
  ['da', '!2. Godkendelse af referat|Ingen bemærkninger.|!Referat af lukket møde|Dagsordenen blev godkendt.'],
  ['da', '!2. Nyt tag|~|Referat af lukket møde|~'],
  ['da', '!2. Nyt tag|~|Referat af lukket møde den 4. maj 2020|~'],
  ['da', '!2. Nyt tag|~|Referat af lukket møde d. 4. maj 2020|~'],
  ['da', '!2. Godkendelse af referat|Godkendt.|Referat fra det lukkede bestyrelsesmøde|~'],
  ['sv', '!2. Justering av protokoll|~|Sekretessprotokoll|~'],
  ['sv', '!2. Sekretessprotokoll'],
  ['fr', '!2. Approbation du procès-verbal|~|Procès-verbal confidentiel|~'],
  ['fr', '!2. Procès-verbal confidentiel'],
  ['en', `!2. ${name}|Moved by Quill that the claim be settled.|Carried.`],
  ['en', `!2. ${name}|Moved by Quill, seconded by Ode.|That the claim be settled.|Carried.`],
  ['en', `!2. ${name}|Moved by Quill that they be dismissed.`],
  ['en', `!2. ${name}|Quill moved to approve the offer. Carried.`],
  ['en', `!2. ${name}|RESOLVED that the claim be settled.`],
  ['en', `!2. ${name}|It was agreed to settle the claim.`],
  ['en', `!2. ${name}|The agenda was approved.`],
  ['da', '!2. Referat af lukket møde|Holm foreslog at sælge grunden.|Vedtaget.'],
  ['da', '!2. Referat af lukket møde|Det blev besluttet at sælge grunden.'],
  ['en', `${signed}|${name}, 6 April 1987, not yet approved.`],
  ['en', `${signed}|${name}, 6 April 1987, to be approved.`],
  ['en', `${signed}|${name} - subject to approval.|Present: Ann Reed, Tom Hale`],
  ['en', `${signed}|${name}|Approved.|Present: Ann Reed, Tom Hale`],
  ['en', `${signed}|${name}|For information only.|~`],
  ['en', `!2. Public forum (15 minutes)|~|${name}|No action taken.`],
  ['da', `${signedInDanish}|Referat af lukket møde - ikke godkendt.`],
  ['da', `${signedInDanish}|Referat af lukket møde|Til orientering.|~`],
  ['sv', '!2. Justering av protokoll|Protokollet justerades.|Sekretessprotokoll|För kännedom.|~'],
  ['en', `!2. Roof|~|${name} held on 6 April 1987|~`],
  ['en', `!2. Roof|~|${name} held on April 6, 1987|~`],
  ['en', `!2. Roof|~|${name} held on Monday 6 April 1987|~`],
  ['da', '!2. Nyt tag|~|Referat af lukket møde i byrådet afholdt mandag den 4. maj 2020|~'],
  ['da', '!2. Nyt tag|~|Lukket møde den 4. maj 2020|~'],
  ['da', '!2. Nyt tag|~|Referat af lukket møde Det blev besluttet at sælge grunden.'],
  ['da', '!2. Nyt tag|~|Referat af lukket møde den 4. maj 2020 Dagsordenen blev godkendt.'],
  ['da', '!2. Nyt tag|~|Referat af lukket møde den 4. maj 2020, godkendt den 8. juni 2020.'],
  ['da', '!2. Nyt tag|~|Lukket byrådsmøde mandag den 4. maj 2020 kl. 19.00|~'],
  ['en', `!2. Roof|~|${name}, approved.|Present: Ann Reed, Tom Hale`],
  ['en', `!2. Roof|~|${name}, 6 April 1987, were approved as follows.`],
  ['en', `${signed}|${name}, 6 April 1987, were approved and are set out below.`],
  ['da', '!2. Nyt tag|~|Referat af lukket møde den 4. maj 2020 er godkendt og gengives nedenfor.'],
  ['en', `!2. ${name}|The allegations against the caretaker were found to be true.`],
  ['en', `!2. ${name}|The lease is to be signed next week.`],
  ['da', '!2. Referat af lukket møde|Lejeren havde ingen bemærkninger.'],
  ['da', '!2. Referat af lukket møde|Dagsordenen blev godkendt.'],
  ['fr', '!2. Procès-verbal confidentiel|M. Roux propose de vendre le terrain.'],
  ['fr', '!2. Procès-verbal confidentiel|Le procès-verbal de la séance précédente est adopté.'],
  ['fr', "!2. Approbation du procès-verbal|Procès-verbal confidentiel|L'offre est approuvée."],
  ['sv', '!2. Sekretessprotokoll 2020-05-04|Anbudet godkändes.'],
  ['sv', '!2. Sekretessprotokoll|Föregående protokoll godkändes.'],
  ['sv', '!2. Sekretessprotokoll|Protokollet godkändes.|Anbudet godkändes.'],
  ['no', '!2. B-protokoll|Tilbudet ble godkjent.'],
  ['es', '!2. Acta reservada|Se aprueba la oferta.'],
  ['pt', '!2. Ata reservada|A proposta foi aprovada.'],
])('withholds the later items in %s after "%s"', async (language, text) => {
  expect(await published(language, `1|${text}|3|Zebra.|4`)).toMatch(/^12?$/u);
});

it.each<[Language, string]>([
  ['en', name],
  ['en', 'Confidential Board Meeting'],
  ['da', 'Referat af lukket møde'],
  ['da', '(Referat af lukket møde den 4. maj 2020)'],
  ['da', 'Lukket møde d. 3. maj 2020 kl. 19.00'],
])('withholds the item in %s that ends with "%s"', async (language, text) => {
  expect(await published(language, `1|2|3|Zebra.|${text}`)).not.toContain('3');
});

it.each<[Language, string]>([
  ['en', `!2. ${name}|The minutes were approved.`],
  ['en', `!2. ${name}|Moved by Quill, seconded by Ode.|Carried.`],
  ['en', `!2. Adoption of minutes|${name}, 6 April 1987|Minutes of the Council Meeting, 6 April 1987|Approved.`],
  ['da', '!2. Godkendelse af referat|Referat af lukket møde|Godkendt.'],
  ['da', '!2. Referat fra lukket møde|Godkendt.'],
  ['da', '!2. Referat af lukket møde|Taget til efterretning.'],
  ['da', '!2. Godkendelse af referat|Referat fra lukket møde 4. maj 2020 blev godkendt.'],
  ['da', '!2. Godkendelse af referat|Referat fra lukket møde: Godkendt.'],
  ['da', '!2. Godkendelse af referat|Referat af åbent møde|Godkendt.|Referat af lukket møde|Godkendt.'],
  ['en', `!2. Adoption of minutes|${name}, 6 April 1987, were approved.`],
  ['en', `!2. ${name}|Received and filed.`],
  ['sv', '!2. Sekretessprotokoll|Protokollet godkändes.'],
  ['fr', '!2. Procès-verbal confidentiel du 4 mai 2020|Adopté.'],
  ['en', `!2. ${name}|Moved by Quill, seconded by Ode.|That the minutes be adopted.|Carried.`],
  ['en', `!2. ${name}|RESOLVED that they be signed.`],
  ['en', `!2. ${name}|Quill moved to approve as presented, seconded by Ode. Carried.`],
  ['en', `!2. ${name}|Approved subject to one correction.`],
  ['en', `!2. ${name}|No comments.`],
  ['en', `!2. Adoption of minutes|Moved by Quill that these be adopted:|${name} held on 6 April 1987|Carried.`],
  ['en', `${signed}|${name} held on 6 April 1987 were confirmed as a true record.`],
  ['da', '!2. Referat fra lukket møde|Ingen bemærkninger.'],
  ['da', '!2. Referat fra lukket møde|Referatet var udsendt med dagsordenen og blev godkendt.'],
  ['da', '!2. Referat fra lukket møde|Beslutning: Ingen bemærkninger'],
  ['da', '!2. Referat fra lukket møde|Det blev besluttet at godkende referatet.'],
  ['da', '!2. Godkendelse af referat|Referat fra åbent møde: Godkendt.|Referat fra lukket møde: Godkendt.'],
  ['da', '!2. Godkendelse af referat|Referat fra lukket møde den 4. maj 2020 blev godkendt uden bemærkninger.'],
  ['da', '!2. Siden sidst|Referat fra lukket møde den 4. maj 2020 blev taget til efterretning.'],
  ['da', '!2. Kommende møder|Ordinært møde den 1. maj|Lukket møde den 3. maj|Temamøde den 9. juni'],
  ['da', '!2. Mødeplan|Næste møde: lukket møde d. 3. maj 2021.'],
  ['da', '!2. Siden sidst|Lukket møde den 3. maj er aflyst.'],
  ['da', '!2. Nyt tag|Taget blev bevilget (lukket møde den 3. maj 2020).|~'],
])('publishes the later items in %s after "%s"', async (language, text) => {
  expect(await published(language, `1|${text}|3|4`)).toBe('134');
});
