# The format is described in ../item-facts.ts.
- topic: Antecedents
  cases:
    - da: |-
        «På valg er Bo Ek og Ane Holm.
        Begge genvalgt»
    - da: |-
        “Der må sættes et lavt hegn mellem planterne. Hegnet skal skjules af hækken.”
        Vedtaget med stort flertal
      outcomes: adopted
    - da: |-
        Kassereren gennemgik regnskabet for medlemmerne.
        «Godkendt med stort flertal.»
    - da: |-
        Hækken er gammel og høj.
        Den koster meget at klippe.
        «Vedtaget med stort flertal.»
    - da: Bænken er gammel. Ek foreslår at købe to nye. Holm synes, det er dyrt. Forslaget blev vedtaget.
      outcomes: adopted
      texts: Ek foreslår at købe to nye. Forslaget blev vedtaget.
    - da: Bænken er gammel. Ek foreslog at vente, men forslaget fik ingen støtte. «Forslaget blev vedtaget.»
      outcomes: adopted
    - da: Bænken er gammel. Ek foreslår at vente. «Forslaget om nye bænke blev vedtaget.»
      outcomes: adopted
    - da: |-
        Bo Ek, A3          genvalgt
        Ane Holm, A7       Jens Lund, F2 blev valgt ind
      outcomes: elected
    - en: |-
        “«That the fence at the harbour be mended before the winter.”»
        The motion was seconded by Cllr. Ek and unanimously agreed.
      outcomes: adopted
      miss:
        texts: That the fence at the harbour be mended before the winter The motion was seconded by Cllr Ek and
          unanimously agreed
    - en: |-
        «The following correspondence was noted:-
        Letter from the bank on the loan.
        Letter from Bo Ek on the fence.»
      outcomes: noted
    - en: «Adopted.»
      results: "-"
    - en: Adopted unanimously.
      results: pass
    - en: Carried.
      results: pass
    - fi: |-
        !Päätös:
        «Lautakunta päätti hyväksyä esityksen.»
        141/08.00.00/2013
    - fr: |-
        «Le foyer demande une subvention de 20 euros par an.
        ADOPTÉ à l’unanimité.»
    - no: |-
        «På valg er Bo Ek og Ane Holm.
        Begge gjenvalgt»
    - no: |-
        !VEDTAK:
        «Saken utsettes til neste møte.»
        Sak nr.: 0069/03
