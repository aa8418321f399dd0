// Decisions that are not this meeting's own, and those that only look so.
import { expect, it } from 'vitest';
import { publicView } from '#pipeline/public/view.ts';
import { cases, decided, read } from './decided-items.ts';
import { testFacts } from './table.ts';

const business = {
  en: '!1. Harbour|RESOLVED that the quay be repaired.|!2. Fountain|The motion to build a fountain was lost.|!3. Other business|…|The meeting closed at 8.40 pm.',
  de: '!TOP 1 Hafen|Beschluss: Die Kaimauer wird saniert.|!TOP 2 Brunnen|Beschluss: Der Antrag wird abgelehnt.|!TOP 3 Mitteilungen|…|Die Vorsitzende schließt die Sitzung um 20:10 Uhr.',
  da: '!1. Havnen|Beslutning: Godkendt.|!2. Springvand|Beslutning: Forslaget blev forkastet.|!3. Eventuelt|…|Mødet sluttede kl. 20.10.',
};
const own = 'adopted; rejected; -';
const motion = '!Motion on a fountain|RESOLVED that £9,000 be spent on a fountain.';
const report =
  '!1. Budget|Resolved: that the tax be raised.|!2. Roads|Cabinet agreed to spend £90,000 on roads.|!3. Libraries|The closure was rejected.|!4. Buses|It was agreed to extend the service.';
const minutes = (text: string) =>
  `!1. Minutes of the last meeting|${text}|!2. Swings|RESOLVED that £1,200 be spent on a swing.`;
const agenda =
  '!2. Water tower|Award the contract to Brightcoat for $48,000.|!3. Benches|Approve the purchase of six benches.';
const parish = '=Elmford Parish Council/Minutes of the Parish Council meeting|';
const committee = '=Elmford District Council/Minutes of the Planning Committee|';
const swings = '!2. Swings|RESOLVED that the swings be painted.';

