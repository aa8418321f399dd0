# German: closed business and personal data. Keys: extractors/languages/word-lists/access-words.ts.
parts:
  copy: '(*fassung|*version|aushang|ausfertigung)'
ambiguous: [nö, intern, geheim]
itemMarkers: [(nichtöffentlicher|nicht öffentlicher|vertraulicher) (tagesordnungspunkt|top|punkt)]
markers: [streng vertraulich, verschlusssache, nur für den dienstgebrauch]
closedParts: [
  '(nichtöffentliche*|nicht öffentliche*|nicht-öffentliche*|nichtoeffentliche*|vertrauliche*|geschlossene*|interne*) (*teil|*sitzung|tagesordnung|tagesordnungspunkte|niederschrift|*protokoll) [der sitzung]']
openParts: ['öffentliche* (teil|sitzungsteil|sitzung) [der sitzung]']
mentions: [nur (für den|zum) internen gebrauch, (*punkt|beschluss|top) wird nicht veröffentlicht, ohne öffentlichkeit,
  (nichtöffentlich*|nicht-öffentlich*|nichtoeffentlich*), nicht öffentliche* (*sitzung|*teil|beratung),
  '(nicht öffentlich|vertraulich) [zu] (behandel*|beraten|verhandel*)',
  (ist|sind|war|erfolgte|erfolgt) (vertraulich|nicht öffentlich), unter (ausschluss|ausschluß) der öffentlichkeit,
  (verschlossenen|geschlossenen) türen, (geschlossener|geheimer|vertraulicher) sitzung, nicht zur veröffentlichung,
  (berät|beriet|berieten|bespricht|besprach|erörtert*) … vertraulich, vertraulich (besprochen|erörtert),
  (nichtöff|nichtöffentl|nicht öff|nicht öffentl|n. öff|n.öff|n.ö|n. ö).,
  (unterliegt|unterliegen) der (geheimhaltung|verschwiegenheit*|amtsverschwiegenheit),
  dem (steuergeheimnis|sozialgeheimnis|amtsgeheimnis),
  (§ 35 abs. 1 (satz|s.) 2 gemo|§ 48 abs. 2 go|art. 52 abs. 2 go|§ 64 nkomvg)]
restrictions: [
  (*punkt|abschnitt|top|passage) … <copy> … (nicht enthalten|entfernt|gestrichen|geschwärzt|weggelassen|ausgelassen),
  '<copy> … (*punkt|abschnitt|passage) (entfernt|gestrichen|geschwärzt|weggelassen)', nur in der internen <copy>,
  nicht für den aushang, stillschweigen (zu wahren|vereinbart),
  (gesonderte*|separate*|interne*) (niederschrift|*protokoll) … nur,
  (inhalt|einzelheiten|beratung) … hier nicht (wiedergegeben|protokolliert),
  'nur [für] [den] [geschäftsführende*] vorstand[,] nicht', '\(schweigepflicht',
  gäste (verließen|verlassen) (für|zu) diese*]
recesses: [(zieht|zog|ziehen|zogen) sich … (vertrauliche*|interne*|geheime*) (beratung*|besprechung*|aussprache),
  (zieht|zog|ziehen|zogen) sich … (vertraulich|intern|*anwalt|*anwältin) … (beraten|besprechen|zurück),
  (unterbrochen|unterbricht|unterbrechung) … (vertrauliche* (beratung*|besprechung*)|vertraulich … (beraten|besprechen))]
returns: [kehrt*, zurückgekehrt, fortgesetzt, wieder aufgenommen]
wholeDocument: [(dieses protokoll|diese niederschrift) ist (vertraulich|nicht öffentlich|nichtöffentlich)]
closing: [(presse|zuschauer|publikum) … (verlassen|verlässt|verließen|verließ),
  (zuhörer|öffentlichkeit) … (verlassen|verlässt|verließen), öffentlichkeit … (ausgeschlossen|auszuschließen),
  (schließt|schloss) die öffentlichkeit … aus, (ausschluss|ausschluß) der öffentlichkeit,
  nichtöffentlichkeit … (her|hergestellt), herstellung der nichtöffentlichkeit,
  (ende|schluss) (des|der) öffentlichen (teils|sitzung),
  (schließt|schloss|beendet|beendete) … (öffentlichen teil|öffentliche sitzung),
  (eröffnet|eröffnete|beginn) … (nichtöffentliche*|nicht öffentliche*) (teil*|sitzung)]
reopening: [öffentlichkeit … (wiederhergestellt|wieder hergestellt|wieder her|wieder zugelassen),
  wiederherstellung der öffentlichkeit, ende (des|der) nichtöffentlichen (teils|sitzung)]
hypothetical: [nicht, wenn, falls, soll, bevor, sobald]
following: [(folgende*|nachfolgende*|weiteren|übrigen|restliche*|nächste*) … (*punkt*|top|tops|sitzung), rest der,
  fortgesetzt]
thisItem: [(diesen|diesem|dieser|dieses) (*punkt*|top)]
exceptions: ['bekanntgabe … (nichtöffentlich*|nicht öffentlich*) [sitzung]', 'keine nichtöffentliche* [sitzung]']
denials: [nichtöffentliche* (teil|sitzung) (fand|findet) nicht statt,
  punkte für … nichtöffentliche* (teil|sitzung) (liegen|lagen) nicht vor,
  '(geschlossene*|nichtöffentliche*|nicht öffentliche*) teil (der|des) (*straße|*strasse|*weges|*wegs|*gasse)']
