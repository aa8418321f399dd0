// Messages about the versions of a meeting.
import { counted } from '#apps/review/frame/counted.ts';
import { defineMessages } from '#apps/review/frame/language.tsx';

export const versionMessages = defineMessages({
  en: {
    versions: 'Versions',
    help: 'Only the last version is counted, searched and published.',
    summarised: (count: number) => `This meeting has ${count} versions, and the last one is shown:`,
    replaced: 'This version is replaced by',
    counts: 'Counts',
    items: (count: number) => counted(count, 'item', 'items'),
    use: 'Let it count',
    takeOut: 'It is another meeting',
    apart: 'Marked as another meeting:',
    rejoin: 'It is the same meeting',
    joinOther: 'Join with another meeting…',
    join: 'Join',
    unordered: 'These versions came together, and nothing tells which is the last. None is public until you choose.',
    lostItems: (now: number, before: number) =>
      `This version has ${now} of the ${before} items of the one before it. Only this one is counted and published.`,
    keep: 'Keep this version',
    goBack: 'Go back to the one before',
    lost: (count: number) => `${counted(count, 'correction', 'corrections')} did not carry over`,
    lostHelp: 'Redo each in this version, or dismiss it.',
    correction: 'Correction',
    subjects: { sum: 'Sum', line: 'Line of text', review: 'Review of the document', open: 'Opened item' },
    dismiss: 'Dismiss',
  },
  da: {
    versions: 'Udgaver',
    help: 'Kun den sidste udgave tælles, gennemsøges og udgives.',
    summarised: (count) => `Mødet har ${count} udgaver, og den sidste vises:`,
    replaced: 'Denne udgave er erstattet af',
    counts: 'Gælder',
    items: (count) => counted(count, 'punkt', 'punkter'),
    use: 'Lad den gælde',
    takeOut: 'Det er et andet møde',
    apart: 'Markeret som et andet møde:',
    rejoin: 'Det er det samme møde',
    joinOther: 'Slå sammen med et andet møde…',
    join: 'Slå sammen',
    unordered: 'Udgaverne kom samtidig, og intet viser, hvilken der er den sidste. Ingen er offentlig, før du vælger.',
    lostItems: (now, before) =>
      `Denne udgave har ${now} af de ${before} punkter i den forrige. Kun denne tælles og udgives.`,
    keep: 'Behold denne udgave',
    goBack: 'Gå tilbage til den forrige',
    lost: (count) => `${counted(count, 'rettelse', 'rettelser')} fulgte ikke med`,
    lostHelp: 'Gentag hver af dem i denne udgave, eller afvis den.',
    correction: 'Rettelse',
    subjects: { sum: 'Beløb', line: 'Tekstlinje', review: 'Gennemgang af dokumentet', open: 'Åbnet punkt' },
    dismiss: 'Afvis',
  },
});
