# Dutch: closed business and personal data. Keys: extractors/languages/word-lists/access-words.ts.
parts:
  copy: '(*versie|*exemplaar|(publieke|openbare) (verslag|notulen))'
  matter: '(punt|agendapunt|deel|passage|bespreking)'
ambiguous: [besloten, geheim]
itemMarkers: [(besloten|vertrouwelijk|geheim) (agendapunt|punt)]
markers: [strikt vertrouwelijk, geheimhouding]
closedParts: [
  (besloten|geheime|geheim|vertrouwelijk|vertrouwelijke|niet-openbaar|niet-openbare|niet openbaar|niet openbare) (deel|gedeelte|zitting|*vergadering|notulen|verslag|besluitenlijst|agendapunten)]
openParts: [(openbaar|openbare) (deel|gedeelte|zitting|vergadering)]
mentions: [(alleen|uitsluitend) voor intern gebruik, (*punt|besluit) wordt niet (gepubliceerd|openbaar gemaakt),
  (vergadering|zitting|behandeling) (was|is) besloten., zonder publiek, gesloten deuren, in beslotenheid,
  (besloten|geheime|niet-openbare|niet openbare) (zitting|*vergadering|deel|gedeelte), onder geheimhouding,
  geheimhouding … (opgelegd|op te leggen), vertrouwelijk (behandeld|besproken), (is|zijn) (vertrouwelijk|niet openbaar),
  niet voor publicatie, (overleg*|overlegde*|beraadslaag*|bespreekt|besprak) … vertrouwelijk,
  (vertrouwelijk|besloten) (overleg|beraad), 'buiten aanwezigheid van [het] publiek', niet openb.,
  '(art|artikel)[.] (5.1|5.2) … (woo|wet open overheid)', '(art|artikel)[.] 10 … wob',
  '(art|artikel)[.] (25|55|86|87) … (gemeentewet|gemw)', geheim (op grond van|o.g.v|ogv|ex art*)]
restrictions: [
  '<matter> … (weggelaten|verwijderd|geschrapt|weggelakt|niet opgenomen) (uit|in) (de|het) [openbare|publieke] <copy>',
  niet (in|voor) het (verslag voor de leden|publieke verslag|openbare verslag),
  '<matter> … (alleen|enkel|uitsluitend) voor het bestuur', (apart|afzonderlijk) verslag … (alleen|enkel|uitsluitend),
  niet in het openbaar (behandeld|besproken), '<matter> hier niet (weergegeven|opgenomen)',
  in besloten kring (besproken|behandeld), dit deel is besloten, comité-generaal, blijft binnen (het bestuur|de kern),
  niet verspreiden buiten]
recesses: [(trekt|trok|trekken|trokken) zich … terug … (vertrouwelijk*|besloten|advocaat),
  (schorst|schorste|geschorst|schorsing) … (vertrouwelijk*|besloten) … (overleg*|beraad*)]
returns: [keert terug, keerde terug, hervat*, heropen*]
wholeDocument: [(deze notulen zijn|dit verslag is) (vertrouwelijk|geheim|niet openbaar)]
closing: [(publiek|toehoorders|pers) … (verlaten|verlieten), publieke tribune (wordt|werd) ontruimd,
  'deuren [worden|werden|zijn] gesloten', (sluit|sloot|sluiten van|sluiting van) de deuren, deuren te sluiten,
  (sluit|sloot) (de|het) openbare (vergadering|zitting|deel|gedeelte), publiek (verlaat|verliet)]
reopening: ['deuren (worden|werden|zijn) [weer|opnieuw] (geopend|heropend)',
  (heropent|hervat) de openbare (vergadering|zitting), openbare (vergadering|zitting) (wordt|werd) (hervat|heropend),
  vergadering (is|wordt) (weer|opnieuw) openbaar, openbaarheid (wordt|is) hersteld]
