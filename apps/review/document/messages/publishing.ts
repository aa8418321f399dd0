// Messages about masks, clearance and the public view.
import { counted } from '../../frame/counted.ts';
import { defineMessages } from '../../frame/language.tsx';

export const publishingMessages = defineMessages({
  en: {
    cleared: 'For publication',
    lapsed: 'Approval lapsed',
    lapsedHint:
      'Text has become public since you approved or reviewed this document. Check the public view, and approve it again.',
    withheld: 'Withheld',
    lost: 'Text not found',
    lostHint:
      'The document is withheld from the public, because the text of a mask is no longer found. Mask the text again, then remove the old mask.',
    unplaced:
      'Withheld from the public. Another version of this meeting hides the following, which was not found here:',
    returned: 'Withheld from the public, because this file was removed earlier, together with its masks and closures.',
    lostCorrection: 'Withheld from the public, because a correction that may have hidden text is lost.',
    unplacedHint: 'Read the document. If it has something that must not be public, mask or close that first.',
    checked: 'I have checked it',
    closedPaper: 'Withheld from the public, because this file may belong to a closed attachment or item:',
    closedPaperHint: 'Release it only if it is another file, or may be public. It must still be approved.',
    openMinutes: 'Open the minutes',
    releasePaper: 'Release this file',
    fromClosed: 'Listed as closed',
    fromRedacted: 'Blacked out or left out in a copy',
    inherited: 'From another version or spelling',
    once: 'here only',
    everywhere: (places: number) => `everywhere (${counted(places, 'place', 'places')} in this meeting)`,
    email: 'e-mail address',
    phone: 'telephone number',
    suggestionHint: 'Accept to mask it wherever it occurs.',
    subjects: {
      arrears: 'arrears',
      health: 'health',
      relief: 'relief',
      children: 'children',
      discipline: 'offence or sanction',
      employment: 'employment',
      belief: 'religion or politics',
      'private-life': 'private life',
    },
    privatePerson: 'Private person',
    sensitiveHint:
      'This tells of a private person’s affairs. Accept to mask all that is listed below, or dismiss to leave it public.',
    text: 'Text',
    pages: 'Pages',
    closedDocument: 'The whole document is closed to the public.',
    leftOut: (count: number) =>
      `${counted(count, 'closed item or attachment is', 'closed items or attachments are')} left out.`,
  },
  da: {
    cleared: 'Frigivet',
    lapsed: 'Frigivelse bortfaldet',
    lapsedHint:
      'Der er blevet mere tekst offentlig, siden dokumentet blev frigivet eller gennemgået. Se den offentlige visning, og frigiv det igen.',
    withheld: 'Tilbageholdt',
    lost: 'Teksten findes ikke',
    lostHint:
      'Dokumentet er ikke offentligt, fordi teksten til en maskering ikke længere findes. Maskér teksten igen, og fjern så den gamle maskering.',
    unplaced: 'Holdes tilbage. En anden version af dette møde skjuler følgende, som ikke blev fundet her:',
    returned: 'Holdes tilbage, fordi filen tidligere er blevet fjernet sammen med sine maskeringer og lukninger.',
    lostCorrection: 'Holdes tilbage, fordi en rettelse, som kan have skjult tekst, er gået tabt.',
    unplacedHint: 'Læs dokumentet. Hvis noget i det ikke må være offentligt, så maskér eller luk det først.',
    checked: 'Jeg har kontrolleret det',
    closedPaper: 'Holdes tilbage, fordi filen kan høre til et lukket bilag eller punkt:',
    closedPaperHint:
      'Ophæv det kun, hvis det er en anden fil, eller hvis den må være offentlig. Den skal stadig frigives.',
    openMinutes: 'Åbn referatet',
    releasePaper: 'Ophæv tilbageholdelsen',
    fromClosed: 'Opført som lukket',
    fromRedacted: 'Overstreget eller udeladt i en kopi',
    inherited: 'Fra en anden version eller stavemåde',
    once: 'kun her',
    everywhere: (places) => `overalt (${counted(places, 'sted', 'steder')} i dette møde)`,
    email: 'e-mailadresse',
    phone: 'telefonnummer',
    suggestionHint: 'Godkend for at maskere det overalt.',
    subjects: {
      arrears: 'restance',
      health: 'helbred',
      relief: 'social hjælp',
      children: 'børn',
      discipline: 'lovbrud eller sanktion',
      employment: 'ansættelse',
      belief: 'religion eller politik',
      'private-life': 'privatliv',
    },
    privatePerson: 'Privatperson',
    sensitiveHint:
      'Her omtales en privatpersons forhold. Godkend for at maskere alt herunder, eller afvis for at lade det være offentligt.',
    text: 'Tekst',
    pages: 'Sider',
    closedDocument: 'Hele dokumentet er lukket for offentligheden.',
    leftOut: (count) => `${counted(count, 'lukket punkt', 'lukkede punkter')} eller bilag er udeladt.`,
  },
});
