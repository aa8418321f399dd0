// Messages of the page that checks the largest sums.
import { defineMessages } from '../../frame/language.tsx';

export const largestMessages = defineMessages({
  en: {
    question: 'Did this meeting decide to pay or grant this sum?',
    hint: 'Approved bills and claims count. Leave out income, loans, balances, offers that were not accepted, and money that is already counted. Leave out budgets and budget amendments too: they only set money aside.',
    statuses: {
      counted: 'Counted, but not confirmed',
      unknown: 'Unknown, so not counted',
      outside: 'Outside the decision, so not counted',
    },
    progress: (confirmed: string, total: string) => `${confirmed} of ${total} is confirmed.`,
    remaining: (n: number) =>
      `${n === 1 ? 'At least 1 sum is' : `At least ${n} sums are`} left to check, counted or not.`,
    progressLabel: 'Confirmed share of all sums',
    itemTotal: (sum: string) => `${sum} is already counted under this item. Do not count both a total and its parts.`,
    skip: 'Skip',
    undo: 'Undo',
    openMeeting: 'Open the meeting in a new tab',
    page: (number: number) => `Page ${number} of the minutes`,
    done: 'Nine tenths are confirmed',
    allDone: 'No sums are left to check',
    skipped: (n: number) => `You skipped ${n} ${n === 1 ? 'sum' : 'sums'}`,
    rest: (sum: string) => `The sums that nobody has confirmed come to ${sum}, including those that are not counted.`,
    missed:
      'A payment that minutebook has not found is not included. To count one, select its sum on the page of its meeting.',
    goOn: 'Check the rest too',
    back: 'Back to Spending',
  },
  da: {
    question: 'Besluttede mødet at betale eller bevilge dette beløb?',
    hint: 'Godkendte regninger tæller med. Udelad indtægter, lån, saldi, tilbud der ikke blev antaget, og penge der allerede er talt med. Udelad også budgetter og budgetændringer: de sætter kun penge af.',
    statuses: {
      counted: 'Talt med, men ikke bekræftet',
      unknown: 'Ukendt og derfor ikke talt med',
      outside: 'Uden for beslutningen og derfor ikke talt med',
    },
    progress: (confirmed, total) => `${confirmed} af ${total} er bekræftet.`,
    remaining: (n) => `Mindst ${n} beløb mangler at blive kontrolleret, talt med eller ej.`,
    progressLabel: 'Bekræftet andel af alle beløb',
    itemTotal: (sum) => `${sum} er allerede talt med under dette punkt. Tæl ikke både en sum og dens dele med.`,
    skip: 'Spring over',
    undo: 'Fortryd',
    openMeeting: 'Åbn mødet i en ny fane',
    page: (number) => `Side ${number} i referatet`,
    done: 'Ni tiendedele er bekræftet',
    allDone: 'Der er ikke flere beløb at kontrollere',
    skipped: (n) => `Du sprang ${n} beløb over`,
    rest: (sum) => `De beløb, som ingen har bekræftet, udgør ${sum}, inklusive dem, der ikke er talt med.`,
    missed:
      'En betaling, som minutebook ikke har fundet, er ikke med. Markér dens beløb på mødets side for at tælle det med.',
    goOn: 'Kontrollér også resten',
    back: 'Tilbage til Udgifter',
  },
});
