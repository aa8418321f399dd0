# Norwegian: closed business and personal data. Keys: extractors/languages/word-lists/access-words.ts.
parts:
  copy: '(*versjon*|*utgave*|*utgåv*|referatet|offentlige (referatet|protokollen))'
  matter: '(saken|saka|punktet|avsnittet|drøftingen|vedtaket)'
ambiguous: [lukket, lukka, gradert]
itemMarkers: [(lukket|lukka|fortrolig) sak, b-sak]
markers: [konfidensielt, taushetsbelagt, skjermet sak]
closedParts: [(lukket|lukka|lukkede) (del|møte|saker|*protokoll|møtebok), b-saker, b-protokoll,
  saker unntatt offentlighet]
openParts: [(åpen|åpent|åpne|open|ope|opne|offentlig|offentlige) (del|møte|saker)]
mentions: ['(kun|bare) (til|for) intern[t] bruk', (saken|saka|vedtaket) (publiseres|offentliggjøres) ikke,
  (møtet|dørene) var (lukket|lukka|stengt), (lukkede|lukka|stengte|stengde) dører, (lukket|lukka) (møte|del),
  '(unntatt|untatt|unnateke|unnateken|unntas|unnatatt) [fra|frå] (offentl*|innsyn)', u.off,
  (offl|offl.|ofl.|offentleglova|offentlighetsloven) § 13,
  (saken|saka) (er|var) (taushetsbelagt|konfidensiell|fortrolig), underlagt (taushetsplikt|teieplikt),
  '(unnt|unt|unntatt|unntas|unnateke)[.] [fra|frå] (off|offentl*)', (u.off|u. off|u/off|uoff|u.offl|u.ofl),
  ikk(e|je) off.,
  '(offl|ofl|offlv|offentl|off.l|offvl|offentleglov*|offentlighetslov*|offentlighetsl)[.] [§|§§|paragraf] (5|12|13|14|15|18|23|24|25|26)[a]',
  '(fvl|fvtl|forvl|forv.l|fv.l|forvaltningslov*)[.] [§|§§|paragraf] 13[a]',
  (§|paragraf) 13 … (offentleglov*|offentlighetslov*|forvaltningslov*),
  '(kommunelov*|koml|kl)[.] § 11-5 (andre|annet|tredje|2.|3.)',
  (drøft*|behandl*|handsam*|diskuter*|konferer*|rådfør*) … (i enerom|konfidensielt|uten (publikum|tilhørere)|utan (publikum|tilhøyrarar)),
  (taushetsbelagte|teiepliktige) opplysning*]
restrictions: [
  '<matter> … (tatt ut|tas ut|utelatt|utelates|fjernet|fjernes|sladdet|sladda) (av|i|fra|frå) [den|det] [offentlige] <copy>',
  '(sladdet|sladda|sladdes) i [den|det] <copy>', '(unntatt|unnateke) [fra|frå] [det|den] <copy>',
  (bare|berre|kun) for styret og, (egen|eigen|eget|separat) (protokoll|referat) … (bare|berre|kun),
  '(gjengis|refereres) ikke [<matter>] her', (taushetsplikt|teieplikt) om (denne|dette),
  (tilhørerne|gjestene|publikum) ble bedt om å forlate]
recesses: [
  trakk seg tilbake … (drøft*|rådslå*|rådfør*|konferer*|behandl*|diskuter*) … (i enerom|fortrolig|konfidensielt|internt|advokat*),
  (pause|avbrutt|avbrote) … (i enerom|fortrolig* (drøft*|samtale*|rådslag*))]
returns: [kom tilbake, vendte tilbake, gjenoppt*, fortsatte]
wholeDocument: [(protokollen|møteboka|referatet) er (unntatt|konfidensiel*|fortrolig)]
closing: [(publikum|tilhørerne|tilhøyrarane|pressen) … (forlot|forlate|forlét) (*salen|møte*|*rommet),
  (ble|vart|blei) dørene (lukket|lukka|stengt), (åpne|offentlige) del* … avsluttet,
  (fortsatte|fortsetter) (uten (publikum|tilhørere)|(for|bak) lukkede dører),
  '(møtet|dørene) (ble|vart|blei|blir) [deretter|så|vedtatt] (lukket|lukka|stengt|stengde)',
  (ble|vart|blei) møtet (lukket|lukka), møtet lukkes, (lukke|lukket|lukka|lukking av) møtet]
reopening: [
  '(møtet|dørene) (ble|vart|blei) [deretter|så|igjen] (gjenåpnet|åpnet|opna) (igjen|att|for publikum|for offentligheten)',
  møtet (ble|vart|blei) (gjenåpnet|gjenopna), dørene (ble|vart|blei) (åpnet|opna), møtet fortsatte for åpne dører]
