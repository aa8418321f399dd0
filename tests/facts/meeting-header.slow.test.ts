// The date, times, place, names, number and status of a meeting.
import type { MinutesRecord } from '#schemas/record.ts';
import { asHeader, asItems, belowHeader, belowTitle, reader, type Template, whole } from './minutes-frames.ts';
import { fields } from './record-summaries.ts';
import { miss, rows, testFacts } from './table.ts';

const field =
  (...keys: (keyof MinutesRecord['meeting'])[]) =>
  ({ meeting }: MinutesRecord) =>
    fields(meeting, keys);
const times = field('startTime', 'endTime');
const bodies = field('body', 'organization');
const atEnd: Template = (text) => asItems(`{items}\n\n${text}`);
const dated =
  (date: string): Template =>
  (text) =>
    asHeader(`${text}\n\n${date}`);

testFacts([
  ...rows('en date', reader('en', asHeader, field('date')), [
    ['ACORNDB BOARD MEETING\n\nTuesday, 8 December 2015\n\nApproved by Board, January 7th, 2016', '2015-12-08'],
    ['MINUTES OF THE ANNUAL MEETING\n\n12 – 13 September 1995', '1995-09-12'],
  ]),
  ...rows('en note of approval', reader('en', asHeader, field('date')), [
    ['Approved as printed\nNov. 7, 1988\n\nHarbour Club       October 3, 1988       Library', '1988-10-03'],
    ['Nov. 7, 1988\nApproved as printed\n\nOctober 3, 1988\n\nThe Harbour Club met at the Library.', '1988-10-03'],
    ['Apprvcd ao prnted\nNov. 7, 1988\n\nHarbour Club       October 3, 1988       Library', '1988-10-03'],
    ['Harbour Club\nNov. 7, 1988\n\nMinutes of October 3, 1988 were approved.', '1988-11-07'],
  ]),
  ...rows('da note of approval', reader('da', asHeader, field('date')), [
    ['Godkcnat som oplæst\n7. november 1988\n\nHavneklubben     3. oktober 1988', '1988-10-03'],
  ]),
  ...rows('de note of approval', reader('de', asHeader, field('date')), [
    ['7. November 1988\nGenehmigt wie verlesen\n\nHafenverein     3. Oktober 1988', '1988-10-03'],
  ]),
  ...rows('en venue', reader('en', dated('January 24, 2024'), field('body')), [
    ['!Alder Brook Homeowners Association Meeting\n!Redfern Property Management\n!40 Redfern Way', '-'],
    ['!Alder Brook Homeowners Association\n!Finance Committee\n!40 Redfern Way', 'Finance Committee'],
  ]),
  ...rows('en page label', reader('en', dated('January 12, 1988'), field('organization')), [
    ['Page 2\n\nMinutes of Board Meeting', '-'],
    ['!Page 2 of 4\n!Minutes of Board Meeting', '-'],
    ['!Page Rowing Club\n!Minutes of Board Meeting', 'Page Rowing Club'],
  ]),
  ...rows('da page label', reader('da', dated('12. januar 1988'), field('organization')), [
    ['!Side 2\n!Referat af bestyrelsesmøde', '-'],
  ]),
  ...rows('de page label', reader('de', dated('12. Januar 1988'), field('organization')), [
    ['!Seite 2\n!Protokoll der Vorstandssitzung', '-'],
  ]),
  ...rows('en subtitle', reader('en', dated('May 3, 2021'), field('body')), [
    ['Elm Township Zoning Commission\n\nPublic Hearing - Special Meeting', 'Zoning Commission'],
  ]),
  ...rows('da date', reader('da', asHeader, field('date')), [
    ['Referat af bestyrelsesmøde 090901', '2009-09-01'],
    ['Referat af bestyrelsesmøde den 21/6-2018', '2018-06-21'],
    ['Referat af bestyrelsesmøde den 15-maj-2002', '2002-05-15'],
    ['Generalforsamling Solbakken   Februar 2024\n\nTirsdag den 20. februar kl. 20.00', '2024-02-20'],
    ['Referat, bestyrelsesmøde den 4/7', '-'],
  ]),
  ...rows('next meeting', reader('da', belowTitle, field('date', 'nextMeeting')), [
    ['Næste møde: 4. juni 2021\n\nDato: 3. maj 2021', '2021-05-03 | 2021-06-04'],
  ]),
  ...rows('da date and time', reader('da', asHeader, field('date', 'startTime')), [
    ['REFERAT 2017\n\nMødedato: Tirsdag 07.03 kl. 19.30', '2017-03-07 | 19:30'],
  ]),
  ...rows('da extract', reader('da', whole, field('date', 'body')), [
    [
      '!Punkter til behandling\n…\n…\n\n!Beslutning i Teknisk Udvalg den 12-10-2022\nGodkendt.',
      '2022-10-12 | Teknisk Udvalg',
    ],
  ]),
  ...rows('fi extract', reader('fi', whole, field('date', 'body')), [
    [
      [
        '!Sataman kehittäminen\n\nMinisteriö on pyytänyt kuntia antamaan lausunnon 22.3.2017 mennessä.\n…\n',
        'Kaupunginhallitus 20.3.2017 § 10\n\n!Päätös:\n\nLausunto hyväksyttiin.',
      ],
      '2017-03-20 | Kaupunginhallitus',
    ],
  ]),
  ...rows(
    'ambiguous date',
    reader('en', asHeader, ({ issues }) => issues.some(({ code }) => code === 'DATE_AMBIGUOUS')),
    [['MINUTES OF THE COUNCIL MEETING OF MAY 3, 2016\n\nMINUTES OF THE COUNCIL MEETING OF MAY 4, 2016', true]],
  ),
  ...rows(
    'da times',
    reader('da', (text) => asHeader(`{header}\n${text}`), times),
    [
      ['Tid: 16:15 - 17:10', '16:15 | 17:10'],
      ['Tid: kl. 17.00 til kl. 19.30', '17:00 | 19:30'],
      ['Mødet startede kl. 16.00 og sluttede kl. 18.05.', '16:00 | 18:05'],
    ],
  ),
  ...rows('no times', reader('no', belowTitle, times), [
    ['11. november 2016, kl. 16:15 på rådhuset, møtet ble hevet 17:42', '16:15 | 17:42'],
  ]),
  ...rows('de times', reader('de', belowHeader, times), [
    ['Beginn / Ende: 18:00 Uhr / 20:10 Uhr\n\n{items}', '18:00 | 20:10'],
    [
      [
        'Der Bürgermeister eröffnet um 19.30 Uhr die Sitzung.\n\n{items}\n',
        'Da sonst nichts mehr vorgebracht wird, schließt der Bürgermeister um 21.55 Uhr die Sitzung.',
      ],
      '19:30 | 21:55',
    ],
    [
      'Beginn: 17:00 Uhr\nEnde: 19:25 Uhr\n\n{items}\n\nDie Vorsitzende schließt die öffentliche Sitzung um 18:55 Uhr.',
      '17:00 | 19:25',
    ],
    ['{items}\n\nEnde der Generalversammlung: 21:40 Uhr', '- | 21:40'],
  ]),
  ...rows('en times', reader('en', asItems, times), [
    ['The meeting was called to order at 7:40 p.m.\n\n{items}\n\nThe meeting was adjourned at 8:55.', '19:40 | 20:55'],
    ['The meeting was called to order at 7:32.\n\n{items}\n\nThe meeting was adjourned at 9:48 P.M.', '19:32 | 21:48'],
    [
      [
        'The meeting was called to order at 5:00 p.m.\n\n{items}\n\nThe meeting was adjourned at 6:00 p.m.\n',
        'MINUTES OF THE REGULAR COUNCIL MEETING\n\nMay 3, 2021\n\nThe meeting was called to order at 7:00 p.m.\n',
        '!1. Roads\n…\n\n!2. Parks\n…\n\nThe meeting was adjourned at 9:00 p.m.',
      ],
      '17:00 | 18:00',
      miss('17:00 | 21:00'),
    ],
  ]),
  ...rows('call to order', reader('en', asHeader, field('startTime')), [
    ['MINUTES OF THE TOWN COUNCIL\n\nJune 3, 2016, 7:30 p.m.\n\nThe meeting was called to order at 7:42 p.m.', '19:42'],
    [
      [
        'MINUTES OF THE COUNCIL MEETING HELD ON 19 APRIL 2016 COMMENCING AT 3.00PM\n',
        'The President declared the meeting open at 3.04pm.',
      ],
      '15:04',
    ],
  ]),
  ...rows('en end', reader('en', atEnd, times), [
    ['The meeting adjourned at 9:10 p.m. The next scheduled meeting is Monday, May 10, 2021 in Room 4.', '- | 21:10'],
    ['A motion made by Ann Ek to close the meeting at 9:40 pm was approved.', '- | 21:40'],
    ['Ek moved, seconded by Holm, to adjourn for the night. The motion carried by voice vote at 8:15 PM.', '- | 20:15'],
    [
      [
        'The Council recessed at 8:00 p.m.\n\nThe meeting was adjourned to a closed session at 8:10 p.m.\n',
        'The next meeting is at 7:00 p.m.',
      ],
      '- | -',
    ],
  ]),
  ...rows('da end', reader('da', atEnd, times), [
    ['Da der ikke var mere, hævedes mødet kl. 21.40.', '- | 21:40'],
    ['Dirigenten takkede for god ro og orden kl. 21.40.', '- | 21:40'],
  ]),
  ...rows('da place', reader('da club', belowTitle, field('location')), [
    ['Afholdt torsdag den 3. maj 2018 kl. 18.00 i fælleshuset, Solvej 2', 'fælleshuset, Solvej 2'],
    ['Dato: 3. maj 2018\n\nSted: Rådhuset, lokale 2', 'Rådhuset, lokale 2'],
    ['Generalforsamling: 9. februar 2010 på Egeskolen.', 'Egeskolen'],
    ['Den 13. december 2022 kl. 9.00-11.00, lokale 1520-737', 'lokale 1520-737'],
    ['Tirsdag den 23/4 2019 kl. 19, Egeskolen', 'Egeskolen'],
  ]),
  ...rows('en place', reader('en', belowTitle, field('location')), [
    [
      'A Parish Council meeting was held in the Village Hall, Oakfield, on Tuesday, 5 March 2024',
      'Village Hall, Oakfield',
    ],
  ]),
  ...rows('fr place', reader('fr', belowTitle, field('location')), [
    [
      [
        "L'an deux mille vingt-deux le vingt-cinq mars à dix-huit heures trente, le Conseil",
        "Municipal de la commune s'est réuni au nombre prescrit par la loi, dans la salle de",
        'réunion de la mairie, sous la présidence de Madame Anne EK - Maire',
      ],
      'salle de réunion de la mairie',
    ],
  ]),
  ...rows('en names', reader('en', dated('June 3, 2016'), bodies), [
    [
      'MINUTES OF REGULAR MEETING OF\nTHE BOARD OF DIRECTORS OF\nACORN FOUNDATION',
      'BOARD OF DIRECTORS | ACORN FOUNDATION',
    ],
    [
      'MINUTES\n\nWILLOW RANCH ASSOCIATION, Inc.\n\nBOARD OF DIRECTORS MEETING',
      'BOARD OF DIRECTORS | WILLOW RANCH ASSOCIATION, Inc.',
    ],
    ['REGULAR MEETING OF THE\nCITY OF OAKFIELD PLANNING BOARD', 'PLANNING BOARD | CITY OF OAKFIELD'],
    ['COUNCIL OF THE CITY OF OAKFIELD', 'COUNCIL | CITY OF OAKFIELD'],
    ['ACORNDB BOARD MEETING', 'BOARD | ACORNDB'],
    ['OAKFIELD GOLF COMMISSION\n\nMINUTES', 'OAKFIELD GOLF COMMISSION | -', miss('GOLF COMMISSION | OAKFIELD')],
    [
      'MINUTES OF THE\nOAKFIELD FREE LIBRARY BOARD MEETING',
      'OAKFIELD FREE LIBRARY BOARD | -',
      miss('FREE LIBRARY BOARD MEETING | OAKFIELD FREE LIBRARY'),
    ],
    [
      'OAKFIELD PARISH COUNCIL\n\nMinutes of the Parish Council meeting',
      'PARISH COUNCIL | OAKFIELD PARISH COUNCIL',
      miss('Parish Council | OAKFIELD PARISH COUNCIL'),
    ],
  ]),
  ...rows(
    'venue as organisation',
    reader('en', asHeader, ({ meeting }) => meeting.organization === 'Oakfield High School'),
    [['The Oakfield Board of Education met on March 16, 2015 at the Oakfield High School.', false]],
  ),
  ...rows('da names', reader('da', dated('Mandag den 3. juni 2019'), bodies), [
    ['Referat af ordinær generalforsamling\ni E/F Solbakken 2', 'ordinær generalforsamling | E/F Solbakken 2'],
    ['REFERAT Egeby Byråd d. 03-06-2019', 'Egeby Byråd | -'],
    ['Generalforsamling Badelauget.', 'Generalforsamling | Badelauget'],
    [
      'Referat ordinær generalforsamling\n\nGrundejerforeningen Solbakken',
      'ordinær generalforsamling | Grundejerforeningen Solbakken',
    ],
    ['Egeby Kommune\n\nReferat fra møde i Kultur- og Idrætsudvalget', 'Kultur- og Idrætsudvalget | Egeby Kommune'],
    ['!Sejlforening Klitby Strand\n\n!Referat af møde i Havneudvalget', 'Havneudvalget | Sejlforening Klitby Strand'],
  ]),
  ...rows('de organisation', reader('de', dated('3. Mai 2021'), field('organization')), [
    ['!eSport e.V.\n\n!Protokoll der Vorstandssitzung', 'eSport e.V.'],
  ]),
  ...rows(
    'de body',
    reader(
      'de',
      (text) => `${dated('3. Mai 2021')('Niederschrift über die Sitzung des Ortsrates')}\n${text}`,
      field('body'),
    ),
    [
      ['Der Ortsrat beschließt, dass die Mittel bereitgestellt werden. Der Ortsrat dankt.', 'Ortsrat'],
      ['Der Rat beschließt, dass die Mittel bereitgestellt werden.', 'Ortsrates'],
    ],
  ),
  ...rows('da number', reader('da', asHeader, field('number')), [
    ['Referat af bestyrelsesmøde 22. maj 2019', '-'],
    ['Protokol nr. 1 (2)\n\nDato: 3. maj 2021', '-'],
    ['5/2022\n\nREFERAT\n\nDato: 3. maj 2022', '5/2022'],
  ]),
  ...rows('de number', reader('de', dated('12. Mai 2014'), field('number')), [
    ['NIEDERSCHRIFT\n\nüber die 22. öffentliche Sitzung des Gemeinderates', '22'],
  ]),
  ...rows('classification', reader('da', dated('Dato: 3. maj 2012'), field('number', 'classification')), [
    ['Referat af ekstraordinært møde nr. 18/2012 i Teknisk Udvalg', '18/2012 | extraordinary'],
  ]),
  ...rows(
    'approval',
    reader('en', dated('June 3, 2016'), ({ approvalStatus }) => approvalStatus),
    [
      ['DRAFT MINUTES', 'draft'],
      ['APPROVED MEETING MINUTES', 'approved'],
      ['Board Meeting Minutes (proposed)', 'draft'],
      ['MEETING MINUTES', 'unknown'],
    ],
  ),
  ...rows('no extract', reader('no', whole, field('date', 'body')), [
    ['!Ny molo\n…\n…\n\n!Vedtak i Formannskapet 12.10.2022\nGodkjent.', '2022-10-12 | Formannskapet'],
  ]),
  ...rows('fi other day', reader('fi', whole, field('date')), [
    [
      '!Venepaikat\n\nUudet maksut ovat käytössä satamassa 1.6.2018 alkaen.\n…\n\nKunnanhallitus 9.4.2018 § 31\n\n!Päätös:\n\nHyväksyttiin.',
      '2018-04-09',
    ],
  ]),
  ...rows('sv range', reader('sv', belowTitle, times), [
    ['Datum: 2021-05-03\nTid: kl. 18.00 till kl. 20.15', '18:00 | 20:15'],
  ]),
  ...rows('en break', reader('en', atEnd, times), [
    ['The Board adjourned into executive session at 7:45 p.m.', '- | -'],
    ['The Board reconvened and adjourned at 9:05 p.m.', '- | 21:05'],
  ]),
  ...rows('de closed part', reader('de', atEnd, times), [
    ['Ende der nichtöffentlichen Sitzung: 21:15 Uhr', '- | 21:15'],
  ]),
  ...rows('sv page count', reader('sv', dated('Datum: 2021-05-03'), field('number')), [
    ['Sammanträdesprotokoll 1 (14)', '-'],
  ]),
  ...rows('da place in the name', reader('da', dated('Mandag den 3. juni 2019'), field('body')), [
    ['REFERAT Havnby Byråd d. 03-06-2019', 'Havnby Byråd'],
    ['Referat Elmelund Kommunalbestyrelse 03-06-2019', 'Elmelund Kommunalbestyrelse'],
  ]),
  ...rows('de nominative', reader('de', whole, field('body')), [
    ['{header}\n\n{items}\nDer Gemeinderat stimmt zu.', 'Gemeinderat'],
  ]),
]);
