// Messages of the page that checks the largest sums.
import { counted } from '../../frame/counted.ts';
import { defineMessages } from '../../frame/language.tsx';

export const largestMessages = defineMessages({
  en: {
    question: 'Did this meeting decide to pay or grant this sum?',
    hint: 'Approved bills and claims count. Leave out income, loans, balances, offers that were not accepted, and money that is already counted. Leave out budgets and budget amendments too: they only set money aside.',
    statuses: {
      counted: 'Unchecked',
      unknown: 'Unknown, so not counted',
      outside: 'Outside the decision, so not counted',
    },
    progress: (confirmed: string, unchecked: string, unknown: string) =>
      `${confirmed} is confirmed, ${unchecked} unchecked and ${unknown} unknown.`,
    left: {
      possible: (n: number) => `${counted(n, 'sum is', 'sums are')} not confirmed.`,
      outside: (n: number) => `${counted(n, 'sum outside the decisions is', 'sums outside the decisions are')} left.`,
    },
    remaining: (n: number) => `Confirming the ${n === 1 ? 'largest' : `${n} largest`} reaches nine tenths.`,
    recurring: (n: number, total: string) => `${n} sums stand among the same words, and come to ${total}.`,
    showRecurring: 'Settle together',
    recurringTitle: 'Sums among the same words',
    countAll: (n: number) => `Count ${counted(n, 'sum', 'sums')}`,
    leaveAllOut: (n: number) => `Leave out ${counted(n, 'sum', 'sums')}`,
    progressLabel: 'Confirmed share of the counted and unknown sums',
    itemTotal: (sum: string) => `${sum} is already counted under this item. Do not count both a total and its parts.`,
    skip: 'Skip',
    undo: 'Undo',
    openMeeting: 'Open the meeting in a new tab',
    page: (number: number) => `Page ${number} of the minutes`,
    done: 'Nine tenths are confirmed',
    allDone: 'No sums are left to check',
    skipped: (n: number) => `You skipped ${n} ${n === 1 ? 'sum' : 'sums'}`,
    possibleDone: 'No counted or unknown sums are left to check',
    outside: (n: number) =>
      `${counted(n, 'further sum is', 'further sums are')} printed outside the decisions, and so not counted.`,
    checkOutside: 'Check those outside the decisions',
    missed:
      'A payment that minutebook has not found is not included. To count one, select its sum on the page of its meeting.',
    goOn: 'Check the rest too',
    back: 'Back to Spending',
  },
  da: {
    question: 'Besluttede mødet at betale eller bevilge dette beløb?',
    hint: 'Godkendte regninger tæller med. Udelad indtægter, lån, saldi, tilbud der ikke blev antaget, og penge der allerede er talt med. Udelad også budgetter og budgetændringer: de sætter kun penge af.',
    statuses: {
      counted: 'Ikke kontrolleret',
      unknown: 'Ukendt og derfor ikke talt med',
      outside: 'Uden for beslutningen og derfor ikke talt med',
    },
    progress: (confirmed, unchecked, unknown) =>
      `${confirmed} er bekræftet, ${unchecked} er ikke kontrolleret, og ${unknown} er ukendt.`,
    left: {
      possible: (n) => `${n} beløb er ikke bekræftet.`,
      outside: (n) => `Der er ${n} beløb tilbage uden for beslutningerne.`,
    },
    remaining: (n) => `Bekræfter du ${n === 1 ? 'det største' : `de ${n} største`}, når du ni tiendedele.`,
    recurring: (n, total) => `${n} beløb står mellem de samme ord og udgør ${total}.`,
    showRecurring: 'Afgør samlet',
    recurringTitle: 'Beløb mellem de samme ord',
    countAll: (n) => `Tæl ${n} beløb med`,
    leaveAllOut: (n) => `Udelad ${n} beløb`,
    progressLabel: 'Bekræftet andel af de medregnede og ukendte beløb',
    itemTotal: (sum) => `${sum} er allerede talt med under dette punkt. Tæl ikke både en sum og dens dele med.`,
    skip: 'Spring over',
    undo: 'Fortryd',
    openMeeting: 'Åbn mødet i en ny fane',
    page: (number) => `Side ${number} i referatet`,
    done: 'Ni tiendedele er bekræftet',
    allDone: 'Der er ikke flere beløb at kontrollere',
    skipped: (n) => `Du sprang ${n} beløb over`,
    possibleDone: 'Der er ikke flere medregnede eller ukendte beløb at kontrollere',
    outside: (n) => `Yderligere ${n} beløb står uden for beslutningerne og er derfor ikke talt med.`,
    checkOutside: 'Kontrollér dem uden for beslutningerne',
    missed:
      'En betaling, som minutebook ikke har fundet, er ikke med. Markér dens beløb på mødets side for at tælle det med.',
    goOn: 'Kontrollér også resten',
    back: 'Tilbage til Udgifter',
  },
});