- topic: Text beside a vote
  cases:
    - da: |-
        «Budgettet blev godkendt.»
        !Afstemning:
        Forslaget blev vedtaget med 9 stemmer for og 2 imod.
      outcomes: adopted
      counts: 9 yes, 2 no
    - de: Diese Niederschrift wurde in der Sitzung am .................... genehmigt.
      outcomes: "-"
    - de: «Der Gemeinderat beschließt einstimmig, die Arbeiten an die Fa. Holm zu vergeben.»
      outcomes: adopted
    - de: |-
        Der Verein bittet um einen Zuschuss.
        «Die Gemeinde gewährt dem Verein 20 % der Kosten. Die Rechnungen sind vorzulegen.»
        8 : 3
      outcomes: adopted
      results: pass
      counts: 8 yes, 3 no
      miss: { texts: Die Rechnungen sind vorzulegen }
    - de: |-
        Abstimmung über den Antrag von Frau Ott:
        4 : 8
        «Der Antrag ist damit abgelehnt.»
      outcomes: rejected
      results: fail
      counts: 4 yes, 8 no
    - de: «Der Antrag wurde mehrheitlich mit 12 Ja, 3 Nein, 2 Enthaltungen angenommen.»
      outcomes: adopted
      results: pass
      counts: 12 yes, 3 no, 2 abstain
    - de: |-
        Mit Einverständnis aller übernahm Tim die Versammlungsleitung.
        Martin stellte den Eilantrag, die Wahl auf eine weitere Versammlung zu verschieben.
        ◦ Ja: 11 Stimmen
        ◦ Nein: 2 Stimmen
        ◦ Enthaltung: 0 Stimmen
      outcomes: elected | postponed
      counts: 11 yes, 2 no, 0 abstain
      ballots: "-"
    - en: |-
        !COUNCIL DECISION
        Res: 4184
        «That the item lie on the table until the second quotation has come.»
        CARRIED 4/2
        Cr Ek asked that his words be written down.
      outcomes: postponed
      numbers: 4184
    - en: 5.1 «The minutes were approved.»
      outcomes: adopted
    - en: These minutes were confirmed at the meeting held on ____________
      outcomes: "-"
    - en: |-
        «Mr. Ek moved to buy the pump for the well.»
        Upon roll call, members voted as follows:
        AYES: Ek, Holm
        NAYS: Lund
      outcomes: adopted
    - fr: |-
        «Le devis pour l'entretien de la forêt est présenté.»
        11 votes pour / 1 abstention / 2 contre
      outcomes: adopted
      results: pass
      counts: 11 yes, 2 no, 1 abstain
    - fr: |-
        «Le conseil municipal décide d'acheter la parcelle AB 12.»
        ADOPTÉ À L'UNANIMITÉ
      outcomes: adopted
      results: pass
    - fr: |-
        «Le conseil municipal décide d'acheter la parcelle AB 12.»
        Vote : 12 pour, 1 contre, 2 abstentions
      outcomes: adopted
      results: pass
    - fr: «Le conseil, par 26 voix pour, 2 contre et 3 abstentions, décide d'acheter le terrain.»
      outcomes: adopted
      results: pass
      counts: 26 yes, 2 no, 3 abstain
    - fr: |-
        Après en avoir délibéré, le conseil, à l'unanimité, DÉCIDE :
        - «d'acheter le terrain ;
        - d'autoriser le maire à signer l'acte.»
      outcomes: adopted
      miss:
        texts: Après en avoir délibéré le conseil à l unanimité DÉCIDE d acheter le terrain d autoriser le maire à
          signer l acte
    - nl: |-
        !Besluit:
        Voor: 7, tegen: 5.
        «Het voorstel wordt aangenomen.»
    - nl: |-
        !Besluit
        «De motie wordt aangenomen.»
        Stemuitslag
        voor 74% ABC (5), DEF (4)
      outcomes: adopted
    - nl: |-
        !BESLUIT:
        met algemene stemmen
        «Artikel 1: De raad koopt het perceel.»
      outcomes: adopted
    - nl: |-
        «De raad heeft besloten het dak te vernieuwen.»
        !Stemming:
        Het voorstel is met 9 stemmen voor en 2 stemmen tegen aangenomen.
      outcomes: adopted
      counts: 9 yes, 2 no
    - nl: |-
        De wethouder licht het voorstel toe.
        !Stemming:
        «Het voorstel is unaniem aangenomen.»
      outcomes: adopted
