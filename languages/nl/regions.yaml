# Dutch: text that is not this meeting's own account. Keys: extractors/languages/word-lists/region-words.ts.
reports: ['*verslag', '*rapport', '*rapportage', nieuwsbrief, memo, notitie]
inquorate: ['quorum … niet [meer] (aanwezig|bereikt|gehaald|behaald)', '(gebrek aan|ontbreken van) [het|een] quorum',
  quorum ontbreekt, niet in aantal]
otherQuorums: [(vorige|eerste|tweede) (vergadering|zitting|oproeping), ongeacht, statutenwijziging*]
laterQuorums: [aanvankelijk (niet|geen)]
nobody: [geen, niemand, niet]
noBusiness: ['geen [*] (besluiten|beslissingen|besluitvorming)', '*punten … niet behandeld',
  vergadering (gaat|ging) niet door,
  '(kan|kon) [dus|bijgevolg] niet [geldig|rechtsgeldig] (beraadslagen|besluiten|beslissen)']
adjourning: [(nieuwe|volgende|tweede) (vergadering|zitting), verdaag*, verdagen, schors*]
drafts: [besluit, beslist, keurt, stelt, stemt]
submitted: [volgende … ter (goedkeuring|vaststelling) voorgelegd]
minutes: [notulen, '*notulen', verslag, besluitenlijst]
corrections: ['(moet|dient|moest) [als volgt] [te] (luiden|zijn|staan)',
  (gewijzigd|gecorrigeerd|aangepast|verbeterd) (in|naar|als volgt), juiste (tekst|formulering)]
announced: ['(mededeling*|kennisgeving|kennisname) [van] [de] (besluiten|beslissingen) van']
annualReports: [jaarverslag]
committees: ['commissie [*]', '*commissie', werkgroep]
authorities: [deputatie, gedeputeerde staten, raad van state]
deciding: ['(heeft|had) … [*] [*] [*] (goedgekeurd|besloten|beslist|ingestemd|afgewezen|verleend|geweigerd)', keurde,
  besloot, besliste, stemde, verleende, weigerde]
advising: [(heeft|had) … geadviseerd, adviseerde]
rulings: [uitspraak, uitspraken, beslist, beslissing*]
agents: [(goedgekeurd|vastgesteld|afgewezen|verleend|geweigerd) door]
allDecisions: [alle (besluiten|beslissingen|stemmingen)]
