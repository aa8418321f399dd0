// The words with which invented minutes are set in other conventions. Alternatives are separated by `|`.

export interface ConventionWords {
  readonly agenda: string;
  /** Labels that recur within items. */
  readonly background: string;
  readonly recommendation: string;
  readonly decision: string;
  /** Labels of a tally and of its options. The options' alternatives go together by position. */
  readonly vote: string;
  readonly yes: string;
  readonly no: string;
  readonly abstain: string;
  readonly passed: string;
  readonly failed: string;
}

const table: Readonly<Record<string, string>> = {
  da: `Dagsorden|Indholdsfortegnelse|Indhold; Sagsfremstilling|Resumé|Baggrund|Sagens kerne; Indstilling|Forvaltningen indstiller|Forslag til beslutning; Beslutning|Udvalgets beslutning; Afstemning|Afstemningsresultat; For|Ja|Stemmer for; Imod|Nej|Stemmer imod; Undlod|Blanke|Hverken for eller imod; Vedtaget|Godkendt; Forkastet|Faldet`,
  no: `Saksliste|Sakliste|Innhold; Saksopplysninger|Bakgrunn|Behandling; Innstilling|Forslag til vedtak|Rådmannens innstilling; Vedtak|Endelig vedtak; Votering|Avstemning; For|Ja; Mot|Nei; Avholdende|Blanke; Vedtatt; Falt|Ikke vedtatt`,
  sv: `Ärendelista|Innehållsförteckning|Dagordning; Sammanfattning|Ärendebeskrivning|Bakgrund; Förslag till beslut|Förvaltningens förslag; Beslut|Nämndens beslut; Omröstningsresultat|Votering; Ja|För; Nej|Emot; Avstår|Nedlagda; Bifall; Avslag`,
  fi: `Asialista|Sisällysluettelo|Käsitellyt asiat; Selostus|Perustelut|Asian esittely; Ehdotus|Päätösehdotus|Esitys; Päätös; Äänestys|Äänestystulos; Jaa|Puolesta; Ei|Vastaan; Tyhjää|Tyhjiä; Hyväksytty; Hylätty`,
  en: `Agenda|Contents|Order of Business; Background|Discussion|Summary|Minutes; Recommendation|Staff Recommendation|Recommended Action; Decision|Resolved|Action Taken; Vote|Voting; Ayes|For|Yes|In favour; Nays|Against|No|Opposed; Abstentions|Abstained|Abstain|Abstaining; Carried|Motion passed; Lost|Motion failed`,
  de: `Tagesordnung|Inhaltsverzeichnis; Sachverhalt|Begründung|Diskussionsverlauf; Beschlussvorschlag|Beschlussempfehlung|Antrag der Verwaltung; Beschluss; Abstimmungsergebnis|Abstimmung; Ja|Dafür|Ja-Stimmen; Nein|Dagegen|Nein-Stimmen; Enthaltung|Enthalten|Enthaltungen; Beschlossen|Angenommen; Abgelehnt`,
  nl: `Agenda|Inhoud; Toelichting|Samenvatting|Beraadslaging; Voorstel|Advies|Conceptbesluit; Besluit|Beslissing; Stemming|Stemuitslag; Voor; Tegen; Onthouding|Onthoudingen; Aangenomen; Verworpen`,
  fr: `Ordre du jour|Sommaire; Exposé|Contexte|Rapport; Proposition|Projet de délibération; Décision|Délibération; Vote|Résultat du vote; Pour|Voix pour; Contre|Voix contre; Abstention|Abstentions; Adopté; Rejeté`,
  es: `Orden del día|Índice; Antecedentes|Exposición|Debate; Propuesta|Propuesta de acuerdo; Acuerdo|Resolución; Votación|Resultado de la votación; A favor|Votos a favor; En contra|Votos en contra; Abstenciones; Aprobado; Rechazado`,
  pt: `Ordem do dia|Índice; Enquadramento|Apreciação; Proposta|Proposta de deliberação; Deliberação; Votação|Resultado da votação; A favor|Votos a favor; Contra|Votos contra; Abstenções; Aprovado; Rejeitado`,
};

export function conventionWords(language: string): ConventionWords {
  const words = table[language]?.split('; ');
  if (!words) throw new Error(`There are no convention words for the language "${language}".`);
  const [agenda = '', background = '', recommendation = '', decision = '', vote = '', ...rest] = words;
  const [yes = '', no = '', abstain = '', passed = '', failed = ''] = rest;
  return { agenda, background, recommendation, decision, vote, yes, no, abstain, passed, failed };
}
