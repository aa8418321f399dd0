# Norwegian: the words that tell minutes from papers. Keys: extractors/languages/word-lists/kind-words.ts.
minutes: [møtenotat*, notater fra …]
notes: [notater]
notices: [innkalling*, '*innkalling', innkallelse, invitasjon, varsel om]
papers: ['*beretning', '*melding', '*regnskap', '*rekneskap', '*rapport', '*budsjett', budsjett*, nyhetsbrev,
  '*informasjon', infoskriv, rundskriv, '*notat', vedtekt*, husordensregler, forslag, framlegg, vedlegg,
  saksframlegg, saksfremlegg, brev, tilbud, fullmakt, retningslinjer, søknad]
business: [godkjenning, godkjennelse, godkjenne, signering, signere, underskrive, undertegne, forrige, førre, siste,
  valg av, val av]
tasks: []
summons: ['innkalles [herved|det] til', (herved|hermed) innkall*, '(innkaller|kallar inn|kaller inn) [herved] til',
  '(vert|blir) [med dette] kalla inn', inviteres, inviterer, det avholdes, vil bli (avholdt|holdt|gjennomført),
  vel møtt, forfall (meldes|må meldes|bes meldt)]
letters: [kjære, med vennlig hilsen, vennlig hilsen, med venleg helsing, mvh, 'emne:', 'sendt:']
drafts: [(forslag|framlegg) til vedtak, innstilling, tilråding, styret (foreslår|innstiller|anbefaler)]
presence: [til stede, tilstede, til stades, 'forfall:', meldt forfall, fraværende, deltakere, deltagere, deltok,
  fremmøtte, frammøtte, var representert, 'møtte:']
proceedings: ['*møtet [ble|vart|blei] (hevet|heva|avsluttet|avslutta|slutt|åpnet|opna|satt)',
  (hevet|avsluttet|åpnet|opna) møtet, ønsket velkommen, ønskte velkomen, ble avholdt]
reported: [
  '(ble|blei|vart) [enstemmig|samrøystes] (vedtatt|vedteke|godkjent|godkjend|valgt|vald|gjenvalgt|utsatt|utsett|besluttet|diskutert|tatt til|teke til)',
  enstemmig, samrøystes, godkjent., vedtatt., tatt til (orientering|etterretning), vedtok, besluttet]
cancelled: [avlyst, avlyses, ikke avholdt]
signatures: [protokollvitne*, protokollunderskriver*, rett utskrift, rett protokollert, 'referent:',
  'protokollfører:']
abbreviations: [ref, prot]
archives: [arkiv*, '*arkiv', '*arkivet', eldre, tidligere, forrige, gamle]
more: ['(vis|hent|last|se) [inn] (flere|alle) [møter|referater|resultater]',
  'eldre [innlegg|møter]', 'neste [side]']