everyday: [intern]
classified: [zugang, öffentlichkeit*, vorlage*, anlage*, betreff, sitzung*, gremium]
intended: [beantrag*, antrag, schlägt, vorgeschlagen, beschlie*, beschloss*, soll, auszuschließen]
later: [später, zu einem späteren zeitpunkt, am ende der sitzung]
immediate: [jetzt, nun, sofort, sodann, vorgezogen, verließ*, verlassen, wurde … ausgeschlossen]
onwards: [ab, nach (top|punkt|tagesordnungspunkt), vor (top|punkt|tagesordnungspunkt)]
resumptions: [
  'öffentliche (sitzung|teil) [der sitzung] (wird|wurde) … (fortgesetzt|fortgeführt|wieder aufgenommen|wiederaufgenommen|wieder eröffnet|wiedereröffnet)',
  (wird|wurde) (die|der) öffentliche (sitzung|teil) … (fortgesetzt|fortgeführt|wieder aufgenommen|wiederaufgenommen|wieder eröffnet),
  '(sitzung (wird|wurde)|(wird|wurde) die sitzung) [um {time} uhr] [wieder|anschließend|danach] (öffentlich|in öffentlicher sitzung) (fortgesetzt|fortgeführt|weitergeführt)',
  (setzt|setzte) die (öffentliche sitzung|sitzung öffentlich) … fort,
  (fortsetzung|wiederaufnahme|wiedereröffnung) (der|des) öffentlichen (sitzung|teils),
  (wiedereintritt|rückkehr) (in die|in den|zur|zum) öffentliche* (sitzung|teil),
  (kehrt|kehrte|kehren) … (zur|zum|in die) öffentliche* (sitzung|teil) zurück, sitzung (ist|war) wieder öffentlich,
  nichtöffentlichkeit (wird|wurde) … aufgehoben,
  (zuhörer|zuschauer|gäste|presse) (werden|wurden|wird|wurde) wieder (zugelassen|hereingebeten|eingelassen),
  (nichtöffentliche|nicht öffentliche) (sitzung|teil) (endet|endete|(ist|wird|wurde) beendet)]
expected: [voraussichtlich, geplant, vorgesehen, kann]
requests: [bittet, bat, bitten, fordert, forderte, verlangt*, wünscht*, möchte*, wollte*, regt, regte, sollte*, fragt, fragte,
  wiederherstellung der öffentlichkeit … (abgelehnt|beantragt|gefordert|verlangt|geplant|vorgesehen)]
granted: [auf (wunsch|bitten|verlangen), und (stellt|stellte) die öffentlichkeit]
reservations: [aber, jedoch, nach, im anschluss, 'in # minuten']
closedWords: [nichtöffentlich*, nicht öffentlich*, nicht-öffentlich*, nichtoeffentlich*, vertraulich*, geheim,
  geschlossen*, intern]
publicWords: ['(öffentlich|öffentliche|öffentlicher|öffentlichen|öffentlichem|öffentliches) [sitzung|teil]']
negatives: [nein, nicht]
publicVersions: [
  '[dies ist die] (öffentliche*|veröffentlichte|geschwärzte|nicht vertrauliche) (*version|*fassung|ausgabe|ausfertigung|protokoll|niederschrift)',
  (version|fassung) (zur veröffentlichung|für die öffentlichkeit)]
removals: [entfernt, geschwärzt, weggelassen, ohne]
legends: [legende, zeichenerklärung, erläuterung*]
marked: [gekennzeichnet*, markiert*, bedeutet]
beforehand: ['(vor|vor beginn|im vorfeld) der [öffentlichen|eigentlichen|heutigen] (*sitzung|*versammlung)', zuvor,
  vorab, vorher, vorausgegangen*, vorangegangen*, vorbesprechung, ging … voraus]
ownMeeting: [(diese|dieser|dies) (nichtöffentliche*|ist|war), niederschrift, folgende*, nachstehend*]
minutesApproved: [
  '(niederschrift|*protokoll) (der|über die|des) [letzten|letzte] (nichtöffentliche*|nicht öffentliche*) (sitzung|teils) … [#.] … (wird|wurde) … (genehmigt|angenommen|gebilligt)',
  '(genehmigung|genehmigt) (der|des|die|das) (niederschrift|protokoll*) (der|über die) [letzten|letzte] (nichtöffentliche*|nicht öffentliche*) sitzung']
minutesImplied: []
itemWords: [top, tops, tagesordnungspunkt*, punkt*]
rangeWords: [bis]
idLabels: [steuer-id*, steuerid*, identifikationsn*, idnr, id-nr, sozialversicherungsn*, rentenversicherungsn*,
  versichertenn*, sv-nummer, sv-nr, svnr, ahv-nr, ahv-nummer, personalausweis*, ausweisn*, reisepassn*]
phoneLabels: [tel, telefon*, rufnummer, mobil, handy*]
codeLabels: [az, aktenzeichen, geschäftszeichen, kassenzeichen, akten, konto, blz, rechnung, drucksache, drucksachen, vorlage,
  vorlagen, vorgang, haushaltsstelle, hhst, produkt, flurstück, flst, flur, grundbuch, steuer, versicherung, versicherungsschein,
  police, policen, schaden, vertrag, auftrag, kunden, mitglieds, darlehen, zähler, serien, iban]
phoneCountries: [de, at, ch]
genitives: [es, ens]
starts: ['beginn [um]']
ends: ['[und] (ende|beendet) [um]']
