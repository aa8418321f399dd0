// The decisions of items in tables and forms.
import { asItems, inFirstItem, reader } from './minutes-frames.ts';
import { decisionTexts } from './record-summaries.ts';
import { miss, rows, testFacts } from './table.ts';

testFacts([
  ...rows('en', reader('en', asItems, decisionTexts), [
    [
      [
        '!No.      Subject                 Decision\n1        The harbour             Approved.',
        '2        The school              Postponed.\n3        The road                Approved as proposed.',
      ],
      'Approved.; Postponed.; Approved as proposed.',
    ],
    [
      [
        '!1. Minutes\nThey were read.\n\n!2. Any other business\nThere was none.\n',
        '!Ref     Action                                  Owner',
        '1.1     Mend the fence by the mill              Holm\n1.2     Instruct solicitors on the lease        Ek',
      ],
      '-; -',
      miss('They were read.; -'),
    ],
    [
      [
        '!Item                                                                  Action\n\n!1. The fence',
        'The chair said that the gate was open and asked that it be shut.      BE',
        'The Board approved the new fence by the mill.\n\n!2. The boat',
        'It was told that the boat had not been seen since the summer.         IH',
        'The Board approved the search for it.\n\n!3. Any other business',
        'There was none.                                                       Clerk',
      ],
      'The Board approved the new fence by the mill.; The Board approved the search for it.; -',
    ],
    [
      [
        '!Item                                                                  Action\n\n!1. The fence',
        'The chair said that the gate was open and asked that it be shut.      BE',
        'The Board approved the new fence by the mill.\n\n!2. The boat',
        'It was told that the boat had not been seen since the summer.         IH',
        'The Board approved the search for it.\n\n!3. Any other business',
        'There was none.                                                       All members',
      ],
      'The Board approved the new fence by the mill.; The Board approved the search for it.; -',
    ],
    [
      [
        '!1. The harbour\n…\n\nDecision No. 7: The plan.\n\n!2. The school\n…\n\nDecision No. 8: The plan.\n',
        '!3. The pier\n…\n\nDecision No. 9: The plan.\n\n!4. The lamps\n…\n\nDecision No. 10: The plan.',
      ],
      'The plan.; The plan.; The plan.; The plan.',
    ],
  ]),
  ...rows('da', reader('da', asItems, decisionTexts), [
    [
      [
        '!Pkt.  Emne                      Referat/beslutning                          Ansvarlig',
        '1     Godkendelse af referat    Godkendt.                                   Bo\n',
        '2     Vaskeriet                 Maskinen er gammel og larmer.               Ida',
        '                                Det blev besluttet at købe en ny.\n',
        '3     Eventuelt                 Julefrokost i december.                     Ib',
      ],
      'Godkendt.; Det blev besluttet at købe en ny.; -',
    ],
    [
      [
        '!Pkt.  Emne                            Sagsfremstilling                Referat / beslutning',
        '1     Bænke                           Der mangler to ved søen.        Vi prøver med en af træ.\n',
        '2     Hegnet                          Det er faldet.                  Bo ringer til tømreren.\n',
        '3     Eventuelt                       Ingenting.',
      ],
      'Vi prøver med en af træ.; Bo ringer til tømreren.; -',
    ],
    [
      [
        '!Emne                      Formål                  Referat',
        '1. Lejrskole              Beslutning              Der blev talt om prisen.',
        '                          Må der tages betaling?  Beslutning: Udsat til næste møde.\n',
        '2. Skolefesten            Drøftelse               Der mangler hjælpere.\n',
        '3. Økonomi                Orientering             Der er penge nok.',
      ],
      'Udsat til næste møde.; -; -',
    ],
    [
      [
        '!Sag nr. 1               Meddelelser\nBeslutning:             Til efterretning.\n',
        '!Sag nr. 2               Havnen\nBilag:                  Kort over havnen',
        'Beslutning:             Godkendt.',
      ],
      'Til efterretning.; Godkendt.',
    ],
    [
      [
        '!Sag nr. 1           Meddelelser\nSag fra:            Formanden\nBeslutning:         Til efterretning.\n',
        '!Sag nr. 2           Ny port ved havnen\nIndstilling:        At porten males.',
        'Beslutning:         Porten males i maj.',
      ],
      'Til efterretning.; Porten males i maj.',
    ],
    [
      [
        '1-21-78-3-24\n!1. Godkendelse af dagsorden\n!Beslutning\nDagsordenen blev godkendt.\n\n1-21-78-4-24',
        '!2. Regnskab for havnen\n!Beslutning\nRegnskabet blev godkendt.\n\n1-21-78-5-24\n!3. Budget for havnen',
        '!Beslutning\nBudgettet blev forkastet.',
      ],
      'Dagsordenen blev godkendt.; Regnskabet blev godkendt.; Budgettet blev forkastet.',
    ],
    [
      [
        'Emne            1. Godkendelse af dagsorden\n\n!Beslutning\nDagsordenen blev godkendt.\n',
        'Emne            2. Regnskab for havnen\n\n!Beslutning\nRegnskabet blev godkendt.\n',
        'Emne            3. Budget for havnen\n\n!Beslutning\nBudgettet blev forkastet.',
      ],
      'Dagsordenen blev godkendt.; Regnskabet blev godkendt.; Budgettet blev forkastet.',
    ],
    [
      [
        '!1. Godkendelse af dagsorden\n!Beslutning\nDagsordenen blev godkendt.\n\nLUKKET DAGSORDEN\n',
        '!2. Regnskab for havnen\n!Beslutning\nRegnskabet blev godkendt.',
      ],
      'Dagsordenen blev godkendt.; Regnskabet blev godkendt.',
    ],
  ]),
  ...rows('en', reader('en', inFirstItem, decisionTexts), [
    [
      '!Decision\nThe budget was approved.\n\nDraft budget 2024.docx (41 KB)\n\nAccounts.pdf (1,044 KB)',
      'The budget was approved.; -',
    ],
    ['!Decision\nApproved.\n\nAppendix 1: Inspection report\n\nAppendix 2: Map', 'Approved.; -'],
  ]),
]);
