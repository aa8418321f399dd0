# The format is described in ../item-facts.ts.
- topic: Amounts
  present: Ann Ek, Bo Holm, Eva Lund
  cases:
    - da: Der bevilges 0,865 mio. kr. til broen, heraf 65.000 kr. i år.
      amounts: expenditure 865000 | other 65000
    - da: Kontingentet fastsættes til 700 kr. om året.
      amounts: fee 700
    - da: |-
        Indstilling:
        At 1) der frigives en anlægsbevilling på 4,5 mio. kr. til banen. Den budgetlægges med 1,5 mio. kr. i år og 3,0 mio. kr. til næste år.
        At 2) der frigives en anlægsbevilling på 1,2 mio. kr. til huset.
        At 3) bevillingen på i alt 5,7 mio. kr. finansieres med 2,2 mio. kr. af kassen.
        Beslutning:
        Indstillingen godkendt.
      expenditure: 4500000 | 1200000
    - da: Til Læseforeningen bevilgedes for 1912-13 140 Kr.
      amounts: expenditure 140
      currencies: DKK
    - da: |-
        Til Læseforeningen bevilgedes for 1912-13 140 Kr.
        " Sygeplejen " " 35 Kr.
      amounts: expenditure 140 | expenditure 35
      currencies: DKK | DKK
      miss: { amounts: expenditure 140 | other 35 }
    - da: |-
        Til Læseforeningen bevilgedes for 1912-13 140 Kr.
        " Sygeplejen " " 35
      amounts: expenditure 140 | expenditure 35
      currencies: DKK | DKK
      miss: { amounts: expenditure 140, currencies: DKK }
    - da: |-
        Til Læseforeningen bevilgedes for 1912-13 140 Kr.
        Hallen kaldes "Fremtiden" efter 35
      amounts: expenditure 140
    - da: |-
        Smeden vil have 85 Kr. for Porten.
        Bevilgedes.
      amounts: expenditure 85
      currencies: DKK
      miss: { amounts: other 85 }
    - da: Pedellens Løn forhøjedes til 900 Kr.
      amounts: expenditure 900
      currencies: DKK
    - da: Der bevilgedes 3 Kr. pr. Dag.
      amounts: other 3
      currencies: DKK
    - da: Der bevilgedes 20 Rdl. til Broen.
      amounts: expenditure 20
      currencies: "?"
    - de: Der Chor erhält einen Zuschuss von 750 Euro.
      amounts: expenditure 750
    - de: Dem Verein werden 40 fl. bewilligt.
      amounts: expenditure 40
      currencies: "?"
    - en: Resolved to donate £250 to the scouts.
      amounts: expenditure 250
    - en: Resolved to set the annual dues at £40 per member.
      amounts: fee 40
    - en: Resolved to pay the audit fee of £210 today.
      amounts: expenditure 210
      miss: { amounts: other 210 }
    - en: Resolved to set the precept at £9,000 next year.
      amounts: income 9000
      miss: { amounts: other 9000 }
    - en: Resolved to accept the balance of £3,100 as correct.
      amounts: other 3100
    - en: Resolved to pay the gardener £12 per hour.
      amounts: other 12
    - en: Resolved to raise the grant from £100 to £150 this year.
      amounts: other 100 | expenditure 150
      miss: { amounts: other 100 | other 150 }
    - en: Resolved to buy a bench for £300 and a bin for £80, £380 in all.
      amounts: other 300 | other 80 | expenditure 380
    - en: Resolved to accept the quote of £90. A cheque for £90 was signed.
      amounts: expenditure 90
    - en: |-
        Resolved that these cheques be signed:
        Scouts - £25
        Guides - £25 only
      amounts: expenditure 25 | expenditure 25
    - en: |-
        Hall hire £40.00
        Printing £9.50
        Total £49.50
        The payments were approved.
      amounts: expenditure 40 | expenditure 9.5 | other 49.5
    - en: |-
        Bank balance £900.00
        Printing £9.50
        The payments were approved.
      amounts: expenditure 9.5
    - en: |-
        A quote of £600 had come for the trees.
        Resolved that the quote be accepted.
      amounts: expenditure 600
    - en: |-
        Quotes of £600 and £700 had come.
        Resolved that the quote be accepted.
      expenditure: "-"
      unknownAmounts: "600 | 700"
    - en: |-
        The trees would cost £600 to fell.
        Resolved to ask the owner.
      amounts: "-"
    - en: |-
        The hall is at 4 Elm Road, Brandon, Manitoba R7A 1A1.
        Resolved to pay $500 to the club.
      currencies: CAD
    - en: |-
        The hall is at 4 Elm Road, Dayton, OH 45402.
        Resolved to pay $500 to the club.
      currencies: USD
    - en: |-
        The hall is at 4 Elm Road, Dubbo NSW 2830.
        Resolved to pay $500 to the club.
      currencies: AUD
    - en: |-
        A guest from Canada spoke.
        Resolved to pay $500 to the club.
      currencies: "?"
    - en: |-
        Nothing shows the country.
        Resolved to pay $500 to the club.
      currencies: "?"
    - en: |-
        We met in Toronto, Ontario.
        Resolved to pay US$40 and $50 today.
      currencies: USD | CAD
    - es: Se aprueba la venta del solar por 9.000 euros.
      amounts: income 9000
    - fi: Kuorolle myönnettiin avustusta 500 euroa.
      amounts: expenditure 500
      miss: { amounts: other 500 }
    - fr: La cotisation est fixée à 15 euros.
      amounts: fee 15
    - fr: |-
        La salle est à Montréal, au Québec.
        Il est résolu de verser $500 au club.
      currencies: CAD
    - nl: Een krediet van € 4.000 beschikbaar te stellen.
      amounts: expenditure 4000
    - no: Det bevilges kr 12 000 til korpset.
      amounts: expenditure 12000
    - pt: Foi atribuído um subsídio de 300 euros.
      amounts: expenditure 300
    - sv: Styrelsen beviljar 40 tkr till kören.
      amounts: expenditure 40000
