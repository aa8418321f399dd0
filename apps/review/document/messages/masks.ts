// Messages about doubtful matches, people to protect and the masks of the whole archive.
import { counted } from '#apps/review/frame/counted.ts';
import { defineMessages } from '#apps/review/frame/language.tsx';

export const doubtMessages = defineMessages({
  en: {
    question: (quote?: string) => (quote ? `is this ${quote}?` : 'under a marker or tape: meant to be hidden?'),
    hidden: 'Hidden for now',
    shown: 'Public for now',
    hint: 'Accept to mask this place. Dismiss to leave it public.',
    markerHint:
      'Look at the page. If a marker or correction tape is meant to hide these words, accept to mask them. If they are only highlighted or pale, dismiss to make them public.',
    archive: 'whole archive',
  },
  da: {
    question: (quote) => (quote ? `er det ${quote}?` : 'under tusch eller rettetape: skal det skjules?'),
    hidden: 'Foreløbig skjult',
    shown: 'Foreløbig offentlig',
    hint: 'Godkend for at maskere dette sted. Afvis for at lade det være offentligt.',
    markerHint:
      'Se på siden. Skal tusch eller rettetape skjule ordene, så godkend for at maskere dem. Er de kun fremhævet eller blege, så afvis for at gøre dem offentlige.',
    archive: 'hele arkivet',
  },
});

export const personMessages = defineMessages({
  en: { kinds: { name: 'Name', address: 'Address', sentence: 'Sentence' }, maskOnly: 'Mask only this' },
  da: { kinds: { name: 'Navn', address: 'Adresse', sentence: 'Sætning' }, maskOnly: 'Maskér kun dette' },
});

export const archiveMaskMessages = defineMessages({
  en: {
    title: 'Mask in the whole archive',
    intro: 'Hides the name from the public in every document, also in those that are imported later.',
    name: 'Name',
    add: 'Mask',
    remove: 'Remove',
    removalTitle: 'Remove the mask?',
    removal: (name: string, count: number) =>
      `“${name}” is hidden in ${counted(count, 'meeting', 'meetings')}. Without the mask, the public can see the name, also in later imports.`,
    lapsing: 'These meetings must then be approved again:',
    keep: 'Keep the mask',
    confirmRemoval: 'Remove the mask',
    working: 'Updating the documents…',
    unfinished: 'unfinished: mask it again',
    added: (count: number) =>
      `The name was found in ${counted(count, 'meeting', 'meetings')}. Publish again to update a website.`,
    found: (places: number, doubts: number) =>
      [
        places > 0 && `Hidden in ${counted(places, 'place', 'places')}.`,
        doubts > 0 && `Open the meeting to check ${counted(doubts, 'similar name', 'similar names')}.`,
      ]
        .filter(Boolean)
        .join(' '),
    failed: (id: string) => `File ${id} was not updated.`,
  },
  da: {
    title: 'Maskér i hele arkivet',
    intro: 'Skjuler navnet for offentligheden i alle dokumenter, også dem, der importeres senere.',
    name: 'Navn',
    add: 'Maskér',
    remove: 'Fjern',
    removalTitle: 'Fjern maskeringen?',
    removal: (name, count) =>
      `»${name}« er skjult i ${counted(count, 'møde', 'møder')}. Uden maskeringen kan offentligheden se navnet, også i senere importer.`,
    lapsing: 'Disse møder skal så godkendes igen:',
    keep: 'Behold maskeringen',
    confirmRemoval: 'Fjern maskeringen',
    working: 'Opdaterer dokumenterne…',
    unfinished: 'ikke færdig: maskér det igen',
    added: (count) => `Navnet er fundet i ${counted(count, 'møde', 'møder')}. Udgiv igen for at opdatere hjemmesiden.`,
    found: (places, doubts) =>
      [
        places > 0 && `Skjult ${counted(places, 'sted', 'steder')}.`,
        doubts > 0 && `Åbn mødet for at kontrollere ${counted(doubts, 'lignende navn', 'lignende navne')}.`,
      ]
        .filter(Boolean)
        .join(' '),
    failed: (id) => `Filen ${id} blev ikke opdateret.`,
  },
});
