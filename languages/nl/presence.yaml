# Dutch: absences, returns and visitors. Keys: extractors/languages/word-lists/presence-words.ts.
parts:
  item: '[de|het] (punt|punten|agendapunt*) #'
absences:
  - other: [verontschuldig* zich voor]
  - partial: [(komt|komen) later]
  - excused: [afgemeld, afmelding*, afbericht*, verhinderd, verhindering, verontschuldig*,
      (heeft|hebben|had|hadden) zich … (afgemeld|verontschuldigd),
      '(afwezig met|met) (kennisgeving|bericht) [afwezig]',
      '(kan|kon|kunnen|konden) [helaas|vandaag|vanavond] niet (aanwezig zijn|tegenwoordig zijn|komen|deelnemen)',
      ontbreekt met kennisgeving, afwezig (wegens|i.v.m.)]
  - absent: [afwezig, afwezig zonder (kennisgeving|bericht|afmelding), niet aanwezig, (ontbreekt|ontbreken|ontbraken),
      (tot de|onder de|de) afwezigen]
attending: [deel, deelnemen, deelgenomen, er, erbij, bijwonen, bijgewoond, verschenen, verscheen, gekomen, kwam, kwamen,
  komen, tegenwoordig]
away: [ziek, ziekte, vakantie, verlof, in het buitenland, op reis, verstek]
absence: [afwezigheid]
absentee: [(afwezigheid|ontstentenis|verhindering) van]
displaced: [vervanging van, in plaats van, vervangt]
auxiliaries: [waren, kon, konden, kunnen, had, hadden, nam, namen, neemt, nemen, helaas, beiden, allen, vanavond, vandaag, de, van,
  wegens]
without: [zonder, behalve, uitzondering van, uitgezonderd, geen van]
alongWith: [zowel, samen met, evenals, als, of, noch]
but: [maar, terwijl]
besides: [met, zonder]
likewise: [evenals, eveneens, net als, namelijk, evenmin]
representedBy: [(vertegenwoordigd|vervangen) door]
onBehalf: [van, namens]
insteadOf: []
proxies: [gemachtigde, volmachthouder]
visitors: [wijkagent*]
titles: []
couples: ['(de heer|dhr|dhr.|meneer) (en|&) (mevrouw|mevr|mevr.|mw|mw.)']
sentBy: [namens]
councillors: []
singleItems: ['(tijdens|voor|bij|gedurende) de (punten|agendapunten) #',
  '(tijdens|voor|bij|gedurende) [de behandeling van|de bespreking van] (dit|deze) (punt|agendapunt|punten|agendapunten)',
  '(tijdens|voor|bij|gedurende) [de behandeling van|de bespreking van] (punt|agendapunt|punten|agendapunten) #',
  tijdens de (behandeling|bespreking|beraadslaging), deel van de (vergadering|zitting)]
resumed: [hervat*, heropen*, voortgezet*, verdergezet,
  (voortzetting|verderzetting|vervolg) van de (vergadering|zitting), tweede (dag|vergaderdag|zittingsdag)]
changes:
  - departure: ['{name} (verlaat|verliet) de (vergadering|zitting) (tijdens|bij) <item>']
  - absence: ['{name} (is|was|zijn|waren) (afwezig|niet aanwezig|verontschuldigd) (bij|voor|tijdens) [de behandeling van|de bespreking van] (<item>|dit punt|dit agendapunt)',
      '{name} (is|was|zijn|waren) (bij|voor|tijdens) (<item>|dit punt|dit agendapunt) … (afwezig|niet aanwezig)']
  - attended: ['{name} (is|was) (alleen|enkel) aanwezig (bij|voor) <item>']
  - missed: ['{name} (neemt|nam|nemen|namen) (niet|geen) deel aan <item>',
      '{name} (verlaat|verliet) de (zaal|raadzaal|vergadering|zitting) voor (de punten|punten|agendapunten|dit punt)']
turns:
  - recusal: [belangenconflict, belangenverstrengeling, persoonlijk belang]
returns: [(keert|keerde|keren|keerden|komt|kwam) … terug, (neemt|nemen|nam|komt|kwam|vervoegt) (weer|opnieuw),
  (is|was) (weer|opnieuw) … (aanwezig|terug)]
attendedFor: ['[aanwezig] [alleen|enkel] (bij|voor|tijdens|van) [de]', alleen, enkel]
itemWords: []
inPerson: [fysiek, in persoon]
sitting: [bestaat … uit]
interests: [betrokken, rechtstreeks belang, belanghebbend*]
standingOffices: [voorzitter, secretaris]