hypothetical: [ikke, ikkje, dersom, skal]
following: [(følgende|følgjande|neste|resterende|øvrige) … sak*, resten av, deretter]
thisItem: [denne (saken|saka|sak), 'saken[s]', saka]
exceptions: [ingen saker unntatt offentlighet]
denials: ['ingen saker (er|var|ble) [behandlet] (for lukkede dører|unntatt offentlighet)',
  (lukket|lukka|lukkede) del av (*vei|*veien|*veg|*vegen|*gate|*gata|*gaten),
  ikk(e|je) (krav|behov|grunnlag) (om|for) å lukke møtet, takket for … og lukket møtet]
everyday: [lukket, lukka]
classified: [tilgang, gradering, saks*, vedlegg*, dokument*, tittel, innhold, vedtak, behandling]
intended: [foresl*, forslag, vedt*, vil, ville, skal, lukkes]
later: [senere, seinare, på slutten av møtet]
immediate: [nå, straks, deretter, inntil, forlot, (ble|vart|blei) (lukket|lukka)]
onwards: [fra, frå, etter, før]
resumptions: [
  '(åpne|åpent|opne|ope|offentlige) (møte|møtet|del|delen) [ble|vart|blei] [deretter|så] (gjenopptatt|gjenopptas|fortsatte|fortsetter)',
  (gjenopptok|gjenopptar|gjenoppta) (det|den) (åpne|offentlige) (møtet|delen),
  'møtet [ble|vart|blei] [deretter|så] (gjenopptatt|fortsatte|fortsetter|heldt fram) [deretter|så] (som|i|for) [et|eit] (åpent møte|ope møte|åpne dører|opne dører)',
  (fortsatte|fortsetter) møtet (for åpne dører|som åpent møte),
  '(gikk|går|vendte) tilbake til [det] (åpent|åpne) (møte|møtet)',
  '(ble|vart|blei) (møtet (gjenåpnet|gjenopna|åpnet igjen|opna att|opna igjen)|dørene [igjen] (åpnet|opna))',
  møtet (åpnes igjen|gjenåpnes|åpnet igjen|(ble|vart|blei) igjen (åpnet|opna)), (åpnet|opna) møtet (igjen|att),
  gjenåpnet møtet, (publikum|tilhørerne|pressen) (ble sluppet inn|slapp inn igjen|kom tilbake|fikk komme inn),
  '(lukkede|lukka) (møtet|delen) [ble|vart] (avsluttet|avslutta|hevet)']
expected: [forvent*, planlagt, kan, vil, etterpå]
requests: [ba, bad, ber om, anmod*, ønsk*, ynskte, oppfordr*, krevde, krever, ville, skulle, bør, burde, nektet, hvorvidt,
  avviste, aldri]
granted: [etter (ønske|anmodning|oppfordring)]
reservations: [men, etter, så snart, 'om # minutter']
closedWords: [lukket, lukka, lukkede, fortrolig*, konfidensiel*, unntatt offentlighet*, ikke offentlig*,
  ikkje offentleg*, gradert]
publicWords: ['(åpen|åpent|åpne|ope|offentlig|offentlige|offentleg) [møte|del]']
negatives: [nei, ikke, ikkje]
publicVersions: [
  '[dette er] [den] (offentlig*|offentleg*|åpen|sladdet) (versjon*|utgave*|utgåve*|protokoll|møtebok|referat)',
  (versjon|utgave) for (publisering|offentligheten)]
removals: [utelatt, fjernet, sladdet, uten, utan, tatt ut]
legends: [tegnforklaring, teiknforklaring, symbolforklaring, forklaring]
marked: [merket, merka, markert, betyr]
beforehand: ['(før|forut for|i forkant av) [det] [ordinære|åpne] (*møtet|møte)', på forhånd, formøte*,
  tidligere på (dagen|kvelden)]
ownMeeting: [dette (lukkede|er|var|dokumentet), '*protokoll*', møtebok*, følgende, nedenfor, holde]
minutesApproved: [
  '(*protokoll*|referat*) (fra|frå) [det|forrige] (lukket|lukka|lukkede) (møte*|del*) … [#.] … ((ble|vart|blei) godkjent|godkjennes)',
  '(godkjenning av|godkjente) (*protokoll*|referat*) (fra|frå) [det] (lukket|lukka|lukkede) møte*']
minutesImplied: [å godkjenne (protokollen|referatet)]
itemWords: [sak, sakene, saker, ps]
rangeWords: [til]
idLabels: [fødselsn*, fødsels-nr, fnr, f.nr, d-nummer, pers.nr, passnummer]
phoneLabels: [tlf, telefon*, mobil, mobilnr, mobilnummer, mob]
codeLabels: [org, organisasjon, konto, faktura, sak, saker, arkivsak, kid, ordre, polise, forsikring, skade, avtale, kunde,
  medlems, lån, måler, matrikkel, prosjekt, referanse, ref, iban]
phoneCountries: ['no']
genitives: []
starts: ['(start|startet) [kl|kl.]']
ends: ['[og] (slutt|avsluttet) [kl|kl.]']
