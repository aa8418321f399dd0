// Equal sums under one item, from the printed minutes to the total of the catalogue.
import { extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import { catalogueOf } from '../catalogue/archive.ts';
import { lines } from '../catalogue/club.ts';
import type { Code } from '../extractors/lexicons.ts';
import { itemMinutes } from './item-minutes.ts';
import { rows, testFacts } from './table.ts';

const total = (code: Code, title: string) => async (text: string) => {
  const { record } = await extractPages(itemMinutes(code, text, { title }));
  return lines(await catalogueOf(record), 'SELECT total(value) FROM amounts WHERE counted').join();
};
const grant = (club: string) => `Motion by Lund, seconded by Berg, to grant $500 to the ${club}. Motion carried 5-0.`;

testFacts([
  ...rows('equal grants to different recipients', total('en', 'Grants'), [
    [[grant('Rowing Club'), grant('Chess Club'), grant('Tennis Club')].join('\n'), '1500'],
    ['It was resolved to grant £200 to the Scouts.\nIt was resolved to grant £200 to the Guides.', '400'],
    ['It was resolved to grant £200 to the Scouts and £200 to the Guides.', '400'],
    ['It was resolved to grant £200 to the Scouts, £200 to the Guides and £200 to the Choir.', '600'],
    ['It was resolved to make a donation of £200 to the Scouts and a donation of £200 to the Guides.', '400'],
    ['It was resolved to grant £200 to Age Concern, £200 to Samaritans.', '400'],
  ]),
  ...rows('one grant that is mentioned twice', total('en', 'Grants'), [
    ['It was resolved to grant £200 to the Scouts, the £200 to be spent on tents.', '200'],
    ['It was resolved to grant £200 to the Scouts and to send the £200 to their treasurer.', '200'],
    ['It was resolved to pay £200 to the Scouts, £200 to come from reserves.', '200'],
    ['Lund moved to grant £200 to the Scouts. It was resolved to grant £200 to the First Scout Group.', '200'],
  ]),
  ...rows('grants whose figures add up by chance', total('en', 'Grants'), [
    ['It was resolved to grant £500 to the Scouts, £300 to the Guides and £200 to the Choir.', '1000'],
    ['It was resolved to grant £200 to the Scouts, £300 to the Guides and £500 to the Choir.', '1000'],
    ['It was resolved to pay £1,000 to Elm Joinery and £1,200 including VAT to Oak Roofing.', '2200'],
  ]),
  ...rows('a grant and its shares', total('en', 'Grants'), [
    ['It was resolved to grant £500 to the Youth Clubs: £300 to the Guides and £200 to the Scouts.', '500'],
    ['It was resolved to grant £500 to the Scouts, with £300 this year and £200 next year.', '500'],
    ['It was resolved to grant £200 to the Scouts and £300 to the Guides, a total of £500.', '500'],
  ]),
  ...rows('equal grants whose sum is in the title', total('en', 'Grants of $500'), [
    [[grant('Rowing Club'), grant('Chess Club')].join('\n'), '1000'],
  ]),
  ...rows('equal Danish grants', total('da', 'Tilskud'), [
    ['Bestyrelsen bevilgede 2.000 kr. til roklubben.\nBestyrelsen bevilgede 2.000 kr. til spejderne.', '4000'],
    ['Bestyrelsen bevilgede 2.000 kr. til roklubben og 2.000 kr. til spejderne.', '4000'],
    ['Bestyrelsen bevilgede 2.000 kr. til roklubben, 2.000 kr. til koret og 2.000 kr. til spejderne.', '6000'],
    ['Bestyrelsen bevilgede 5.000 kr. til Roklubben, 3.000 kr. til Kirkekoret og 2.000 kr. til Spejderne.', '10000'],
  ]),
  ...rows(
    'a spoken motion and its summary',
    total('en', 'Approve the bills for February in the amount of $3,480.15.'),
    [
      [
        [
          'MAYOR HOLM: We come to the bills for February in the amount of $3,480.15. I need a motion.',
          'COUNCILMEMBER LUND: Move to approve.',
          'COUNCILMEMBER BERG: Second.',
          'MAYOR HOLM: All in favor say aye. Motion passes.',
          'Motion 7: Peter Lund/Ida Berg: Approve the bills for February in the amount of $3,480.15. The motion carried 5-0-0.',
        ].join('\n'),
        '3480.15',
      ],
    ],
  ),
]);
