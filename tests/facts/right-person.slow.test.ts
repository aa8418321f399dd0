// The right person or none: labels, rows, offices, the checks of a record, and the structure that they rest on.
import { extractMeetings, extractPages } from '#pipeline/jobs/workers/extract-pages.ts';
import type { MinutesRecord } from '#schemas/record.ts';
import { printed } from './printed-pages.ts';
import { rows, testFacts } from './table.ts';

const frames = {
  en: [
    '#Thornby Cross Allotment Society\n#Minutes of the Annual General Meeting held on 12 March 2024',
    'Present: Maud Ferris (Chair), Owen Tarrant, Priya Nandy, Colin Webb, Edith Sayer',
    '#1. Annual report\nThe report was approved.\n\n#2. Accounts\nThe accounts were approved.',
  ],
  da: [
    '#Grundejerforeningen Lærkevang\n#Referat af ordinær generalforsamling den 12. marts 2024 kl. 19.00',
    'Til stede: Karen Holm (formand), Jens Bruun, Mette Skov, Ole Friis, Lise Dam',
    '#1. Bestyrelsens beretning\nBeretningen blev godkendt.\n\n#2. Regnskab\nRegnskabet blev godkendt.',
  ],
  fr: [
    '#Commune de Villeneuve\n#Procès-verbal de la séance du 12 mars 2024',
    'Présents : Anne Morel, Paul Girard',
    "#1. Budget\nLe budget est adopté à l'unanimité.",
  ],
} as const;

type Summary = (record: MinutesRecord) => string;

/** The input is the attendance, and after `...` the items from the third on. Without `...`, it is the part that is named. */
const reader = (language: keyof typeof frames, part: 'roll' | 'items', summary: Summary) => async (input: string) => {
  const [head, usual, items] = frames[language];
  const [roll, rest = ''] = part === 'roll' ? input.split('\n...\n') : [usual, input];
  return summary((await extractPages(printed([head, roll, items, rest].join('\n\n')))).record);
};

const statuses: Summary = ({ attendance }) =>
  attendance.map(({ name, status }) => (status === 'present' ? name : `${name} ${status}`)).join(', ');
const officers: Summary = ({ attendance }) =>
  attendance.flatMap(({ name, role }) => (role === 'member' ? [] : `${name} ${role}`)).join(', ');
const elected: Summary = ({ items }) =>
  items
    .flatMap(({ decisions }) => decisions.flatMap((each) => each.elected ?? []))
    .map(({ name, office }) => `${name} ${office}`)
    .join(', ');
const votes: Summary = ({ items }) =>
  items
    .slice(2)
    .flatMap((item) => item.votes)
    .map(({ mover, seconder, ballots }) =>
      [`${mover}/${seconder}`, ...ballots.map((each) => `${each.name} ${each.option}`)].join(' '),
    )
    .join('; ');
const doubts: Summary = (record) => {
  const warnings = record.issues.filter(({ code }) => code === 'ATTENDANCE_CONTRADICTION');
  return `${statuses(record)}; ${warnings.length} warned; ${record.extraction.grade === 'excellent' ? 'excellent' : 'lower'}`;
};
const outline: Summary = ({ documentKind, items }) =>
  `${documentKind}: ${items.map((item) => [item.number, ...item.decisions.map(({ outcome }) => outcome), ...(item.public === false ? ['closed'] : [])].join(' ')).join(', ')}`;
const meetings = async (text: string) => (await extractMeetings(printed(text))).map(({ record }) => outline(record));

const three = 'Maud Ferris, Owen Tarrant, Priya Nandy';
const four = 'Karen Holm, Jens Bruun, Mette Skov, Ole Friis';
const box = '55 185 540';
const grid = '55 95 240 540';
const header = `+1 ${grid}\n#No.|@100 #Subject|@245 #Decision`;
const parish = (title: string, time: string) =>
  `@190 #THORNBY CROSS PARISH COUNCIL\n@150 #MINUTES OF THE ${title}\n@130 #HELD IN THE READING ROOM ON 14 MAY 2024 AT ${time} PM\n\nPresent: ${three}\n`;
const notice = `#Bowlingklubben Keglen
#Indkaldelse til ordinær generalforsamling
Klubben holder generalforsamling den 19. december 2024 kl. 19.00 i klubhuset.
Dagsorden:
1. Valg af dirigent
2. Regnskab
3. Eventuelt`;
const session = (times: string) => `${frames.en[0]}\n\n${frames.en[1]}

#1. Executive session
Motion by Tarrant, seconded by Webb, to enter executive session on the Quennell claim. Motion carried.
${times}

#2. Hydrants
Motion by Webb, seconded by Nandy, to repaint the hydrants. Motion carried.`;

