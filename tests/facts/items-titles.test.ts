// Headings without numbers, the end of a title, and lines that only look like headings.
import { asItems, belowHeader, reader, whole } from './minutes-frames.ts';
import { list, outline } from './record-summaries.ts';
import { miss, rows, testFacts } from './table.ts';

testFacts([
  ...rows('en', reader('en', belowHeader, outline), [
    [
      '!Place\nTown Hall\n\n!Pool Report\n…\n\n!New Business\n…\n\n!The school\n…',
      'Pool Report; New Business; The school',
    ],
  ]),
  ...rows('en', reader('en', asItems, outline), [
    [
      [
        '!Agenda\n!Approval of the minutes\n!The harbour\n!The school\n!Next meeting\n\n!Approval of the minutes\n…',
        '\n!The harbour\n…\n\n!The school\n…\n\n!Next meeting\n…',
      ],
      'Approval of the minutes; The harbour; The school; Next meeting',
    ],
    [
      '!Pool Report\n…\n\n!• Trips of the year\n\n!New Business\n…\n\n!The school\n…',
      'Pool Report; New Business; The school',
    ],
    [
      [
        '!Sympathy\n…\n\n!Harbour\n…\n\n!Roads\n…\n\n!Schools\n…\n\n!Parks\n…\n\n!Libraries\n…\n\n!Minutes',
        'On the proposal of A. Ek the minutes of the meeting held on 4th February 2008 were adopted.\n',
        '!Correspondence\n…',
      ],
      'Sympathy; Harbour; Roads; Schools; Parks; Libraries; Minutes; Correspondence',
    ],
    ['!Pool Report\n…\n\n!New Business\n…', 'Pool Report; New Business'],
    [
      'Public comments were heard by the board.\n\nThe agenda was approved after motion by Holm.',
      'Public comments were heard by the board.; The agenda was approved after motion by Holm.',
      miss('The agenda was approved after motion by Holm.'),
    ],
    [
      [
        'APPROVED\n\n!1. Harbour\n\nEk moved to approve the plan, seconded by Holm. Motion carried 5-0.\n',
        '!2. School\n\n…',
      ],
      '1 Harbour; 2 School',
    ],
    [
      [
        'These minutes were approved on 7 June 2021.\n\n!1. Harbour\n',
        'Ek moved to approve the plan, seconded by Holm. Motion carried 5-0.\n\n!2. School\n\n…',
      ],
      '1 Harbour; 2 School',
    ],
    [
      [
        'LIBRARY: …\n…\n\nTREASURER: The treasurer read the balances of May and of June.\n\nCLERK: …\n…\n',
        'HARBOUR: …\n…\n\nPARKS: …\n…',
      ],
      'LIBRARY; TREASURER; CLERK; HARBOUR; PARKS',
    ],
    [
      [
        'LIBRARY: …\n…\n\nTREASURER: The treasurer read the balances of May and of June.\n\nCLERK: …\n…\n',
        'MOTION CARRIED.\n\nHARBOUR: …\n…\n\nPARKS: …\n…',
      ],
      'LIBRARY; TREASURER; CLERK; HARBOUR; PARKS',
    ],
    [
      [
        'LIBRARY: …\n…\n\nTREASURER: The treasurer read the balances of May and of June.\n\nCLERK: …\n…\n',
        'MOTION CARRIED UNANIMOUSLY, BY ALL MEMBERS\n\nHARBOUR: …\n…\n\nPARKS: …\n…',
      ],
      'LIBRARY; TREASURER; CLERK; HARBOUR; PARKS',
    ],
    [
      [
        'LIBRARY: …\n…\n\nTREASURER: The treasurer read the balances of May and of June.\n\nCLERK: …\n…\n',
        'MOTION CARRIED (3 TO 2)\n\nHARBOUR: …\n…\n\nPARKS: …\n…',
      ],
      'LIBRARY; TREASURER; CLERK; HARBOUR; PARKS',
    ],
    [
      '!1. Minutes of May\n…\n\n!2. Courses\n…\n\nNEW COURSES APPROVED\n\n!3. Parking\n…\n\n!4. Any other business\n…',
      '1 Minutes of May; 2 Courses; 3 Parking; 4 Any other business',
    ],
    [
      '1. Roll call: Holm, Lund, Ek\n\n2. Minutes: Those of May\n\n3. Next meeting: June',
      '1 Roll call; 2 Minutes; 3 Next meeting',
    ],
    [
      '1. Welcome of the new members\n…\n\n2. The summer party\n…\n\n3. The new kitchen\n…\n\n4. Recess: 7:03 p.m.\n…',
      '1 Welcome of the new members; 2 The summer party; 3 The new kitchen; 4 Recess',
    ],
    [
      [
        'CONVENE: The meeting was called to order at seven in the hall.\n\n!ROLL CALL:\nAnna Holm\n\n!MINUTES:',
        'The minutes of May were approved.\n\n!HARBOUR:\n…\n\n!SCHOOL:\n…\n\n!PIER:\n…',
      ],
      'CONVENE; ROLL CALL; MINUTES; HARBOUR; SCHOOL; PIER',
      miss('ROLL CALL; MINUTES; HARBOUR; SCHOOL; PIER'),
    ],
    [
      [
        '1. APPROVAL OF MINUTES The minutes of May were approved as they had been',
        'settled, as the members wished it to be.\n',
        '2. HARBOUR LIGHTS The clerk told the members that all of the lamps had been',
        'settled, as the members wished it to be.\n',
        '3. NEXT MEETING The place of the next meeting in June has not as yet been',
        'settled, as the members wished it to be.',
      ],
      '1 APPROVAL OF MINUTES; 2 HARBOUR LIGHTS; 3 NEXT MEETING',
    ],
    [
      [
        '(22-370) Resolution No. 15, “Approving the Plan of the City for the Harbour, the Mole and its Lights, as told,',
        'and Amending the Plan for the Shore as the Local Plan of the City for the Next Ten Years.” Adopted.\n',
        '(22-371) Resolution No. 16, “Approving the Plan of the City for the Harbour, the Mole and its Lights, as told,',
        'and Amending the Plan for the Shore as the Local Plan of the City for the Next Ten Years.” Adopted.\n',
        '(22-372) Resolution No. 17, “Approving the Plan of the City for the Harbour, the Mole and its Lights, as told,',
        'and Amending the Plan for the Shore as the Local Plan of the City for the Next Ten Years.” Adopted.',
      ],
      list([
        '22-370 Resolution No. 15, “Approving the Plan of the City for the Harbour, the Mole and its Lights, as told, and Amending the Plan for the Shore as the Local Plan of the City for the Next Ten Years.”',
        '22-371 Resolution No. 16, “Approving the Plan of the City for the Harbour, the Mole and its Lights, as told, and Amending the Plan for the Shore as the Local Plan of the City for the Next Ten Years.”',
        '22-372 Resolution No. 17, “Approving the Plan of the City for the Harbour, the Mole and its Lights, as told, and Amending the Plan for the Shore as the Local Plan of the City for the Next Ten Years.”',
      ]),
    ],
    [
      [
        '1. CALL TO ORDER: Clerk Holm called the meeting to order at 6:35 p.m.\n\n2. HARBOUR LIGHTS\n…\n\n3. ROADS',
        '…\n\n4. THE SCHOOL\n…',
      ],
      '1 CALL TO ORDER; 2 HARBOUR LIGHTS; 3 ROADS; 4 THE SCHOOL',
    ],
    [
      [
        'Fire report: None.\n\nOld business:\n\nThe roof is dry again.\n\nNew business:\n\nThe yard is open.\n',
        'Announcements: None.',
      ],
      'Fire report; Old business; New business; Announcements',
    ],
    [
      [
        '!The harbour\n…\n\nROOM 4 Ann Holm\n…\n\n!The school\n…\n\nROOM 17 Bo Ek\n…\n\n!The library\n…\n',
        'ROOM 2 Eva Lund\n…',
      ],
      'The harbour; The school; The library',
    ],
  ]),
  ...rows('da', reader('da', asItems, outline), [
    [
      [
        '!Til behandling - for åbne døre\n\n!1. Ny mole\n\n!Beslutning\n\nDagsordenspunkt 1: Ny mole\n\nGodkendt.\n',
        '!2. Skolen\n\nPunkt 2 blev udsat.\n\n!Til behandling - for lukkede døre\n\n!3. Salg af grund',
      ],
      '1 Ny mole; 2 Skolen; 3 Salg af grund',
    ],
    [
      '!Godkendelse af dagsorden\n…\n\n!Nye vedtægter\n…\n\n!Punkt 10c – gaver\n…\n\n!Eventuelt\n…',
      'Godkendelse af dagsorden; Nye vedtægter; Punkt 10c – gaver; Eventuelt',
      miss('Godkendelse af dagsorden; Nye vedtægter; 10c gaver; Eventuelt'),
    ],
    [
      'Dagsordenen blev enstemmigt godkendt.\n\n!1. Molen\n\nSagen blev udsat.\n\n!2. Skolen\n\nIntet nyt.',
      'Dagsordenen blev enstemmigt godkendt.; 1 Molen; 2 Skolen',
    ],
    ['!1. Havnen\n…\n\n!2. Huset\n…\n\nFOR: 10\n\nBLANK: 1\n\nIMOD: 22\n\n!3. Haven\n…', '1 Havnen; 2 Huset; 3 Haven'],
  ]),
  ...rows('fi', reader('fi', whole, outline), [
    [
      [
        '!                       Uuden sataman rakentaminen\n',
        'Tiivistelmä            Satamasta on laadittu suunnitelma ja se on esitelty.\n',
        'Esittelyteksti         Kaupungin on laadittava selvitys asiasta ja se on annettava valtuuston käsiteltäväksi ensi vuonna.',
        '\nPäätösesitys           Suunnitelma hyväksytään.\n\nPäätös                 Päätösesitys hyväksyttiin.',
      ],
      'Uuden sataman rakentaminen',
    ],
    [
      [
        '!Uuden sataman rakentaminen\n\n…\n\n!Kaupunginhallitus 20.3.2017 § 10\n\n!Kaupunginjohtajan esitys:',
        'Päätetään hyväksyä suunnitelma ja antaa se valtuuston käsiteltäväksi ensi vuonna.\n\n!Päätös:',
        'Hyväksyttiin esitys.',
      ],
      'Uuden sataman rakentaminen',
    ],
  ]),
  ...rows('no', reader('no', asItems, outline), [
    [
      [
        '!Sak 1 Havna\n…\n\n!Sak 2 Huset\n…\n\nPkt. 1 vedtatt mot 8 stemmer.\n\nPkt. 2 enstemmig vedtatt.\n',
        '!Sak 3 Eventuelt\n…',
      ],
      '1 Havna; 2 Huset; 3 Eventuelt',
    ],
  ]),
  ...rows('fr', reader('fr', asItems, outline), [
    [
      [
        '!1. Approbation du compte administratif         Délibération 2031-12\n\n…\n',
        '!2. Rénovation de la salle des fêtes et         Délibération 2031-13',
        '!demande de subventions au titre du fonds\n\n…\n\n!3. Questions diverses\n\n…',
      ],
      list([
        '1 Approbation du compte administratif',
        '2 Rénovation de la salle des fêtes et demande de subventions au titre du fonds; 3 Questions diverses',
      ]),
    ],
  ]),
]);
