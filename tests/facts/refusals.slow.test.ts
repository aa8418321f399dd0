// A carried refusal is rejected, and a committee's approval that another body must confirm is recommended.
import { extractPages } from '../../pipeline/workers/extract-pages.ts';
import { asItems, inFirstItem, reader, typesetIn } from './minutes-frames.ts';
import { rows, testFacts } from './table.ts';

interface Wordings {
  /** The labels of a recommendation and of a decision, and a decision that only follows the recommendation. */
  readonly form: readonly [string, string, string];
  /** Each is tried as a decision, and as a recommendation that is followed. */
  readonly refusals: readonly string[];
  readonly lookAlikes: readonly string[];
  /** A decision that grants the first of the refusals after all. */
  readonly overruling: string;
  /** The titles of the minutes of a committee and of its superior. */
  readonly bodies: readonly [string, string];
  /** Decisions that the superior must confirm, and one of which it is only told. */
  readonly forwarded: readonly string[];
  readonly reported: string;
  /** A line that names the superior as the deciding body. */
  readonly competence: string;
}

const wordings = {
  da: {
    form: ['Indstilling', 'Beslutning', 'Godkendt.'],
    refusals: [
      'At der gives afslag på ansøgningen om 25.000 kr.',
      'At ansøgningen om 25.000 kr. ikke imødekommes.',
      'Udvalget giver Roklubben afslag på ansøgningen.',
      'At der ikke meddeles dispensation fra lokalplanen.',
      'At der ikke ydes tilskud til ny ridehal.',
      'At klagen afvises, og at klageren orienteres.',
      'At afslaget af 3. marts fastholdes.',
      'Udvalget godkender, at der meddeles afslag.',
      'At der ikke arbejdes videre med projektet.',
    ],
    lookAlikes: [
      'At forvaltningen bemyndiges til at give afslag på for sene ansøgninger.',
      'At reglerne for afslag på ansøgninger godkendes.',
      'At planen godkendes, idet udgiften ikke må overstige budgettet.',
      'Udvalget vedtog, at der ikke må parkeres på torvet om lørdagen.',
    ],
    overruling: 'Udvalget godkendte ansøgningen.',
    bodies: ['Referat af møde i Teknisk Udvalg', 'Referat af møde i Byrådet'],
    forwarded: ['Godkendt. Sagen sendes videre til Byrådet.', 'Godkendt under forudsætning af Byrådets godkendelse.'],
    reported: 'Godkendt. Sagen sendes til Byrådet til orientering.',
    competence: 'Beslutningskompetence: Byrådet',
  },
  en: {
    form: ['Recommendation', 'Decision', 'Approved as recommended.'],
    refusals: [
      'That the application for a grant of £2,500 be refused.',
      'That the request to approve a second driveway be denied.',
      'That no grant be made to the rowing club.',
      'That the council does not support the application.',
      'To turn the offer down.',
      'To accept the recommendation of staff to deny the claim.',
      'To uphold the denial of the permit.',
      'To object to the application because the access is unsafe.',
      'To recommend denial of the rezoning.',
      'Adopt a resolution denying the appeal.',
    ],
    lookAlikes: [
      'That the contract for refuse collection be approved.',
      'That the clerk be authorised to reject late bids.',
      'Agreed that dogs not be allowed on the ferry without a lead.',
      'To approve the repair at a cost not to exceed the budget.',
      'To accept the bid of Acme and reject all other bids.',
      'Agreed not to object to the application.',
      'To advertise for bids, reserving the right to reject any of them.',
    ],
    overruling: 'The application was approved, contrary to the recommendation.',
    bodies: ['Minutes of the Finance Committee', 'Minutes of the Council Meeting'],
    forwarded: [
      'Approved, subject to ratification by Full Council.',
      'Approved. The matter goes to the Council for final approval.',
    ],
    reported: 'Approved. The plan will be sent to the Council for information.',
    competence: 'Final decision: Town Council',
  },
  no: {
    form: ['Innstilling', 'Vedtak', 'Innstillingen ble enstemmig vedtatt.'],
    refusals: [
      'Søknaden om 25 000 kroner avslås.',
      'Det gis ikke dispensasjon fra reguleringsplanen.',
      'Formannskapet tar ikke klagen til følge.',
      'Søknaden imøtekommes ikke.',
      'Kommunen takker nei til tilbudet.',
    ],
    lookAlikes: ['Rådmannen gis fullmakt til å avslå for sene søknader.', 'Planen godkjennes. Brua skal ikke males.'],
    overruling: 'Formannskapet innvilger søknaden.',
    bodies: ['Møteprotokoll for formannskapet', 'Møteprotokoll for kommunestyret'],
    forwarded: ['Godkjent. Saken sendes til kommunestyret for endelig vedtak.'],
    reported: 'Godkjent. Saken sendes til kommunestyret til orientering.',
    competence: 'Saken avgjøres av: Kommunestyret',
  },
  sv: {
    form: ['Förslag till beslut', 'Beslut', 'Enligt förslaget.'],
    refusals: [
      'Att avslå ansökan om 25 000 kronor.',
      'Att inte bevilja bygglov.',
      'Att lämna ansökan utan bifall.',
      'Kommunen tackar nej till erbjudandet.',
      'Att avstyrka ansökan.',
    ],
    lookAlikes: ['Att ge chefen i uppdrag att avslå sena ansökningar.', 'Att godkänna planen, som inte får kosta mer.'],
    overruling: 'Kommunstyrelsen beviljar ansökan.',
    bodies: ['Protokoll från tekniska nämnden', 'Protokoll från kommunfullmäktige'],
    forwarded: ['Planen godkänns och överlämnas till kommunfullmäktige för beslut.'],
    reported: 'Nämnden godkänner planen, som skickas till kommunfullmäktige för kännedom.',
    competence: 'Beslutsinstans: Kommunfullmäktige',
  },
  de: {
    form: ['Beschlussvorschlag:', 'Beschluss:', 'Dem Beschlussvorschlag wird zugestimmt.'],
    refusals: [
      'Der Antrag auf einen Zuschuss von 2.500 Euro wird abgelehnt.',
      'Der Gemeinderat lehnt den Antrag des Rudervereins auf einen Zuschuss für den neuen Steg ab.',
      'Das gemeindliche Einvernehmen wird nicht erteilt.',
      'Der Gemeinderat stimmt dem Bauantrag der Firma nicht zu.',
      'Der Gemeinderat weist den Widerspruch zurück.',
      'Der Gemeinderat spricht sich gegen das Vorhaben aus.',
      'Es wird kein Zuschuss gewährt.',
    ],
    lookAlikes: [
      'Die Verwaltung wird ermächtigt, verspätete Angebote abzulehnen.',
      'Der Gemeinderat stimmt dem Plan zu, wobei die Kosten nicht zu hoch sein dürfen.',
      'Der Gemeinderat beschließt, dass die Brücke nicht befahren werden darf.',
    ],
    overruling: 'Dem Antrag wird zugestimmt.',
    bodies: ['Niederschrift über die Sitzung des Bauausschusses', 'Niederschrift über die Sitzung des Gemeinderates'],
    forwarded: ['Der Plan wird vorbehaltlich der Zustimmung des Gemeinderates genehmigt.'],
    reported: 'Der Plan wird genehmigt und dem Gemeinderat zur Kenntnis vorgelegt.',
    competence: 'Zuständigkeit: Gemeinderat',
  },
  nl: {
    form: ['Voorstel', 'Besluit', 'Conform voorstel besloten.'],
    refusals: [
      'De aanvraag voor een subsidie van € 2.500 af te wijzen.',
      'De raad wijst het verzoek van de roeivereniging om een nieuwe steiger af.',
      'De raad verleent ongunstig advies over de aanvraag.',
      'Geen subsidie aan de vereniging te verlenen.',
      'Het bezwaar ongegrond te verklaren.',
      'De raad keurt de rekening van de kerkfabriek niet goed.',
    ],
    lookAlikes: [
      'Het college te machtigen om late aanvragen af te wijzen.',
      'De raad keurt het plan goed, dat niet meer mag kosten.',
    ],
    overruling: 'De raad keurt de aanvraag goed.',
    bodies: ['Notulen van de commissie Ruimte', 'Notulen van de gemeenteraad'],
    forwarded: ['Het plan wordt goedgekeurd onder voorbehoud van goedkeuring door de gemeenteraad.'],
    reported: 'Goedgekeurd. Het plan wordt ter kennisname doorgestuurd naar de gemeenteraad.',
    competence: 'Bevoegd orgaan: gemeenteraad',
  },
  fr: {
    form: ['Proposition :', 'Décision :', 'La proposition est adoptée.'],
    refusals: [
      'Le conseil décide de refuser la subvention de 2 500 €.',
      'Le conseil, après en avoir délibéré, émet un avis défavorable au projet.',
      'Le conseil décide de ne pas donner suite à la demande.',
      'Le conseil se prononce contre la fusion.',
      'Le conseil décide de ne pas accorder de subvention.',
    ],
    lookAlikes: [
      'Le conseil autorise le maire à refuser les offres tardives.',
      'Le conseil approuve le projet, dont le coût ne doit pas augmenter.',
    ],
    overruling: 'Le conseil accorde la subvention.',
    bodies: ['Procès-verbal de la commission des travaux', 'Procès-verbal du conseil municipal'],
    forwarded: ["Le projet est approuvé, sous réserve de l'approbation du conseil municipal."],
    reported: 'Le projet est approuvé et sera transmis au conseil municipal pour information.',
    competence: 'Organe compétent : conseil municipal',
  },
  es: {
    form: ['Propuesta:', 'Acuerdo:', 'Se aprueba la propuesta por unanimidad.'],
    refusals: [
      'Denegar la subvención de 2.500 euros.',
      'Informar desfavorablemente la solicitud.',
      'No conceder la licencia solicitada.',
      'Desestimar el recurso y notificarlo al interesado.',
      'No acceder a lo solicitado.',
    ],
    lookAlikes: [
      'Facultar al alcalde para rechazar las ofertas tardías.',
      'Aprobar el proyecto, cuyo coste no podrá aumentar.',
    ],
    overruling: 'Se concede la subvención.',
    bodies: ['Acta de la sesión de la Comisión de Obras', 'Acta de la sesión del Pleno'],
    forwarded: ['Se aprueba el proyecto, sujeto a la ratificación del Pleno.'],
    reported: 'Se aprueba el proyecto, y se remite al Pleno para su conocimiento.',
    competence: 'Órgano competente: Pleno',
  },
  pt: {
    form: ['Proposta:', 'Deliberação:', 'A proposta foi aprovada por unanimidade.'],
    refusals: [
      'Indeferir o pedido de apoio de 2.500 euros.',
      'Emitir parecer contrário ao projeto.',
      'Não conceder o apoio solicitado.',
      'Negar provimento ao recurso.',
    ],
    lookAlikes: [
      'Autorizar o presidente a recusar as propostas tardias.',
      'Aprovar o projeto, cujo custo não pode aumentar.',
    ],
    overruling: 'A Câmara deliberou conceder o apoio.',
    bodies: ['Ata da reunião da Comissão de Obras', 'Ata da sessão da Assembleia Municipal'],
    forwarded: ['Aprovado o projeto, sujeito a ratificação da Assembleia.'],
    reported: 'Aprovado o projeto, que é remetido à Assembleia para conhecimento.',
    competence: 'Órgão competente: Assembleia Municipal',
  },
  fi: {
    form: ['Päätösehdotus', 'Päätös', 'Hyväksyttiin ehdotuksen mukaisesti.'],
    refusals: [
      'Kunnanhallitus päättää hylätä 2 500 euron avustushakemuksen.',
      'Avustusta ei myönnetä.',
      'Kunnanhallitus päättää olla myöntämättä lupaa.',
      'Kunnanhallitus antaa hankkeesta kielteisen lausunnon.',
    ],
    lookAlikes: [
      'Kunnanhallitus valtuuttaa johtajan hylkäämään myöhästyneet tarjoukset.',
      'Kunnanhallitus hyväksyy suunnitelman, joka ei saa maksaa enempää.',
    ],
    overruling: 'Kunnanhallitus myönsi avustuksen.',
    bodies: ['Teknisen lautakunnan pöytäkirja', 'Kunnanvaltuuston pöytäkirja'],
    forwarded: ['Hyväksyttiin. Asia lähetetään valtuuston päätettäväksi.'],
    reported: 'Hyväksyttiin. Asia lähetetään valtuustolle tiedoksi.',
    competence: 'Päätösvalta: Kunnanvaltuusto',
  },
} satisfies Record<string, Wordings>;

