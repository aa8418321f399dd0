// What minutes report of an authority, of earlier minutes or of a missing quorum is neither decided nor spent here.
import type { MinutesRecord } from '../../schemas/record.ts';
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
  ...cases('without a quorum', [
    [
      'the statement itself',
      'en',
      '!1. Quorum|The meeting was inquorate and no business could be transacted.|!2. Swings|To approve the purchase of a swing for £1,200.',
      '-; -',
    ],
    [
      'a denied statement of a quorum',
      'nl',
      '!1. Opening|Het quorum is niet bereikt. De raad kan niet geldig beraadslagen of besluiten.|!2. Speeltuin|De raad keurt de aankoop van een schommel voor 1.200 euro goed.',
      '-; -',
    ],
  ]),
]);
