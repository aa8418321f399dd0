// People in columns and tables.
import { asAttendance, reader } from './minutes-frames.ts';
import { list, people, statuses } from './record-summaries.ts';
import { miss, rows, testFacts } from './table.ts';

testFacts([
  ...rows('en', reader('en', asAttendance, people), [
    [
      [
        'Board Members Present:      Guests:\nAnn Holm                    Bo Ek',
        'Cara Dam                    Dan Friis\nEva Gram\nFinn Hald',
      ],
      list([
        'Ann Holm present; Bo Ek present guest; Cara Dam present; Dan Friis present guest; Eva Gram present',
        'Finn Hald present',
      ]),
    ],
    [
      'Attendance\nName            Title\nAnn Holm        Chair\nBo Ek           Treasurer\nCara Dam        Clerk',
      'Ann Holm present chair; Bo Ek present; Cara Dam present secretary',
    ],
    [
      [
        'Of seven members six met, and one substitute:\nLab    Anna Holm (chair), Bo Ek, Carla\n       Dam',
        'Con    Ida Lund, Dan Friis (substitute for Per Lind)\nInd    Eva Gram\nGreen  Tor Bay',
      ],
      list([
        'Anna Holm present chair; Bo Ek present; Carla Dam present; Dan Friis present substitute for Per Lind',
        'Eva Gram present; Ida Lund present; Per Lind substituted; Tor Bay present',
      ]),
      miss(
        'Anna Holm present chair; Bo Ek present; Carla Dam present; Dan Friis present substitute for Per Lind; Eva Gram present; Green Tor Bay present; Ida Lund present; Per Lind substituted',
      ),
    ],
    [
      'Present:\nAnna Holm     Member\nBo Ek         Member    arrived at 7.25 pm\nCarla Dam     Member',
      'Anna Holm present; Bo Ek partial; Carla Dam present',
    ],
    [
      'Board members:\nName               Present\nAnna Holm\nBo Ek              left at 19:30\nIda Lund',
      'Anna Holm present; Bo Ek partial; Ida Lund present',
    ],
    [
      [
        'Date               Place\nPresent:\nName               Party\nAnna Holm          LAB',
        'Bo Ek              Greens\nIda Lund           LAB',
      ],
      'Anna Holm present; Bo Ek present; Ida Lund present',
    ],
    [
      [
        'Present:\n1.) Chairman        Anna Holm\n2.) Secretary       Bo Ek\n3.) Councillor      Ida Lund',
        '4.)  "              Dan Friis',
      ],
      'Anna Holm present chair; Bo Ek present secretary; Dan Friis present; Ida Lund present',
    ],
    [
      [
        'Members:      Anna Holm       Chair\n              Bo Ek           Director of Care',
        '              Ida Lund        Director (by video link)',
        '              Dan Friis       Director (until 11:45)',
      ],
      'Anna Holm present chair; Bo Ek present; Dan Friis partial; Ida Lund remote',
    ],
  ]),
  ...rows('da', reader('da', asAttendance, people), [
    [
      [
        'I mødet deltager:\nFormand                Anna Holm\nBestyrelsesmedlem      Bo Ek',
        'Bestyrelsesmedlem Ida Lund\nForbrugervalgt         Dan Friis',
        'Direktør               Carla Dam (går kl. 15.30)',
      ],
      'Anna Holm present chair; Bo Ek present; Carla Dam partial staff; Dan Friis present; Ida Lund present',
    ],
    [
      'Afbud:\nHans og Vibeke Holm            Bo Ek\nCarla Dam                      Ida Lund',
      'Bo Ek excused; Carla Dam excused; Hans Holm excused; Ida Lund excused; Vibeke Holm excused',
    ],
    [
      [
        'Medlemmer som mødte:\nAnna Holm                         Formand         AP',
        'Bo Ek                             Medlem          FRP',
        'Carla Dam                         Medlem          SP',
      ],
      'Anna Holm present chair; Bo Ek present; Carla Dam present',
    ],
    [
      [
        'Fraværende:\nNavn                    Parti           Stedfortræder',
        'Anna Holm               A               Bo Ek\nCarla Dam               V               Dan Friis',
        'Eva Lind                C',
      ],
      list([
        'Anna Holm substituted; Bo Ek present substitute for Anna Holm; Carla Dam substituted',
        'Dan Friis present substitute for Carla Dam; Eva Lind absent',
      ]),
    ],
  ]),
  ...rows('es', reader('es', asAttendance, people), [
    [
      [
        '!Regidores Propietarios          Regidores Suplentes\nAna Solano Mora                 Luis Vega Rojas',
        'Eva Campos Gil                  Olga Soto Díaz',
      ],
      list([
        'Ana Solano Mora present; Eva Campos Gil present; Luis Vega Rojas present substitute',
        'Olga Soto Díaz present substitute',
      ]),
    ],
  ]),
  ...rows('no', reader('no', asAttendance, people), [
    [
      [
        '!Følgende møtte:\n!Navn               Funksjon         Liste       Møtte for',
        'Anna Holm          leder            A\nBo Ek              medlem           H',
        'Ida Lund           varamedlem       A           Dan Gram\n\nForfall: Dan Gram (A)',
      ],
      'Anna Holm present chair; Bo Ek present; Dan Gram substituted; Ida Lund present substitute for Dan Gram',
    ],
  ]),
  ...rows('de', reader('de', asAttendance, people), [
    [
      [
        'Anwesend sind:\nVorsitzende\nFrau Anna Holm                CDU\n\nRatsmitglieder',
        'Herr Bo Ek                    CDU\nFrau Ida Lund                 SPD Vertretung für Herrn Friis\n',
        'Es fehlten entschuldigt:\nHerr Dan Friis                SPD',
      ],
      'Anna Holm present chair; Bo Ek present; Dan Friis substituted; Ida Lund present substitute for Dan Friis',
    ],
    [
      [
        'Anwesend sind die Abgeordneten:\n\nJan Ott, Altdorf                    Ida Roth, Bad Neuhof',
        'Eva Kern, Bad Neuhof                  (ab Punkt 2)\n  - Vorsitzende -                   Max Lang, Altdorf',
        'Udo Senn, Altdorf                   Rosa Thal, Bad Neuhof\n\nEs fehlen entschuldigt die Abgeordneten\n',
        'Karl Wied, Altdorf',
      ],
      list([
        'Eva Kern present chair; Ida Roth partial; Jan Ott present; Karl Wied excused; Max Lang present',
        'Rosa Thal present; Udo Senn present',
      ]),
      miss(
        'Eva Kern partial; Ida Roth present; Jan Ott present; Karl Wied excused; Max Lang present chair; Rosa Thal present chair; Udo Senn present',
      ),
    ],
  ]),
  ...rows('en', reader('en', asAttendance, statuses), [
    [
      [
        'Present:   Ann Holm                           Chair,',
        '           Bo Ek, Carla Dam                   Aldermen,',
        '           Ida Lund, Dan Gram                 Councillors,',
        '           Eva Friis                          Clerk.',
      ],
      'Ann Holm present; Bo Ek present; Carla Dam present; Dan Gram present; Eva Friis present; Ida Lund present',
    ],
    [
      [
        '          Present\n          Anna Holm (S), chair           Bo Ek (C), 2nd deputy leader',
        '          Ida Lund (S)                   Eva Gram (C)',
        '          Dan Friis (S)                  Carla Dam (C)\nRC 41     Reports of the auditors',
      ],
      'Anna Holm present; Bo Ek present; Carla Dam present; Dan Friis present; Eva Gram present; Ida Lund present',
    ],
    [
      '!Present:\nHolm, Dr. Anna        Mayor\nEk, Bo                Member\nLund-Dam, Carla       Member',
      'Anna Holm present; Bo Ek present; Carla Lund-Dam present',
    ],
    [
      [
        '!Present:\nDam Vinter, Carla      Delegates of the pupils:\nEk Gram, Bo            Friis Dam, Ida',
        'Holm Lund, Anna        Press:\nLind Berg, Eva         Daily News\nMoe Krag, Per          Evening News',
      ],
      list([
        'Anna Holm Lund present; Bo Ek Gram present; Carla Dam Vinter present; Eva Lind Berg present',
        'Ida Friis Dam present; Per Moe Krag present',
      ]),
      miss(
        'Anna Holm Lund present; Bo Ek Gram present; Carla Dam Vinter present; Daily News present; Eva Lind Berg present; Evening News present; Ida Friis Dam present; Per Moe Krag present',
      ),
    ],
  ]),
]);