hypothetical: [niet, indien, zal, voordat]
following: [(volgende|overige|resterende) … *punt*, rest van, voortgezet, verder]
thisItem: [dit (punt|agendapunt)]
exceptions: [geen besloten (zitting|vergadering|deel|gedeelte)]
denials: [geen (punten|agendapunten) achter gesloten deuren]
everyday: [besloten]
classified: [toegang, openbaarheid, bijlage*, stuk*, onderwerp, vergadering*, zitting*]
intended: [stelt voor, voorgesteld, voorstel, besluit, zal, zullen]
later: [later (in|op|te), aan het (eind|einde) van de vergadering]
immediate: [nu, direct, vervolgens, totdat, verlaat, verliet*]
onwards: [vanaf, na]
resumptions: [
  '(vergadering|zitting) (wordt|werd) [om {time} uur] [weer|opnieuw] (in het openbaar|in openbaarheid|openbaar|in openbare zitting) (voortgezet|hervat|verdergezet)',
  (vergadering|zitting) (wordt|werd) (voortgezet|hervat|verdergezet) (in het openbaar|in openbaarheid|in openbare zitting),
  '(openbare|openbaar) (vergadering|zitting|deel|gedeelte) (wordt|werd) [om {time} uur] [weer] (hervat|heropend|voortgezet|hernomen)',
  (wordt|werd) (de|het) openbare (vergadering|zitting|deel|gedeelte) (hervat|heropend|voortgezet),
  '(hervat|hervatte|heropent|heropende|hervatting|heropening|hervatten) [van|wij|we] (de|het) openbare (vergadering|zitting|deel|gedeelte)',
  (keert|keerde|keren) terug naar de openbare (vergadering|zitting),
  '(worden|werden) de deuren [weer|opnieuw] (geopend|heropend)', beslotenheid (wordt|werd|is) opgeheven,
  heft de beslotenheid op, publiek (wordt|werd) (weer|opnieuw) (toegelaten|binnengelaten),
  'einde [van] [de|het] besloten (vergadering|zitting|deel|gedeelte)',
  (sluit|sloot|beëindigt) (de|het) besloten (vergadering|zitting|deel|gedeelte) en heropent]
expected: [verwacht*, gepland, kan, na afloop]
requests: [vraagt, vroeg, verzoekt, verzocht, wenst, wenste, wil, wilde, eist, eiste, zou, weigert, weigerde, tenzij]
granted: [en heropent]
reservations: [maar, na (de|het|een|afloop), zodra, 'over # minuten']
closedWords: [besloten, vertrouwelijk*, geheim*, niet openba*, niet-openba*]
publicWords: ['(openbaar|openbare) [vergadering|zitting|deel|gedeelte]']
negatives: [nee, neen, niet]
publicVersions: ['[dit is de] (openbare|openbaar|publieke|publiek|geanonimiseerde) (versie|editie|verslag|notulen)',
  publieksversie, versie voor (publicatie|de website)]
removals: [weggelaten, verwijderd, weggelakt, zonder]
legends: [legenda, legende, 'verklaring [van de] (tekens|symbolen)']
marked: [gemarkeerd*, aangeduid*, betekent]
beforehand: ['(voorafgaand aan|vóór|voor aanvang van|voor) (de|deze) [openbare] (*vergadering|zitting)', vooraf,
  voorafgegaan door, vooroverleg, eerder (die|op de) (dag|avond)]
ownMeeting: [(deze|dit) (besloten|is|was|document), notulen, verslag, volgende, onderstaande, te houden]
minutesApproved: [
  '(notulen|verslag|besluitenlijst) van de [vorige] besloten (vergadering|zitting) … (worden|wordt|werden|werd) … (goedgekeurd|vastgesteld)',
  '(goedkeuring|vaststelling|vaststellen) [van] [de|het] (notulen|verslag) [van] [de] besloten (vergadering|zitting)']
minutesImplied: []
itemWords: [punt, punten, agendapunt*]
rangeWords: [tot, t/m]
idLabels: [bsn*, burgerservicen*, sofinummer, sofi-nummer, rijksregistern*, insz, paspoortn*]
phoneLabels: [tel, telefoon*, mobiel, gsm]
codeLabels: [kvk, rekening, factuur, zaak, kenmerk, dossier, onderneming, polis, verzekering, schade, contract, klant, perceel,
  kadastraal, referentie, btw, iban]
phoneCountries: [nl, be]
genitives: []
starts: ['(begin|aanvang) [om]']
ends: ['[en] (einde|beëindigd) [om]']