const casesIn = (language: keyof typeof wordings) => {
  const { form, refusals, lookAlikes, overruling, bodies, forwarded, reported, competence } = wordings[language];
  const [recommendation, decision, approval] = form;
  const read = (title: string) => async (text: string) => {
    const minutes = inFirstItem(text.replaceAll(/(.{1,78})(?: |$)/gmu, '$1\n').replaceAll('\n\n', '\n'));
    const header = title ? `!${title}\n3.5.2021` : '{header}';
    const { record } = await extractPages(typesetIn(language, minutes.replace('{header}', header)));
    return record.items.flatMap(({ decisions }) => decisions.map(({ outcome }) => outcome)).join();
  };
  const stated = (text: string) => `!${decision}\n${text}`;
  const followed = (text: string, verdict = approval) => `!${recommendation}\n${text}\n${stated(verdict)}`;
  const both = (texts: readonly string[], outcome: string) =>
    texts.flatMap((text) => [stated(text), followed(text)]).map((text) => [text, outcome] as const);
  const [refusal = ''] = refusals;
  const toSuperior = [...forwarded.map(stated), `${competence}\n${stated(approval)}`];
  return [
    ...rows(language, read(''), [...both(refusals, 'rejected'), ...both(lookAlikes, 'adopted')]),
    ...rows(`${language}, overruled`, async (text: string) => /^adopted/u.test(await read('')(text)), [
      [followed(refusal, overruling), true],
    ]),
    ...rows(`${language}, a committee`, read(bodies[0]), [
      ...toSuperior.map((text) => [text, 'recommended'] as const),
      [stated(reported), 'adopted'],
    ]),
    ...rows(`${language}, its superior`, read(bodies[1]), [[`${competence}\n${stated(approval)}`, 'adopted']]),
  ];
};