testFacts([
  ...rows('a label covers its own list', reader('en', 'roll', statuses), [
    [
      '#Attendance and apologies\nMaud Ferris, Owen Tarrant and Priya Nandy attended.\nApologies were received from Colin Webb.',
      `${three}, Colin Webb excused`,
    ],
    [`Present / Apologies: ${three}, Colin Webb (apologies)`, `${three}, Colin Webb excused`],
    [`#Present and absent\n${three}`, 'Maud Ferris unknown, Owen Tarrant unknown, Priya Nandy unknown'],
    [
      `Present: ${three}. Absent: Edith Sayer. Contractors: Joan Askew, Ed Crane.`,
      `${three}, Edith Sayer absent, Joan Askew unknown, Ed Crane unknown`,
    ],
    [
      `Present|@170 Maud Ferris\n@170 Owen Tarrant\n@170 Priya Nandy\nAbsent|@170 Edith Sayer\nAdvisers|@170 Joan Askew\n@170 Ed Crane`,
      `${three}, Edith Sayer absent, Joan Askew unknown, Ed Crane unknown`,
    ],
    [
      `+1 ${box}\n#PRESENT:|@190 ${three}\n+1 ${box}\n#ABSENT:|@190 Edith Sayer\n+3 ${box}\n@190 Hobart Quennell, Joan Askew,\n#OBSERVERS:\n@190 Roy Tarbell`,
      `${three}, Edith Sayer absent, Hobart Quennell, Joan Askew, Roy Tarbell`,
    ],
  ]),
  ...rows('a label covers its own list', reader('da', 'roll', statuses), [
    [
      '#Deltagere og afbud\nKaren Holm, Jens Bruun og Mette Skov deltog.\nOle Friis havde meldt afbud.',
      `${four} excused`,
    ],
    [
      '#Til stede\nKaren Holm\nJens Bruun\nMette Skov\n#Afbud\nOle Friis\n#Vejlaugets Folk\nIb Krog\nLis Berg',
      `${four} excused, Ib Krog unknown, Lis Berg unknown`,
    ],
  ]),
  ...rows(
    'a denied word gives no status',
    (label: string) => reader('fr', 'roll', statuses)(`${frames.fr[1]}\n${label} : Marie Roux`),
    [
      ['Étaient absents et non représentés', 'Anne Morel, Paul Girard, Marie Roux absent'],
      ['Absents et non excusés', 'Anne Morel, Paul Girard, Marie Roux absent'],
      ['Absents ni excusés ni représentés', 'Anne Morel, Paul Girard, Marie Roux absent'],
      ['Absents, ni excusés ni représentés', 'Anne Morel, Paul Girard, Marie Roux absent'],
      ['Absente, non excusée et non représentée', 'Anne Morel, Paul Girard, Marie Roux absent'],
      ['Excusé : Luc Petit\nAbsents, non excusés', 'Anne Morel, Paul Girard, Luc Petit excused, Marie Roux absent'],
      ['Absents excusés et non représentés', 'Anne Morel, Paul Girard, Marie Roux excused'],
    ],
  ),
  ...rows('titles that a slash joins', reader('en', 'roll', statuses), [
    ['Present: Councilmembers/Commissioners Ferris, Tarrant and Nandy - 3.', 'Ferris, Tarrant, Nandy'],
    ['Present: Councilmembers/Board Members/Commissioners Maud Ferris, Owen Tarrant and Priya Nandy', three],
  ]),
  ...rows('a row has one person', reader('da', 'roll', statuses), [
    [
      'Deltagere: Karen Holm, Bag Smedjen 4; Jens Bruun, Store Torv 12; Mette Skov, Gamle Skole; Ole Friis, Østre Kær 2',
      four,
    ],
    [
      'Deltagere:\nBag Smedjen 4|@200 Karen Holm\nStore Torv 12|@200 Jens Bruun\nGamle Skole|@200 Mette Skov\nØstre Kær 2|@200 Ole Friis',
      four,
    ],
    [
      'Deltagere:\nKaren Holm|@200 Jens Bruun\nMette Skov|@200 Ole Friis\nIb Krog|@200 Lis Berg',
      `${four}, Ib Krog, Lis Berg`,
    ],
    ['Til stede: Karen Holm, Jens Bruun, Mette\nSkov, Ole Friis', four],
    [
      'Til stede:\n• Karen Holm, Nelsons Gård 4 (formand)\n• Jens Bruun, Rosen Hus\n• Mette Skov-\nBerg, Georgs Have 2\n• Ole Friis, Alberts Hus',
      four.replace('Skov', 'Skov-Berg'),
    ],
    [
      'Til stede:\nKaren Holm|@200 Frie Borgere\nJens Bruun|@200 Grøn Liste\nMette Skov|@200 Frie Borgere\nOle Friis|@200 Unge Stemmer',
      four,
    ],
  ]),
  ...rows('an office is in its own block', reader('da', 'roll', officers), [
    [
      `Til stede: ${four}\n...\n#3. Eventuelt\nIntet.\n\nJens Bruun\nDirigent\n\nMette Skov\nReferent`,
      'Jens Bruun chair, Mette Skov secretary',
    ],
    [
      `Til stede: ${four}\n...\n#3. Eventuelt\nIntet.\n\nMette Skov|@320 Jens Bruun\nReferent|@320 Dirigent`,
      'Jens Bruun chair, Mette Skov secretary',
    ],
    [
      `Til stede: ${four}\nValgt som dirigent: Poul Vang\nValgt som referent: Ib Krog`,
      'Poul Vang chair, Ib Krog secretary',
    ],
  ]),
  ...rows('an office is in its own clause', reader('da', 'items', elected), [
    [
      '#3. Valg til bestyrelsen\nBestyrelsen består af fem medlemmer. Bestyrelsen foreslog Karen Holm og Jens Bruun. Begge blev valgt.',
      'Karen Holm bestyrelsen, Jens Bruun bestyrelsen',
    ],
    [
      '#3. Valg af revisor\nOle Friis blev genvalgt med Poul Vang som revisorsuppleant.',
      'Ole Friis revisor, Poul Vang revisorsuppleant',
    ],
    [
      '#3. Valg af formand\nKaren Holm blev genvalgt, og Jens Bruun blev valgt som næstformand.',
      'Karen Holm formand, Jens Bruun næstformand',
    ],
    [
      '#3. Valg til bestyrelsen\nJens Bruun var på valg og blev genvalgt.\nBestyrelsen består af Karen Holm og Mette Skov.',
      'Jens Bruun bestyrelsen',
    ],
    [
      '#3. Valg af formand\nBeslutning\nJens Bruun og Ole Friis stillede op. Jens Bruun blev valgt.',
      'Jens Bruun formand',
    ],
    [
      '#3. Valg af formand\nBeslutning\nJens Bruun og Ole Friis blev foreslået. Ole Friis blev valgt med 3 stemmer mod 1.',
      'Ole Friis formand',
    ],
    [
      '#3. Valg til bestyrelsen\nBeslutning\nJens Bruun og Ole Friis stillede op. Begge blev valgt. Jens Bruun blev valgt som formand.',
      'Jens Bruun formand, Ole Friis bestyrelsen',
    ],
    ['#3. Eventuelt\nIntet.\n\nJens Bruun\nDirigent\n\nMette Skov\nReferent', ''],
  ]),
  ...rows('an office is in its own clause', reader('en', 'items', elected), [
    [
      '#3. Election of officers\nMaud Ferris was elected Chair, with Owen Tarrant as deputy.',
      'Maud Ferris Chair, Owen Tarrant null',
    ],
    [
      '#3. Election of officers\nColin Webb was elected Treasurer.\nThe officers for the year are:\nChair: Maud Ferris\nSecretary: Owen Tarrant\nTreasurer: Colin Webb',
      'Colin Webb Treasurer',
    ],
  ]),
  ...rows('movers and voters', reader('en', 'items', votes), [
    [
      '#3. Election of committee\nMaud Ferris (for 3 years) and Colin Webb (for one year) were elected unanimously.',
      'null/null',
    ],
    [
      '#3. Hedge\nMotion by Ferris, seconded by Webb, to cut the hedge.\nAyes: Ferris Tarrant Webb\nNays: Nandy Sayer\nMotion carried.',
      'Ferris/Webb Ferris yes Tarrant yes Webb yes Nandy no Sayer no',
    ],
    [
      '#3. Hedge\nMotion to cut the hedge: Ferris/Webb; carried.\n\n#4. Shed\nNandy/Tarrant to buy a shed for $900; carried.',
      'Ferris/Webb; Nandy/Tarrant',
    ],
  ]),
  ...rows('a contradicted absence is unknown', reader('en', 'roll', doubts), [
    [
      `Attendance including apologies: ${three}`,
      'Maud Ferris unknown, Owen Tarrant unknown, Priya Nandy unknown; 3 warned; lower',
    ],
    [
      `Present: ${three}\nAbsent: Colin Webb\n...\n#3. Hedge\nMotion by Webb, seconded by Nandy, to cut the hedge. Motion carried.`,
      `${three}, Colin Webb unknown; 1 warned; lower`,
    ],
    [
      `Present: ${three}\nAbsent: Colin Webb\n...\n#3. Any other business\nNone.\n\nColin Webb\nSecretary`,
      `${three}, Colin Webb unknown; 1 warned; lower`,
    ],
  ]),
  ...rows('an absence stands', reader('en', 'roll', statuses), [
    [
      `Present: ${three}\nAbsent: Colin Webb\n...\n#3. Election of Chairman\nColin Webb was elected Chairman.`,
      `${three}, Colin Webb absent`,
    ],
    [
      `Present: ${three}\nAbsent: Colin Webb\n...\n#3. Building group\nThe meeting appointed:\nOwen Tarrant, Chair\nColin Webb, Secretary`,
      `${three}, Colin Webb absent`,
    ],
  ]),
  ...rows('only the absentees are listed', reader('en', 'roll', statuses), [
    [`Absent: ${three}`, 'Maud Ferris absent, Owen Tarrant absent, Priya Nandy absent'],
  ]),
  ...rows(
    'a recusal needs a conflict',
    reader('da', 'items', ({ items }) => `${items[2]?.recusals}`),
    [
      [
        '#3. Fartbump\nForslaget blev vedtaget.\nLise Dam deltog ikke i afstemningen, da hun ikke havde læst forslaget.',
        '',
      ],
      ['#3. Fartbump\nForslaget blev vedtaget.\nLise Dam deltog ikke i afstemningen, da hun var inhabil.', 'Lise Dam'],
    ],
  ),
  ...rows('a closing remark', reader('da', 'items', outline), [
    [
      '#3. Ladestandere\nBestyrelsen orienterede om arbejdet.\n\nAlle beslutninger blev enstemmigt vedtaget.',
      'minutes: 1 adopted, 2 adopted, 3',
    ],
  ]),
  ...rows('a notice alone', async (text: string) => (await extractPages(printed(text))).record.documentKind, [
    [notice, 'agenda'],
  ]),
  ...rows('structure', meetings, [
    [
      `${parish('ANNUAL PARISH MEETING', '7.00')}\n#1. Charities\nThe trustees gave six grants for fuel during the winter.\n\n#2. Open forum\nA resident asked when the drains would be cleared.\n---\n${parish('ANNUAL PARISH COUNCIL MEETING', '7.30')}\n#24/15 Insurance\nRESOLVED that the policy be renewed.\n\n#24/16 Playground\nRESOLVED that new chains be ordered for the swings.\n\nThe meeting closed at 8.40 pm.`,
      ['minutes: 1, 2', 'minutes: 24/15 adopted, 24/16 adopted'],
    ],
    [
      `${notice}\n\n#Referat ved Jens Bruun\n#1. Valg af dirigent\nJens Bruun blev valgt til dirigent.\n#2. Regnskab\nRegnskabet blev enstemmigt vedtaget.\n#3. Eventuelt\nDer var en kort snak om baner.`,
      ['minutes: 1 elected, 2 adopted, 3'],
    ],
    [
      `${frames.en[0]}\n\n${frames.en[1]}\n\n${header}\n+1 ${grid}\n1|@100 Footpaths|@245 RESOLVED that the stile be repaired.\n+1 ${grid}\n2|@100 Application for a grant|@245 RESOLVED that the application of the club be\n---\n${header}\n+1 ${grid}\n@100 from the Bowls Club|@245 refused, as the fund is spent.\n+1 ${grid}\n3|@100 Bus shelter|@245 RESOLVED that the roof be repaired.`,
      ['minutes: 1 adopted, 2 rejected, 3 adopted'],
    ],
    [session('Entered 9:02 a.m. Exited 9:13 a.m.'), ['minutes: 1 adopted closed, 2 adopted']],
    [
      session('The meeting adjourned at 9:02 a.m. and reconvened at 9:05 a.m.'),
      ['minutes: 1 adopted closed, 2 adopted closed'],
    ],
    [session('Webb left at 9:02 a.m. and exited at 9:05 a.m.'), ['minutes: 1 adopted closed, 2 adopted closed']],
    [session('Entered 9:02 a.m. Webb exited 9:13 a.m.'), ['minutes: 1 adopted closed, 2 adopted closed']],
  ]),
]);
