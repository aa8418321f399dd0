// Attendance that is given by marks and check boxes.
import { asAttendance, type FrameName, reader } from './minutes-frames.ts';
import { list, people } from './record-summaries.ts';
import { rows, testFacts } from './table.ts';

const names = ['Anna Holm', 'Bo Ek', 'Carla Dam', 'Dan Friis', 'Eva Lind'];
const statuses = (code: FrameName) =>
  reader(code, asAttendance, ({ attendance }) =>
    names.map((name) => attendance.find((each) => each.name === name)?.status).join(' '),
  );
/** The second and the last name have the `other` form. */
const marked = (form: string, other = 'NAME'): string[] =>
  names.map((name, i) =>
    (i === 1 || i === 4 ? other : form).replace('NAME', name).replace('PAD', ' '.repeat(24 - name.length)),
  );
const [twoAbsent, unknown] = ['present absent present present absent', 'unknown unknown unknown unknown unknown'];
const allPresent = 'present present present present present';

/** The label of the members, a legend, and the heads of a table. */
const legends: [FrameName, string, string, string, string][] = [
  ['en', 'Members:', '* denotes present', 'Name', 'Present'],
  ['da', 'Medlemmer:', '* = til stede', 'Navn', 'Til stede'],
  ['no', 'Medlemmer:', '* møtte', 'Navn', 'Møtt'],
  ['sv', 'Ledamöter:', '* = närvarande', 'Namn', 'Närvarande'],
  ['fi', 'Jäsenet:', '* läsnä', 'Nimi', 'Läsnä'],
  ['de', 'Mitglieder:', 'Die mit * gekennzeichneten Mitglieder waren anwesend.', 'Name', 'Anwesend'],
  ['nl', 'Leden:', '(* = aanwezig)', 'Naam', 'Aanwezig'],
  ['fr', 'Membres :', '* présents', 'Nom', 'Présent'],
  ['es', 'Miembros:', '* Asistentes', 'Nombre', 'Presente'],
  ['pt', 'Membros:', '* presentes', 'Nome', 'Presente'],
];

