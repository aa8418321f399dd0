// How each language refuses, and how its committees pass a matter on.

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

export const wordings = {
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
