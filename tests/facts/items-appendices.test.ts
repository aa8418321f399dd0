// Attachment lists and appended pages, which hold no items.
import { asItems, reader } from './minutes-frames.ts';
import { mainItems, outline } from './record-summaries.ts';
import { rows, testFacts } from './table.ts';

/** Every other item lists a report below the label, and has its vote after that. */
function withNumberedReports(label: string): string {
  const titles = ['Repair of the north pier', 'Purchase of a crane', 'New lamps on the quay', 'Sale of the old shed'];
  const items = titles.map((title, i) => {
    const list = i % 2 ? 'Attachments: Site plan' : `${label}HB-71${38 + i} Staff Report`;
    return `!${i + 1}. ${title}\n\nThe director presented the costs.\n\n${list}\n\nThe motion carried 5-0.`;
  });
  return asItems(items.join('\n\n'));
}

testFacts([
  ...rows('en', reader('en', asItems, outline), [
    [
      [
        '!The harbour\n…\n\n!Attachments\n1. Letter from the school\n2. Map of the harbour\n\n!The school\n…\n',
        '!Attachments\n1. Letter from the school\n2. Map of the harbour\n\n!Adjournment\n…',
      ],
      'The harbour; The school; Adjournment',
    ],
    [
      [
        '!SITE VISITS\n…\n\n!Attachments:\n1. Letter of the residents\n',
        '!HARBOUR DUES - 22/018 - PIER OF THE OLD TOWN\n…\n\n!Attachments:\n1. Letter of the residents\n',
        '!GRANTS TO CLUBS\n…\n\n!Attachments:\n1. Letter of the residents\n\n!THE NEW LIBRARY\n…\n\n!Attachments:',
        '1. Letter of the residents',
      ],
      'SITE VISITS; HARBOUR DUES - 22/018 - PIER OF THE OLD TOWN; GRANTS TO CLUBS; THE NEW LIBRARY',
    ],
    [
      [
        '!1. Boathouse\n\nRESOLVED that the lease be signed.\n\n!2. Lights\n',
        'The plan was approved.\f!LEASE OF THE BOATHOUSE\n\n!1. Parties\n\nThe Parties clause of the lease.\n',
        '!2. Term\n\nThe Term clause of the lease.\n\n!3. Rent\n\nThe Rent clause of the lease.\n\n!4. Notice\n',
        'The Notice clause of the lease.',
      ],
      '1 Boathouse; 2 Lights',
    ],
    [
      [
        '!1. Boathouse\n\nThe lease was approved.\n\n!2. Lights\n\nThe plan was approved.\n\n!Appendix 1: Lease\n',
        '!1. Parties\n\nThe Parties clause of the lease.\n\n!2. Term\n\nThe Term clause of the lease.\n\n!3. Rent\n',
        'The Rent clause of the lease.\n\n!4. Notice\n\nThe Notice clause of the lease.',
      ],
      '1 Boathouse; 2 Lights',
    ],
    [
      [
        '!1. Boathouse\n\nThe lease was approved.\n\nAppendix 1: Lease\fAppendix 2: Site map\n\n!2. Lights\n',
        'The plan was approved.',
      ],
      '1 Boathouse; 2 Lights',
    ],
    [
      '!1. Budget\n…\n\n!2. STATUS OF THE LANDFILL REVIEW\n!Attachments: Review.pdf\n…',
      '1 Budget; 2 STATUS OF THE LANDFILL REVIEW',
    ],
    [
      [
        '!1. Budget\n…\nThe Commission adopted the budget at Annex I.\n\n!2. Emblem\n…',
        'The Commission adopted the emblem at Annex II.\fAnnex I\n\n!BUDGET FOR 2005\n\n…\n\n!3. Fees\n…\fAnnex II',
        '\n!THE EMBLEM OF THE HARBOUR\n\n…',
      ],
      '1 Budget; 2 Emblem',
    ],
    [
      [
        '!Budget\n\n…\n\n!Close\n\n…\nThe meeting closed at 9 pm.\n\n!Appendix A – Slides of the treasurer\n',
        '(members only)',
      ],
      'Budget; Close',
    ],
    [
      [
        '!1. Budget\n…\nThe Commission adopted the budget at Annex I.\n\n!2. Emblem\n…',
        'The Commission adopted the emblem at Annex II.\fAnnex I\n\n!3. Any other business\n…\n',
        'The meeting closed at 9 pm.',
      ],
      '1 Budget; 2 Emblem; 3 Any other business',
    ],
    [
      [
        '!1. Harbour\n…\n\n!2. School\n…\n\n!3. Roads\n…\n\n!4. Close\n…\n',
        'The meeting closed at 9 pm.\f!Notes of the Harbour Committee\n\n!1. The mole\n…\n\n!2. The lights\n…',
      ],
      '1 Harbour; 2 School; 3 Roads; 4 Close',
    ],
  ]),
  ...rows('da', reader('da', asItems, outline), [
    [
      [
        '!1. Molen\n\nPlanen blev godkendt.\n\nBilag:\n\n1. Kort\n2. Notat\n3. Tilbud\n4. Tegning\n\n!2. Skolen\n',
        'Sagen blev udsat.',
      ],
      '1 Molen; 2 Skolen',
    ],
    [
      [
        '1. Molen\n\nPlanen blev godkendt.\n\nBilag:\n\n1. Kort\n2. Notat\n3. Tilbud\n4. Tegning\n\n2. Skolen\n',
        'Sagen blev udsat.',
      ],
      '1 Molen; 2 Skolen',
    ],
    [
      [
        '!1. Molen\n\nPlanen blev godkendt.\n\nBilag:\n\n!1. Kort\n!2. Notat\n!3. Tilbud\n!4. Tegning\n\n!2. Skolen',
        '\nSagen blev udsat.',
      ],
      '1 Molen; 2 Skolen',
    ],
    ['1. Molen\n\nPlanen blev godkendt.\n\nBilag:\n\n1. Kort\n\n2. Skolen\n\nSagen blev udsat.', '1 Molen; 2 Skolen'],
  ]),
  ...rows('en', reader('en', asItems, mainItems), [
    [
      [
        '!1. Harbour\n…\n\n!2. School\n…\n\n!3. Roads\n…\n\n!4. Close\n…\n',
        'The meeting closed at 9 pm.\f!Confidential matters\n\n!5. The lease\n…',
      ],
      '1 Harbour; 2 School; 3 Roads; 4 Close; 5 The lease',
    ],
  ]),
  ...rows(
    'an attachment with a file number is no item',
    reader('en', withNumberedReports, ({ items }) =>
      items.map((item) => [item.number, item.decisions.length].join(': ')),
    ),
    ['Attachments:\n', '!Attachments:\n\n'].map((label) => [label, ['1: 1', '2: 1', '3: 1', '4: 1']]),
  ),
]);
