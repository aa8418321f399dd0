// A meeting without a quorum decides nothing, unless the quorum was missing only at first or on another day.
import { cases, decided } from './decided-items.ts';
import { testFacts } from './table.ts';

const swing = '!2. Swings|RESOLVED that £1,200 be spent on a swing.';
const wording = '!2. Swings|The Council resolves to spend £1,200 on a swing.';

testFacts([
  ...cases(
    'a missing quorum',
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
        'an arrival that is denied',
        'en',
        `!1. Welcome|The meeting was not quorate. The Chair waited, but no other councillor arrived.|${wording}`,
        'false: -; -',
      ],
      [
        'an arrival after it was given up',
        'en',
        `!1. Welcome|No business could be transacted as the meeting was inquorate. Ulf Dam arrived at 8.10 pm.|${wording}`,
        'false: -; -',
      ],
      [
        'stated at the start',
        'de',
        '!TOP 1 Eröffnung|Die Vorsitzende stellt zu Beginn fest, dass der Gemeinderat nicht beschlussfähig ist.|!TOP 2 Hafen|Der Gemeinderat beschließt, die Kaimauer zu sanieren.',
        'false: -; -',
      ],
      [
        'the day of the summons',
        'de',
        '!TOP 1 Eröffnung|Trotz Ladung vom 26.04.2021 ist der Gemeinderat nicht beschlussfähig.|!TOP 2 Hafen|Der Gemeinderat beschließt, die Kaimauer zu sanieren.',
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