- topic: Operative text
  present: Ann Ek, Bo Holm, Eva Lund
  cases:
    - da: |-
        Indstilling:
        At den gamle hal sælges.
        Beslutning:
        Indstillingen blev godkendt.
      operative: At den gamle hal sælges.
    - da: |-
        Indstilling:
        At orienteringen om hallen tages til efterretning.
        Beslutning:
        Taget til efterretning.
      operative: At orienteringen om hallen tages til efterretning.
    - da: |-
        Indstilling:
        At den gamle hal sælges.
        Beslutning:
        Taget til efterretning.
      operative: "-"
    - da: |-
        Indstilling:
        1) Hallen sælges.
        2) Banen lukkes.
        3) Stien flyttes.
        4) Broen males.
        Beslutning:
        Indstillingen tiltrådt.
      operative: Hallen sælges. | Banen lukkes. | Stien flyttes. | Broen males.
    - da: |-
        Indstilling:
        1) Hallen sælges.
        2) Banen lukkes.
        3) Stien flyttes.
        4) Broen males.
        Beslutning:
        At 1 og 3 tiltrådt.
      operative: 1) Hallen sælges. | 3) Stien flyttes.
    - da: |-
        Indstilling:
        1) Hallen sælges.
        2) Banen lukkes.
        3) Stien flyttes.
        4) Broen males.
        Beslutning:
        Indstillingens punkt 1 og 3 tiltrådt med 9 stemmer mod 2.
      operative: 1) Hallen sælges. | 3) Stien flyttes.
    - da: |-
        Indstilling:
        1) Hallen sælges.
        2) Banen lukkes.
        3) Stien flyttes.
        4) Broen males.
        Beslutning:
        1. og 4. at godkendt.
      operative: 1) Hallen sælges. | 4) Broen males.
    - da: |-
        Indstilling:
        1) Hallen sælges.
        2) Banen lukkes.
        3) Stien flyttes.
        4) Broen males.
        Beslutning:
        Indstillingens punkt 1-3 blev godkendt. Punkt 4 blev udsat.
      outcomes: adopted | postponed
      operative: 1) Hallen sælges. | 2) Banen lukkes. | 3) Stien flyttes. | Broen males.
    - da: |-
        Indstilling:
        1) Hallen sælges.
        2) Banen lukkes.
        3) Stien flyttes.
        4) Broen males.
        Beslutning:
        Indstillingen godkendt, idet punkt 2 udgår.
      outcomes: adopted | withdrawn
      operative: 1) Hallen sælges. | 3) Stien flyttes. | 4) Broen males. | Banen lukkes.
    - da: |-
        Indstilling:
        1) Hallen sælges.
        2) Banen lukkes.
        3) Stien flyttes.
        4) Broen males.
        Beslutning:
        Indstillingens punkt 2 blev forkastet.
      operative: Banen lukkes.
    - da: |-
        Indstilling:
        1) Hallen sælges.
        2) Banen lukkes.
        3) Stien flyttes.
        4) Broen males.
        Beslutning:
        Indstillingen godkendt. Bo Holm kunne ikke tiltræde punkt 2.
      operative: Hallen sælges. | Banen lukkes. | Stien flyttes. | Broen males.
    - da: |-
        Indstilling:
        1) Hallen sælges.
        2) Banen lukkes.
        3) Stien flyttes.
        4) Broen males.
        Beslutning:
        Indstillingen blev godkendt med 4 stemmer for og 3 stemmer imod.
      operative: Hallen sælges. | Banen lukkes. | Stien flyttes. | Broen males.
    - da: |-
        Indstilling:
        1) Hallen sælges.
        2) Banen lukkes.
        3) Stien flyttes.
        4) Broen males.
        Beslutning:
        Indstillingens punkt 7 blev godkendt.
      operative: "-"
      miss: { operative: Hallen sælges. | Banen lukkes. | Stien flyttes. | Broen males. }
    - da: |-
        Beslutning:
        Indstillingen vedtaget.
        Indstilling:
        At 1) hallen sælges.
        At 2) banen lukkes.
        Kontorets påtegning
        Intet at bemærke.
      operative: At 1) hallen sælges. | At 2) banen lukkes.
    - da: |-
        Indstilling:
        At hallen sælges.
        Sagsforløb:
        Udvalg: Økonomiudvalget
        Dato: 02-03-2021
        Punktnummer: 4
        Indstillingen anbefales.
        Beslutning:
        Godkendt som anbefalet af Økonomiudvalget.
      operative: At hallen sælges.
    - da: |-
        Indstilling:
        At hallen sælges.
        Sagsforløb:
        Udvalg: Økonomiudvalget
        Dato: 02-03-2021
        Punktnummer: 4
        Udvalget anbefaler, at hallen udlejes i fem år.
        Beslutning:
        Godkendt som anbefalet af Økonomiudvalget.
      operative: Udvalget anbefaler, at hallen udlejes i fem år.
    - da: |-
        Indstilling:
        At hallen sælges.
        Sagsforløb:
        Udvalg: Økonomiudvalget
        Dato: 02-03-2021
        Punktnummer: 4
        Indstillingen blev forkastet.
        Beslutning:
        Godkendt som anbefalet af Økonomiudvalget.
      operative: "-"
    - da: |-
        Ann Ek foreslog et depositum på nøglerne.
        Forslaget blev vedtaget.
      operative: Ann Ek foreslog et depositum på nøglerne.
    - da: Forslaget blev vedtaget.
      title: Forslag om at sælge den gamle hal
      operative: Forslag om at sælge den gamle hal
    - de: |-
        Beschlussvorschlag:
        Die alte Halle wird verkauft.
        Beschluss:
        Dem Beschlussvorschlag wird zugestimmt.
      operative: Die alte Halle wird verkauft.
    - en: |-
        Recommendation:
        That the old hall be sold.
        Decision:
        Approved as recommended.
      operative: That the old hall be sold.
    - en: |-
        Recommendation:
        That the old hall be sold.
        Decision:
        Approved.
      operative: That the old hall be sold.
    - en: |-
        «Ann Ek moved that the old hall be sold.»
        The motion was carried.
      outcomes: adopted
    - en: |-
        «Ann Ek moved to sell the old hall.»
        Motion failed.
      outcomes: rejected
    - en: |-
        Ann Ek moved to sell the old hall.
        Seconded by Bo Holm. Motion carried.
      outcomes: adopted
    - en: |-
        Proposed by Ann Ek, seconded by Bo Holm.
        Carried.
      operative: "-"
    - en: |-
        The proposed plan was shown.
        Approved.
      operative: "-"
    - en: |-
        Recommendation:
        That the hall be sold.
        Decision:
        Agreed that the hall be let.
      operative: "-"
    - en: |-
        Recommendation:
        That the hall be sold.
        Decision:
        Recommendation deferred.
      operative: "-"
    - en: |-
        Recommendation:
        That it be refused.
        Decision:
        Refused.
      operative: "-"
    - en: |-
        Ann Ek moved to sell the old hall.
        Bo Holm moved to let the old hall.
        Motion carried.
      operative: "-"
    - en: |-
        Ann Ek moved to sell the old hall.
        An amendment was put.
        Motion carried.
      operative: "-"
    - es: |-
        Propuesta de acuerdo:
        Vender la vieja nave.
        Acuerdo:
        Se aprueba la propuesta.
      operative: Vender la vieja nave.
    - fi: |-
        Päätösehdotus:
        Vanha halli myydään.
        Päätös:
        Hyväksyttiin ehdotuksen mukaisesti.
      operative: Vanha halli myydään.
    - fr: |-
        Recommandation:
        Vendre la vieille salle.
        Décision:
        La recommandation est adoptée.
      operative: Vendre la vieille salle.
    - fr: |-
        Il est demandé au conseil de bien vouloir vendre la vieille salle.
        Après en avoir délibéré et après avoir entendu le rapport du maire, les membres du conseil adoptent à l'unanimité la présente délibération.
      operative: Il est demandé au conseil de bien vouloir vendre la vieille salle.
    - nl: |-
        Voorstel:
        De oude hal te verkopen.
        Besluit:
        Conform voorstel.
      operative: De oude hal te verkopen.
    - no: |-
        Innstilling:
        Den gamle hallen selges.
        Vedtak:
        Innstillingen ble enstemmig vedtatt.
      operative: Den gamle hallen selges.
    - pt: |-
        Proposta:
        Vender o velho pavilhão.
        Deliberação:
        A proposta foi aprovada.
      operative: Vender o velho pavilhão.
    - sv: |-
        Förslag till beslut:
        Den gamla hallen säljs.
        Beslut:
        Enligt förslag.
      operative: Den gamla hallen säljs.
    - sv: |-
        Ann Ek yrkade att den gamla hallen säljs.
        Mötet biföll yrkandet.
      operative: Ann Ek yrkade att den gamla hallen säljs.
    - sv: |-
        Ann Ek föreslog att hallen säljs i år.
        Bo Holm föreslog att hallen hyrs ut.
        Enligt Bo Holms förslag.
      operative: Bo Holm föreslog att hallen hyrs ut.
      miss: { operative: "-" }