- topic: Clauses
  cases:
    - da: |-
        !Beslutning
        Godkendt.
        !Beslutning
        Forvaltningen udarbejder et notat om prisen på de nye bænke til havnen.
      outcomes: adopted | adopted
    - da: |-
        Formanden takkede for i aften.
        Godkendt: Ann Ek, dirigent
      outcomes: "-"
      miss: { outcomes: adopted }
    - da: |-
        Budgettet blev vist.
        «Godkendt: Budgettet for næste år»
      outcomes: adopted
    - en: «On motion of Ms. Holm, seconded by Mr. Ek, the Board received the report on contracts approved by the clerk.»
      outcomes: noted
    - en: |-
        «The Commission took note of the work of the harbour master.»
        The Commission noted that fish are rare.
        «It decided to invite the harbour master to its next session.»
      outcomes: noted | adopted
      miss: { outcomes: adopted, texts: It decided to invite the harbour master to its next session }
    - en: "«On motion of Ms. Holm, seconded by Mr. Ek, the Board approved revisions to the Handbook: §501. Introduction; and §2509. Used Buses, as presented.»"
      outcomes: adopted
    - en: |-
        «On motion of Ms. Holm, seconded by Mr. Ek, the Board approved the handbook of the school.»
        «Further, the Board approved the creation of a handbook for the buses of the school, as amended.»
      outcomes: adopted | adopted-amended
    - en: "«On motion of Ms. Holm, seconded by Mr. Ek, the Board deferred until May: “Consideration of the formula for the coming year.”»"
      outcomes: postponed
    - en: |-
        !Attachments:
        Draft plan of the harbour
        Resolution adopted in May
        «This resolution was adopted.»
      outcomes: adopted
    - en: |-
        The budget was discussed.
        Approved November 4, 2019
      metOn: 2019-10-07
      outcomes: "-"
    - en: |-
        The budget was discussed.
        These minutes were approved by the council on November 4, 2019.
      metOn: 2019-10-07
      outcomes: "-"
    - en: |-
        The budget was discussed.
        «Approved October 7, 2019»
      metOn: 2019-10-07
      outcomes: adopted
    - en: |-
        «RESOLVED that the Council resolves:
        1. To thank the farmers.
        2. To mend the road to the mill.»
    - en: |-
        «RESOLVED that:
        Members note the work on the harbour.
        Members support the harbour fund.»
        Ek left.
      miss: { texts: Members note the work on the harbour Members support the harbour fund Ek left }
    - en: «RESOLVED that the Council comments on the plan. In particular, it wants the path to stay open.»
    - en: |-
        Mr Ek proposed, and Mr Holm seconded the motion that “Council is asked to endorse the new harbour policy.”
        After the debate the motion was put to the vote.
        For (3)
        Ek, Holm, Lund
        Motion carried.
        The chairman thanked the members for a good debate.
        «RESOLVED that Council endorses the new harbour policy.»
      outcomes: adopted
      results: pass
      mover: Ek
    - en: |-
        The treasurer read her report.
        !Action items:
        Ek motioned to accept the report of the treasurer. Holm seconded the motion. The motion was approved.
        Lund will call the bank.
      outcomes: adopted
    - en: «Letter dated 11th February re. the harbour wall was noted.»
      outcomes: noted
    - es: |-
        Sometido el asunto a votación, el Pleno acordó por unanimidad lo siguiente:
        «PRIMERO. Aprobar el expediente de la obra. El gasto no será mayor que el presupuesto.
        SEGUNDO. Designar a los miembros de la mesa:
        • Dª Ana Ruiz Gil, presidenta.
        • D. Juan Pérez López, vocal.
        TERCERO. Publicar el anuncio.»
        El alcalde agradece el trabajo de todos.
      results: pass
      majority: unanimous
      miss:
        texts: PRIMERO Aprobar el expediente de la obra El gasto no será mayor que el presupuesto SEGUNDO Designar a los
          miembros de la mesa Dª Ana Ruiz Gil presidenta D Juan Pérez López vocal TERCERO Publicar el anuncio El
          alcalde agradece el trabajo de todos
    - es: |-
        El Pleno adopta por UNANIMIDAD el siguiente, ACUERDO
        «PRIMERO. Iniciar la obra.
        SEGUNDO. Notificar el inicio.»
    - es: |-
        El Pleno acordó por unanimidad lo siguiente:
        «PRIMERO. Iniciar la obra.
        La parcela fue cedida en abril de 2018.
        SEGUNDO. Notificar el inicio.»
    - es: |-
        Visto el informe, se propone el siguiente acuerdo:
        «PRIMERO. Aprobar la prórroga de las obras.
        SEGUNDO. Publicar el anuncio.»
        Sometido el asunto a votación, se adopta por unanimidad de todos los asistentes la propuesta presentada.
      results: pass
      mover: "?"
      miss:
        texts: Sometido el asunto a votación se adopta por unanimidad de todos los asistentes la propuesta presentada
    - es: |-
        Vista la propuesta, que dice:
        “Se propone:
        Único. Prorrogar el contrato.”
        «La Junta acuerda por unanimidad la aprobación de la propuesta anteriormente transcrita.»
    - es: |-
        !ANTECEDENTES
        El puente necesita una reparación.
        El Pleno acordó por unanimidad lo siguiente:
        «PRIMERO. Aprobar la obra.
        SEGUNDO. Publicar el anuncio.»
    - fr: |-
        Le maire présente le projet de la halle.
        Après en avoir délibéré,
        POUR 21
        CONTRE 1
        ABSTENTION 0
        «APPROUVE le plan de financement ;
        NOMME Maître Morel notaire de la commune.
        AUTORISE le maire à signer les actes suivants :
        - la convention avec la région
        - le bail de la halle»
        Le maire remercie tous les conseillers de leur travail.
      counts: 21 yes, 1 no, 0 abstain
    - fr: |-
        Après en avoir délibéré,
        POUR 21
        CONTRE 1
        ABSTENTION 0
        «CLOTURE le programme des écoles.»
      miss: { texts: Après en avoir délibéré }
    - fr: |-
        «Le conseil décide de vendre la parcelle AB 12 ;
        Le conseil désigne Maître Roux pour la préparation des actes.»
        «Le conseil autorise le Maire à signer le bail.»
    - fr: |-
        !Vote
        Le conseil approuve le devis.
        12 voix pour 2 abstentions 1 voix contre
      counts: 12 yes, 1 no, 2 abstain
    - fr: |-
        !Vote
        Le conseil approuve le devis.
        13 votes pour 1 abstention
      counts: 13 yes, 1 abstain
    - fr: |-
        !Vote
        Le conseil approuve le devis.
        Pour : 12 Contre : 3 Abstentions : 0
      counts: 12 yes, 3 no, 0 abstain
    - fr: |-
        Le conseil municipal après en avoir délibéré :
        «approuve les statuts de l'association du port
        décide d'adhérer à cette association
        autorise Monsieur le Maire à signer la convention»
      outcomes: adopted
    - fr: |-
        Le conseil municipal après en avoir délibéré
        «approuve les statuts de l'association du port
        décide d'adhérer à cette association
        autorise Monsieur le Maire à signer la convention»
      outcomes: adopted
    - fr: |-
        Le conseil municipal décide la vente du four.
        Vote : à l’unanimité
      outcomes: adopted
      results: pass
    - fr: |-
        «Monsieur le Maire propose la candidature de Madame Ek pour la présente séance
        Vote : à l’unanimité»
    - nl: |-
        !STATUS
        Goedgekeurd met unanimiteit.
        !ARGUMENTATIE
        De haven is oud.
        !BESLUIT
        «Artikel 1
        Akkoord te gaan met de voorgestelde aanpassingen aan het reglement van de haven.»
      outcomes: adopted
      results: pass
      majority: unanimous
    - nl: |-
        !STATUS
        Goedgekeurd bij elektronische stemming met:
        - 3 stem(men) voor: Anna Holm; Bert Smit; Karin De Wit
        - 2 onthouding(en): Dirk Maes; Els Claes
      counts: 3 yes, 2 abstain
      ballots: Anna Holm yes | Bert Smit yes | Dirk Maes abstain | Els Claes abstain | Karin De Wit yes
    - nl: «De raad heeft mevrouw drs. A. Vink en de heer J.P. Mol benoemd als leden van de commissie.»
      outcomes: elected
    - pt: |-
        !Deliberação
        A Câmara deliberou, por maioria, com quatro votos a favor e uma abstenção, aprovar a proposta.
      counts: 4 yes, 1 abstain
