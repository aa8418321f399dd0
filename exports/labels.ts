// The English and Danish names of outcomes and ballots, for the website and the review app.
import type { BallotOption, Outcome } from '../schemas/record.ts';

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
