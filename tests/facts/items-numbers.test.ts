// The forms and the order of item numbers.
import { asItems, belowHeader, reader } from './minutes-frames.ts';
import { list, outline } from './record-summaries.ts';
import { rows, testFacts } from './table.ts';

testFacts([
  ...rows('en', reader('en', asItems, outline), [
    [
      '!1. Opening\n…\n\n!1. The harbour\n…\n\n!1. The school\n…\n\n!1. Adjournment\n…',
      '1 Opening; 1 The harbour; 1 The school; 1 Adjournment',
    ],
    [
      'i. Election of a chair\n…\n\n2. The accounts\n…\n\n3. The harbour\n…\n\n4. Next meeting\n…',
      '1 Election of a chair; 2 The accounts; 3 The harbour; 4 Next meeting',
    ],
    [
      '!I Election of a chair\n…\n\n!II The harbour\n…\n\n!III The school\n…',
      'I Election of a chair; II The harbour; III The school',
    ],
    [
      [
        '(1)     25-0000\n\nThe harbour and all that belongs to it, as was asked for in May\n\n…\n\n(2)     25-0001',
        '\nThe school and all that belongs to it, as was asked for in May\n\n…\n\n(3)     25-0002\n',
        'The lamps and all that belongs to it, as was asked for in May\n\n…',
      ],
      list([
        '1 The harbour and all that belongs to it, as was asked for in May',
        '2 The school and all that belongs to it, as was asked for in May',
        '3 The lamps and all that belongs to it, as was asked for in May',
      ]),
    ],
    [
      [
        '!1. Pier b\n\n…\n\n!2. Pier c\n\n…\n\n!6. Pier g\n\n…\n\n!3. Pier d\n\n…\n\n!4. Pier e\n\n…\n\n!5. Pier f',
        '\n…\n\n!7. Pier h\n\n…',
      ],
      '1 Pier b; 2 Pier c; 6 Pier g; 3 Pier d; 4 Pier e; 5 Pier f; 7 Pier h',
    ],
    [
      '1. Election of a chair\n…\n\n2. The harbour\n…\n\n3. Any other business\n…',
      '1 Election of a chair; 2 The harbour; 3 Any other business',
    ],
    [
      [
        '!Item 1.\n!Election of a chair\n\n…\f!Item 2.\n!The harbour\n\n…\f!Item 3.\n!The school\n\n…\f!Item 4.',
        '!Next meeting\n\n…',
      ],
      '1 Election of a chair; 2 The harbour; 3 The school; 4 Next meeting',
    ],
    ['!1. Fees (2021-0000100)\n…\n\n!2. Harbour (2021-0000101)\n…', '1 Fees (2021-0000100); 2 Harbour (2021-0000101)'],
    [
      '!61 HARBOUR DRIVE\n\n…\n\n!62 MILL TERRACE\n\n…\n\n!63 PIER LANE\n\n…',
      '61 HARBOUR DRIVE; 62 MILL TERRACE; 63 PIER LANE',
    ],
    [
      [
        '!CAB.41 APOLOGIES\nThere were none.\n\n!CAB.42 MINUTES\nThey were read.\n\n!CAB.43 BUDGET\nIt was told of.',
        '\n!CAB.44 CLOSING\nIt ended at nine.',
      ],
      'CAB.41 APOLOGIES; CAB.42 MINUTES; CAB.43 BUDGET; CAB.44 CLOSING',
    ],
    ['!1. March newsletter\n\n…\n\n!2. Roads\n\n…\n\n!3. Lights\n\n…', '1 March newsletter; 2 Roads; 3 Lights'],
    ['!1. Roads\n\n…\n\n!2. May Day\n\n…\n\n!3. Lights\n\n…', '1 Roads; 2 May Day; 3 Lights'],
    ['!1. Roads\n\n…\n\n!2. Lights\n\n…\n\n!3. April 2021 accounts\n\n…', '1 Roads; 2 Lights; 3 April 2021 accounts'],
    [
      '!1. JANUARY BILLS\n\n…\n\n!2. FEBRUARY BILLS\n\n…\n\n!3. MARCH BILLS\n\n…',
      '1 JANUARY BILLS; 2 FEBRUARY BILLS; 3 MARCH BILLS',
    ],
    [
      'Agenda:\n1. Election of a chair\n2. The harbour\n\n1. Election of a chair\n…\n\n2. The harbour\n…',
      '1 Election of a chair; 2 The harbour',
    ],
    [
      [
        '(1)\nREPORT relative to the pier.\n\n…\n',
        '!Ayes: Ek, Holm, Lund, Berg, Dahl, Falk, Gran, Hoel, Juul (9); Nays: (0)\n\n(2)',
        'REPORT relative to the fees.\n\n…\n',
        '!Ayes: Ek, Holm, Lund, Berg, Dahl, Falk, Gran, Hoel, Juul (9); Nays: (0)\n\n(3)',
        'REPORT relative to the clubs.\n\n…\n',
        '!Ayes: Ek, Holm, Lund, Berg, Dahl, Falk, Gran, Hoel, Juul (9); Nays: (0)\n\n(4)',
        'REPORT relative to the school.\n\n…\n',
        '!Ayes: Ek, Holm, Lund, Berg, Dahl, Falk, Gran, Hoel, Juul (9); Nays: (0)\n\n(5)',
        'REPORT relative to the park.\n\n…\n',
        '!Ayes: Ek, Holm, Lund, Berg, Dahl, Falk, Gran, Hoel, Juul (9); Nays: (0)',
      ],
      list([
        '1 REPORT relative to the pier.; 2 REPORT relative to the fees.; 3 REPORT relative to the clubs.',
        '4 REPORT relative to the school.; 5 REPORT relative to the park.',
      ]),
    ],
  ]),
  ...rows('en', reader('en', belowHeader, outline), [
    ['27. May 2015, 4 p.m.\n\n!1. Roll call\n…\n\n!2. The harbour\n…', '1 Roll call; 2 The harbour'],
  ]),
  ...rows('es', reader('es', asItems, outline), [
    [
      [
        '!PRIMERO.- LECTURA DEL ACTA\n…\n\n!SEGUNDO.- OBRAS DEL PUERTO\n…\nPRIMERO. Aprobar las obras del puerto.',
        'SEGUNDO. Dar cuenta de este acuerdo.\n\n!TERCERO.- RUEGOS Y PREGUNTAS\n…',
      ],
      'PRIMERO LECTURA DEL ACTA; SEGUNDO OBRAS DEL PUERTO; TERCERO RUEGOS Y PREGUNTAS',
    ],
  ]),
  ...rows('no', reader('no', asItems, outline), [
    [
      [
        '!Saksnr                  Utvalg                  Møtedato',
        '029/31                  Formannskapet           14.04.2031\n\n!Ny brygge ved torget\n…\n',
        '!Formannskapet - 029/31\n!FS - vedtak:\nPlanen godkjennes.\n',
        '!Saksnr                  Utvalg                  Møtedato',
        '007/31                  Kommunestyret           02.03.2031',
        '030/31                  Formannskapet           14.04.2031\n\n!Tilskudd til lag\n…\n',
        '!Formannskapet - 030/31\n!FS - vedtak:\nPlanen godkjennes.\n',
        '!Saksnr                  Utvalg                  Møtedato',
        '031/31                  Formannskapet           14.04.2031\n\n!Mast på Storåsen\n…\n',
        '!Formannskapet - 031/31\n!FS - vedtak:\nPlanen godkjennes.',
      ],
      '029/31 Ny brygge ved torget; 030/31 Tilskudd til lag; 031/31 Mast på Storåsen',
    ],
  ]),
  ...rows('fi', reader('fi', asItems, outline), [
    [
      [
        'Sivistyslautakunta      § 61                    24.09.2031\n\n!Kirjaston ajat\n…\n',
        'Sivistyslautakunta      § 62                    24.09.2031\n\n!Koulun piha',
        '…\fSivistyslautakunta      § 62                    24.09.2031\n\n…\n\n!Valaistus\n…\n',
        'Sivistyslautakunta      § 63                    24.09.2031\n\n!Retket\n…',
      ],
      '61 Kirjaston ajat; 62 Koulun piha; 63 Retket',
    ],
  ]),
  ...rows('sv', reader('sv', asItems, outline), [
    [
      [
        '!§ 46                                        Diarienummer HN 2031-118\n!Ny brygga i inre hamnen\n…\n',
        '!§ 47                                        Diarienummer HN 2031-120\n!Avgifter för båtplatser\n…\n',
        '!§ 48                                        Diarienummer HN 2031-131\n!Muddring av farleden\n…',
      ],
      '46 Ny brygga i inre hamnen; 47 Avgifter för båtplatser; 48 Muddring av farleden',
    ],
  ]),
  ...rows('da', reader('da', asItems, outline), [
    [
      [
        '!§ 21\n\n632.21\n\n!Bro nr. 21\n\n…\n\n!§ 22\n\n632.22\n\n!Bro nr. 22\n\n…\n\n!§ 23\n\n632.23\n',
        '!Bro nr. 23\n\n…',
      ],
      '21 Bro nr. 21; 22 Bro nr. 22; 23 Bro nr. 23',
    ],
    [
      [
        '!1. Veje\n\nDer var ikke noget nyt.\n\n!2. August Holms legat\n\nDer var ikke noget nyt.\n\n!3. Lys\n',
        'Der var ikke noget nyt.',
      ],
      '1 Veje; 2 August Holms legat; 3 Lys',
    ],
    [
      [
        'Dagsorden\n\nÅbne punkter\n\n1. Havnen\n2. Skolen\n\nLukkede punkter\n\n3. Salg af grund\n\n…\f!1. Havnen',
        '\n…\n\n!2. Skolen\n\n…\n\n!3. Salg af grund\n\n…',
      ],
      '1 Havnen; 2 Skolen; 3 Salg af grund',
    ],
    [
      [
        'Dagsorden:\n1. Valg af dirigent\n2. Regnskabet for foreningen\n3. Valg til bestyrelsen\n',
        '!Ad 1. Valg af dirigent\nAnn Holm blev valgt og takkede for valget.\n\n!Ad 2. Regnskabet for foreningen',
        'Regnskabet blev godkendt.\n\n!Ad 3. Valg til bestyrelsen\nBo Ek blev valgt for to år.',
      ],
      '1 Valg af dirigent; 2 Regnskabet for foreningen; 3 Valg til bestyrelsen',
    ],
  ]),
  ...rows('de', reader('de', asItems, outline), [
    [
      [
        '!1. Wege\n\nEs gab keine Fragen.\n\n!2. Oktober Markt\n\nEs gab keine Fragen.\n\n!3. Licht\n',
        'Es gab keine Fragen.',
      ],
      '1 Wege; 2 Oktober Markt; 3 Licht',
    ],
  ]),
]);
