// Messages about unchecked pages, text that is new since a clearance, and the causes of closures.
import { defineMessages } from '#apps/review/frame/language.tsx';

export const privacyMessages = defineMessages({
  en: {
    unchecked: (page: number, more: number) =>
      `Page ${page}${more > 0 ? ` and ${more} more are` : ' is'} withheld, because minutebook could not check for words that must be hidden.`,
    outdated: 'Withheld until it is read again: it may hold text that the original hides. Run minutebook upgrade.',
    uncheckedTitle: 'Not checked for blacked-out words',
    causes: {
      'ocr-off': 'OCR was turned off.',
      'too-large': 'The image is too large.',
      'not-rendered': 'The original could not be displayed.',
      misaligned: 'The text does not line up with the image.',
    },
    uncheckedHint: 'Compare the text with the page, and mask what is blacked out before you release it.',
    garbledHint:
      'Some words are garbled. Compare the text with the page, and hide what is private before you release it.',
    uncheckedText: 'The document is withheld, because the original may hide some of its text.',
    textHint:
      'If it is a web page, save it as “Web page, complete” and import it with its folder, in a ZIP file. Otherwise compare the text with the original, and mask what is hidden there before you release it.',
    releaseText: 'Release all pages',
    layer: 'Text that would become public',
    release: (page: number) => `Release page ${page}`,
    newText:
      'The approval for publication has lapsed, because it did not cover these words. Check them, and approve it again.',
    restricted: 'Its metadata restricts it.',
    closedBy: 'Withheld because of these words:',
    keptClosed: 'Withheld by a correction, or together with a neighbouring item.',
    closedParent: 'Withheld because it is part of a closed item.',
    outOfSequence: 'Withheld because it may continue the closed item before it.',
  },
  da: {
    unchecked: (page, more) =>
      `Side ${page}${more > 0 ? ` og ${more} til` : ''} er tilbageholdt og ikke kontrolleret for ord, der skal skjules.`,
    uncheckedTitle: 'Ikke kontrolleret for overstregede ord',
    causes: {
      'ocr-off': 'OCR var slået fra.',
      'too-large': 'Billedet er for stort.',
      'not-rendered': 'Originalen kunne ikke vises.',
      misaligned: 'Teksten ligger ikke, hvor billedet viser den.',
    },
    outdated:
      'Tilbageholdt, til det er læst igen: det kan rumme tekst, som originalen skjuler. Kør minutebook upgrade.',
    uncheckedHint: 'Sammenhold teksten med siden, og maskér det overstregede, før du gør den offentlig.',
    garbledHint:
      'Nogle ord er ulæselige. Sammenhold teksten med siden, og skjul det private, før du gør den offentlig.',
    uncheckedText: 'Dokumentet er tilbageholdt, fordi originalen kan skjule noget af teksten.',
    textHint:
      'Er det en webside, så gem den som “Webside, komplet”, og importér den med sin mappe i en ZIP-fil. Ellers skal du sammenholde teksten med originalen og maskere det skjulte, før du gør den offentlig.',
    releaseText: 'Gør alle sider offentlige',
    layer: 'Tekst, der bliver offentlig',
    release: (page) => `Gør side ${page} offentlig`,
    newText: 'Frigivelsen er bortfaldet, fordi den ikke omfattede disse ord. Kontrollér dem, og frigiv igen.',
    restricted: 'Det er klausuleret i sine metadata.',
    closedBy: 'Tilbageholdt på grund af disse ord:',
    keptClosed: 'Tilbageholdt af en rettelse eller sammen med et nabopunkt.',
    closedParent: 'Tilbageholdt, fordi det er en del af et lukket punkt.',
    outOfSequence: 'Tilbageholdt, fordi det kan være en fortsættelse af det lukkede punkt før det.',
  },
});
