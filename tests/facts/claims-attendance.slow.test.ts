// An absence, a presence or an office needs words of its own on the page.
import type { MinutesRecord } from '#schemas/record.ts';
import { asAttendance, asItems, type FrameName, reader } from './minutes-frames.ts';
import { list, people } from './record-summaries.ts';
import { rows, testFacts } from './table.ts';

const decisionsOf = ({ items }: MinutesRecord) => items.flatMap(({ decisions }) => decisions);

/** The first line of the text is the title of the second of three items. */
const inItem = (text: string) => asItems(`!1. Budget\n…\n\n!2. ${text}\n\n!3. {topic}\n…`);

const away = ({ attendance }: MinutesRecord) =>
  list(attendance.flatMap(({ name, status }) => (status === 'absent' || status === 'excused' ? name : [])).sort());
const absences = (language: FrameName, table: [string, string][]) =>
  rows(`${language}, an absence`, reader(language, asAttendance, away), table);

const moved = 'Roof\nSkov moved to repair the roof. Winter seconded.';
const roll = 'Karen Skov; Peter Winter; Maria Brandt';
const three = 'Felix Dorsey; Simon Yates; Tess Varga';

testFacts([
  ...absences('en', [
    ['{present}. Mr. Felix Dorsey, Mr. Simon Yates, and\n\nMrs. Tess Varga were absent (excused).', three],
    ['{present}\n\nFelix Dorsey, Simon Yates,\n\nand Tess Varga were absent.', three],
    ['{present}\n\nFelix Dorsey, Simon Yates and Tess Varga\n\nwere absent.', three],
    ['{present}\n\nFelix Dorsey, the treasurer, Simon Yates and Tess Varga were absent.', three],
    ['{present}\n\nApologies were received from Felix Dorsey,\n\nSimon Yates and Tess Varga.', three],
    ['{present}, Felix Dorsey,\n\nSimon Yates. Tess Varga was absent.', 'Tess Varga'],
    ['{present}\n\nTess Varga was absent.', 'Tess Varga'],
    ['{present}\nNeither Mayor Felix Dorsey nor Councillor Tess Varga was present.', 'Felix Dorsey; Tess Varga'],
    ['{present}, Oskar Lind\nFelix Dorsey, Simon Yates and Tess Varga were absent.', three],
    ['{present}; Felix Dorsey, Simon Yates and Tess Varga were absent.', three],
    [
      'Present were Karen Skov, Peter Winter and Maria Brandt, while Felix Dorsey, Simon Yates and Tess Varga were absent.',
      three,
    ],
    ['Karen Skov and Peter Winter were present; Felix Dorsey, Simon Yates and Tess Varga were not.', three],
    ['{present}\n\nFelix Dorsey, Simon Yates and Tess Varga, all of whom had told the Clerk, were absent.', three],
    ['{present}\n\nThe Clerk noted that Felix Dorsey, Simon Yates and Tess Varga were absent.', three],
    ['All members were present except Felix Dorsey, Simon Yates and\n\nTess Varga.', three],
    ['{present}\n\nFelix Dorsey and Tess Varga did not vote.', ''],
    ['{present}\n\nFelix Dorsey and Tess Varga were present with no members of the public.', ''],
    ['{present}\n\nThe Mayor announced with regret that Tess Varga would not be attending tonight.', 'Tess Varga'],
    ['{present}\n\nTess Varga attended with no voting rights.', ''],
    ['{present}\n\nCllr Tess Varga did not take part in the vote.', ''],
    ['{present}\n\nThere were no questions for Cllr Tess Varga.', ''],
    ['{present}\n\nCllr Tess Varga took the chair as the Chairman was away.', ''],
    ['{present}\n\nThe Chair welcomed Dr Tess Varga from Ashby Hospital.', ''],
    ['{present}\n\nNo members of the public were present, apart from Mrs Tess Varga.', ''],
    ['{present}\n\nIt was agreed that Cllr Ida Holm should chair the meeting in the absence of the Chairman.', ''],
    ['{present}\n\nFelix Dorsey, along with Simon Yates and Tess Varga, was absent.', three],
    [
      '{present}\n\nThe Chairman, Cllr Felix Dorsey, together with Cllrs Simon Yates and Tess Varga, could not attend.',
      three,
    ],
    [
      '{present}\n\nNothing had been heard from Cllr Simon Yates or Cllr Tess Varga, neither of whom attended.',
      'Simon Yates; Tess Varga',
    ],
    [
      '{present}\n\nApologies came from the Chairman, Councillor Felix Dorsey, and from Councillors Simon Yates and Tess Varga.',
      three,
    ],
    [
      '{present}\n\nNeither the Chairman, Cllr Felix Dorsey, nor Cllrs Simon Yates and Tess Varga were able to be at the meeting.',
      three,
    ],
    ['{present}\n\nMissing from the meeting were Felix Dorsey, Simon Yates and Tess Varga.', three],
    ['{present}\n\nNone of Felix Dorsey, Simon Yates and Tess Varga attended.', three],
    ['{present}\n\nFelix Dorsey, Simon Yates and Tess Varga could not be there.', three],
    ['{present}; members absent: Felix Dorsey, Simon Yates and Tess Varga.', three],
    ['The meeting was attended by Karen Skov and Peter Winter, but not by Tess Varga.', 'Tess Varga'],
    ['{present}\n\nIn the absence of Tess Varga, Ida Holm took the minutes.', 'Tess Varga'],
    [
      '{present}\n\nBoth Felix Dorsey and Tess Varga were absent, while Ida Holm arrived late.',
      'Felix Dorsey; Tess Varga',
    ],
  ]),
  ...rows('a list without a full stop', reader('en', asAttendance, people), [
    [
      'Present: Councillor Karl Dunn (Chair), Councillor Lena Frost, Councillor Mark Hale, Councillor Nora Quill\nCouncillors Paul Rook and Rita Lamb were absent.',
      'Karl Dunn present chair; Lena Frost present; Mark Hale present; Nora Quill present; Paul Rook absent; Rita Lamb absent',
    ],
    [
      'Present: Councillor Karl Dunn (Chair), Councillor Lena Frost, Councillor Nora Quill\nApologies were received from Paul Rook and Rita Lamb.',
      'Karl Dunn present chair; Lena Frost present; Nora Quill present; Paul Rook excused; Rita Lamb excused',
    ],
  ]),
  ...rows(
    'a sentence that reports no presence',
    reader('en', asAttendance, ({ attendance }) => attendance.at(-1)?.status),
    [
      ['{present}\n\nPaul Rook, Rita Lamb and Sam Teal were away.', 'absent'],
      ['{present}\n\nPaul Rook was at a conference.', 'unknown'],
      ['{present}\n\nThe meeting went ahead without Paul Rook and Rita Lamb.', 'unknown'],
      ['{present}\n\nPaul Rook was absent and was represented by Rita Lamb.', 'present'],
      ['{present}\n\nRita Lamb attended but did not vote.', 'present'],
      ['{present}\n\nFelix Dorsey was absent, as were Simon Yates and Tess Varga.', 'absent'],
      ['{present}\n\nPaul Rook and Rita Lamb also attended.', 'present'],
    ],
  ),
  ...absences('da', [
    ['{present}\n\nFelix Dorsey, Simon Yates og Tess Varga deltog ikke i mødet.', three],
    ['{present}. Felix Dorsey, Simon Yates og\n\nTess Varga var fraværende.', three],
    ['{present}\n\nHverken Felix Dorsey eller Tess Varga var til stede.', 'Felix Dorsey; Tess Varga'],
    ['{present}\n\nFelix Dorsey, Simon Yates samt Tess Varga deltog ikke.', three],
    ['{present}\n\nHverken Felix Dorsey, Simon Yates eller\n\nTess Varga var til stede.', three],
    ['Ni medlemmer var indkaldt, og Karen Skov, Peter Winter og Maria Brandt var til stede.', ''],
  ]),
  ...absences('fr', [
    ["{present}\n\nFelix Dorsey, Simon Yates et Tess Varga n'ont pas assisté à la séance.", three],
    ['{present}\nAbsents : Tess Varga, représentée par Ida Holm', 'Tess Varga'],
  ]),
  ...absences('es', [
    ['{present}\n\nFaltaron Felix Dorsey, Simon Yates y Tess Varga.', three],
    ['{present}\n\nFelix Dorsey asistió como concejal no adscrito.', ''],
  ]),
  ...absences('sv', [
    ['{present}\n\nFelix Dorsey deltog som ej tjänstgörande ersättare.', ''],
    ['{present}\n\nFelix Dorsey ledde mötet under ordförandens semester.', ''],
    ['{present}\n\nFörutom Felix Dorsey deltog Simon Yates och Tess Varga.', ''],
  ]),
  ...absences('de', [
    ['{present}\n\nFelix Dorsey, Simon Yates und Tess Varga nahmen an der Sitzung nicht teil.', three],
    ['{present}. Felix Dorsey, Simon Yates und\n\nTess Varga fehlten entschuldigt.', three],
    ['Anwesend waren Karen Skov und Peter Winter, aber Tess Varga stimmte nicht.', ''],
  ]),
  ...rows('the chair', reader('en', asAttendance, people), [
    [
      'Present: Peter Winter and Karen Skov (in the Chair)\nMaria Brandt',
      'Karen Skov present chair; Maria Brandt present; Peter Winter present',
    ],
    [
      'Present: Chair Karen Skov, Chair Pro Tem Peter Winter, Maria Brandt',
      'Karen Skov present chair; Maria Brandt present; Peter Winter present vice-chair',
    ],
    [
      'Present:  Cllrs. Maud Ferris (in the Chair)      Owen Tarrant\n          Colin Webb                             Edith Sayer',
      'Colin Webb present; Edith Sayer present; Maud Ferris present chair; Owen Tarrant present',
    ],
    [
      'Present: President Karen Skov, President Pro-Tem Peter Winter, Maria Brandt',
      'Karen Skov present chair; Maria Brandt present; Peter Winter present vice-chair',
    ],
  ]),
  ...rows('a deputy beside the chair', reader('nl', asAttendance, people), [
    [
      '{label} Els Bakker (plaatsvervangend voorzitter), Jan Smit (voorzitter), Wim Bos',
      'Els Bakker present vice-chair; Jan Smit present chair; Wim Bos present',
    ],
  ]),
  ...rows(
    'who attended',
    reader(
      'en',
      (text) => `{header}\n\nPresent: ${text.replace('|', `\n\n!1. ${moved} `)}\n\n!2. {topic}\n…`,
      ({ attendance }) => list(attendance.map(({ name }) => name)),
    ),
    [
      ['Karen Skov, Peter Winter Maria Brandt|Carried.\nAyes: Skov, Winter, Brandt', roll],
      ['Karen Skov, Peter Winter Maria Brandt|Carried.\n\nPeter Winter left a note. Maria Brandt read it.', roll],
      ['Cllr Karen Skov, Cllr Peter Winter Cllr Maria Brandt|Carried.', roll],
      ['Karen Skov, Peter Winter, Maria Brandt|Carried.\n\nThe Mayor Pro Tem adjourned the meeting.', roll],
      ['Karen Skov, Peter Winter, Maria Brandt|Carried 3-1, with Oskar Lind voting no.', `${roll}; Oskar Lind`],
      [
        'Karen Skov, Peter Winter, Maria Brandt|Carried. Councillor Oskar Lind, being a tenant, abstained.',
        `${roll}; Oskar Lind`,
      ],
      [
        'Karen Skov, Peter Winter, Maria Brandt|Carried. Councillor Oskar Lind spoke on it and abstained.',
        `${roll}; Oskar Lind`,
      ],
      ['Karen Skov, Peter Winter, Maria Brandt|The hall at Ashby Green, was let. Cllr Green abstained.', roll],
      ['Karen Skov, Peter Winter, Maria Brandt|Carried. Harbour Alliance abstained.', roll],
      ['Karen Skov, Peter Winter, Maria Brandt|Carried. One Parish Councillor was unsure and abstained.', roll],
      ['Karen Skov, Peter Winter, Maria Brandt|Carried. Councillor Oskar Lind abstained.', `${roll}; Oskar Lind`],
      [
        'Karen Skov, Peter Winter, Maria Brandt|Carried.\nAyes: Karen Skov, Peter Winter, Maria Brandt, Oskar Lind\nAbstain: Nora Falk',
        `${roll}; Oskar Lind; Nora Falk`,
      ],
      [
        'Karen Skov, Peter Winter, Anne Marie Holm Brandt|Carried.\nAyes: Skov, Winter, Anne Marie Brandt',
        'Karen Skov; Peter Winter; Anne Marie Holm Brandt',
      ],
    ],
  ),
  ...rows(
    "a substitute's ballot",
    reader(
      'da',
      (text) => `{header}\n\n{present}\nFraværende: Tess Varga\n\n!1. Taget\n!Beslutning\n${text}\n\n!2. {topic}\n…`,
      away,
    ),
    [['For stemte: Karen Skov, Peter Winter, Maria Brandt og Ida Holm (stedfortræder for Tess Varga).', 'Tess Varga']],
  ),
  ...rows(
    "a visitor's title",
    reader(
      'en',
      (text) =>
        `{header}\n\n{present}\n${text}\n\n!1. Hall\nFire Marshal reports were noted. Ida Holm left a note.\n\n!2. {topic}\n…`,
      ({ attendance }) => attendance.length,
    ),
    [['Also present: Fire Marshal Ida Holm', 4]],
  ),
  ...rows(
    'an office',
    reader('en', inItem, (record) =>
      list(decisionsOf(record).flatMap(({ elected = [] }) => elected.map(({ office }) => office))),
    ),
    ['President Pro-Tem', 'President Pro Tem', 'President-Elect'].map(
      (office) =>
        [`Officers\nSkov moved to elect Peter Winter as ${office}. Brandt seconded. Carried.`, office] as const,
    ),
  ),
  ...rows(
    'a voter',
    reader(
      'en',
      (text) =>
        `{header}\n\n{present}\n${text}\n\n!1. ${moved} Carried.\nAyes: Skov, Winter, Brandt, Lind\n\n!2. {topic}\n…`,
      ({ attendance }) => attendance.at(-1)?.status,
    ),
    [
      ['Absent: Oskar Lind', 'partial'],
      ['Apologies: Oskar Lind (by proxy)', 'excused'],
    ],
  ),
]);