testFacts([
  ...cases('appendix', [
    ['a label with its minute', 'en', `${business.en}\fAppendix 1 to Minute 2|${motion}`, own],
    ['the item before the label', 'en', `${business.en}\fItem 2 - Appendix A|${motion}`, own],
    ['a label on the same page', 'en', `${business.en}|!Appendix A (Minute 2)|${motion}`, own],
    [
      'a label without a number',
      'de',
      `${business.de}\fAnlage zu TOP 2|!Antrag|Beschluss: Ein Brunnen wird gebaut.`,
      own,
    ],
    [
      'a label with its minutes',
      'de',
      `${business.de}\fAnlage 2 zur Niederschrift vom 03.05.2021|!Antrag|Der Gemeinderat beschließt, einen Brunnen zu bauen.`,
      own,
    ],
    [
      'minutes without a close',
      'de',
      `${business.de.replace(/\|[^|]*$/u, '')}\fAnlage 1 zu TOP 2|!Antrag|Beschluss: Ein Brunnen wird gebaut.`,
      own,
    ],
    ['any paper after the signature', 'en', `${business.en}|Signed: Karen Skov\f!From County Hall|${report}`, own],
    ['a Danish label', 'da', `${business.da}\fBilag 1 til punkt 2|!Forslag|Det vedtages at bygge et springvand.`, own],
    ['a report', 'en', `${business.en}\f!District Councillor's Report|${report}`, own],
    ['a report below the signature', 'en', `${business.en}|Signed: Karen Skov|!County update|${report}`, own],
    [
      'a Danish report',
      'da',
      `${business.da}\f!Årsberetning fra havnelauget|!1. Molen|Det blev vedtaget at male molen.|!2. Både|Forslaget blev forkastet.`,
      own,
    ],
    [
      'business after the close',
      'en',
      `${business.en}\f!Further report|!4. Lease|RESOLVED that the lease be signed.`,
      `${own}; adopted`,
    ],
    [
      'a closed session with its own numbers',
      'en',
      `${business.en}\f!Closed session|!1. Lease|The Council approved the lease.|!2. Staff|The Council approved the new post.`,
      `${own}; adopted; adopted`,
    ],
  ]),
  ...cases('corrected minutes', [
    [
      'a quotation',
      'en',
      minutes(
        'Minute 7 had recorded "RESOLVED that £750 be paid to the Chess Club", which is the wrong club.|RESOLVED that the minutes be approved.',
      ),
      'adopted; adopted 1200',
    ],
    [
      'no quotation marks',
      'en',
      minutes(
        'Minute 7 was corrected to read:|RESOLVED that a grant of £750 be made to the Chess Club.|RESOLVED that the minutes be approved.',
      ),
      'adopted; adopted 1200',
    ],
    [
      'a correction that is resolved',
      'en',
      minutes(
        'RESOLVED that the minutes be approved, subject to minute 7 being amended to read "that a grant of £750 be made to the Chess Club".',
      ),
      'adopted-amended; adopted 1200',
    ],
    [
      'a quoted motion',
      'en',
      minutes('Winter moved "That the minutes be approved." Carried.'),
      'adopted; adopted 1200',
    ],
    [
      'German',
      'de',
      '!TOP 1 Genehmigung der Niederschrift|Der Beschluss zu TOP 4 muss richtig lauten:|„Der Gemeinderat beschließt, dem Schachverein 750 Euro zu zahlen.“|Beschluss: Die Niederschrift wird genehmigt.|!TOP 2 Hafen|…',
      'adopted; -',
    ],
    [
      'Danish',
      'da',
      '!1. Godkendelse af referat|Punkt 4 rettes til: "Udvalget bevilgede 7.500 kr. til skakklubben."|Referatet blev godkendt.|!2. Havnen|…',
      'adopted; -',
    ],
  ]),
  ...cases(
    'quorum',
    [
      ['none', 'en', `!1. Roll call|A quorum was not present.|${agenda}`, 'false: -; -; -'],
      [
        'told only at the close',
        'en',
        `!1. Welcome|…|${agenda}|!4. Adjournment|The meeting was adjourned for lack of a quorum.`,
        'unknown: -; -; -; -',
      ],
      [
        'business put off',
        'en',
        `!1. Roll call|There was no quorum, and no business was transacted.|${agenda}|!4. Swings|RESOLVED that the matter be deferred to June.`,
        'false: -; -; -; postponed',
      ],
      [
        'a vote all the same',
        'en',
        `!1. Roll call|There was no quorum.|${agenda}|Moved by Winter, seconded by Brandt. Motion carried 3-0.`,
        'false: -; -; adopted',
      ],
      [
        'reached later',
        'en',
        `!1. Roll call|There was no quorum and no action could be taken. Ulf Dam arrived at 7.20 pm, and a quorum was present.|${swings}`,
        'true: -; adopted',
      ],
      [
        'lost midway',
        'en',
        `!1. Quay|A quorum was present.|RESOLVED that the quay be repaired.|Maria Brandt left, and the meeting was no longer quorate.|${agenda}`,
        'true: adopted; -; -',
      ],
      [
        'of a committee',
        'en',
        `${parish}!1. Reports|…|Ek reported that the Planning Committee did not have a quorum.|!2. Hall|The council decides to paint the hall.`,
        'unknown: -; adopted',
      ],
      [
        'of this committee',
        'en',
        `${committee}!1. Roll call|The Committee did not have a quorum.|${agenda}`,
        'false: -; -; -',
      ],
      ['of another meeting', 'en', `!1. Welcome|The last meeting was inquorate.|${swings}`, 'unknown: -; adopted'],
      [
        'a German heading',
        'de',
        '!TOP 1 Feststellung der Beschlussfähigkeit|Die Beschlussfähigkeit ist nicht gegeben.|!TOP 2 Brunnen|Der Gemeinderat beschließt, einen Brunnen zu bauen.',
        'false: -; -',
      ],
      [
        'a Finnish heading',
        'fi',
        '!§ 1 Laillisuus ja päätösvaltaisuus|Kokous ei ollut päätösvaltainen.|!§ 2 Satama|Kunnanhallitus päättää korjata laiturin.',
        'false: -; -',
      ],
      [
        'a French second call',
        'fr',
        '!1. Ouverture|Faute de quorum lors de la précédente séance, le conseil a été convoqué de nouveau.|!2. Port|Le conseil municipal décide de réparer le quai.',
        'unknown: -; adopted',
      ],
    ],
    (record) => `${record.meeting.quorum?.met ?? 'unknown'}: ${decided(record)}`,
  ),
  ...cases('another body', [
    [
      'planning results',
      'en',
      `!1. Planning decisions|21/0117/FUL Porch at 3 Mill Lane. Permission granted.|21/0120/FUL Barn at Elm Farm. Refused.|${swings}`,
      '-; adopted',
    ],
    [
      'an appeal',
      'en',
      `${committee}!1. Appeal decisions|Site: 3 Mill Lane|Proposal: A porch|Decision: Dismissed|${swings}`,
      '-; adopted',
    ],
    [
      'results that are items',
      'en',
      `${parish}!1. Planning|These decisions had been received:|21/0117/FUL Porch at 3 Mill Lane|Decision: Approved with conditions|21/0118/FUL Shed at 4 Mill Lane|Decision: Refused|${swings}`,
      '-; -; -; adopted',
    ],
    [
      'years of election',
      'da club',
      '!1. Valg af bestyrelse|Bo Ek, formand valgt 2019|Ida Lund, kasserer valgt 2020|!2. Eventuelt|…',
      '-; -',
    ],
    [
      'a parish, which can only comment',
      'en',
      `${parish}!1. Planning|21/0117/FUL Porch at 3 Mill Lane|Permission granted.|21/0120/FUL Barn at Elm Farm|RESOLVED that the application be supported.|${swings}`,
      '-; -; adopted; adopted',
    ],
    [
      'a committee that grants permission',
      'en',
      `${committee}!1. Planning decisions|21/0117/FUL Porch at 3 Mill Lane|Decision: Permission granted.|${swings}`,
      '-; adopted; adopted',
    ],
    [
      'a parish that lends its green',
      'en',
      `${parish}!1. Use of the green|The scouts asked to hold their fair on the green.|Permission was granted.|${swings}`,
      'adopted; adopted',
    ],
    [
      'a named authority',
      'en',
      `${parish}!1. Roads|The County Council has agreed to spend £40,000 on the bridge.|${swings}`,
      '-; adopted',
    ],
    [
      'a recommendation that is adopted',
      'en',
      `!1. Quay|The Finance Committee recommended that £500 be spent on the quay.|RESOLVED that £500 be spent as recommended.|${swings}`,
      'adopted 500; adopted',
    ],
    [
      'a committee by its own name',
      'en',
      `${committee}!1. Porch|The Committee approved the application.|!2. Barn|The Committee rejected the application.`,
      'adopted; rejected',
    ],
    [
      'a consent entry',
      'en',
      [
        '!1. Consent Agenda|!A. Final plat for Elm Meadows|The Planning Commission denied this item on April 12, 2021.',
        '!B. Final plat for Oak Ridge|This item was approved by the Planning Commission on April 12, 2021.',
        '!C. Rezoning of Mill Lane|The Planning Commission approved this item on April 12, 2021 by a vote of 6-1.',
        `!D. Purchase of a mower|Moved by Winter, seconded by Brandt, to approve the consent agenda. Motion carried 3-0.|${swings}`,
      ].join('|'),
      'adopted; adopted; adopted; adopted; adopted; adopted',
    ],
    [
      'proposals above their motion',
      'en',
      `!1. Appointments|The following appointments were presented for consideration:|Reappoint Ulf Dam and Ida Lund to the Library Board.|Motion was made by Winter to approve the list as presented, seconded by Brandt and carried.|${swings}`,
      'adopted; adopted',
    ],
    [
      'a German committee',
      'de',
      '!TOP 1 Mitteilungen|Der Bauausschuss hat dem Bau einer Garage zugestimmt.|!TOP 2 Hafen|Der Gemeinderat beschließt die Sanierung.',
      '-; adopted',
    ],
    [
      'the meetings in an annual report',
      'da club',
      [
        '!1. Bestyrelsens beretning|3/7 holdt bestyrelsen sit første møde. Det blev besluttet at male broen.',
        '21/8 holdt bestyrelsen sit andet møde. Forslaget om en ny kran blev vedtaget.',
        '19/9 holdt bestyrelsen sit tredje møde. Det blev besluttet at købe et flag.',
        'Beretningen blev godkendt.|!2. Eventuelt|…',
      ].join('|'),
      'adopted; -',
    ],
  ]),
]);

