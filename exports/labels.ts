// The English and Danish names of a record's enumerated values, for the website, the workbook and the review app.
import type {
  AmountKind,
  Attendance,
  BallotOption,
  DecisionKind,
  DocumentKind,
  Outcome,
  Vote,
} from '#schemas/record.ts';
import type { Topic } from '#schemas/topic.ts';

type Labels<Value extends string> = Readonly<Record<'en' | 'da', Readonly<Record<Value, string>>>>;

export const outcomeLabels: Labels<Exclude<Outcome, 'unknown'>> = {
  en: {
    adopted: 'Adopted',
    'adopted-amended': 'Adopted as amended',
    rejected: 'Rejected',
    postponed: 'Postponed',
    referred: 'Referred',
    returned: 'Sent back',
    withdrawn: 'Withdrawn',
    noted: 'Noted',
    recommended: 'Recommended',
    elected: 'Elected',
    'no-decision': 'No decision',
  },
  da: {
    adopted: 'Vedtaget',
    'adopted-amended': 'Vedtaget med ændringer',
    rejected: 'Forkastet',
    postponed: 'Udsat',
    referred: 'Henvist',
    returned: 'Sendt tilbage',
    withdrawn: 'Trukket tilbage',
    noted: 'Taget til efterretning',
    recommended: 'Anbefalet',
    elected: 'Valgt',
    'no-decision': 'Ingen beslutning',
  },
};

export const decisionKindLabels: Labels<DecisionKind> = {
  en: { business: 'Business', step: 'Step', procedure: 'Procedure' },
  da: { business: 'Sagsafgørelse', step: 'Delafgørelse', procedure: 'Formalia' },
};

export const topicLabels: Labels<Topic> = {
  en: {
    planning: 'Planning',
    housing: 'Housing',
    transport: 'Transport',
    utilities: 'Utilities',
    environment: 'Environment',
    recreation: 'Recreation',
    culture: 'Culture',
    education: 'Education',
    welfare: 'Welfare',
    safety: 'Safety',
    economy: 'Local economy',
    community: 'Community',
    property: 'Property',
    finance: 'Finance',
    staff: 'Staff',
    governance: 'Governance',
    administration: 'Administration',
    legal: 'Legal matters',
    membership: 'Membership',
  },
  da: {
    planning: 'Planlægning og byggeri',
    housing: 'Boliger',
    transport: 'Veje og trafik',
    utilities: 'Forsyning',
    environment: 'Natur og miljø',
    recreation: 'Fritid og idræt',
    culture: 'Kultur',
    education: 'Børn og uddannelse',
    welfare: 'Sundhed og omsorg',
    safety: 'Sikkerhed og beredskab',
    economy: 'Erhverv og beskæftigelse',
    community: 'Lokalsamfund',
    property: 'Ejendomme',
    finance: 'Økonomi',
    staff: 'Personale',
    governance: 'Styrelse og valg',
    administration: 'Administration',
    legal: 'Retssager',
    membership: 'Medlemmer',
  },
};

const uncertainLabels = { en: 'uncertain', da: 'usikkert' } as const;

/** Adds the mark of an uncertain outcome to its name: `Rejected (uncertain)`. */
export function markedOutcome(name: string, isUncertain: boolean, language: 'en' | 'da' = 'en'): string {
  return isUncertain ? `${name} (${uncertainLabels[language]})` : name;
}

export const ballotLabels: Labels<BallotOption> = {
  en: {
    yes: 'For',
    no: 'Against',
    abstain: 'Abstained',
    blank: 'Blank',
    absent: 'Absent',
    excused: 'Excused',
    recused: 'Recused',
    'not-voting': 'Did not vote',
    other: 'Other',
  },
  da: {
    yes: 'For',
    no: 'Imod',
    abstain: 'Undlod at stemme',
    blank: 'Blank',
    absent: 'Fraværende',
    excused: 'Afbud',
    recused: 'Inhabil',
    'not-voting': 'Stemte ikke',
    other: 'Andet',
  },
};

export const attendanceLabels: Labels<Attendance['status']> = {
  en: {
    present: 'Present',
    absent: 'Absent',
    excused: 'Excused',
    substituted: 'Substituted',
    partial: 'Partly present',
    remote: 'Remote',
    unknown: 'Unknown',
  },
  da: {
    present: 'Til stede',
    absent: 'Fraværende',
    excused: 'Afbud',
    substituted: 'Ved stedfortræder',
    partial: 'Delvist til stede',
    remote: 'Online',
    unknown: 'Ukendt',
  },
};

export const roleLabels: Labels<Attendance['role']> = {
  en: {
    chair: 'Chair',
    'vice-chair': 'Vice-chair',
    secretary: 'Secretary',
    'keeper-of-minutes': 'Minutes checker',
    teller: 'Teller',
    member: 'Member',
    substitute: 'Substitute',
    staff: 'Staff',
    guest: 'Guest',
    unknown: 'Unknown',
  },
  da: {
    chair: 'Formand/dirigent',
    'vice-chair': 'Næstformand',
    secretary: 'Referent',
    'keeper-of-minutes': 'Protokolunderskriver',
    teller: 'Stemmetæller',
    member: 'Medlem',
    substitute: 'Stedfortræder',
    staff: 'Ansat',
    guest: 'Gæst',
    unknown: 'Ukendt',
  },
};

export const resultLabels: Labels<NonNullable<Vote['result']>> = {
  en: { pass: 'Passed', fail: 'Failed', tied: 'Tied' },
  da: { pass: 'Vedtaget', fail: 'Faldet', tied: 'Stemmelighed' },
};

export const amountLabels: Labels<AmountKind> = {
  en: { expenditure: 'Expenditure', income: 'Income', fee: 'Fee', other: 'Other' },
  da: { expenditure: 'Udgift', income: 'Indtægt', fee: 'Takst', other: 'Andet' },
};

export const kindLabels: Labels<DocumentKind> = {
  en: { minutes: 'Minutes', 'decision-list': 'Decision list', agenda: 'Agenda', other: 'Other document' },
  da: { minutes: 'Referat', 'decision-list': 'Beslutningsoversigt', agenda: 'Dagsorden', other: 'Andet dokument' },
};
