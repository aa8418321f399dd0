import { expect, it } from 'vitest';
import { publicView } from '../../../pipeline/public/view.ts';
import type { Code } from '../decided.ts';
import { recordOf } from '../recorded.ts';

// " // " starts a new item. "Zebra" is closed text, "Otter" is open text, and identity numbers contain 7777.
it.each<[Code, string]>([
  ['en', 'Members of the public were asked to leave the room for the remaining business. // Zebra.'],
  [
    'en',
    'The Board convened in executive session at 8:02 p.m. Zebra.\nThe Board came out of executive session at 8:40 p.m. // Otter.',
  ],
  ['en', 'This item was considered in the absence of the press and public. Zebra.'],
  ['en', 'RESOLVED to move into Part B under s.100A(4) of the Local Government Act 1972. // Zebra.'],
  ['en', 'Council moved in-camera at 7:10. // Zebra.\nThe public were invited back into the room. // Otter.'],
  ['en', 'Confidential minute - see pink papers\nZebra.'],
  ['en', 'There was no executive session. Otter. // Otter.'],
  ['en', 'The Chair closed the public hearing at 7:30. Otter. // Otter.'],
  ['en', 'The Board entered nonpublic session under RSA 91-A:3. // Zebra.'],
  ['en', 'Otter. His Soc. Sec. # is 123 45 7777 and her N.I. no. is qq 12 77 77 c.'],
  ['da', 'Dørene blev lukket kl. 19.10. // Zebra.\nDørene blev åbnet igen. // Otter.'],
  ['da', 'Tilhørerne forlod salen, da resten af mødet ikke var offentligt. // Zebra.'],
  ['da', 'Sagen er fortrolig og må ikke offentliggøres. Zebra. // Otter.'],
  ['da', 'Åbent/lukket: Lukket\nZebra. // Åbent/lukket: Åbent\nOtter.'],
  ['da', 'Punktet er undtaget fra aktindsigt. Zebra. // Otter.'],
  ['da', 'Otter. Borgeren (personnr. 01 02 90 7777) og ægtefællen, CPR:020390/7777, søger.'],
  ['da', 'Otter.\n!Sager til lukket behandling // Zebra.'],
  ['no', 'Unntatt offentlighet, jf. offl. § 13\nZebra. // Otter.'],
  ['no', 'U.off. § 13\nZebra. // Otter. f.nr. 010190 77771'],
  ['no', 'Møtet ble vedtatt lukket etter kommuneloven § 11-5. // Zebra.\nMøtet ble åpnet igjen. // Otter.'],
  ['sv', 'Ärendet omfattas av sekretess enligt 26 kap. 1 § OSL. Zebra. // Otter. pnr 19900101 7777'],
  ['sv', 'Paragrafen publiceras inte på grund av personuppgifter. Zebra. // Otter.'],
  [
    'de',
    'Der Vorsitzende stellt die Nichtöffentlichkeit her. // Zebra.\nDie Öffentlichkeit wird wiederhergestellt. // Otter.',
  ],
  ['de', 'Ende des öffentlichen Teils: 20:15 Uhr // Zebra.'],
  ['de', 'Otter.\n!B. Nicht-öffentlicher Sitzungsteil // Zebra.'],
  ['nl', 'De vergadering wordt in beslotenheid voortgezet. // Zebra.'],
  ['fr', 'Le Président prononce le huis clos. // Zebra.\nLa séance redevient publique. // Otter.'],
  ['es', 'Se declara secreto el debate de este punto. Zebra. // Otter. con D.N.I. n.º 12.777.777-A'],
  ['fi', 'Salassa pidettävä, JulkL 24 §\nZebra. // Otter. hetu 010190A7777'],
  ['pt', 'A reunião prosseguiu sem a presença de público. // Zebra.'],
  ['en', 'The meeting then went into committee and the public withdrew. // Zebra.'],
  ['en', 'Council resolved to close the meeting pursuant to section 239 of the Municipal Act. // Zebra.'],
  ['da', 'Herefter lukkedes mødet for offentligheden. // Zebra.'],
  ['da', 'Til internt brug - ikke til udsendelse\nZebra.'],
  ['da', 'Tilhørerne blev bedt om at forlade salen. // Zebra.'],
  ['no', 'Publikum forlot salen. // Zebra.'],
  ['de', 'Die Gäste und die Presse verlassen den Saal. // Zebra.'],
])('%s: %s', async (code, text) => {
  const view = JSON.stringify(publicView(await recordOf(code, 'Anna Holm, Ida Berg', ...text.split(' // '))));
  expect(view).not.toMatch(/Zebra|77[ .]?77/u);
  expect(view).toContain(text.includes('Otter') ? 'Otter' : 'Marina');
});