- topic: Dissent
  present: Ann Ek, Bo Holm, Eva Lund
  cases:
    - da: Godkendt. Radikale Venstres og Ølistens byrådsgrupper og Ib Skov kunne ikke tiltræde indstillingen.
      dissent: "[Radikale Venstre] | [Ølisten] | Ib Skov"
      miss: { dissent: "[Radikale Venstre] | [Ølisten]" }
    - da: Godkendt. Bo Holm (V) stemte imod. Eva Lund undlod at stemme.
      dissent: Bo Holm p2 [V]
    - da: Godkendt. Bo Holm (Ø) ønskede ført til protokols, at prisen er for høj.
      dissent: Bo Holm p2 [Ø]
    - da: Det vedtoges at sælge Grunden. Gdr. Ib Skov protesterede.
      dissent: Ib Skov
    - de: Der Plan wird beschlossen, gegen die Stimmen der SPD.
      dissent: "[SPD]"
    - en: The plan was approved, with Councillors Ek and Lund voting against.
      dissent: Ek p1 | Lund p3
    - en: |-
        The plan was approved.
        Ayes: Ek, Lund
        Noes: Holm
      dissent: Holm p2
    - en: The plan was approved. Two opposed. The Parish Council objected.
      dissent: "-"
    - en: The plan was approved. It was objected to by Elder Moss.
      dissent: Moss
    - en: The motion was lost. Ann Ek and Bo Holm voted against.
      dissent: "-"
    - en: |-
        The plan was approved. Bo Holm dissented.
        The budget was approved.
      dissent: Bo Holm p2
    - es: Se aprueba el plan, con el voto en contra de Bo Holm.
      dissent: Bo Holm p2
    - fi: Suunnitelma hyväksyttiin. Bo Holm jätti eriävän mielipiteen.
      dissent: Bo Holm p2
    - fr: Le plan est adopté. Mme Lund vote contre.
      dissent: Lund p3
    - fr: Le plan est adopté, sauf par M. Roux qui vote contre.
      dissent: Roux
    - nl: Het plan is aangenomen. De fracties van VVD en Dorpsbelang stemmen tegen.
      dissent: "[VVD] | [Dorpsbelang]"
    - no: Planen ble vedtatt. Høyre og Eva Lund stemte mot.
      dissent: "[Høyre] | Eva Lund p3"
    - pt: O plano foi aprovado. Eva Lund votou contra.
      dissent: Eva Lund p3
    - sv: |-
        Planen antas.
        Reservation:
        Ann Ek (M) och Bo Holm (C) reserverar sig mot beslutet.
      dissent: Ann Ek p1 [M] | Bo Holm p2 [C]
