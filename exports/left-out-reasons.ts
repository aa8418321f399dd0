// Says why a sum is left out of spending, in the same words for the command line and the app.
import type { LeftOutReason } from '#catalogue/browse/spending-schema.ts';

export const leftOutReasons: Readonly<Record<'en' | 'da', Readonly<Record<LeftOutReason, string>>>> = {
  en: {
    'not-adopted': 'Its decision is not read as adopted. If it was, correct the outcome in the meeting.',
    'not-passed': 'The last reading did not pass this sum.',
    overruled: 'Another body decided the matter later.',
    repeated: 'Another decision covers this sum.',
    person: 'A person has left it out.',
    income: 'Read as income.',
    fee: 'Read as a fee or a rate.',
    part: 'Read as a total, a part or the background of the sums that count for this decision.',
    other: 'Read as no payment, such as a budget, a balance or a transfer.',
  },
  da: {
    'not-adopted': 'Beslutningen er ikke læst som vedtaget. Hvis den blev det, så ret udfaldet i mødet.',
    'not-passed': 'Beløbet blev ikke vedtaget ved den sidste behandling.',
    overruled: 'Et andet organ afgjorde sagen senere.',
    repeated: 'En anden beslutning dækker dette beløb.',
    person: 'En person har udeladt det.',
    income: 'Læst som en indtægt.',
    fee: 'Læst som et gebyr eller en takst.',
    part: 'Læst som en sum af, en del af eller baggrund for de beløb, der tæller med for beslutningen.',
    other: 'Læst som andet end en betaling, fx et budget, en saldo eller en overførsel.',
  },
};
