// Messages about the privacy prompts that recur in an archive.
import type { Prompt } from '#schemas/edits/prompts.ts';
import { counted } from '../frame/counted.ts';
import { defineMessages } from '../frame/language.tsx';

const quoted = ({ words }: Prompt, and: string): string => words.map((each) => `“${each}”`).join(` ${and} `);

export const promptMessages = defineMessages({
  en: {
    heading: 'Privacy prompts that recur',
    subject: (prompt: Prompt): string =>
      ({
        phone: `May the telephone number ${prompt.words[0]} be public?`,
        email: `May the address ${prompt.words[0]} be public?`,
        closure: `Must items be withheld for ${quoted(prompt, 'together with')}?`,
      })[prompt.kind],
    extent: ({ kind, places, meetings }: Prompt): string =>
      kind === 'closure'
        ? `${counted(places, 'item is', 'items are')} withheld for this alone, in ${counted(meetings, 'meeting', 'meetings')}.`
        : `It is printed in ${counted(meetings, 'meeting', 'meetings')}.`,
    recurs: ({ kind, meetings }: Prompt): string =>
      `${kind === 'closure' ? 'The same wording withholds items' : 'This is printed'} in ${meetings} meetings. You can answer for all of them.`,
    show: 'Show the places',
    contactHelp: 'Your answer applies to exactly this number or address, also in minutes that you import later.',
    closureHelp:
      'Read the items, and tick those that were not closed business. Other items stay withheld, also in minutes that you import later. A meeting with nothing left to withhold shows its appendices and footnotes too, so read those before you approve it.',
    places: 'Places',
    items: 'Withheld items',
    leave: 'Leave it public everywhere',
    mask: 'Mask in whole archive',
    keep: 'Keep them all withheld',
    open: (n: number) => `Make ${counted(n, 'item', 'items')} public`,
    opened: (n: number) => `${counted(n, 'item was', 'items were')} made public.`,
    skipped: (n: number) =>
      `Still withheld: ${counted(n, 'item', 'items')}. An item is skipped if it tells of a person’s circumstances, if a correction has closed something in its meeting, or if the meeting has been changed or approved.`,
    dismissed: (prompt: Prompt): string =>
      prompt.kind === 'closure'
        ? `Items stay withheld for ${quoted(prompt, 'together with')}.`
        : `${prompt.words[0]} is left public everywhere.`,
    restored: 'The prompt is back.',
    answers: (n: number) => `Your answers (${n})`,
    undo: 'Undo',
  },
  da: {
    heading: 'Spørgsmål om privatliv, der går igen',
    subject: (prompt) =>
      ({
        phone: `Må telefonnummeret ${prompt.words[0]} være offentligt?`,
        email: `Må adressen ${prompt.words[0]} være offentlig?`,
        closure: `Skal punkter tilbageholdes på grund af ${quoted(prompt, 'sammen med')}?`,
      })[prompt.kind],
    extent: ({ kind, places, meetings }) =>
      kind === 'closure'
        ? `${counted(places, 'punkt', 'punkter')} i ${counted(meetings, 'møde', 'møder')} er tilbageholdt alene af den grund.`
        : `Det står i ${counted(meetings, 'møde', 'møder')}.`,
    recurs: ({ kind, meetings }) =>
      `${kind === 'closure' ? 'Samme ordlyd tilbageholder punkter' : 'Dette står'} i ${meetings} møder. Du kan svare for dem alle.`,
    show: 'Vis stederne',
    contactHelp: 'Dit svar gælder præcis dette nummer eller denne adresse, også i referater, som du importerer senere.',
    closureHelp:
      'Læs punkterne, og sæt flueben ved dem, der ikke var lukkede. Andre punkter tilbageholdes fortsat, også i referater, som du importerer senere. Et møde, hvor intet længere tilbageholdes, viser også sine bilag og fodnoter, så læs dem, før du godkender det.',
    places: 'Steder',
    items: 'Tilbageholdte punkter',
    leave: 'Lad det være offentligt overalt',
    mask: 'Maskér i hele arkivet',
    keep: 'Tilbagehold dem alle fortsat',
    open: (n) => `Gør ${counted(n, 'punkt offentligt', 'punkter offentlige')}`,
    opened: (n) => `${counted(n, 'punkt er gjort offentligt', 'punkter er gjort offentlige')}.`,
    skipped: (n) =>
      `Stadig tilbageholdt: ${counted(n, 'punkt', 'punkter')}. Et punkt springes over, hvis det omtaler en persons forhold, hvis en rettelse har lukket noget i mødet, eller hvis mødet er ændret eller godkendt.`,
    dismissed: (prompt) =>
      prompt.kind === 'closure'
        ? `Punkter tilbageholdes fortsat på grund af ${quoted(prompt, 'sammen med')}.`
        : `${prompt.words[0]} forbliver offentligt overalt.`,
    restored: 'Spørgsmålet er tilbage.',
    answers: (n) => `Dine svar (${n})`,
    undo: 'Fortryd',
  },
});
