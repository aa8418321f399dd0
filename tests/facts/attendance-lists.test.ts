// Lists of people under labels, with groups and substitutes.
import { asAttendance, belowHeader, reader } from './minutes-frames.ts';
import { list, people } from './record-summaries.ts';
import { miss, rows, testFacts } from './table.ts';

testFacts([
  ...rows('en', reader('en', asAttendance, people), [
    [
      [
        'Present: Councillor A Holm (Leader) in the Chair\nCouncillors B Ek, C Dam and D Friis\n',
        'In attendance: Ida Lund, Director of Care',
      ],
      'A Holm present chair; B Ek present; C Dam present; D Friis present; Ida Lund present staff',
    ],
    [
      [
        '!Present: Councillor Mrs Holm (Chairman)\n!Councillors Ek (Vice-Chairman), Dam and Ms Friis\n',
        'Officers in attendance: Ida Lund (Clerk)',
      ],
      'Dam present; Ek present vice-chair; Friis present; Holm present chair; Ida Lund present secretary',
    ],
    [
      [
        'PRESENT: Mr B W Holm (Chairman), Mr A Ek and Mrs C Dam',
        'IN ATTENDANCE: Dr D Friis (Director of Public Health) and Ms E Gram (Clerk)\nApologies: Mr F Hald',
      ],
      list([
        'A Ek present; B W Holm present chair; C Dam present; D Friis present staff; E Gram present secretary',
        'F Hald excused',
      ]),
    ],
    [
      'Directors present:\nAnn Holm\nBo Ek – representing Acme, alternate for Cara Dam\nApologies\nCara Dam',
      'Ann Holm present; Bo Ek present substitute for Cara Dam; Cara Dam substituted',
    ],
    [
      'Present: Ann Holm, Bo Ek (until HB 19.06), Ida Lund, from item 4',
      'Ann Holm present; Bo Ek partial; Ida Lund partial',
    ],
    [
      [
        '!Time       7.30 pm\n!Present    Greens: A. Holm, B. Ek\n            Centre: C. Dam',
        '            Liberals: D. Lund\n!Absent     E. Gram',
      ],
      'A. Holm present; B. Ek present; C. Dam present; D. Lund present; E. Gram absent',
    ],
    [
      'Present: M.J. van der Laan, C.P.H. de Wit, J.W. Terp',
      'C.P.H. de Wit present; J.W. Terp present; M.J. van der Laan present',
    ],
    [
      'PRESENT:\nDivision 1:      Ann Holm\nDivision 2:      Vacant\nDivision 3:      Bo Ek',
      'Ann Holm present; Bo Ek present',
    ],
    [
      [
        'Present: Ida Lund (Chair), Carla Dam',
        'Staff: Anna Holm, engineer of the works of the town; Per Ek, treasurer',
        'Ida Lund left the meeting at 9.15 pm.',
      ],
      'Anna Holm present staff; Carla Dam present; Ida Lund partial chair; Per Ek present staff',
    ],
  ]),
  ...rows('da', reader('da', asAttendance, people), [
    [
      [
        'Mødested:   Byrådssalen\nMedlemmer:  Anna Holm (A) - formand, Bo Ek (V), Carla Dam (C), Dan Friis (O)',
        'Fraværende: Dan Friis',
      ],
      'Anna Holm present chair; Bo Ek present; Carla Dam present; Dan Friis absent',
    ],
    [
      'Til stede:\nBorgmester Anna Holm (A)\nBo Ek (V), næstformand\n\nAfbud:\nCarla Dam (C)',
      'Anna Holm present chair; Bo Ek present vice-chair; Carla Dam excused',
    ],
    [
      [
        'Deltagere:\nForældrevalgte: Anna Holm, Bo Ek\nFra ledelsen: Carla Dam (skoleleder)\nAfbud: Dan Friis',
        'Referent: Eva Gram',
      ],
      'Anna Holm present; Bo Ek present; Carla Dam present staff; Dan Friis excused; Eva Gram present secretary',
    ],
    ['Til stede: Anna Holm\nKopi: Bo Ek, Carla Dam', 'Anna Holm present'],
    [
      'Deltagere: Anna Holm (A)\nFraværende: Bo Ek (C). I stedet mødte Carla Dam (C).',
      'Anna Holm present; Bo Ek substituted; Carla Dam present substitute for Bo Ek',
    ],
    [
      'Deltagere: Anna Holm (A), Carla Dam (C) (stedfortræder for Bo Ek)',
      'Anna Holm present; Bo Ek substituted; Carla Dam present substitute for Bo Ek',
    ],
    [
      'Deltagere: Anna Holm (A)\nAfbud:\nBo Ek (O) - Carla Dam (O) mødte som stedfortræder.',
      'Anna Holm present; Bo Ek substituted; Carla Dam present substitute for Bo Ek',
    ],
    ['Til stede: Anna Holm (A), formand, og Bo Ek', 'Anna Holm present chair; Bo Ek present'],
    [
      'Til stede: Anna Holm (A), Bo Ek (V) og stedfortræder Carla Dam (C) for Dan Friis (C).',
      'Anna Holm present; Bo Ek present; Carla Dam present substitute for Dan Friis; Dan Friis substituted',
    ],
    [
      'Til stede: Anna Holm (A), Bo Ek (V). Som stedfortræder deltog Carla Dam (C) for Dan Friis (C).',
      'Anna Holm present; Bo Ek present; Carla Dam present substitute for Dan Friis; Dan Friis substituted',
    ],
    [
      'Til stede:\nAnna Holm, Roklubben\nBo Ek, Skak\nCarla Dam, SSB (gik før punkt 2)\nDan Friis, Havnen',
      'Anna Holm present; Bo Ek present; Carla Dam partial; Dan Friis present',
    ],
    [
      'Til stede: Anna Holm, Bo Ek,\n           Carla Dam, Dan Friis',
      'Anna Holm present; Bo Ek present; Carla Dam present; Dan Friis present',
    ],
    ['!Til stede:\n\n!Bådfolket:\nAnna Holm\nBo Ek\nCarla Dam', 'Anna Holm present; Bo Ek present; Carla Dam present'],
    [
      'Til stede:\nSF\nAnna Holm\nBo Ek\nLISTE Ø\nCarla Dam\n\nAfbud:\nDan Friis',
      'Anna Holm present; Bo Ek present; Carla Dam present; Dan Friis excused',
    ],
    [
      'Til stede:\n\nJUR: Anna Holm, Bo Ek\nFraværende: Carla Dam\n\nMED: Dan Friis, Ida Lund',
      'Anna Holm present; Bo Ek present; Carla Dam absent; Dan Friis present; Ida Lund present',
      miss('Anna Holm present; Bo Ek present; Carla Dam absent; Dan Friis unknown unknown; Ida Lund unknown unknown'),
    ],
    ['Fraværende: Bo Ek. I stedet deltog Carla Dam.', 'Bo Ek substituted; Carla Dam present substitute for Bo Ek'],
    [
      'Bo Ek havde meldt afbud, og Carla Dam deltog i stedet.',
      'Bo Ek substituted; Carla Dam present substitute for Bo Ek',
    ],
    ['Til stede: Anna Holm. Som stedfortræder deltog Carla Dam.', 'Anna Holm present; Carla Dam present substitute'],
    [
      'Fraværende: Bo Ek (V) – Carla Dam (V) deltog som stedfortræder',
      'Bo Ek substituted; Carla Dam present substitute for Bo Ek',
    ],
    ['Fraværende: Bo Ek med lovligt forfald.', 'Bo Ek excused'],
    ['Fraværende: Bo Ek (uden afbud), Carla Dam (afbud)', 'Bo Ek absent; Carla Dam excused'],
    [
      'Deltagere: Anna Holm, Bo Ek og Carla Dam. Bo Ek ankom kl. 16.20.',
      'Anna Holm present; Bo Ek partial; Carla Dam present',
    ],
    [
      'Til stede: Anna Holm, orlogskaptajn Bo Ek, dekan Carla Dam',
      'Anna Holm present; Bo Ek present; Carla Dam present',
    ],
    [
      'Fraværende:\nBo Ek (V) – i stedet deltog Carla Dam (V)\nMedlemmer:\nAnna Holm (A), Bo Ek (V), Dan Gram (F)',
      'Anna Holm present; Bo Ek substituted; Carla Dam present substitute for Bo Ek; Dan Gram present',
    ],
  ]),
  ...rows('en', reader('en', belowHeader, people), [
    [
      '1. Present\nCllr A Holm (Chairman), Cllr B Ek\n\n2. Apologies\nCllr C Dam\n\n3. Minutes\n…\n\n4. Harbour\n…',
      'A Holm present chair; B Ek present; C Dam excused',
    ],
    [
      [
        '1. CALL TO ORDER\nThe Chair called it to order.\n\n2. ROLL CALL\nMember Holm - present\nMember Ek - absent',
        'Member Dam - present\n\n3. MINUTES\n…',
      ],
      'Dam present; Ek absent; Holm present',
    ],
  ]),
  ...rows('de', reader('de', asAttendance, people), [
    [
      'Anwesend waren: Anna Holm, Max Ott (bei Pkt. 6 abwesend)\nNicht entschuldigt war: Ida Roth',
      'Anna Holm present; Ida Roth absent; Max Ott partial',
    ],
    ['Anwesend: Anna Holm, Per Ek', 'Anna Holm present; Per Ek present'],
  ]),
  ...rows('no', reader('no', asAttendance, people), [
    [
      'Følgende fra administrasjonen møtte:\nteknisk sjef Anna Holm\nplanlegger Bo Ek',
      'Anna Holm present staff; Bo Ek present staff',
    ],
    ['Møtte fra administrasjonen:\nAnna Holm, daglig leder', 'Anna Holm present staff'],
  ]),
  ...rows('fr', reader('fr', asAttendance, people), [
    [
      'Sont présents : Madame Anne Roy, Monsieur Luc Gagnon\n\nMadame Ève Caron, greffière, est aussi présente.',
      'Anne Roy present; Luc Gagnon present; Ève Caron present secretary',
    ],
  ]),
  ...rows('da club', reader('da club', asAttendance, people), [
    [
      'Til stede:\nAndelshavere ifølge fremmødelisten\n\nAnna Holm, formand\n\nBo Ek',
      'Anna Holm present chair; Bo Ek present',
    ],
  ]),
  ...rows('en', reader('en', asAttendance, people), [
    ['!Present\nCllr Anna Holm (Labour, East Ward)\nCllr Bo Ek (Green, Lake Ward)', 'Anna Holm present; Bo Ek present'],
  ]),
  ...rows('de', reader('de', asAttendance, people), [
    [
      '!Anwesend:\nHolm, Anna\n\n!Entschuldigt fehlen:\nGram, Eva\n\n!Ortssprecher\nFriis, Dan',
      'Anna Holm present; Dan Friis excused; Eva Gram excused',
    ],
  ]),
  ...rows('party and ward', reader('en', asAttendance, people), [
    [
      '!Present\nCllr Ida Lund (Independent, Mill Green)\nCllr Dan Gram (Conservative, Kings Heath)',
      'Dan Gram present; Ida Lund present',
    ],
  ]),
  ...rows('de, forms of address', reader('de', asAttendance, people), [
    [
      'Anwesend:\nFr. Roth, Hr. Lang\nFr. Sommer, Hr. Brandt\nFr. Vogel, Hr. Kranz',
      'Brandt present; Kranz present; Lang present; Roth present; Sommer present; Vogel present',
    ],
    [
      'Anwesend:\nHr. Jan Ott\nFr. Roth f. Hr. Lang\nHr. Max F. Brandt',
      'Jan Ott present; Lang substituted; Max F. Brandt present; Roth present substitute for Lang',
    ],
  ]),
]);
