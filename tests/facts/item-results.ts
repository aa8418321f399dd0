// Invented items, each with the outcomes that its last main decision may have. `-` stands for no decision.
import type { Code } from '../extractors/lexicons.ts';

type Row = readonly [code: Code, text: string, title?: string];

const sale = 'Holm moved to approve the sale of the ferry, seconded by Lund.';
const sold = `${sale} Motion carried 3-1.`;

export const itemResults: readonly (readonly [topic: string, allowed: string[], rows: Row[]])[] = [
  [
    'no vote is taken',
    ['-', 'no-decision', 'unknown', 'noted'],
    [
      ['en', 'First reading only; the council did not vote.'],
      ['en', 'The ordinance was discussed, but the Council took no vote.'],
      ['en', 'Discussion only. A vote was not called.'],
      ['en', 'No roll call was held on the ordinance.'],
      ['en', 'The ordinance never came to a vote.'],
      ['en', 'No motion was offered and no vote occurred.'],
      ['en', 'First reading.\nVote: none'],
      ['en', 'The board took no formal action on the request to approve the lease.'],
      ['en', 'Members refrained from voting on the lease.'],
      ['en', `${sale} The motion was not brought to a vote.`],
      ['da', '!Beslutning\nDer blev ikke foretaget afstemning.'],
      ['da', '!Beslutning\nForslaget blev ikke sat under afstemning.'],
      ['da', 'Der blev ikke truffet nogen beslutning.'],
      ['de', 'Eine Abstimmung fand nicht statt.'],
      ['de', '!Beschluss:\nEin Beschluss wurde nicht gefasst.'],
      ['de', 'Auf eine Abstimmung wird verzichtet.'],
      ['de', 'Herr Lund beantragt den Verkauf. Zu einer Abstimmung kam es heute nicht.'],
      ['en', 'The Mayor did not ask for the yeas and nays.'],
      ['sv', 'Något beslut fattades inte.'],
      ['no', 'Det ble ikke stemt over forslaget.'],
      ['nl', 'Over het voorstel wordt niet gestemd.'],
      ['fr', 'Ce point ne fait pas l’objet d’un vote.'],
      ['es', 'La propuesta no llegó a votarse.'],
      ['pt', 'A proposta não chegou a ser votada.'],
      ['fi', 'Asiasta ei tehty päätöstä.'],
    ],
  ],
  [
    'there is nothing to approve',
    ['-', 'no-decision'],
    [
      ['en', 'There were no minutes available for approval.', 'Approval of minutes'],
      ['en', 'No bills to be approved this month.', 'Bills'],
      ['en', 'Nothing to adopt.', 'Resolutions'],
      ['en', 'None.', 'Approval of minutes'],
      ['en', 'No appointments were made.', 'Appointments'],
      ['en', 'The minutes were not ready for approval.', 'Approval of minutes'],
      ['da', '!Beslutning\nIntet referat til godkendelse.', 'Godkendelse af referat'],
      ['da', 'Der var ingen ansøgninger at godkende.'],
      ['de', 'Es liegt keine Niederschrift zur Genehmigung vor.'],
      ['sv', 'Inga protokoll att godkänna.'],
      ['no', 'Ingen protokoll til godkjenning.'],
      ['nl', 'Er zijn geen notulen om vast te stellen.'],
      ['fr', 'Aucun procès-verbal à approuver.'],
      ['es', 'No hay actas que aprobar.'],
    ],
  ],
  [
    'it is adopted without a vote or an objection',
    ['adopted'],
    [
      ['en', 'The lease was approved without a vote.'],
      ['en', 'There being no corrections, the minutes were approved.'],
      ['en', 'With no objections the board agreed to approve the lease.'],
      ['en', `${sold} Berg did not vote.`],
      ['en', 'RESOLVED that no dogs be allowed on the ferry.'],
      ['da', '!Beslutning\nGodkendt. Ida Berg deltog ikke i afstemningen.'],
      ['da', '!Beslutning\nIngen begærede afstemning, og indstillingen blev godkendt.'],
      ['nl', 'Het voorstel wordt zonder stemming aangenomen.'],
    ],
  ],
  [
    'a rival falls and the proposal passes',
    ['adopted'],
    [
      [
        'da',
        '!Beslutning\nIda Berg (F) stillede ændringsforslag om, at broen males rød.\nFor stemte: 1\nImod stemte: 3\nForslaget faldt.\nHerefter blev indstillingen tiltrådt.',
      ],
      [
        'da',
        '!Beslutning\nBo Ek (V) foreslog, at sagen udsættes.\n1 stemte for: V\n3 stemte imod: A, B\nForslaget blev ikke vedtaget.\nUdvalget godkendte herefter den oprindelige indstilling.',
      ],
      [
        'da',
        '!Beslutning\nListe C stillede følgende ændringsforslag: "Taksten sættes til 40 kr."\nFor stemte 1 (C). Imod stemte 3 (A, V).\nÆndringsforslaget blev dermed forkastet.\nIndstillingen blev herefter sat til afstemning.\nFor stemte 3 (A, V). Imod stemte 1 (C).',
      ],
      [
        'da',
        '!Beslutning\nIda Berg fremsatte et ændringsforslag om gratis parkering. 1 stemte for og 3 stemte imod. Ændringsforslaget bortfaldt.\nGodkendt som indstillet.\nIda Berg kunne ikke tiltræde.',
      ],
      [
        'en',
        '!Decision\nBerg proposed the following amendment: "The ferry runs until midnight."\nFor: 1\nAgainst: 3\nThe proposal was not adopted.\nThe council then approved the recommendation.',
      ],
      [
        'en',
        `${sale}\nBerg moved to amend the price to $900. The amendment failed 1-3.\nThe original motion carried 3-1.`,
      ],
      [
        'no',
        '!Vedtak\nIda Berg fremmet følgende endringsforslag: "Brua males rød."\nForslaget falt med 1 mot 3 stemmer.\nInnstillingen ble deretter vedtatt.',
      ],
      [
        'sv',
        '!Beslut\nIda Berg lade ett ändringsyrkande om fri parkering.\nYrkandet avslogs med 3 röster mot 1.\nStyrelsen godkände därefter förslaget.',
      ],
      [
        'de',
        '!Beschluss:\nFrau Berg stellt folgenden Änderungsantrag: "Die Brücke wird rot."\nJa: 1, Nein: 3\nDer Antrag ist abgelehnt.\nAnschließend wird die Vorlage unverändert beschlossen.',
      ],
      [
        'fr',
        'Mme Berg dépose un amendement sur les horaires. Il est rejeté par 3 voix contre 1.\nLe conseil adopte ensuite la délibération.',
      ],
    ],
  ],
  [
    'an attempt to undo the decision fails',
    ['adopted'],
    [
      ['en', `${sold}\nBerg moved to reconsider, seconded by Ek. Motion failed 1-3.`],
      ['en', `${sold}\nA motion to reconsider the vote failed 1-3.`],
      ['en', `${sold} Berg moved that the decision be rescinded. The motion was lost.`],
      ['en', `${sold}\nBerg moved for reconsideration. The motion died for lack of a second.`],
      [
        'en',
        `${sold}\nBerg then asked to reopen the matter, and Ek seconded.\nAyes: Berg\nNays: Holm, Lund, Ek\nMotion failed.`,
      ],
      ['en', '!Decision\nThe sale was approved. A motion to rescind the approval was defeated by 3 votes to 1.'],
      [
        'da',
        '!Beslutning\nIndstillingen blev godkendt.\nIda Berg foreslog at genoptage sagen. For stemte 1, imod stemte 3. Forslaget faldt.',
      ],
      [
        'de',
        'Der Verkauf wird mit 3:1 Stimmen beschlossen.\nDer Rückkommensantrag von Frau Berg wird mit 1:3 Stimmen abgelehnt.',
      ],
      ['fr', 'La vente est adoptée.\nLa demande de réexamen de Mme Berg est rejetée par 3 voix contre 1.'],
      [
        'es',
        'Se aprueba la venta del barco.\nLa moción de reconsideración es rechazada por 3 votos en contra y 1 a favor.',
      ],
    ],
  ],
  [
    'the main motion is lost',
    ['rejected'],
    [
      ['en', 'Berg moved to rescind the parking rules of 2019, seconded by Ek. Motion failed 1-3.'],
      [
        'en',
        `${sale}\nBerg moved to amend the price to $900. The amendment failed 1-3.\nThe original motion failed 1-3.`,
      ],
      ['en', 'Bo Ek was not elected.', 'Election of a treasurer'],
      ['da', '!Beslutning\nÆndringsforslaget faldt. Indstillingen blev heller ikke vedtaget.'],
    ],
  ],
  [
    'a resolution refuses politely',
    ['rejected', 'unknown'],
    [
      ['en', 'RESOLVED that permission be withheld.'],
      ['en', 'RESOLVED that the Board is not in a position to assist.'],
    ],
  ],
  [
    'a resolution only recommends',
    ['recommended'],
    [['en', 'Therefore be it resolved that the Board recommends:\nA. Approval of the new roof.']],
  ],
  [
    'a thing is chosen',
    ['adopted'],
    [
      ['da', '!Beslutning\nUdvalget valgte navnet Store Terne.'],
      ['da', '!Beslutning\nUdvalget valgte model B.', 'Valg af model for madordning'],
      [
        'da',
        '!Beslutning\nScenarie 2 blev valgt.\nFor stemte Anna Holm, Peter Lund og Ida Berg. Imod stemte Bo Ek.',
        'Ny skolestruktur',
      ],
      ['da', '!Beslutning\nBestyrelsen udpegede grunden på Nørre Allé til ny børnehave.', 'Udpegning af areal'],
      ['da', '!Beslutning\nGodkendt.', 'Valg af belægning på torvet'],
      [
        'da',
        '!Beslutning\nFor forslaget stemte Anna Holm, Peter Lund og Ida Berg.\nImod stemte Bo Ek.',
        'Valg af linjeføring',
      ],
      [
        'en',
        '!Decision\nThe committee selected the site on Mill Lane.\nFor: Anna Holm, Peter Lund, Ida Berg. Against: Bo Ek.',
        'Choice of a site',
      ],
      ['en', 'The council elected to repair the roof.'],
      ['no', '!Vedtak\nStyret valgte alternativ 2 ved Søndre Kai.', 'Valg av tomt'],
      ['sv', '!Beslut\nStyrelsen valde platsen vid Norra Hamnen.', 'Val av plats'],
      ['de', '!Beschluss:\nDer Gemeinderat wählt den Standort am Alten Markt.', 'Wahl des Standorts'],
    ],
  ],
  [
    'a person is chosen',
    ['elected'],
    [
      ['da', '!Beslutning\nUdvalget valgte Karen Skov.', 'Valg til Havneforum'],
      ['da', 'Begge blev genvalgt.', 'Valg af revisorer'],
      ['da', 'Jonna blev valgt.', 'Valg'],
      ['de', 'Der Gemeinderat wählt Frau Sommer zur Schriftführerin.'],
    ],
  ],
];
