// Attendance and officers of the meeting that are named in sentences and under items.
import { asAttendance, belowHeader, reader } from './minutes-frames.ts';
import { list, people, statuses } from './record-summaries.ts';
import { miss, rows, testFacts } from './table.ts';

testFacts([
  ...rows('da club', reader('da club', belowHeader, people), [
    ['1. Valg af dirigent\nDirigent Anna Holm\n\n2. Havnen\n…', 'Anna Holm present chair'],
    [
      [
        '1. Valg af dirigent og referent\nAnna Holm, F5 blev valgt som dirigent.',
        'Bo Ek, A25 blev valgt som referent.\n\n2. Havnen\n…\n\n3. Eventuelt\n…',
      ],
      'Anna Holm present chair; Bo Ek present secretary',
    ],
    [
      [
        '1. Valg af dirigent og referent\nSom dirigent blev valgt Anna Holm, som konstaterede, at alt var i orden.',
        '\n2. Havnen\n…\n\n3. Eventuelt\n…',
      ],
      'Anna Holm present chair',
    ],
    [
      [
        '1. Valg af dirigent og referent\nAnna Holm, 2R, valgtes. Hun fastslog, at alt var i orden.\n\n2. Havnen\n…',
        '\n3. Eventuelt\n…',
      ],
      'Anna Holm present chair',
    ],
    [
      '1. Valg af dirigent og referent\nAnna Holm er dirigent og referent\n\n2. Havnen\n…\n\n3. Eventuelt\n…',
      'Anna Holm present chair',
    ],
    [
      [
        'Derudover var bestyrelsen samt Anna Quist Dahl (AQD) og Bo Ek Holm (BEH) fra Holm Ejendomme as repræsenteret.',
        '\n1. Valg af dirigent og referent',
        'Bestyrelsen foreslog AQD som dirigent og BEH som referent, som blev valgt uden modkandidater.\n\n2. Havnen',
        '…',
      ],
      'Anna Quist Dahl present chair; Bo Ek Holm present secretary',
    ],
  ]),
  ...rows('da', reader('da', asAttendance, people), [
    [
      'Til stede: Anna Holm, Bo Ek\nAnna Holm forlod mødet kl. 17.20 under behandling af punkt 2.',
      'Anna Holm partial; Bo Ek present',
    ],
    ['Fra bestyrelsen var Anna Holm, Bo Ek og Ida til stede.', 'Anna Holm present; Bo Ek present; Ida present'],
    ['Til stede: Bo Ek\n\nRevisor Ida Holm deltog under pkt. 2.', 'Bo Ek present; Ida Holm partial guest'],
    ['Alle medlemmer var mødt undtagen Bo Ek (V), der havde meldt afbud.', 'Bo Ek excused'],
    ['Fremmødte: Der var repræsenteret 52 af foreningens 81 ejere.', ''],
    [
      'Medlemmerne var mødt, bortset fra Anna Holm og Bo Ek, der havde meldt afbud.',
      'Anna Holm excused; Bo Ek excused',
    ],
  ]),
  ...rows('en', reader('en', asAttendance, people), [
    ['Present: Holm, Ek (arrived at 7.45pm) and Dam', 'Dam present; Ek partial; Holm present'],
    [
      'The board convened at 6 pm, with Moss, Lund and Berg present, and Pike absent.',
      'Berg present; Lund present; Moss present; Pike absent',
    ],
    [
      'The meeting was called to order at 7 pm, with Holm, Ek and Dam present, and 13 guests.',
      'Dam present; Ek present; Holm present',
    ],
    [
      'The meeting was called to order at 7 pm, with Holm, Ek and 8 guests present, and Dam and Friis absent.',
      'Dam absent; Ek present; Friis absent; Holm present',
    ],
    [
      [
        'The meeting was called to order by Supervisor Holm at 7:00 PM.',
        'Board members present were Trustee Ek, Trustee Dam and Supervisor Holm. Clerk Gram was also present.',
      ],
      'Dam present; Ek present; Gram present secretary; Holm present chair',
    ],
  ]),
  ...rows('da', reader('da', belowHeader, people), [
    [
      'Til stede: Anna Holm, Bo Ek\n\n{items}\nBo Ek deltog ikke i sagens behandling.',
      'Anna Holm present; Bo Ek partial',
    ],
    [
      [
        'Medlemmer: Anna Holm (A), Bo Ek (V)\n\n1. Havnen 1\n…\nBeslutning\nGodkendt.\nFraværende: Bo Ek (V)\n',
        '2. Havnen 2\n…\nBeslutning\nGodkendt.\nFraværende: Bo Ek (V)\n\n3. Havnen 3\n…\nBeslutning\nGodkendt.',
        'Fraværende: Bo Ek (V)\n\n4. Havnen 4\n…\nBeslutning\nGodkendt.\nFraværende: Bo Ek (V)\n\n5. Havnen 5\n…',
        'Beslutning\nGodkendt.\nFraværende: Bo Ek (V)',
      ],
      'Anna Holm present; Bo Ek absent',
    ],
    [
      'Til stede: Anna Holm, Bo Ek\n\n{items}\n\nReferent: Carla Dam\n\nDan Friis, kommunaldirektør',
      'Anna Holm present; Bo Ek present; Carla Dam present secretary',
    ],
  ]),
  ...rows('en', reader('en', belowHeader, people), [
    [
      'Present: Dr. Ann Holm, Mr. Bo Ek\n\n{items}\nDr. Holm recused herself from voting on this item.',
      'Ann Holm present; Bo Ek present',
    ],
    [
      [
        'Roll Call\nMembers Present: Holm, Ek (2); Absent: Dam, Friis (2)\n\n{items}\n\nENDING ROLL CALL',
        'Holm, Ek, Dam (3); Absent: Friis (1)\n\nWhereupon it did adjourn.',
      ],
      'Dam partial; Ek present; Friis absent; Holm present',
    ],
    [
      'Present: Holm, Ek, Dam\n\n{items}\n\n3. Roads\n…\n\n4. Lights\n…\nAYES: Holm, Ek\nNOES: None\nABSENT: Dam',
      'Dam present; Ek present; Holm present',
    ],
  ]),
  ...rows('de', reader('de', belowHeader, people), [
    [
      '1. Begrüssung\n…\nAls Stimmenzähler werden auf Vorschlag gewählt: Bo Ek und Anna Holm.\n\n2. Rechnung\n…',
      'Anna Holm present teller; Bo Ek present teller',
    ],
  ]),
  ...rows('da club', reader('da club', asAttendance, people), [
    [
      'Valg af bestyrelsesmedlemmer og suppleanter:\nAnna Holm, Skovvej 2\nBo Ek, Skovvej 4',
      '',
      miss('Anna Holm present chair; Bo Ek present'),
    ],
  ]),
  ...rows('no club', reader('no club', belowHeader, people), [
    [
      [
        '!1 Valg av ordstyrer\nStyret foreslår Anna Holm.\n\nValgt ved akklamasjon.\n\n!2 Leie\n…\n\n!3 Havnen\n…\n',
        '!4 Eventuelt\n…',
      ],
      'Anna Holm present chair',
    ],
    [
      [
        '!1 Valg av paraferer\nAnna Holm og Bo Ek\n\nValgt ved akklamasjon\n\n!2 Leie\n…\n\n!3 Havnen\n…\n',
        '!4 Eventuelt\n…',
      ],
      'Anna Holm present keeper-of-minutes; Bo Ek present keeper-of-minutes',
    ],
    [
      [
        '!1 Valg av referenter\nAnna Holm og Bo Ek blir valgt til referenter\n\n!2 Leie\n…\n\n!3 Havnen\n…\n',
        '!4 Eventuelt\n…',
      ],
      'Anna Holm present secretary; Bo Ek present secretary',
    ],
    [
      [
        'Sak 1 Godkjenne innkallingen\n…\n\nSak 2 Velge dirigent(er)\nVedtak: Anna Holm ble valgt ved akklamasjon.',
        '\nSak 3 Velge protokollfører(e)\nVedtak: Bo Ek og Ida Lund',
        'Til tellekorps ble Dan Gram og Eva Friis oppnevnt av dirigenten.\n\nSak 4 Årsberetning\n…',
      ],
      list([
        'Anna Holm present chair; Bo Ek present secretary; Dan Gram present teller; Eva Friis present teller',
        'Ida Lund present secretary',
      ]),
    ],
  ]),
  ...rows('en', reader('en', asAttendance, statuses), [
    [
      'Called to order at 5 pm. Holm, Ek (arrived 5:20) & Dam present. Friis excused. Director Ida Lund present.',
      'Dam present; Ek partial; Friis excused; Holm present; Ida Lund present',
    ],
  ]),
]);