- topic: Motions
  cases:
    - en: |-
        «Ms. Ek moved, and Mr. Holm seconded, approval of the grant.»
        Ayes: Ek, Holm
        Noes: Lund
        MOTION CARRIED
      outcomes: adopted
      results: pass
      counts: 2 yes, 1 no
      mover: Ek
      seconder: Holm
    - en: |-
        It was proposed by Councillor Ek, seconded by Councillor Holm and RESOLVED by 2 votes to 1
        «That this application be refused on the grounds of noise.»
      outcomes: rejected
      results: pass
      counts: 2 yes, 1 no
      mover: Ek
      seconder: Holm
    - en: |-
        Proposed by Cllr. Ek, seconded by Cllr. Holm and resolved by 2 votes to 1:-
        “«That we approve the plan of May»”.
      outcomes: adopted
      results: pass
      counts: 2 yes, 1 no
      mover: Ek
      seconder: Holm
    - en: |-
        Dr. Ek moved to approve the following items as recommended:
        A. Accept the following donations:
        Rotary Club of the harbour town 150.00 for the band and its new uniforms.
        B. Approve a certificate to the boiler works.
        Mr. Holm seconded the motion. The motion passed 2-1.
      outcomes: adopted
      results: pass
      counts: 2 yes, 1 no
      mover: Ek
      seconder: Holm
      texts: "Dr. Ek moved to approve the following items as recommended: Accept the following donations: Rotary Club of the harbour town 150.00 for the band and its new uniforms. Approve a certificate to the boiler works."
    - en: |-
        “«That this Council calls on the Minister to restore the hours of the station»”.
        The motion was proposed by Cllr. Ek, seconded by Cllr. Holm and carried 2-1.
      outcomes: adopted
      results: pass
      counts: 2 yes, 1 no
      mover: Ek
      seconder: Holm
    - en: |-
        Ek made the following motion:
        «I move to grant the request made by Ida Lund.»
        Holm seconded the motion.
        Motion passed 2-1.
      outcomes: adopted
      results: pass
      counts: 2 yes, 1 no
      mover: Ek
      seconder: Holm
    - en: |-
        Cllr Ek proposed that the limit be extended. This was seconded by Cllr Holm.
        The motion was carried 2-1.
      outcomes: adopted
      results: pass
      counts: 2 yes, 1 no
      mover: Ek
      seconder: Holm
    - en: |-
        «RESOLVED to pay the bill for the roof.»
        Proposed by Cllr Ek, seconded by Cllr Holm and carried with 2 votes in favour and 1 against.
        MINUTE: 04/07/21
      outcomes: adopted
      results: pass
      counts: 2 yes, 1 no
      mover: Ek
      seconder: Holm
    - en: |-
        “That the shop be open on Saturdays.”
        In the absence of a seconder the motion fell.
      outcomes: rejected
      results: "-"
    - en: |-
        It is recommended that the Board adopt the plan.
        «Ek moved to adopt the plan, seconded by Holm.» Carried.
      outcomes: adopted
    - en: |-
        HOLM: «That the accounts be paid as listed.»
        CARRIED
      mover: HOLM
    - en: |-
        Question: How the lamps are paid for was asked again.
        There was no answer.
      results: "-"
    - fi: |-
        !Keskustelu
        Bo Ek ehdotti Ida Holmin kannattamana, että asia jätetään pöydälle.
        !Päätös
        «Ehdotus hyväksyttiin.»
      outcomes: adopted
    - sv: |-
        Ek: «Att bryggan lagas före sommaren.»
        Bifölls enhälligt.
      mover: Ek
