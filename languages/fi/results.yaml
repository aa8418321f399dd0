# Finnish: results of motions. Keys: extractors/languages/word-lists/result-words.ts.
parts:
  motion: (*ehdotus|*esitys)
  thus: '[siten|näin ollen|siis]'
rulings:
  - unseconded: [(ehdotusta|esitystä) ei kannatettu, ei saanut kannatusta, kannattamattomana, kannatuksen puutt*,
      '(raukesi|raukeaa) … (kannattamattomana|kannatuksetta)']
  - short: [ei (saanut|saavuttanut|saavutettu) … *enemmistöä, '*enemmistöä ei (saavutettu|saatu)']
  - casting-against: [puheenjohtajan ääni ratkaisi … (vastaan|hylkäämisen)]
  - lost: ['enemmistö äänesti [*] vastaan', <motion> <thus> (kaatui|hävisi|hylättiin|tuli hylätyksi)]
  - withdrawn: [<motion> vedettiin (pois|takaisin)]
  - casting-for: [puheenjohtajan ääni ratkaisi … (puolesta|hyväksi)]
thresholds:
  - 2/3: [(vaadittiin|vaaditaan) (kaksi kolmasosaa|2/3), '(kahden kolmasosan|2/3) [-] (enemmistö*)']
  - 3/4: [(vaadittiin|vaaditaan) (kolme neljäsosaa|3/4), '(kolmen neljäsosan|3/4) [-] (enemmistö*)']
amendments: [muutosehdotu*, vastaehdotu*, muutosesity*, vastaesity*]
substitutes: [vastaehdotu*, vastaesity*]
mainMotions: [pohjaehdotu*, pohjaesity*, päätösehdotu*, alkuperäi* (ehdotu*|esity*)]
reconsidering: [uudelleen käsit*, uusi äänestys]
shortSubject: ehdotus
longSubjects: ['[*] [*] (*ehdotus|*esitys)']
carriedVerbs: [hyväksyttiin]
clauses: [koska, kun, mutta]
conditions: [jos, mikäli]
negations: [ei, eivät]
operative: ['*taan', '*tään', '*daan', '*dään', tulee, (*hallitus|*lautakunta|*valtuusto) (*aa|*ää|*ee)]
operativeOpenings: [että, ok]
itemWords: [kohta, kohdat, kohtaa, asiat, pykälät, '§§', '§']
through: ['-']
except: [paitsi, lukuun ottamatta]
consentLists: [yhdellä päätöksellä, yhtenä kokonaisuutena]
pulled: [erikseen, poistettiin]
disagreement: [erimieli*]
addressed: [(*hallitus|*lautakunta) (esittää|ehdottaa) (*valtuustolle|*hallitukselle)]
past: ['*ttiin', hyväksyi]
grounds:
  - rejected: [hyl*, ev*, kaatu*, rau*, kiel*, vastaan, hävi*, ettei*, jät*]
  - withdrawn: [vet*, ved*, pois*, peru*, rau*, '*listalta']
  - postponed: [pöydä*, siir*, lykä*, lykk*, seuraava*, myöhem*, odot*, jatk*, uudelleen]
  - elected: [vali*, vaali*, nime*, nimi*, '*puheenjohtaj*', sihteeri*, '*tarkastaj*', '*jäsen*', edustaj*]
procedural: [menettelytapaehdotu*, keskustelun päättämi*, kokoustau*]
effects:
  - postponed: [jättää … pöydälle]
  - rejected: [hylätä]
  - recommended: [suositella]
  - referred: [lähettää … valmisteltavaksi]
unopposed: [ei … (huomautettavaa|huomauttamista)]