- topic: Ballots of parties
  present: Ann Ek, Bo Holm, Eva Lund
  cases:
    - nl: |-
        Het voorstel is aangenomen.
        Voor: VVD, CDA, Lokaal Belang
        Tegen: GroenLinks
      ballots: CDA yes | GroenLinks no | Lokaal Belang yes | VVD yes
      ballotParties: CDA yes | GroenLinks no | Lokaal Belang yes | VVD yes
- topic: Elections
  present: Ann Ek, Bo Holm, Eva Lund
  cases:
    - da: Jan Skov blev valgt som dirigent og Eva Lund som referent.
      elected: "Jan Skov: dirigent | Eva Lund: referent"
    - en: It was resolved that Bo Holm be elected as Chairman of the Harbour Committee.
      elected: "Bo Holm: Chairman of the Harbour Committee"
    - en: Cllr Ek was proposed for Chairman by Cllr Holm, seconded by Cllr Lund and elected.
      elected: "Ek: Chairman"
    - en: Ann Ek was elected President and Bo Holm was elected Secretary Treasurer.
      elected: "Ann Ek: President | Bo Holm: Secretary Treasurer"
    - da: Ann Ek blev valgt som formand med 9 stemmer. Bo Holm fik 4 stemmer.
      elected: "Ann Ek: formand"
    - da: Til Snefoged valgtes Gdr. Ib Skov, Ringby.
      elected: "Ib Skov: Snefoged"
    - da: Som Fmd. genvalgtes Murerm. Chr. Dal, Øster Ringby.
      elected: "Chr. Dal: Fmd"
    - da: Lærer Dal, Ringby og Købmand Ib Skov, Tofte
      title: Valg af Revisorer
      elected: "Dal: Revisorer | Ib Skov: Revisorer"
    - da: Til Revisorer valgtes Ole Smed og Ib Skov.
      elected: "Ole Smed: Revisorer | Ib Skov: Revisorer"
    - da: Bo Holm fik ikke stemmer nok til at blive valgt.
      outcomes: rejected
      elected: "-"
    - de: Eva Lund wurde mit 12 Stimmen zur Kassenwartin gewählt.
      elected: "Eva Lund: Kassenwartin"
    - de: Bo Holm wurde nicht gewählt.
      outcomes: rejected
      elected: "-"
    - en: Councillor Ek was elected Vice-Chair.
      elected: "Ek: Vice-Chair"
    - en: Trustee Ek moved to appoint Ian Moss as Treasurer, seconded by Trustee Holm. Motion carried.
      elected: "Ian Moss: Treasurer"
    - en: Cllr Ek proposed Cllr Lund as Chair, seconded by Cllr Holm, and she was elected.
      elected: "Lund: Chair"
    - en: Ian Moss was elected Secretary to replace Eva Lund.
      elected: "Ian Moss: Secretary"
    - en: Ann Ek and Bo Holm were appointed Chair and Treasurer respectively.
      elected: "Ann Ek: Chair | Bo Holm: Treasurer"
    - en: |-
        These were elected:
        President: Ann Ek
        Press Officer: Ian Moss
      elected: "Ann Ek: President | Ian Moss: Press Officer"
    - en: |-
        Ann Ek nominated Ian Moss as Auditor.
        Elected unopposed.
      elected: "Ian Moss: Auditor"
    - en: Councillor Holm was duly elected.
      title: Election of Chair
      elected: "Holm: Chair"
    - en: Ian Moss, Jun., was called to the chair, and Tom Reed appointed clerk.
      elected: "Ian Moss: chair | Tom Reed: clerk"
    - en: Ann Ek nominated Ian Moss as Auditor. Mr. Moss was elected.
      elected: "Ian Moss: Auditor"
    - en: These delegates were appointed. Upper ward, Ian Moss, Tom Reed; lower ward, Ada Finch.
      elected: "Ian Moss: ? | Tom Reed: ? | Ada Finch: ?"
    - en: Mr Holm and Ian Moss were elected auditors.
      electedIds: p2 | ?
    - en: Ann Ek moved that Bo Holm be elected Chair. The motion failed.
      elected: "-"
    - en: Commissioner Bo Ek, Jr. nominated Ian Moss as Treasurer, and he was elected.
      elected: "Ian Moss: Treasurer"
    - en: Ian Moss, Tom Reed, Ada Finch and Eva Stern were elected, and one of them will be Secretary.
      elected: "Ian Moss: ? | Tom Reed: ? | Ada Finch: ? | Eva Stern: ?"
    - en: Motion was made by Anna Holm to reappoint Ian Moss to the Elm County Appearance Commission. Motion carried.
      electedIds: "?"
    - en: Figures Ltd was appointed auditor.
      elected: "-"
    - en: Ann Ek moved to thank Bo Holm for the report.
      elected: "-"
    - en: |-
        Ann Ek was nominated.
        Bo Holm was nominated.
        The winner was elected by ballot.
      elected: "-"
    - en: Cllr Holm was not elected.
      outcomes: rejected
      elected: "-"
    - en: Cllr Holm was nominated as Treasurer. Cllr Holm was not elected.
      outcomes: rejected
      elected: "-"
    - en: Ann Ek was elected Treasurer. Bo Holm was not elected.
      elected: "Ann Ek: Treasurer"
    - es: Se elige como secretaria a Ana Ruiz.
      elected: "Ana Ruiz: secretaria"
    - es: Bo Holm no resulta elegido.
      outcomes: rejected
      elected: "-"
    - fi: Sihteeriksi valittiin Aino Koski.
      elected: "Aino Koski: Sihteeriksi"
    - fi: Bo Holm ei tullut valituksi.
      outcomes: rejected
      elected: "-"
    - fr: M. Paul Roux est élu trésorier en remplacement de Bo Holm.
      elected: "Paul Roux: trésorier"
    - fr: Bo Holm n'est pas élu.
      outcomes: rejected
      elected: "-"
    - nl: Kees van Dam wordt benoemd tot penningmeester.
      elected: "Kees van Dam: penningmeester"
    - nl: Bo Holm wordt niet gekozen.
      outcomes: rejected
      elected: "-"
    - no: |-
        Styret foreslår Ann Ek og Bo Holm som referenter.
        Begge ble valgt.
      elected: "Ann Ek: referenter | Bo Holm: referenter"
    - no: Bo Holm ble ikke valgt.
      outcomes: rejected
      elected: "-"
    - pt: Rui Costa foi eleito tesoureiro.
      elected: "Rui Costa: tesoureiro"
    - pt: Bo Holm não foi eleito.
      outcomes: rejected
      elected: "-"
    - sv: Till ordförande valdes Ann Ek och till kassör Ylva Berg.
      elected: "Ann Ek: ordförande | Ylva Berg: kassör"
    - sv: Till revisor valdes hemmansägaren Nils Berg, Åby.
      elected: "Nils Berg: revisor"
    - sv: Bo Holm blev inte vald.
      outcomes: rejected
      elected: "-"