const moved = rows(
  'a carried motion',
  reader('en', inFirstItem, ({ items }) =>
    items.flatMap(({ decisions }) => decisions.map(({ outcome }) => outcome)).join(),
  ),
  (
    [
      ['that the grant not be awarded', 'rejected'],
      ['approval of the recommendation to deny the claim', 'rejected'],
      ['to accept the recommendation and deny the appeal', 'rejected'],
      ['to deny the zoning amendment', 'rejected'],
      ['approval of denying the complaint', 'rejected'],
      ['adoption of the resolution denying the appeal and upholding\nthe approval of the plan', 'rejected'],
      ['that the council not support the dog park', 'rejected'],
      ['denial of the variance', 'rejected'],
      ['to not approve the lease', 'rejected'],
      ['that the hall not be heated in July', 'adopted'],
      ['that members do not park on the quay', 'adopted'],
      ['to pay Acme a sum not to exceed $900', 'adopted'],
      ['to authorize the clerk to reject late bids', 'adopted'],
      ['to buy a refuse truck', 'adopted'],
    ] as const
  ).map(([motion, outcome]) => [`Skov moved ${motion}.\nWinter seconded. The motion carried 3-0.`, outcome] as const),
);

const outcomesIn = (language: keyof typeof wordings) =>
  reader(language, inFirstItem, ({ items }) =>
    items.flatMap(({ decisions }) => decisions.map(({ outcome }) => outcome)).join(),
  );

