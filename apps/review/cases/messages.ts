// Messages of the case page.
import { defineMessages } from '../frame/language.tsx';

export const messages = defineMessages({
  en: {
    case: 'Case',
    steps: (n: number) => `${n} agenda ${n === 1 ? 'item' : 'items'}`,
    closed: 'Closed',
    page: 'p.',
    noDecision: 'No decision recorded.',
    referral: 'Referred to',
    history: 'Earlier',
    unlinked: 'not found in the archive',
  },
  da: {
    case: 'Sag',
    steps: (n) => `${n} ${n === 1 ? 'dagsordenspunkt' : 'dagsordenspunkter'}`,
    closed: 'Lukket',
    page: 's.',
    noDecision: 'Ingen beslutning registreret.',
    referral: 'Sendt til',
    history: 'Tidligere',
    unlinked: 'ikke fundet i arkivet',
  },
});
