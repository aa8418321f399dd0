// Items that only their place among the others shows, and text that is no part of a title.
import { asItems, reader } from './minutes-frames.ts';
import { outline } from './record-summaries.ts';
import { rows, testFacts } from './table.ts';

const plots = [1, 2, 3].map((n) => `${n}. Plot no. ${n}\n   a. it has 12 tenants\n   b. it has one shed\n`);

testFacts([
  ...rows('en', reader('en', asItems, outline), [
    [
      'Water report: None.\n\nRoads:\n\nThe lane is open.\n\nParks:\n\nThe pond is full.\n\nCorrespondence: None.',
      'Water report; Roads; Parks; Correspondence',
    ],
    [
      [...plots, '4. Insurance\n…\n\n5. Other business\n…'],
      '1 Plot no. 1; 2 Plot no. 2; 3 Plot no. 3; 4 Insurance; 5 Other business',
    ],
    [
      ['!LICENCES\n\n!1. Quill Ltd\n…\n\n!2. Finch Ltd\n…\n', '!OLD BUSINESS\n\n!1. Quill Ltd\n…\n\n!2. Finch Ltd\n…'],
      'LICENCES; > 1 Quill Ltd; > 2 Finch Ltd; OLD BUSINESS; > 1 Quill Ltd; > 2 Finch Ltd',
    ],
    [
      [
        '!1. Minutes\n…\n\n!2. Planning\n…\n\nSite                  Work                  Decision',
        'Barn                  New roof              Approved\nMill                  Porch                 Pending\n',
        '!3. Roads\n…',
      ],
      '1 Minutes; 2 Planning; 3 Roads',
    ],
  ]),
  ...rows('da', reader('da', asItems, outline), [
    [
      [
        '1. Vejen\n\nForslaget blev vedtaget.\n\nBilag:\n\n1. Skitse\n2. Brev\n3. Overslag\n',
        '2. Hallen\n\nSagen blev udsat.',
      ],
      '1 Vejen; 2 Hallen',
    ],
  ]),
  ...rows('no', reader('no', asItems, outline), [
    ['!1. Valg til styret\n\n!Vedtak:\nSaken utsettes.\n\n!2. Havna\n…', '1 Valg til styret; 2 Havna'],
  ]),
]);
