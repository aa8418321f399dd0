// Messages of the question whether the public may see files.
import { counted } from '../frame/counted.ts';
import { defineMessages } from '../frame/language.tsx';

export const messages = defineMessages({
  en: {
    question: 'May the public see these files?',
    open: 'Who may see it?',
    uploaded: (files: number) => `You have just added ${counted(files, 'file', 'files')}.`,
    scope: 'The answer applies to the whole file of each document, and not to files that you add later.',
    wholeGroup: (files: number, answer: string) =>
      `This changes every file that is marked “${answer}”, also from earlier deliveries: ${counted(files, 'file', 'files')} in all.`,
    newFiles: 'May the public see the files that you add now?',
    later: 'I will answer later',
    archive: 'May the public see the files in the archive?',
    files: (count: number) => counted(count, 'file', 'files'),
    change: 'Change…',
    single: 'To answer for some of the files, select them under Publish.',
    choices: {
      'already-public': 'Yes, they are already public',
      'needs-approval': 'No, or I am not sure',
      'by-wording': 'Yes, except what they mark as closed',
      none: 'Leave the question unanswered',
      undo: 'Undo the last answer',
    },
    effects: {
      'already-public':
        'The public gets all of them, even what they call closed, and you need not approve them. What you have masked, closed or restricted stays hidden, and so do identity numbers and blacked-out words.',
      'needs-approval': 'The public gets nothing of a document until you approve it.',
      'by-wording':
        'For minutes that mark their closed items. minutebook withholds what sounds confidential, and can be wrong in both directions. The website still gets only what you approve.',
      none: 'Nothing is public until you answer, or approve a document.',
      undo: 'Each file gets the answer that it had before.',
    },
    badges: {
      'already-public': 'Already public',
      'needs-approval': 'Needs approval',
      'by-wording': 'By wording',
      none: 'Not answered',
    },
    byDefault: (answer: string) => `Until then, this server gives new files the answer “${answer}”.`,
    unanswered: (files: number) =>
      `The public gets nothing of ${counted(files, 'file', 'files')}, because nobody has answered for ${files === 1 ? 'it' : 'them'}.`,
    answer: 'Answer…',
    save: 'Save the answer',
    cancel: 'Cancel',
    saved: 'The answer is saved',
    papersLeft: (count: number) =>
      `${counted(count, 'paper that is', 'papers that are')} linked to these minutes did not get the answer, and may still be public.`,
    stillRestricted: (count: number) =>
      `${counted(count, 'file stays', 'files stay')} restricted, as part of a restricted subfolder or body, or withdrawn.`,
    answerPapers: 'Give the papers the same answer',
    leavePapers: 'Leave the papers unchanged',
    stricter: 'This file keeps the stricter answer that you gave earlier. You can change that under Publish. ',
    counts: 'This file is already public, so it counts as approved. You can change that under Details.',
  },
  da: {
    question: 'Må offentligheden se disse filer?',
    open: 'Hvem må se det?',
    uploaded: (files) => `Du har netop tilføjet ${counted(files, 'fil', 'filer')}.`,
    scope: 'Svaret gælder hele filen for hvert dokument, men ikke filer, som du tilføjer senere.',
    wholeGroup: (files, answer) =>
      `Det ændrer alle filer, der står som »${answer}«, også fra tidligere afleveringer: i alt ${counted(files, 'fil', 'filer')}.`,
    newFiles: 'Må offentligheden se de filer, du tilføjer nu?',
    later: 'Jeg svarer senere',
    archive: 'Må offentligheden se filerne i arkivet?',
    files: (count) => counted(count, 'fil', 'filer'),
    change: 'Ret…',
    single: 'Vil du kun svare for nogle af filerne, så vælg dem under Udgiv.',
    choices: {
      'already-public': 'Ja, de er allerede offentlige',
      'needs-approval': 'Nej, eller jeg er ikke sikker',
      'by-wording': 'Ja, undtagen det, de markerer som lukket',
      none: 'Lad spørgsmålet stå ubesvaret',
      undo: 'Fortryd det seneste svar',
    },
    effects: {
      'already-public':
        'Offentligheden får det hele, også det, der kaldes lukket, og du behøver ikke at frigive dem. Det, du har maskeret, lukket eller begrænset adgangen til, forbliver skjult. Det samme gør personnumre og overstregede ord.',
      'needs-approval': 'Offentligheden får intet af et dokument, før du frigiver det.',
      'by-wording':
        'Til referater, der markerer deres lukkede punkter. minutebook tilbageholder det, der lyder fortroligt, og kan tage fejl begge veje. Hjemmesiden får stadig kun det, du frigiver.',
      none: 'Intet er offentligt, før du svarer eller frigiver et dokument.',
      undo: 'Hver fil får det svar, den havde før.',
    },
    badges: {
      'already-public': 'Allerede offentlig',
      'needs-approval': 'Kræver frigivelse',
      'by-wording': 'Efter ordlyd',
      none: 'Ikke besvaret',
    },
    byDefault: (answer) => `Indtil da giver denne server nye filer svaret “${answer}”.`,
    unanswered: (files) => `Offentligheden får intet af ${counted(files, 'fil', 'filer')}, fordi ingen har svaret.`,
    answer: 'Svar…',
    save: 'Gem svaret',
    cancel: 'Annullér',
    saved: 'Svaret er gemt',
    papersLeft: (count) =>
      `Materialet til disse referater (${counted(count, 'fil', 'filer')}) fik ikke svaret og kan stadig være offentligt.`,
    stillRestricted: (count) =>
      `${counted(count, 'fil', 'filer')} er stadig begrænset som del af en begrænset undermappe eller et organ, eller trukket tilbage.`,
    answerPapers: 'Giv materialet samme svar',
    leavePapers: 'Lad materialet være uændret',
    stricter: 'Filen beholder det strengere svar, du tidligere har givet. Du kan ændre det under Udgiv. ',
    counts: 'Filen er allerede offentlig og regnes derfor som frigivet. Du kan ændre det under Detaljer.',
  },
});
