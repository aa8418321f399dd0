// What minutes report of an authority or of earlier minutes is neither decided nor spent here.
import type { MinutesRecord } from '#schemas/record.ts';
import { cases } from './decided-items.ts';
import { testFacts } from './table.ts';

const parish = '=Elmford Parish Council/Minutes of the Parish Council meeting|';
const swing = '!2. Swings|RESOLVED that £1,200 be spent on a swing.';
const minutes = (text: string) => `!1. Minutes of the last meeting|${text}|${swing}`;
const appeal = '!1. Havnen|Beslutning: Godkendt.|!2. Klage over en garage';
const spent = ({ items }: MinutesRecord) =>
  items
    .flatMap(({ decisions }) => decisions.flatMap(({ amounts = [] }) => amounts))
    .flatMap(({ kind, value }) => (kind === 'expenditure' ? value : []))
    .join(' ');

testFacts([
  ...cases('the ruling of an authority', [
    [
      'a list that is noted',
      'en',
      `${parish}!1. Planning decisions|The following decisions of the District Council were noted:|24/0112/FUL 3 Mill Lane, porch - Approved|24/0140/FUL Oak Farm, two barns - Refused|${swing}`,
      '-; adopted 1200',
    ],
    [
      'bare verdicts below a colon',
      'de',
      '!TOP 1 Hafen|Beschluss: Die Kaimauer wird saniert.|!TOP 2 Bauanträge|Das Landratsamt hat über folgende Bauanträge entschieden:|Mühlweg 3, Anbau: genehmigt|Eichenhof, zwei Wohnhäuser: abgelehnt|Der Gemeinderat nimmt dies zur Kenntnis.',
      'adopted; -',
    ],
    [
      'the response to such a list',
      'de',
      '!TOP 1 Hafen|Beschluss: Die Kaimauer wird saniert.|!TOP 2 Bauanträge|Das Landratsamt hat über folgende Bauanträge entschieden:|Eichenhof, zwei Wohnhäuser: abgelehnt|Der Gemeinderat beschließt, Widerspruch einzulegen.',
      'adopted; adopted',
    ],
    [
      'a label of its own',
      'da',
      `${appeal}|Planklagenævnet har truffet afgørelse i sagen.|Afgørelse: Klagen blev afvist.|Beslutning: Taget til efterretning.`,
      'adopted; -',
    ],
    [
      'a label with its name',
      'no',
      '!1. Havna|Vedtak: Godkjent.|!2. Referatsaker|Klagen på garasjen er behandlet.|Statsforvalterens vedtak: Klagen avvises.',
      'adopted; -',
    ],
    [
      'its name before a colon',
      'fi',
      '!§ 1 Satama|Päätös: Hyväksyttiin.|!§ 2 Tiedoksiannot|Hallinto-oikeuden päätös 2.4.2021: Valitus hylättiin.',
      'adopted; -',
    ],
    [
      'its initials',
      'en',
      `${parish}!1. Planning updates|24/0140 Mill Farm, barn.|EDC decision: Refused|${swing}`,
      '-; adopted 1200',
    ],
    [
      'a decision about it',
      'en',
      `${parish}!1. Letters|Decision on a letter to the District Council about parking: Approved.|${swing}`,
      'adopted; adopted 1200',
    ],
    [
      'a list of this meeting after its name',
      'en',
      `${parish}!1. Grants|The District Council has decided to end its grants. Members considered these requests:|Choir, £150 - approved|${swing}`,
      'adopted 150; adopted 1200',
    ],
    [
      'a label of this meeting that names its ruling',
      'de',
      '!TOP 1 Hafen|Beschluss: Die Kaimauer wird saniert.|!TOP 2 Klage|Beschluss zum Urteil des Verwaltungsgerichts: Der Gemeinderat beschließt, Berufung einzulegen.',
      'adopted; adopted',
    ],
    [
      'the only label is the meeting’s',
      'da',
      `${appeal}|Planklagenævnet har truffet afgørelse i sagen.|Beslutning: Ansøgningen blev afvist.`,
      'adopted; rejected',
    ],
  ]),
  ...cases(
    'a correction within the approval',
    [
      [
        'quoted',
        'en',
        minutes(
          'RESOLVED that the minutes be approved, subject to replacing "a grant of £570 be paid" with "a grant of £750 be paid".',
        ),
        '1200',
      ],
      [
        'in running text',
        'en',
        minutes(
          'Motion by Winter, seconded by Brandt, to approve the minutes with item 6 corrected to show that the mower was purchased for $7,500. Motion carried.',
        ),
        '1200',
      ],
      [
        'several paragraphs without quotation marks',
        'en',
        minutes(
          'Minute 41 was replaced with the following:|Chess Club|The Council considered the application.|RESOLVED that a grant of £750 be made to the Chess Club.|RESOLVED that the minutes be approved.',
        ),
        '1200',
      ],
      [
        'a motion of this meeting in quotation marks',
        'en',
        minutes(
          'RESOLVED that the minutes be approved.|Winter proposed “that £150 be paid to the choir for delivering the newsletter”. Carried unanimously.',
        ),
        '150 1200',
      ],
      [
        'a payment in the same motion',
        'en',
        minutes(
          'Motion by Winter, seconded by Brandt, to approve the minutes and to pay the bills of $900. Motion carried.',
        ),
        '900 1200',
      ],
    ],
    spent,
  ),
  ...cases('a correction above the approval', [
    [
      'the approval does not name the minutes',
      'en',
      minutes(
        'Minute 6 should read:|The fence is on Oak Street.|RESOLVED that they be approved as a true record.|The Chair signed the approved minutes.',
      ),
      'adopted; adopted 1200',
    ],
  ]),
]);
