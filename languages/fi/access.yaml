# Finnish: closed business and personal data. Keys: extractors/languages/word-lists/access-words.ts.
parts:
  copy: '(*versiosta|*kappaleesta|julkisesta pöytäkirjasta)'
ambiguous: [suljettu]
itemMarkers: [(salainen|salassa pidettävä|luottamuksellinen) (asia|pykälä)]
markers: [ei julkaista]
closedParts: [
  (suljettu|salainen|luottamuksellinen|ei-julkinen|ei julkinen|salassa pidettävä) (osa|osuus|kokous|istunto|pöytäkirja),
  (salaiset|salassa pidettävät|ei-julkiset|luottamukselliset) asiat]
openParts: [(julkinen|avoin) (osa|osuus|kokous|istunto), julkiset asiat]
mentions: [vain sisäiseen käyttöön, kokous (oli|on) suljettu, ilman yleisöä, suljetuin ovin, suljettujen ovien,
  (suljetussa|suljetun) (kokouks*|istunno*), salassa pidettäv*, salassapidettäv*, pidetään salassa,
  '(julkl|julkisuusla*) [§] 24', (asia|pykälä|päätös) (on salainen|on luottamuksellinen|ei ole julkinen),
  (neuvot*|keskustel*|käsitel*|käsitteli*) … luottamuksellisesti, '(sal|salassa)[.] pid', ei julk.,
  '(julkl|julkisuusl*|julk.l|julk. l)[.] [621/1999|\(621/1999\)] [§] 24', julkisuudesta … 24 §, salassapitoperuste*]
restrictions: [(kohta|pykälä|asia) … (poistettu|poistetaan|jätetty pois|jätetään pois) … <copy>,
  (käsittely|asiakirjat) (ei|eivät) (ole|ollut|olleet) julkis*, käsittely ei (ole|ollut) julkinen,
  erillinen pöytäkirja … vain, asiassa vaitiolovelvollisuus]
recesses: [vetäytyi* … (luottamuksellis*|yksityisesti|keskenään|asianajaja*),
  (keskeytettiin|keskeytti|tauko|tauon) … luottamuksellis* (neuvottel*|keskustel*)]
returns: [palasi*, jatkui, jatkettiin]
wholeDocument: [pöytäkirja on (salainen|luottamuksellinen|salassa pidettävä)]
closing: [yleisöä pyydettiin poistumaan, (jatkui|jatkettiin) ilman yleisöä,
  (jatkui|jatkettiin|jatkaa) … (suljettuna|suljetuin ovin), ovet suljettiin, kokous suljettiin yleisöltä,
  yleisö poistui]
reopening: [(jatkui|jatkettiin) … (julkisena|avoimin ovin), ovet avattiin, kokous avattiin … yleisölle]
hypothetical: [ei, jos, ennen]
following: [(seuraav*|loput) … (asia*|asio*|pykäl*), loppuosa*, loppukokou*]
thisItem: [(tämä|tämän) (asia*|pykälä*)]
exceptions: [salainen (*äänestys|*vaali), ei salassa pidettäviä]
denials: ['(ei|eikä) [siinä|siihen|asiakirjoihin] (ole|sisälly) salassa pidettäv*']
everyday: [suljettu]
classified: [julkisuus, liite*, asiakirja*, otsikko, kokous, päätös]
intended: [ehdot*, esitti, päätti, päätettiin]
later: [myöhemmin, kokouksen lopussa]
immediate: [nyt, heti, poistui*]
onwards: [alkaen, lähtien, jälkeen, ennen]
resumptions: [(julkinen|avoin) (kokous|istunto|osa|osuus) (jatkui|jatkuu|alkoi uudelleen),
  (julkista|avointa) (kokousta|istuntoa) (jatkettiin|jatketaan),
  (jatkettiin|jatketaan) (julkista|avointa) (kokousta|istuntoa),
  '(kokous|kokousta) (jatkuu|jatketaan|jatkui|jatkettiin) [jälleen] (julkisena|avoimena)',
  (palattiin|palataan|palasi|siirryttiin takaisin) (julkiseen|avoimeen) (kokoukseen|istuntoon|käsittelyyn),
  kokous (muuttui|oli|on) (jälleen|taas) julki*, yleisö (palasi|päästettiin takaisin|kutsuttiin takaisin),
  ovet avataan, suljettu (kokous|istunto|osa|osuus) päättyi]
expected: [tarkoitus, voidaan, arviolta]
requests: [pyysi, pyytää, toivoi, toivoo, vaati, vaatii, halusi, haluaa, pitäisi, kieltäytyi]
granted: []
reservations: [mutta, jälkeen, kuluttua]
closedWords: [salainen, suljettu, luottamuksellinen, salassa pidettävä, ei julkinen, ei-julkinen]
publicWords: ['(julkinen|avoin) [kokous|osa]']
negatives: [ei]
publicVersions: ['[tämä on] (julkinen|julkaistava) (versio|pöytäkirja|kappale)', verkkoversio, julkisuusversio]
removals: [poistettu, peitetty, ilman]
legends: [selite, selitteet, merkkien selitykset]
marked: [merkityt, merkitty, tarkoittaa]
beforehand: ['ennen [varsinaista|julkista] *kokousta', kokousta (ennen|edelsi), ennen kokouksen alkua,
  aiemmin samana päivänä]
ownMeeting: [tämä (suljettu|on|oli|asiakirja), pöytäkirja*, seuraav*, alla, pitää]
minutesApproved: ['suljetun (kokouksen|istunnon) pöytäkirja … [#.] … (hyväksyttiin|tarkastettiin)',
  (hyväksyttiin|tarkastettiin) … suljetun (kokouksen|istunnon) pöytäkirja]
minutesImplied: []
itemWords: [pykälä*, asia, asiat, kohta, kohdat]
rangeWords: []
idLabels: [henkilötunnu*, hetu, sotu, sosiaaliturvatunnu*, passin numero]
phoneLabels: [puh, puhelin*, gsm]
codeLabels: [y-tunnus, dnro, diaari, asia, tili, lasku, laskun, viite, vakuutus, vahinko, sopimus, asiakas, kiinteistö, iban]
phoneCountries: [fi]
genitives: ['n', in, sen/nen, sta/nen, ta/i]
caseEndings: ['n', a, ta, tta, na, ksi, lla, lta, lle, ssa, sta, seen, han, hen, hin, hon, hun, hyn, t, nkin, llekin]
stemEndings: [se/nen, see/nen, e/i, ee/i, de/si, te/si, kse/s, de/s, aa/as, ii/is, aa/a, ee/e, oo/o, uu/u, yy/y, i/, ii/]
gradations: [k/kk, p/pp, t/tt, d/t, ll/lt, nn/nt, rr/rt, ng/nk, mm/mp, v/p, /k, j/k, v/k, nk/ng, nt/nn, lt/ll, rt/rr,
  mp/mm, t/d, kk/k, pp/p, tt/t]
starts: ['alkoi [klo]']
ends: ['[ja] päättyi [klo]']
