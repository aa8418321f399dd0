# German: attachments. Keys: extractors/languages/word-lists/attachment-words.ts.
nouns: [anlage, anlage nr., anlagen, anhang, anhänge, beilage, beilage nr., beilagen, anl.]
open: [öffentlich, ö]
closed: [nichtöffentlich, nicht öffentlich, nicht-öffentlich, vertraulich, nö, gesperrt]
items: ['[zu|zum] (top|tagesordnungspunkt|punkt|pkt.|traktandum) [nr.|ö] #']
files: [datei, dokument]
dated: [datiert, datum]
titleHeads: [titel, name, bezeichnung, beschreibung, betreff, dokument]
columnHeads: [tischvorlage, tischvorlagen, material, materialien]
notListed: [keine, keine anlagen, keine beilagen, alle anlagen, siehe anlagen, anlagenverzeichnis, mündlich*]
attached: [
  '(ist|sind|wird|werden|wurde|wurden) [dem protokoll|der niederschrift|diesem protokoll|als anlage|diesem] [als anlage|als anhang] [#] (beigefügt|angehängt|beigelegt|angefügt)',
  (ist|sind) als (anlage|anhang|beilage), dem protokoll (beigefügt|angehängt|beigelegt),
  (liegt|liegen) (dem protokoll|der niederschrift|als anlage|dem protokoll als anlage) bei,
  'als (anlage|anhang|beilage) [#] (beigefügt|angehängt|beiliegend)', der niederschrift (beigefügt|angeschlossen),
  'bildet (anlage|beilage) #', wird bestandteil des protokolls,
  'als (anlage|anhang|beilage) [nr.] [*] (angeschlossen|beigefügt|beigeschlossen|beigelegt|angehängt|angefügt|beiliegend)',
  '(liegt|liegen) [dieser niederschrift|diesem protokoll|der niederschrift|dem protokoll] [als anlage|als beilage] [*] bei']
bracketed: [siehe anlage, s. anlage, siehe anhang, s. anhang, siehe beilage, anlage, anhang, beiliegend, beigefügt,
  anbei, 'siehe anlage [#]', 'siehe anlage nr. #', 'vgl. anlage [#]', 'anlage [nr.] #']
attachedBefore: [(beigefügt|angehängt|beiliegend) (ist|sind), anbei, als (anlage|anhang) (ist|sind), 'anlage:']
pointers: [siehe beigefügte, siehe beiliegende, gemäß (beigefügter|beiliegender|anliegender),
  laut (beigefügter|beiliegender),
  '(in|nach|aus|mit|gemäß|laut) [der|dem|den] (beigefügten|beiliegenden|anliegenden|angehängten|beigefügtem|beiliegendem)']
mentions: ['(siehe|s.|vgl.|gem.|gemäß|laut|lt.) (anlage|anhang|beilage) [nr.] #',
  (siehe|s.|vgl.) (anhang|anlage|beilage), 'anlage [nr.] #', 'anhang [nr.] #', 'beilage [nr.] #',
  (anlage|anhang|beilage) (a|b|c|d|e|f|i|ii|iii|iv|v|vi)]
elsewhere: ['als (anlage|anhang) (zum|zur|dem|der) (*vertrag|*vereinbarung|*satzung|*geschäftsordnung|*dienstordnung|*verordnung|*handbuch)']
negations: [nicht, ohne, kein, keine, soll]
verbs: [ist, sind, war, waren, wird, werden, wurde, wurden, worden, hat, haben, soll, kann, der, die, das, welche,
  welcher, beigefügt, angehängt, liegt, liegen, genehmigt, auch, ebenfalls, erstellt]
actives: [stellte vor, stellt vor, präsentierte, präsentiert, verteilte, verteilt, erläuterte, erläutert, verlas,
  verliest, legte vor, legt vor, verweist auf, verwies auf, überreichte, zeigte, verteilten, stellte, stellt]
stops: [für, über, zu, zum, zur, mit, betreffend, bezüglich]
makers: [von, durch, des, der, vom]
lead: [kopie der, kopie des, die, der, das, eine, ein, entwurf der, entwurf des, vorstellung der, den, dem]
articles: [die, das, den, ein, eine, einen, seinen, seine, ihren, ihre]
joining: [für, über, von, mit, und, zu, durch]
pronouns: [er, sie, es, dieser, diese, dieses, ich, wir, man, welche, welcher, die, der, das, folgende, oben]
pages: ['{number} (seiten|seite|s.|blatt)']
