// Sub-items, and numbered text that is no item.
import { asItems, reader } from './minutes-frames.ts';
import { list, mainItems, outline } from './record-summaries.ts';
import { miss, rows, testFacts } from './table.ts';

testFacts([
  ...rows('en', reader('en', asItems, outline), [
    [
      [
        '!Election of a chair\n1. The council heard the report on the harbour and thanked its author.',
        '2. The council asked for another report on the costs of it next year.\n\n!The harbour',
        '3. The council heard the report on the harbour and thanked its author.',
        '4. The council asked for another report on the costs of it next year.\n\n!The school',
        '5. The council heard the report on the harbour and thanked its author.',
        '6. The council asked for another report on the costs of it next year.',
      ],
      'Election of a chair; The harbour; The school',
    ],
    [
      [
        '!CONSENT CALENDAR\n\n(08-233) Minutes of the meeting in May\n\n…\n\n(08-234) Bills of the month\n\n…\n',
        '!REGULAR AGENDA ITEMS\n\n(08-235) Lease of the harbour\n\n…\n\n(08-236) Roof of the school\n\n…\n',
        '!ORAL COMMUNICATIONS\n\nNone.',
      ],
      list([
        'CONSENT CALENDAR; > 08-233 Minutes of the meeting in May; > 08-234 Bills of the month',
        'REGULAR AGENDA ITEMS; > 08-235 Lease of the harbour; > 08-236 Roof of the school; ORAL COMMUNICATIONS',
      ]),
    ],
    [
      '!1 The feast\n…\n\n!1.1 place\n…\n\n!2 The school\n…\n\n!2.1 DJ-Set\n…\n\n!3 Other business\n…',
      '1 The feast; > 1.1 place; 2 The school; > 2.1 DJ-Set; 3 Other business',
    ],
    [
      [
        '!1. The harbour\n…\n',
        'Item 2, “Consideration of the harbour”, was commented on by many of those who had come.\n',
        '2 (Bo Ek and Ada Holm)\n\n!2. The school\n…\n\n!3. The budget\n…',
      ],
      '1 The harbour; 2 The school; 3 The budget',
    ],
    [
      '!1. Roll call\n…\n\n!2. The harbour\n…\n\n!3. The school\n…\n\n9 chairs were bought\n…\n\n!4. Next meeting\n…',
      '1 Roll call; 2 The harbour; 3 The school; 4 Next meeting',
    ],
    [
      '!76. Apologies\n…\n\n!77. The harbour\n1) …\n2) …\n3) …\n\n!78. Next meeting\n…',
      '76 Apologies; 77 The harbour; 78 Next meeting',
    ],
    [
      '!HEARINGS\n\n!1. Holm Ltd\n…\n\n!2. Lund Ltd\n…\n\n!NEW BUSINESS\n\n!1. Holm Ltd\n…\n\n!2. Lund Ltd\n…',
      'HEARINGS; > 1 Holm Ltd; > 2 Lund Ltd; NEW BUSINESS; > 1 Holm Ltd; > 2 Lund Ltd',
    ],
    [
      '7. REGULAR ITEMS\n\n7.A. The harbour\n…\n\n7.B. The school\n…\n\n8. MINUTES\n…',
      '7 REGULAR ITEMS; > 7.A The harbour; > 7.B The school; 8 MINUTES',
    ],
    [
      [
        '!1. Harbour\n\n      1. Paint\n      2. Ropes\n      3. Buoys\n      4. Ladders\n      5. Lamps',
        '      6. Signs\n      7. Chains\n      8. Planks\n',
        'Ek moved to approve the plan, seconded by Holm. Motion carried 5-0.\n\n!2. School\n\n…\n\n!3. Mooring fees',
        '\nHolm moved to approve the fee, seconded by Ek. Motion failed 1-4.',
      ],
      '1 Harbour; 2 School; 3 Mooring fees',
    ],
    [
      [
        '!1 Harbour\n1.1 On motion of Mr. Ek, seconded by Ms. Lund, the Board received the report.\n',
        '1.2 On motion of Mr. Ek, seconded by Ms. Lund, the Board bought the boat.\n\n!2 School',
        '2.1 On motion of Mr. Ek, seconded by Ms. Lund, the Board received the report.\n',
        '2.2 On motion of Mr. Ek, seconded by Ms. Lund, the Board bought the boat.\n\n!3 Roads',
        '3.1 On motion of Mr. Ek, seconded by Ms. Lund, the Board received the report.\n',
        '3.2 On motion of Mr. Ek, seconded by Ms. Lund, the Board bought the boat.',
      ],
      list([
        '1 Harbour; > 1.1 On motion of Mr. Ek, seconded by Ms. Lund, the Board received the report.',
        '> 1.2 On motion of Mr. Ek, seconded by Ms. Lund, the Board bought the boat.; 2 School',
        '> 2.1 On motion of Mr. Ek, seconded by Ms. Lund, the Board received the report.',
        '> 2.2 On motion of Mr. Ek, seconded by Ms. Lund, the Board bought the boat.; 3 Roads',
        '> 3.1 On motion of Mr. Ek, seconded by Ms. Lund, the Board received the report.',
        '> 3.2 On motion of Mr. Ek, seconded by Ms. Lund, the Board bought the boat.',
      ]),
      miss('1 Harbour; 2 School; 3 Roads'),
    ],
    [
      [
        '!1. REPORTS\n1-A Discussion on the fees of the harbour.\n…\n\n1-B Report of the master of the harbour.\n…',
        '\n!2. PLANS\n2-A Discussion on the fees of the harbour.\n…\n\n2-B Report of the master of the harbour.\n…',
      ],
      list([
        '1 REPORTS; > 1-A Discussion on the fees of the harbour.; > 1-B Report of the master of the harbour.',
        '2 PLANS; > 2-A Discussion on the fees of the harbour.; > 2-B Report of the master of the harbour.',
      ]),
    ],
    [
      '!1 Works\n!1.1 The mole\n…\n\n!1.2 The lights\n…\n\n!2 Plans\n!2.1 The mole\n…\n\n!2.2 The lights\n…',
      '1 Works; > 1.1 The mole; > 1.2 The lights; 2 Plans; > 2.1 The mole; > 2.2 The lights',
    ],
    [
      [
        '!1 Hearings\n…\n\n!2 Requests\n2.1 The club on the harbour has asked for a licence to sell beer.\n',
        'The licence was granted.\n\n2.2 The baker in the old town would like to open on Sundays.\n',
        'The licence was granted.\n\n2.3 Two neighbours have asked that the lights be put out at night.\n',
        'The licence was granted.\n\n!3 Closing\n…',
      ],
      list([
        '1 Hearings; 2 Requests; > 2.1 The club on the harbour has asked for a licence to sell beer.',
        '> 2.2 The baker in the old town would like to open on Sundays.',
        '> 2.3 Two neighbours have asked that the lights be put out at night.; 3 Closing',
      ]),
    ],
    [
      [
        '!SITE VISITS\n41.  …\n42.  …\n43.  …\n\n!HARBOUR DUES - 22/018 - PIER OF THE OLD TOWN\n44.  …\n45.  …',
        '46.  …\n\n!GRANTS TO CLUBS\n47.  …\n48.  …\n49.  …\n\n!THE NEW LIBRARY\n410.  …\n411.  …\n412.  …',
      ],
      'SITE VISITS; HARBOUR DUES - 22/018 - PIER OF THE OLD TOWN; GRANTS TO CLUBS; THE NEW LIBRARY',
    ],
    [
      [
        '!I. Call to Order\nThe mayor called the meeting to order.\n\n!II. Reports\n\n1. Roads\n2. Parks\n3. Water',
        'All were read.\n\n!III. New Business\n\n1. Plow\n2. Mill\nBoth were told of.\n\n!IV. Adjournment',
        'It ended.',
      ],
      'I Call to Order; II Reports; III New Business; IV Adjournment',
    ],
    [
      [
        '!1. The harbour\n…\n\n!2. The school\n…\n\n3) Holm seconded the motion that\n\nthe yard be closed.\n',
        '!3. The pier\n…',
      ],
      '1 The harbour; 2 The school; 3 The pier',
    ],
  ]),
  ...rows('da', reader('da', asItems, outline), [
    [
      [
        '1. Havnen nr. 1\n   a. der er 50 medlemmer\n   b. der er to både\n\n2. Havnen nr. 2',
        '   a. der er 50 medlemmer\n   b. der er to både\n\n3. Havnen nr. 3\n   a. der er 50 medlemmer',
        '   b. der er to både\n\n4. Havnen nr. 4\n   a. der er 50 medlemmer\n   b. der er to både\n\n5. Forsikring',
        '   a. Ved brand: klubben er dækket af den forsikring, som den har.\n\n6. Diverse\n…',
      ],
      '1 Havnen nr. 1; 2 Havnen nr. 2; 3 Havnen nr. 3; 4 Havnen nr. 4; 5 Forsikring; 6 Diverse',
    ],
    [
      [
        '!1. Beretning\n…\n\n!2. Valg til bestyrelsen\n\n   a.    1 kasserer (2 år)\n   Bo Ek\n',
        '   b.    2 medlemmer (1 år)\n   Ada Holm\n\n!3. Eventuelt\n…',
      ],
      '1 Beretning; 2 Valg til bestyrelsen; > a 1 kasserer (2 år); > b 2 medlemmer (1 år); 3 Eventuelt',
      miss('1 Beretning; 2 Valg til bestyrelsen; 3 Eventuelt'),
    ],
    [
      [
        '!Punkt 1 Konstituering\n\n!a) Valg af dirigent\nAnna Holm blev valgt.\n\n!b) Forretningsorden',
        'Den blev godkendt.\n\n!Punkt 2 Indkomne forslag\n\n!Forslag 1: Ny bro\nDet blev vedtaget.\n',
        '!Forslag 2: Nyt skur\nDet faldt.\n\n!Punkt 3 Eventuelt\nDer var intet.',
      ],
      list([
        '1 Konstituering; > a Valg af dirigent; > b Forretningsorden; 2 Indkomne forslag; > 1 Ny bro; > 2 Nyt skur',
        '3 Eventuelt',
      ]),
    ],
    [
      [
        '!1. Godkendelse af referat\nDet blev godkendt.\n\n!2. Meddelelser',
        'a. Formanden har talt med kommunen. Det gik godt.\nb. Der er kommet fire breve i maj. De er besvaret.\n',
        '!3. Eventuelt\nDer var intet.',
      ],
      '1 Godkendelse af referat; 2 Meddelelser; 3 Eventuelt',
    ],
    [
      [
        '!1. Godkendelse af referat\nDet blev godkendt.\n\n!2. Meddelelser',
        'a) Taget – det er tæt igen efter stormen i maj. Godt.\nb) Haven – der er plantet fire nye æbletræer. Godt.',
        '\n!3. Eventuelt\nDer var intet.',
      ],
      '1 Godkendelse af referat; 2 Meddelelser; > a Taget; > b Haven; 3 Eventuelt',
      miss('1 Godkendelse af referat; 2 Meddelelser; 3 Eventuelt'),
    ],
    [
      [
        '1. Sommeren\n    a. Havnefesten\n        i. alle er velkomne\n        ii. der bliver kaffe',
        '            1. Bo henter den\n    b. Udflugten til fyret\n        i. alle er velkomne',
        '        ii. der bliver kaffe\n            1. Bo henter den\n2. Huset\n    a. Taget',
        '        i. alle er velkomne\n        ii. der bliver kaffe\n            1. Bo henter den',
        '    b. Nye vinduer\n        i. alle er velkomne\n        ii. der bliver kaffe',
        '            1. Bo henter den\n    c. Haven bag skuret\n        i. alle er velkomne',
        '        ii. der bliver kaffe\n            1. Bo henter den\n3. Eventuelt\n    a. Nøglerne',
        '        i. alle er velkomne\n        ii. der bliver kaffe\n            1. Bo henter den',
      ],
      list([
        '1 Sommeren; > a Havnefesten; > b Udflugten til fyret; 2 Huset; > a Taget; > b Nye vinduer',
        '> c Haven bag skuret; 3 Eventuelt; > a Nøglerne',
      ]),
    ],
    [
      [
        '!Pkt.  Emne                      Referat\n1     Godkendelse af referat    Godkendt.\n',
        '2     Vaskeriet                 2.1 Maskinen\n                                Den larmer.\n',
        '                                2.2 Priser\n                                De stiger.\n',
        '3     Gården                    3.1 Cykler\n                                De ryddes.\n',
        '                                3.2 Bænke\n                                De males.\n',
        '4     Eventuelt                 Julefrokost i december.',
      ],
      '1 Godkendelse af referat; 2 Vaskeriet; 3 Gården; 4 Eventuelt',
      miss(
        '1 Godkendelse af referat; 2 Vaskeriet; > 2.1 Maskinen; > 2.2 Priser; 3 Gården; > 3.1 Cykler; > 3.2 Bænke; 4 Eventuelt',
      ),
    ],
    [
      [
        '!1. Havnen\n\n…\n\nIndstilling\nFormanden indstiller\n\n    1. at planen godkendes\n\nBeslutning',
        'Godkendt.\n\n!2. Skolerne\n\n…\n\nIndstilling\nFormanden indstiller\n\n    1. at planen godkendes\n',
        'Beslutning\nGodkendt.\n\n!3. Vej\n\n…\n\nIndstilling\nFormanden indstiller\n\n    1. at planen godkendes\n',
        'Beslutning\nGodkendt.',
      ],
      '1 Havnen; 2 Skolerne; 3 Vej',
    ],
    [
      [
        '!1. Havnen\n\n…\n\nIndstilling\nFormanden indstiller,\n\n1. at planen godkendes\n\nBeslutning\nGodkendt.\n',
        '!2. Skolerne\n\n…\n\nIndstilling\nFormanden indstiller,\n\n1. at planen godkendes\n\nBeslutning\nGodkendt.',
        '\n!3. Vej\n\n…\n\nIndstilling\nFormanden indstiller,\n\n1. at planen godkendes\n\nBeslutning\nGodkendt.',
      ],
      '1 Havnen; 2 Skolerne; 3 Vej',
    ],
    [
      [
        '!§ 1 Bro nr. 1\n…\n\n!Imod\n\n!2 (Ann Ek ; Bo Holm ; Ida Lund)\n\n!§ 2 Bro nr. 2\n…\n\n!Imod\n',
        '!2 (Ann Ek ; Bo Holm ; Ida Lund)\n\n!§ 3 Bro nr. 3\n…\n\n!Imod\n\n!2 (Ann Ek ; Bo Holm ; Ida Lund)',
      ],
      '1 Bro nr. 1; 2 Bro nr. 2; 3 Bro nr. 3',
    ],
  ]),
  ...rows('es', reader('es', asItems, outline), [
    [
      [
        '!1.- El puerto nuevo\n…\n\nPRIMERO. Aprobar la propuesta presentada por el Alcalde.\n',
        'SEGUNDO. Notificar el acuerdo a los interesados.\n\n!2.- La plaza\n…\n',
        'PRIMERO. Aprobar la propuesta presentada por el Alcalde.\n',
        'SEGUNDO. Notificar el acuerdo a los interesados.\n\n!3.- El molino\n…\n',
        'PRIMERO. Aprobar la propuesta presentada por el Alcalde.\n',
        'SEGUNDO. Notificar el acuerdo a los interesados.',
      ],
      '1 El puerto nuevo; 2 La plaza; 3 El molino',
    ],
  ]),
  ...rows('en', reader('en', asItems, mainItems), [
    [
      [
        '!1. Roll call\n…\n\n!2. The harbour\n…\n\n!Works\n\n1. The mole\n…\n2. The lights\n…\n3. The ropes\n…\n',
        '!3. The school\n…\n\n!4. Next meeting\n…',
      ],
      '1 Roll call; 2 The harbour; 3 The school; 4 Next meeting',
    ],
    [
      [
        '!1. The harbour\n…\n\n!2. The school\n…\n\n!3. The budget\n…\n\n!4. The road\n…\n\n!Plans for the year\n',
        '1. A night of music\n2. A day of cleaning\n3. A journey\n\n!6. Other business\n…',
      ],
      '1 The harbour; 2 The school; 3 The budget; 4 The road; 6 Other business',
    ],
    [
      [
        '!1. Roll call\n…\n\n!2. Voting list\n…\n\n!Discussion of it\n…\n\n!3. Agenda\n…\n\n!4. Accounts\n…\n',
        '!5. Next meeting\n…',
      ],
      '1 Roll call; 2 Voting list; 3 Agenda; 4 Accounts; 5 Next meeting',
    ],
    [
      [
        '!1. Roll call\n…\n\n!Voting list\n…\n\n!Discussion of it\n…\n\n!Costs of it\n…\n\n!4. Accounts\n…\n',
        '!5. Next meeting\n…',
      ],
      '1 Roll call; 4 Accounts; 5 Next meeting',
      miss('1 Roll call; Voting list; Costs of it; 4 Accounts; 5 Next meeting'),
    ],
    [
      [
        '!1. The harbour\n…\n\n!Article 1: The lease\n…\n\n!Article 2: The costs\n…\n\n!2. The school\n…\n',
        '!Article 1: The lease\n…\n\n!Article 2: The costs\n…\n\n!3. The pier\n…\n\n!Article 1: The lease\n…\n',
        '!Article 2: The costs\n…\n\n!4. The lamps\n…\n\n!Article 1: The lease\n…\n\n!Article 2: The costs\n…',
      ],
      '1 The harbour; 2 The school; 3 The pier; 4 The lamps',
    ],
    [
      [
        '!1. Minutes of the last meeting\n…\n\nWHAT WAS SAID OF IT\n…\n\n!2. The mole\n…\n\nWHAT WAS SAID OF THAT',
        '…\n\n!3. The library\n…',
      ],
      '1 Minutes of the last meeting; 2 The mole; 3 The library',
    ],
  ]),
]);