const misleading = [
  ...rows('fr, other meanings', outcomesIn('fr'), [
    ["Le conseil décide de reporter le reliquat de l'excédent\nau chapitre 002.", 'adopted'],
    ['Le conseil décide de reporter la décision à la prochaine séance.', 'postponed'],
    ['!Décision :\nApprouvée/Rejetée', ''],
    ['!Décision :\nRejetée', 'rejected'],
  ]),
  ...rows('da, passed over', outcomesIn('da'), [
    ['!Beslutning\nUdgår pga. tidsmangel.', 'no-decision'],
    ['!Beslutning\nForslaget blev trukket af forslagsstilleren.', 'withdrawn'],
  ]),
  ...rows('en, other meanings', outcomesIn('en'), [
    ['Skov moved to discuss matters of non-elected personnel.\nWinter seconded. The motion carried 3-0.', 'adopted'],
    ['It was resolved that the council does not object to this application.', 'adopted'],
    ['It was resolved that the council objects to this application.', 'rejected'],
  ]),
];

const operativeIn = (language: keyof typeof wordings) =>
  reader(language, asItems, ({ items }) =>
    items.flatMap(({ decisions }) => decisions.flatMap(({ operative = [] }) => operative.map(({ text }) => text))),
  );

const unnamed = [
  ...rows('en, the matter', operativeIn('en'), [
    [
      '!1. 31/0412/FUL (New details)\nApplicant: Ms A. Quill, 4 Mill Lane Proposal: Rear extension at 4 Mill Lane\n\nOBJECTION\n\n!2. Harbour\n…',
      ['Rear extension at 4 Mill Lane'],
    ],
  ]),
  ...rows('fr, the matter', operativeIn('fr'), [
    [
      '!1. Courrier\nUne association demande la location du port pour un concert.\n\nLe conseil décide de ne pas donner suite.\n\n!2. Travaux\n…',
      ['Une association demande la location du port pour un concert.'],
    ],
  ]),
  ...rows('de, the matter', operativeIn('de'), [
    [
      '!1. Verschiedenes\nAntrag Nr. 27 vom 3. März (Kiesgrube)\n\n…\n…\n\nDer Antrag wurde mit großer Mehrheit abgelehnt.\n\n!2. Hafen\n…',
      ['Antrag Nr. 27 vom 3. März (Kiesgrube)'],
    ],
  ]),
];

testFacts([
  ...(Object.keys(wordings) as (keyof typeof wordings)[]).flatMap(casesIn),
  ...moved,
  ...misleading,
  ...unnamed,
]);
