// Messages of the dialog that finishes a document.
import { counted } from '#apps/review/frame/counted.ts';
import { defineMessages } from '#apps/review/frame/language.tsx';

export const finishMessages = defineMessages({
  en: {
    title: 'Finish this document',
    review: 'Mark the facts as reviewed',
    reviewHint: 'They then stay as they are now, even if the document is read again.',
    doubts: (count: number) => `${counted(count, 'entry is', 'entries are')} still listed under “To check”.`,
    next: 'Then open the next document',
    question: 'May this document be published?',
    explanation: 'If you say yes, it is included the next time you build your website under Publish.',
    withheldItems: (count: number) =>
      `${counted(count, 'item is', 'items are')} withheld, and will not be on the website.`,
    withheldDocument: 'The document is withheld, so it stays off the website even if you approve it.',
    personalData: (count: number) =>
      `You have not checked ${counted(count, 'place', 'places')} that may have personal data.`,
    show: 'Show',
    preview: 'See what the public will see',
    yes: 'Yes, approve for publication',
    no: 'No, not yet',
    cleared: 'This document is already approved for publication. To take that back, undo it under History.',
    finish: 'Finish',
  },
  da: {
    title: 'Afslut dette dokument',
    review: 'Markér oplysningerne som gennemgået',
    reviewHint: 'Så forbliver de, som de er nu, også hvis dokumentet læses igen.',
    doubts: (count) => `Der står stadig ${count} ting under “Til kontrol”.`,
    next: 'Åbn derefter det næste dokument',
    question: 'Må dette dokument offentliggøres?',
    explanation: 'Hvis du siger ja, kommer det med, næste gang du bygger din hjemmeside under Udgiv.',
    withheldItems: (count) => `${counted(count, 'punkt', 'punkter')} er tilbageholdt og kommer ikke på hjemmesiden.`,
    withheldDocument: 'Dokumentet er tilbageholdt, så det kommer ikke på hjemmesiden, selv om du frigiver det.',
    personalData: (count) =>
      `Du mangler at kontrollere ${counted(count, 'sted', 'steder')}, hvor der kan stå persondata.`,
    show: 'Vis',
    preview: 'Se, hvad offentligheden får at se',
    yes: 'Ja, frigiv til offentliggørelse',
    no: 'Nej, ikke endnu',
    cleared: 'Dokumentet er allerede frigivet til offentliggørelse. Du kan fortryde det under Historik.',
    finish: 'Afslut',
  },
});
