// What minutes report of an authority, of earlier minutes or of a missing quorum is neither decided nor spent here.
import type { MinutesRecord } from '../../schemas/record.ts';
import { cases, decided } from './decided-items.ts';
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
  ...cases(
    'a quorum that is missing only at first, or on another day',
    [
      [
        'a second call',
        'es',
        '!1. Apertura|No habiendo quórum en primera convocatoria, se celebra la sesión en segunda convocatoria.|!2. Puerto|El Pleno acuerda reparar el muelle.',
        'unknown: -; adopted',
      ],
      [
        'a second call on a later day',
        'es',
        '!1. Apertura|No habiendo quórum, se suspende la sesión y se convoca en segunda convocatoria.|!2. Puerto|El Pleno acuerda reparar el muelle.',
        'false: -; -',
      ],
      [
        'until an arrival',
        'sv',
        '!§ 1 Öppnande|Styrelsen var inte beslutför förrän Eva Lang anlände kl. 16.10.|!§ 2 Hamnen|Styrelsen beslutar att laga kajen.',
        'unknown: -; adopted',
      ],
      [
        'an arrival in the same sentence',
        'fr',
        "!1. Ouverture|Le quorum n'étant pas atteint à 19h00, la séance est ouverte à 19h20 à l'arrivée de Mme Lang.|!2. Port|Le conseil municipal décide de réparer le quai.",
        'unknown: -; adopted',
      ],
      [
        'an arrival in the next sentence',
        'en',
        `!1. Welcome|The meeting was inquorate at 7.30 pm. Ulf Dam arrived at 7.40 pm.|${swing}`,
        'unknown: -; adopted 1200',
      ],
      [
        'an arrival that does not help',
        'en',
        '!1. Welcome|The meeting was inquorate. Ulf Dam arrived at 7.40 pm, but no business could be transacted.|!2. Swings|To approve the purchase of a swing for £1,200.',
        'false: -; -',
      ],
      [
        'another day',
        'de',
        '!TOP 1 Eröffnung|Die Sitzung vom 07.01.2021 war nicht beschlussfähig.|!TOP 2 Hafen|Der Gemeinderat beschließt, die Kaimauer zu sanieren.',
        'unknown: -; adopted',
      ],
      [
        'a denial in a subordinate clause',
        'fi',
        '!§ 1 Avaus|Todettiin, ettei kokous ollut päätösvaltainen. Asioita ei käsitelty.|!§ 2 Satama|Kunnanhallitus päättää korjata laiturin.',
        'false: -; -',
      ],
    ],
    (record) => `${record.meeting.quorum?.met ?? 'unknown'}: ${decided(record)}`,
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
