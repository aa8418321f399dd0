// The name of private minutes may begin a closed part, or say which minutes an item approves.
import { expect, it } from 'vitest';
import type { Language } from './closure-pages.ts';
import { published } from './published.ts';

const name = 'Minutes of the Private Council Meeting';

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
])('withholds the later items in %s after "%s"', async (language, text) => {
  expect(await published(language, `1|${text}|3|Zebra.|4`)).toMatch(/^12?$/u);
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
])('publishes the later items in %s after "%s"', async (language, text) => {
  expect(await published(language, `1|${text}|3|4`)).toBe('134');
});
