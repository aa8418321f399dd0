// Minutes with every kind of fact. Some are read as scans, so that their facts have warnings.
import type { Box, PageModel } from '#schemas/pages.ts';
import { readAs } from '../meeting.ts';

/** OCR is unsure of every figure, and has left ink unread beside each line that ends a sentence. */
function wornScan(page: PageModel): PageModel {
  const figures = page.words.filter(({ text }) => /\d/u.test(text)).map(({ text }) => [text, { confidence: 0.5 }]);
  const unreadWords = page.words
    .filter(({ text }) => /\p{L}\.$/u.test(text))
    .map(({ box: [x, y, width] }): Box => [x + width + 4, y + 3, 20, 3]);
  return readAs(Object.fromEntries(figures), { unreadWords })(page);
}

const parish = [
  'Minutes of the Hollowbrook Parish Council',
  'Date: 12 March 2024',
  'Present: Alma Quill (Chair), Bruno Marlow, Cora Tennant, Dexter Oakes',
  'Apologies: Edith Pryor',
  '!1. Election of a vice-chair',
  'Bruno Marlow was elected vice-chair.',
  '!2. Repair of the roof',
  'The reserve fund has a balance of £12,300.',
  'Cora Tennant moved, seconded by Edith Pryor, to accept the quotation of £5,800 for the roof.',
  'For: Quill, Marlow, Tennant. Against: Oakes. The motion was carried.',
  'Appendix 1: Estimate from the roofer',
  'Appendix 2: Photographs of the damage',
  '!3. New plough',
  'The clerk presented a quote of £46,000 from Stonebridge Motors.',
  'Motion by Oakes, seconded by Marlow, to buy the plough. Motion failed 1-3.',
  'Dexter Oakes left the meeting at 20:15.',
  '!4. Grants',
  'Resolved to grant £200 to the Sea Scouts and £350 to the choir.',
  'The county has sent the mill a tax bill of £7,400.',
  'Resolved that the footpath be referred to the Highways Committee.',
  'Action: the clerk to write to the county by 1 May 2024.',
  '!5. Garden',
  'Visitors have admired the bench, which is worth £450.',
  'The next meeting will be held on 9 April 2024.',
];

const city = [
  '!CITY OF ALDER FALLS',
  '!CITY COUNCIL MEETING MINUTES',
  'March 12, 2024',
  'Present: Doris Whitlock, Glenn Renner, Victor Sandoz, Irene Talbot, Marcus Yeager',
  '!1. CONSENT AGENDA',
  '!A. Approve the minutes of February 13, 2024',
  '!B. Approve the purchase of a mower for $8,200',
  '!C. Approve the payment of $1,150 to Elm Joinery',
  'Motion by Renner, seconded by Talbot, to approve the consent agenda. Motion carried 5-0.',
  '!2. CLAIMS',
  'Elm Joinery          $400.00',
  'Stonebridge Motors   $95.50',
  'Total                $495.50',
  'Motion by Sandoz, seconded by Yeager, to approve the payment of the claims.',
  'Ayes: Whitlock, Renner, Sandoz, Yeager. Nays: Talbot. Motion carried.',
  '!3. APPOINTMENT',
  'Motion by Yeager, seconded by Renner, to appoint Irene Talbot as treasurer. Motion carried 4-1.',
  '!4. ADJOURNMENT',
  'The meeting was adjourned at 9:15 p.m.',
];

const association = [
  '!Ellemose Grundejerforening',
  '!Referat af generalforsamling',
  'Afholdt den 5. marts 2024 i forsamlingshuset',
  'Til stede: Jens Askov, Bag Haverne, Gudrun Askholm',
  '!1. Valg af dirigent',
  'Jens Askov, Bag Haverne 7',
  '!2. Valg af referent',
  'Gudrun Askholm, Engvej 12',
  '!3. Valg af kasserer',
  'Jens Askov, Bag Haverne 7.',
  '!4. Legeplads',
  'Det blev vedtaget at købe en gynge for 12.500 kr. med 14 stemmer for og 2 imod.',
  '!5. Eventuelt',
  'Den lille hæk bag legepladsen er klippet.',
];

export interface Sample {
  readonly lines: readonly string[];
  readonly scan?: (page: PageModel) => PageModel;
}

export const samples: Record<string, Sample> = {
  parish: { lines: parish },
  'scanned parish': { lines: parish, scan: wornScan },
  city: { lines: city },
  association: { lines: association },
};