it.each([
  `${business.en}\f!Confidential report of the Clerk|!1. Staff|It was agreed to dismiss SECRET.`,
  `${business.en}\fAppendix 1 to Minute 2|!Confidential|It was agreed to dismiss SECRET.`,
  `${business.en}\f!Closed session|!1. Staff|The Council agreed to dismiss SECRET.|!2. Lease|…`,
  `${business.en}|The public were excluded from the meeting.\f!Report on staff|!1. Staff|It was agreed to dismiss SECRET.`,
  `${parish}!1. Staff|The Personnel Committee agreed to exclude the press and public. SECRET was dismissed.|${swings}`,
  minutes('Minute 7 should read: "RESOLVED in closed session that SECRET be dismissed."'),
])('keeps closed text closed: %s', async (text) => {
  const { record, text: printed } = await read('en', text);
  expect(JSON.stringify(publicView(record, printed).record)).not.toContain('SECRET');
});

it.each([
  ['and the Parish Council agreed', 'adopted; adopted'],
  ['and the Planning Committee agreed', '-; adopted'],
])('reads a committee\'s decision that ends with "%s"', async (clause, expected) => {
  const text = `${parish}!1. Quay|The Finance Committee agreed that the quay be painted ${clause}.|${swings}`;
  expect(decided((await read('en', text)).record)).toBe(expected);
});
