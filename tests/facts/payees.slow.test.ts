// Who receives each sum that counts, in every language.
import { expect, it } from 'vitest';
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import type { Code } from '../extractors/lexicons.ts';
import { itemMinutes } from './item-minutes.ts';
import { rows, testFacts } from './table.ts';

const paid = (code: Code, title?: string) => async (text: string) => {
  const { record } = await extractPages(itemMinutes(code, text, { title }));
  return record.items
    .flatMap(({ decisions }) => decisions.flatMap(({ amounts }) => amounts))
    .filter(({ kind }) => kind === 'expenditure')
    .map(({ value, period, payee }) => [value, period, payee?.name].filter(Boolean).join(' '))
    .join('; ');
};
const moved = (what: string) => `Motion by Lund, seconded by Berg, to ${what}. Motion carried 4-0.`;

testFacts([
  ...rows('an award', paid('en'), [
    [moved('approve the contract with Quill Paving in the amount of $48,200'), '48200 Quill Paving'],
    [
      moved('approve an agreement with Marlow & Sons, Inc. for design, not to exceed $9,000'),
      '9000 Marlow & Sons, Inc.',
    ],
    [moved('purchase a mower from Tennant’s Garage (Oakley) for $7,150'), '7150 Tennant’s Garage'],
    [moved('award the contract for repairs to Mill Street to Quill Paving for $5,000'), '5000 Quill Paving'],
    [moved('reject the bid from Plum Roofing and accept the bid from Quill Roofing for $8,000'), '8000 Quill Roofing'],
    [
      moved('grant $300 to the Friends of the Harbour and $450 to Oakley Rowing Club'),
      '300 Friends of the Harbour; 450 Oakley Rowing Club',
    ],
    [moved('approve Amendment No.2 to the Quill & Plum agreement in the amount of $52,000'), '52000 Quill & Plum'],
    [
      moved('approve Change Order #5 with Quill Paving to add work next door to the Oakley 2nd Addition for $9,300'),
      '9300 Quill Paving',
    ],
    [moved('accept the guaranteed maximum price proposal from Quill Builders for $210,000'), '210000 Quill Builders'],
    [
      moved('approve payments to Alder Paving for $4,800, Tarn Electric for $1,200 and Birch Supply for $510'),
      '4800 Alder Paving; 1200 Tarn Electric; 510 Birch Supply',
    ],
    [
      moved('award Schedule A to Tarn Paving for $48,000, Schedule B for $12,000 and Schedule C for $3,000'),
      '48000 Tarn Paving; 12000 Tarn Paving; 3000 Tarn Paving',
    ],
    [moved('pay Mrs Edith Pryor $120 for the flowers'), '120 Edith Pryor'],
    [
      moved(
        'buy a boiler from Quill Heating for $9,000 and a pump from Plum Pumps for $800, for a total cost of $9,800',
      ),
      '9000 Quill Heating; 800 Plum Pumps',
    ],
    [
      moved('approve change order 2 with Quill Paving for $6,000, for a revised contract amount of $96,000'),
      '6000 Quill Paving',
    ],
  ]),
  ...rows('no payee', paid('en'), [
    [moved('spend $900 on repairs to Mill Street'), '900'],
    [moved('pay $900 to the Roof Fund'), '900'],
    [moved('purchase a mower for $9,000 from Contingency'), '9000'],
    [moved('approve Change Order #3 to the Villas at Oakley Paving Project in the amount of $7,300'), '7300'],
    ['Moved by Lund, on the recommendation of Plum Engineering, Inc., to spend $58,000 on paving. Carried.', '58000'],
    ['On a motion from Peter Lund, the council approved the purchase of a mower for $900.', '900'],
    ['It was resolved to spend the £250 prize from Plum Gas Ltd on a plaque.', '250'],
    [moved('grant $300 to Oakley Rowing Club and to buy a bench for $450'), '300 Oakley Rowing Club; 450'],
  ]),
  ...rows('no number or street as payee', paid('en'), [
    [moved('award Amendment 1 to Contract RC 2030-21 to mulch the trees for $11,800'), '11800'],
    [moved('award RC 2030-66 for the purchase of a sign at a total cost of $7,400'), '7400'],
    [
      moved('approve the contract with Quill & Plum to extend the sewer to Alder Circle for $31,000'),
      '31000 Quill & Plum',
    ],
  ]),
  ...rows('a payee that only the ranker finds', paid('en'), [
    [moved('approve the QPL Landscaping invoice and pay up to $2,500'), '2500 QPL Landscaping'],
    [
      'Resolved that the following payments be made:\nElm Joinery £600.00\nTarn Waste - £27.12\nQuill & Plum £195.07',
      '600 Elm Joinery; 27.12 Tarn Waste; 195.07 Quill & Plum',
    ],
  ]),
  ...rows('no spending', paid('en'), [
    [moved('accept a donation of $500 from Plum Gas Ltd'), ''],
    [moved('sell the old truck to Plum Motors Inc. for $2,500'), ''],
    [moved('approve a lease agreement with Plum Farms LLC at a rent of $3,000'), ''],
    [moved('approve the agreement with Plum Developers LLC, who will contribute $50,000 to the road'), ''],
    [moved('approve the application of Plum Developers LLC subject to a bond of $50,000'), ''],
    [moved('approve a loan agreement with Plum Bank in the amount of $500,000'), ''],
  ]),
  ...rows('a price in the report', paid('en'), [
    [
      'Quill Trees quoted £800 and Plum Forestry quoted £950.\nIt was resolved to accept the quote from Quill Trees.',
      '800 Quill Trees',
    ],
  ]),
  ...rows('a payee in the title', paid('en', 'Contract with Quill Paving'), [
    [moved('approve the contract in the amount of $48,200'), '48200 Quill Paving'],
  ]),
  ...rows('a label in the title', paid('en', 'By-law 12 – Delegated Authority – Harbour Grant'), [
    [moved('pay $900 for the lights'), '900'],
  ]),
  ...rows('a list of payments', paid('en', 'Payments'), [
    [
      'Resolved that the following payments be made:\nElm Joinery, bench £600.00\nOak Ltd, mowing £330.10\nPostage £12.00',
      '600 Elm Joinery; 330.1 Oak Ltd; 12',
    ],
    [
      'Resolved that the following payments be made:\nA Elm Joinery, bench £600.00\nC Plum Print, paper £12.00\nS-S Oak Ltd, mowing £330.10',
      '600 Elm Joinery; 12 Plum Print; 330.1 Oak Ltd',
    ],
    [
      'Resolved that the following payments be made:\nB Pryor, bench £600.00\nC Quill, stamps £12.00\nS Oakes, mowing £330.10',
      '600 B Pryor; 12 C Quill; 330.1 S Oakes',
    ],
  ]),
  ...rows('a recurring price', paid('en'), [
    [moved('approve the contract with Quill Cleaning for $400 per month'), '400 month Quill Cleaning'],
    [moved('approve the contract with Quill Cleaning for $400 per month, or $4,800 in all'), '4800 Quill Cleaning'],
    [moved('approve the contract with Quill Cleaning at an annual cost of $4,800'), '4800 year Quill Cleaning'],
    [moved('pay Quill Print $900 for the monthly newsletter'), '900 Quill Print'],
    [moved('pay the monthly bills of $45,000'), '45000'],
  ]),
  ...(
    [
      [
        'da',
        'Bestyrelsen besluttede at acceptere tilbuddet fra Klithede Tag ApS på 48.000 kr.',
        '48000 Klithede Tag ApS',
      ],
      ['da', 'Bestyrelsen bevilgede 2.000 kr. til Klithede Roklub.', '2000 Klithede Roklub'],
      ['da', 'Byrådet godkendte købstilbud fra Klithede Byg ApS på 900.000 kr.', ''],
      ['no', 'Vedtak: Fjordvik Idrettslag innvilges et tilskudd på kr 20 000.', '20000 Fjordvik Idrettslag'],
      ['sv', 'Styrelsen beslutar att bevilja Ekeby Roddklubb ett bidrag på 5 000 kr.', '5000 Ekeby Roddklubb'],
      [
        'de',
        'Beschluss: Der Auftrag wird an die Firma Eichner Bau GmbH zum Preis von 48.200,00 € vergeben.',
        '48200 Eichner Bau GmbH',
      ],
      [
        'de',
        'Der Gemeinderat beschließt, dem Ruderclub Auental e.V. einen Zuschuss von 500 € zu gewähren.',
        '500 Ruderclub Auental e.V.',
      ],
      ['nl', 'De raad besluit de opdracht te gunnen aan Van Eik Bouw B.V. voor € 48.200.', '48200 Van Eik Bouw B.V.'],
      [
        'fr',
        'Le conseil municipal décide de retenir le devis de l’entreprise Duchêne pour 4 820 € TTC.',
        '4820 Duchêne',
      ],
      ['es', 'Se acuerda adjudicar el contrato a Obras Robledo, S.L. por 48.200 euros.', '48200 Obras Robledo, S.L.'],
      [
        'pt',
        'A Câmara deliberou atribuir um subsídio de 500 € ao Clube Naval de Carvalhal.',
        '500 Clube Naval de Carvalhal',
      ],
      [
        'fi',
        'Päätös: Hallitus päätti hankkia katon Tammisen Katto Oy:ltä hintaan 48 200 euroa.',
        '48200 Tammisen Katto Oy',
      ],
      [
        'en',
        'Lund moved to approve Quill Engineering’s proposal for the survey at a cost of $4,200. Berg seconded. Motion carried.',
        '4200 Quill Engineering',
      ],
      [
        'en',
        'Lund moved to authorize the Mayor to sign the agreement between the City of Oakley and Quill Engineering for an amount not to exceed $24,000. Motion carried.',
        '24000 Quill Engineering',
      ],
      [
        'en',
        'Lund moved to approve $5,000 for the Oakley Historical Society. Berg seconded. Motion carried.',
        '5000 Oakley Historical Society',
      ],
      [
        'en',
        'Bids were received from Plum Paving, $61,000, and Quill Paving, $58,000.\nLund moved to accept the bid of Quill Paving. Berg seconded. Motion carried.',
        '58000 Quill Paving',
      ],
      ['en', 'Lund moved to accept the grant of $20,000 from the Plum Foundation. Motion carried.', ''],
      [
        'en',
        'Lund moved to approve the agreement with Plum County under which the county will pay the city $12,000. Motion carried.',
        '',
      ],
      [
        'sv',
        'Kommunstyrelsen beslutar att bevilja 30 000 kronor till Ekeby hembygdsförening.',
        '30000 Ekeby hembygdsförening',
      ],
      ['de', 'Beschluss: Der TSV Auental erhält einen Zuschuss in Höhe von 2.000 €.', '2000 TSV Auental'],
      [
        'de',
        'Der Gemeinderat beschließt die Anschaffung eines Traktors bei Landtechnik Eichner zum Preis von 31.000 €.',
        '31000 Landtechnik Eichner',
      ],
      [
        'de',
        'Der Gemeinderat beschließt einen Zuschuss von 500 € für den Musikverein Auental.',
        '500 Musikverein Auental',
      ],
      [
        'nl',
        'De raad besluit een subsidie van € 5.000 te verlenen aan Stichting Dorpshuis Eikdal.',
        '5000 Stichting Dorpshuis Eikdal',
      ],
      [
        'es',
        'Se acuerda conceder una subvención de 1.500 euros a la Asociación Cultural El Robledo.',
        '1500 Asociación Cultural El Robledo',
      ],
      [
        'pt',
        'A Câmara deliberou adjudicar a empreitada à empresa Carvalhal Construções, Lda., pelo valor de 148.000,00 €, acrescido de IVA.',
        '148000 Carvalhal Construções, Lda.',
      ],
      [
        'fi',
        'Päätös: Hallitus päätti myöntää 500 euron avustuksen Tammisen Marttakerholle.',
        '500 Tammisen Marttakerholle',
      ],
    ] as const
  ).flatMap(([code, text, expected]) => rows(`a payee in ${code}`, paid(code), [[text, expected]])),
]);

it('does not take the buyer of bonds for the payee of an unknown sum', async () => {
  const motion = moved('award the purchase of Series A Bonds in the amount of $1,200,000 to Plum Capital Markets');
  const { record } = await extractPages(itemMinutes('en', motion));
  const amounts = record.items.flatMap(({ decisions }) => decisions.flatMap((decision) => decision.amounts));
  expect(amounts.map(({ value, payee }) => [value, payee])).toEqual([[1_200_000, undefined]]);
});

it('does not take the mover of a withdrawn motion for the payee', async () => {
  const text =
    'Councillor Reed moved that £12,000 be spent on a skate park. After discussion Councillor Reed withdrew her motion.';
  const { record } = await extractPages(itemMinutes('en', text));
  const amounts = record.items.flatMap(({ decisions }) => decisions.flatMap((each) => each.amounts));
  expect(amounts.map(({ value, payee }) => [value, payee?.name])).toEqual([[12_000, undefined]]);
});
