// Why the Publish page leaves a selected document as it is.
export const obstacleMessages = {
  en: {
    skipped: 'Skipped.',
    willBeSkipped: 'Will be skipped when you approve from this list.',
    obstacles: {
      alreadyPublic: 'Its file is marked as already public. Select it, and choose Who may see it? to change that.',
      suggestions: 'Skipped. Open it, and accept or dismiss the suggested masks under “To check”.',
      undecided: 'Skipped. It may have a masked name. Open it, and decide the matches under “To check”.',
      garbled: 'Skipped. Some of its text is garbled. Open it, and compare the text with the page.',
      sensitive: 'Skipped. It names a person in a sensitive matter. Open it, and decide under “To check”.',
      contradictory: 'Skipped. A vote contradicts itself. Open it, and check the vote under “To check”.',
      disputed: 'Skipped. It has a disputed fact. Open it, and decide under “To check”.',
      notText: 'Skipped. It is a scan, or withheld for another reason. Open it to see why.',
      lapsed: 'Skipped. Open it, and read what has changed.',
      reviewed: 'Its review approved it for publication. Open it, and undo the review under “History”.',
    } as Record<string, string>,
  },
  da: {
    skipped: 'Sprunget over.',
    willBeSkipped: 'Springes over, når du frigiver fra denne liste.',
    obstacles: {
      alreadyPublic: 'Filen er angivet som allerede offentlig. Markér den, og vælg Hvem må se det? for at ændre det.',
      suggestions: 'Sprunget over. Åbn det, og godkend eller afvis de foreslåede maskeringer.',
      undecided: 'Sprunget over. Det kan indeholde et maskeret navn. Åbn det, og afgør de mulige forekomster.',
      garbled: 'Sprunget over. Noget af teksten er ulæselig. Åbn det, og sammenlign teksten med siden.',
      sensitive: 'Sprunget over. Det nævner en person i en følsom sag. Åbn det, og tag stilling til navnet.',
      contradictory: 'Sprunget over. En afstemning modsiger sig selv. Åbn det, og kontrollér afstemningen.',
      disputed: 'Sprunget over. Der er uenighed om en oplysning. Åbn det, og vælg en læsning.',
      notText: 'Sprunget over. Det er scannet eller tilbageholdt af en anden grund. Åbn det for at se hvorfor.',
      lapsed: 'Sprunget over. Åbn det, og læs ændringerne.',
      reviewed: 'Det blev frigivet ved gennemgangen. Åbn det, og fortryd gennemgangen under “Historik”.',
    },
  },
};