testFacts([
  ...legends.flatMap(([code, label, legend, name, present]) =>
    rows(`${code}, marked`, statuses(code), [
      [[label, ...marked('NAME *'), '', legend], twoAbsent],
      [[`!${name.padEnd(24)}${present}`, ...marked('NAMEPADX')], twoAbsent],
    ]),
  ),
  ...legends.flatMap(([code]) =>
    rows(`${code}, bullets that wrap`, statuses(code), [
      [['{label} 5 - * Anna Holm, * Bo Ek, *', 'Carla Dam, * Dan Friis, *', 'Eva Lind'], allPresent],
      [['{label} Anna Holm, * Bo Ek, *', 'Carla Dam, * Dan Friis, * Eva Lind'], allPresent],
    ]),
  ),
  ...rows('en, marks against a printed total', statuses('en'), [
    [
      [
        'Present 3 - * Member Anna Holm, * Member Carla Dam, and *',
        '            Member Dan Friis',
        'Absent 2 - * Member Bo Ek, and * Member Eva Lind',
      ],
      twoAbsent,
    ],
    [
      [
        'Present 3 - * Member Anna Holm, Member Carla Dam, and *',
        '            Member Dan Friis',
        'Absent 2 - * Member Bo Ek, and Member Eva Lind',
      ],
      twoAbsent,
    ],
    [[`Present: 5 - ${marked('NAME', 'NAME*').join(', ')}`, '', '* absent'], allPresent],
  ]),
  ...rows('sv, a name without a box', statuses('sv'), [
    [
      ['Beslutande', '[X] Anna Holm', '[ ] Bo Ek', '[X] Carla Dam', '[X] Dan Friis', '', 'Ersätare', 'Eva Lind'],
      'present absent present present present',
    ],
  ]),
  ...rows('da, marks beside parties', statuses('da'), [
    [
      [
        '!Navn                    Til stede           Parti',
        ...marked('NAMEPADX                   A', 'NAMEPAD                    F'),
      ],
      twoAbsent,
    ],
  ]),
  ...rows('en, marked', statuses('en'), [
    [
      [
        ...names.map((name, i) => `${(i === 0 ? 'ROLL CALL       Present:' : '').padEnd(32)}${name}, Board Member`),
        '',
        '                Absent:         None',
        '',
        '                Staff:          Ivy Stone, Director',
      ],
      allPresent,
    ],
    [['Members:', ...marked('* Councillor NAME', 'Councillor NAME'), '* Present'], twoAbsent],
    [[`Councillors: ${marked('*NAME').join(', ')}`, '(* present)'], twoAbsent],
    [[`Members (those marked * were present): ${marked('NAME*').join(', ')}`], twoAbsent],
    [['Members:', ...marked('NAME', 'NAME*'), '', '* absent'], twoAbsent],
    [
      ['Members:', ...marked('NAME *', 'NAME †'), '', '* present † apologies'],
      twoAbsent.replaceAll('absent', 'excused'),
    ],
    [['Members:', ...marked('✓ NAME')], twoAbsent],
    [['Members:', ...marked('NAME ✓')], twoAbsent],
    [['Members:', ...marked('NAMEPAD✓')], twoAbsent],
    [['!Name                    Absent', ...marked('NAME', 'NAMEPADX')], twoAbsent],
    [['Members:', ...marked('NAME *')], unknown],
    [['Members:', ...marked('NAME', 'NAME *')], allPresent],
    [['Members:', ...marked('NAME #12')], allPresent],
    [['Members:', ...names, '', '* The auditor was present', '* The hall was cold'], allPresent],
    [['Members:', ...names, '', '* denotes present'], unknown],
    [['!Name                    Role          Present', ...marked('NAMEPADMember', 'NAMEPADMember')], unknown],
    [['!Name                    Present', ...marked('NAMEPADü')], unknown],
    [['Members:', ...marked('NAME (P)'), '', '(P) = present'], twoAbsent],
    [['Members:', ...marked('NAME (P)')], allPresent],
    [['Present:', ...marked('NAME', 'NAME*'), '', '* present as a substitute member'], allPresent],
    [['Present:', ...marked('NAME', 'NAME*'), '', '* present without a vote'], allPresent],
    [
      [`Present: ${marked('NAME', 'NAME*').join(', ').slice(0, -1)}`, '* attended by video link'],
      'present remote present present present',
    ],
    [['Present:', ...marked('NAME *')], allPresent],
    [['Members:', ...marked('NAME *'), '', '* non-voting'], allPresent],
    [['Members:', ...marked('* NAME', '* NAME')], allPresent],
  ]),
  ...rows('da', reader('da', asAttendance, people), [
    [
      'Navn            Til stede   Afbud\nAnna Holm       x\nBo Ek                       x\nCarla Dam       x',
      'Anna Holm present; Bo Ek excused; Carla Dam present',
    ],
    [
      [
        'Navn                Til stede    Afbud      Navn                Til stede    Afbud',
        'Anna Holm               x                   Bo Ek                   x',
        'Carla Dam                          x        Dan Friis               x',
        'Eva Lind                x                   Finn Gade                          x',
      ],
      'Anna Holm present; Bo Ek present; Carla Dam excused; Dan Friis present; Eva Lind present; Finn Gade excused',
    ],
    [
      [
        'Medlemmer:      Anna Holm (A), formand            Deltog',
        '                Bo Ek (V)                         Afbud',
        '                Carla Dam (V)                     Deltog',
        '                Dan Friis (F)                     Deltog fra pkt. 2',
      ],
      'Anna Holm present chair; Bo Ek excused; Carla Dam present; Dan Friis partial',
    ],
    [
      [
        'By                      Medlem                    Mødt                Stedfortræder',
        'Nordby                  Anna Holm                 ✓',
        'Nordby                  Bo Ek                     Fraværende          Gerda Lund (suppleant)',
        'Nordby                  Carla Dam                 ✓\nSønder Vig              Dan Friis                 ✓',
        'Sønder Vig              Eva Lind                  Fraværende',
      ],
      list([
        'Anna Holm present; Bo Ek substituted; Carla Dam present; Dan Friis present; Eva Lind absent',
        'Gerda Lund present substitute for Bo Ek',
      ]),
    ],
    [
      [
        'Navn                Til stede    Afbud      Bemærkning\nAnna Holm               x',
        'Bo Ek                   x                   forlod mødet kl. 18.20\nCarla Dam                          x',
        'Dan Friis               x',
      ],
      'Anna Holm present; Bo Ek partial; Carla Dam excused; Dan Friis present',
    ],
    [
      [
        '!Medlemmer                     Til stede\nAnna Holm                     X, mødeleder',
        'Bo Ek                         X\nCarla Dam                     X, deltog ikke i punkt 2',
        'Dan Friis                     afbud\n!Suppleanter\nEva Lind                      X',
        'Finn Gade                     –',
      ],
      list([
        'Anna Holm present chair; Bo Ek present; Carla Dam partial; Dan Friis excused; Eva Lind present substitute',
        'Finn Gade absent substitute',
      ]),
    ],
  ]),
  ...rows('en', reader('en', asAttendance, people), [
    [
      [
        'Attendance (P = present, A = absent):\nPlot    Tenant             Code\n12      Eva Falk           P',
        '14      Per Moe            P\n15      Tor Bay            A\n18      Carla Dam          P',
      ],
      'Carla Dam present; Eva Falk present; Per Moe present; Tor Bay absent',
    ],
    [
      [
        'Attendance (P = present, A = absent):\nUnit    Owner              Mark\nA       Ann Holm           P',
        'P       Bo Ek              A\nC       Ida Lund           P\nD       Dan Gram           P',
      ],
      'Ann Holm present; Bo Ek absent; Dan Gram present; Ida Lund present',
    ],
    [
      [
        '!Members                             Substitutes\n[X] Anna Holm, chair                [ ] Bo Ek',
        '[X] Carla Dam (online)              [ ] Ida Bay\n[ ] Jens Lund                       [x] Ulla Friis',
        '[ ] Ole Quist                       [ ] Per Vang',
      ],
      list([
        'Anna Holm present chair; Bo Ek absent substitute; Carla Dam remote; Ida Bay absent substitute',
        'Jens Lund substituted; Ole Quist absent; Per Vang absent substitute',
        'Ulla Friis present substitute for Jens Lund',
      ]),
    ],
    ['☒ Anna Holm\n☐ Bo Ek\n☒ Carla Dam', 'Anna Holm present; Bo Ek absent; Carla Dam present'],
    ['(x) Anna Holm\n( ) Bo Ek\n(x) Carla Dam', 'Anna Holm present; Bo Ek absent; Carla Dam present'],
    ['[✓] Anna Holm\n[] Bo Ek\n[✓] Carla Dam', 'Anna Holm present; Bo Ek absent; Carla Dam present'],
  ]),
  ...rows(
    'en, no box ticked',
    reader('en', asAttendance, (record) => people(record).includes('absent')),
    [['[ ] Anna Holm\n[ ] Bo Ek\n[ ] Carla Dam', false]],
  ),
]);