- topic: Amounts requested of another body
  cases:
    - da: |-
        !Indstilling
        At en bevilling på 90.000 kr. fremlægges for Økonomiudvalget og Byrådet.
        !Beslutning
        Indstillingen godkendt.
      metBy: Teknikudvalget
      amounts: other 90000
    - da: |-
        !Indstilling
        At en bevilling på 90.000 kr. fremlægges for Økonomiudvalget og Byrådet.
        !Beslutning
        Indstillingen godkendt.
      metBy: Økonomiudvalget
      amounts: other 90000
    - da: |-
        !Indstilling
        Det indstilles til Byrådet,
        at der gives en bevilling på 90.000 kr. til broen.
        !Beslutning
        Indstillingen godkendt.
      metBy: Teknikudvalget
      amounts: other 90000
    - da: |-
        !Indstilling
        Det indstilles til Byrådet,
        at der gives en bevilling på 90.000 kr. til broen.
        !Beslutning
        Indstillingen godkendt.
      metBy: Byrådet
      amounts: expenditure 90000
    - da: |-
        !Indstilling
        At Byrådet godkender en bevilling på 90.000 kr. til broen.
        !Beslutning
        Indstillingen godkendt.
      metBy: Teknikudvalget
      amounts: other 90000
    - da: |-
        !Indstilling
        Det indstilles til Økonomiudvalget, at der bevilges 90.000 kr.
        !Beslutning
        Indstillingen godkendt.
      metBy: Økonomiudvalget
      amounts: expenditure 90000
    - da: |-
        !Indstilling
        At der bevilges 90.000 kr. af den pulje, som Byrådet har afsat.
        !Beslutning
        Indstillingen godkendt.
      metBy: Teknikudvalget
      amounts: expenditure 90000