- topic: Parts
  cases:
    - da: |-
        Beslutning
        • Broen. Den males.
        • Stien udvides.
        Sagen er afsluttet.
      parts: Broen. Den males. | Stien udvides.
    - da: |-
        Beslutning
        • Broen males.
      parts: "-"
    - de: |-
        Beschluss:
        1) Der Steg wird gebaut.
        2) Der Weg wird verbreitert.
      parts: Der Steg wird gebaut. | Der Weg wird verbreitert.
    - en: |-
        RESOLVED that:
        (a) the bridge be painted;
        (b) the path be widened.
      parts: the bridge be painted; | the path be widened.
    - en: |-
        RESOLVED that:
        (i) the bridge be painted;
        (ii) the path be widened.
      parts: the bridge be painted; | the path be widened.
- topic: Labels
  cases:
    - da: |-
        !Beslutning
        «Bo Ek begrundede sit forslag. For stemte 4, imod stemte 8. Forslaget bortfaldt.»
      outcomes: rejected
    - da: |-
        !Beslutning
        «Forslaget blev vedtaget.»
        For stemte 8, imod stemte 4.
      outcomes: adopted
    - da: |-
        !Beslutning
        Bo Ek foreslog, at skuret udgår. 5 stemte for, 10 stemte imod. Forslaget faldt. Planen blev herefter godkendt.
      outcomes: adopted
      results: fail
    - da: «Der er brugt 21.380 kr. Taget til efterretning.»
      outcomes: noted
    - da: |-
        «Godkendt med følgende rettelser:
        • Beløbet i punkt 9 er 4.200 kr.
        • Bo Ek er også medlem.»
      outcomes: adopted-amended
    - da: |-
        !Beslutning
        «Planen blev godkendt.»
        Journalnr. 1-30-72-19-07
      outcomes: adopted
    - da: |-
        Indstilling: Bestyrelsen godkender optagelsen
        Ek fortalte om klubben. «Optagelsen godkendt.»
    - da: |-
        Indstilling: Bestyrelsen godkender optagelsen
        Ek fortalte om klubben. Optagelsen godkendt.
        Beslutning: «Sagen blev udsat.»
    - da: |-
        BESLUTNING I UDVALGET DEN 9. MARTS 2021
        Fraværende: Bo Ek, Ane Holm
        «Afslag. Klubben må spare op.»
        KULTUR OG FRITID INDSTILLER
        at der gives et tilskud.
      metBy: udvalget
    - da: |-
        !Beslutning
        «Godkendt.»
        Bo Ek var fraværende.
      outcomes: adopted
    - de: |-
        !Beschluss
        «Es wird beschlossen, einen Zuschuss von 7 000 Euro zum Fest zu gewähren.» Dafür: Bo Ek, Ida Lund Dagegen: Per Holm
      outcomes: adopted
      miss:
        texts: Es wird beschlossen einen Zuschuss von 7 000 Euro zum Fest zu gewähren Dafür Bo Ek Ida Lund Dagegen Per Holm
    - fi: |-
        !Päätös
        «Merkittiin tiedoksi.»
        _______
        Lautakunta § 65 24.9.2013
      outcomes: noted
    - fi: |-
        !Päätös
        «Hyväksyttiin.»
        Kunnanvaltuusto, 25.04.2016, § 18
      outcomes: adopted
    - fi: |-
        Sivistyslautakunta 20.8.2013 § 55
        Kylä on esittänyt siirtoa.
        !Päätös:
        Asia jätettiin pöydälle.
        Sivistyslautakunta 24.9.2013 § 66
        Koulu on selvittänyt asiaa.
        !Päätös:
        «Ehdotus hyväksyttiin.»
      metBy: Sivistyslautakunta
      metOn: 2013-09-24
      outcomes: adopted
    - fi: |-
        Sivistyslautakunta, § 55, 20.8.2013
        Kylä on esittänyt siirtoa.
        !Päätös:
        Asia jätettiin pöydälle.
        Sivistyslautakunta, 24.9.2013, § 66
        Koulu on selvittänyt asiaa.
        !Päätös:
        «Ehdotus hyväksyttiin.»
      metBy: Sivistyslautakunta
      metOn: 2013-09-24
      outcomes: adopted
    - no: |-
        !Vedtak
        «Saken utsettes.»
        Nesbyen, 22. mai 2019
        Hanna Moe, styreleder
      outcomes: postponed
    - no: |-
        v e d t a k :
        «Det settes opp to benker.»
      outcomes: adopted
      miss: { outcomes: "-", texts: "-" }
- topic: Announced decisions
  cases:
    - minutes: |-
        !Niederschrift über die Sitzung des Gemeinderates am 12. März 2019

        !1. Bauantrag
        Der Gemeinderat beschließt, dem Bauantrag für das Haus in der Gartenstraße zuzustimmen.

        !2. Bekanntgabe von Beschlüssen aus der nichtöffentlichen Sitzung
        Der Gemeinderat hat der Verlängerung des Pachtvertrages zugestimmt.

        !3. Anfragen
        Herr Ott fragt nach der Beleuchtung am Friedhof und den Kosten, die dafür angefallen sind.
      items: "1 Bauantrag: adopted | 2 Bekanntgabe von Beschlüssen aus der nichtöffentlichen Sitzung: - | 3 Anfragen: -"
