// Which earlier minutes a sentence approves as the body's own.
import { expect, it } from 'vitest';
import { approvedDates, wordsIn } from '#catalogue/check-up/missing/approvals.ts';

const read = (language: string, body: string, text: string) =>
  approvedDates(text, { language, date: '2024-06-11', own: new Set(wordsIn(body)) });

it.each([
  ['en', 'parish council', 'That the minutes of the regular Council meeting held on 14 May 2024 be approved.'],
  ['en', 'library board', 'Lind moved to approve the May 14, 2024 Library Board minutes.'],
  ['en', 'board', 'The minutes of Tuesday 14 May were confirmed.'],
  ['da', 'bestyrelsen', 'Godkendelse af referat fra bestyrelsesmødet den 14. maj 2024'],
  ['de', 'gemeinderat', 'Genehmigung der Niederschrift der öffentlichen Sitzung vom 14.05.2024'],
  ['es', 'pleno', 'Aprobación del acta de la sesión ordinaria de 14 de mayo de 2024'],
  ['fi', 'valtuusto', 'Edellisen kokouksen 14.5.2024 pöytäkirjan hyväksyminen'],
  ['fr', 'conseil municipal', 'Le procès-verbal de la séance du 14 mai 2024 est approuvé.'],
  ['nl', 'gemeenteraad', 'Vaststellen notulen van de vergadering van 14 mei 2024'],
  ['no', 'styret', 'Godkjenning av protokoll fra møtet 14. mai 2024'],
  ['pt', 'câmara municipal', 'Aprovação da ata da reunião ordinária de 14 de maio de 2024'],
  ['sv', 'styrelsen', 'Godkännande av protokoll från mötet den 14 maj 2024'],
])('reads %s, %s: %s', (language, body, text) => {
  expect(read(language, body, text)).toEqual(['2024-05-14']);
});

it('reads each of several dates', () => {
  expect(read('en', 'board', 'to approve the minutes for May 3, 2024, and May 17, 2024')).toHaveLength(2);
});

it.each([
  'That the minutes of the Planning Board of 14 May 2024 be adopted.',
  'That the Harbour Trust minutes of 14 May 2024 be adopted.',
  'That the minutes of the May 14, 2024 Youth Task Force meeting be adopted.',
  'The minutes of 14 May 2024 were received.',
  'Approval of the minutes of the joint meeting of 14 May 2024',
  'Approval of the minutes of the closed session of 14 May 2024',
  'Approval of the minutes and the bills of 14 May 2024',
  'The minutes were approved, and the invoice of 14 May 2024 was paid.',
  'Approval of the minutes of 4/5/2024',
  'Approval of the minutes of 9 July 2024',
])('takes nothing from: %s', (text) => {
  expect(read('en', 'library board', text)).toEqual([]);
});
