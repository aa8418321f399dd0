# The format is described in ../item-facts.ts.
- topic: Sentences
  cases:
    - da: «Regnskabet blev enstemmigt godkendt.»
      outcomes: adopted
    - da: «Herefter blev beretningen taget til efterretning.»
      outcomes: noted
    - da: «Det blev vedtaget at fastholde kontingentet på 750 kr.»
      outcomes: adopted
    - da: «Generalforsamlingen vedtog, at paragraffen er uændret.»
      outcomes: adopted
    - da: «Bo Ek blev valgt som dirigent.»
      outcomes: elected
    - da: «I hans sted valgtes til bestyrelsen Bo Ek.»
      outcomes: elected
    - da: «Forslaget om hegnet udskydes til næste generalforsamling.»
      outcomes: postponed
    - da: «Forslaget blev nedstemt.»
      outcomes: rejected
    - da: «Forslaget blev ikke vedtaget.»
      outcomes: rejected
    - da: «Rengøringsplanen er godkendt med minimale rettelser.»
      outcomes: adopted-amended
    - da: «Dagsordenen godkendt.»
      outcomes: adopted
    - da: «Karen gennemgik regnskabet, som blev godkendt.»
      outcomes: adopted
    - da: «Vi vedtager, at kontingentet forbliver som det er.»
      outcomes: adopted
    - da: «Det blev stemt ned med stort flertal.»
      outcomes: rejected
    - da: «Bestyrelsen sagde ja.»
      outcomes: adopted
    - da: «Bo Ek trak på den baggrund sit forslag.»
      outcomes: withdrawn
    - da: «Der blev nedsat en arbejdsgruppe, som ser på havnen.»
      outcomes: adopted
    - da: «Bestyrelsen har ingen indvendinger.»
      outcomes: adopted
    - da: «Bestyrelsen drøftede tilbuddene og besluttede at købe pumpen.»
      outcomes: adopted
    - da: «Ek trak sit forslag tilbage.»
      outcomes: withdrawn
    - da: «Der blev aftalt, at en løsning må findes på en ekstraordinær generalforsamling.»
      outcomes: postponed
    - da: «Koret bevilges 2000 kr.»
      outcomes: adopted
    - da: «Borgmesteren bemyndiges til at underskrive lejekontrakten.»
      outcomes: adopted
    - da: «Opgaven tildeles Ek og Sønner.»
      outcomes: adopted
    - da: «Rådet støtter ansøgningen.»
      outcomes: adopted
    - da: «Afdelingsbestyrelsen foreslog Bo Ek som dirigent, og beboerne godkendte forslaget.»
      outcomes: elected
    - da: «Forslagsstillerne trak forslaget efter at have hørt, at legepladsen skal renoveres.»
      outcomes: withdrawn
    - da: «Forsamlingen besluttede at sende forslaget til urafstemning inden 1. november.»
      outcomes: referred
    - da: «Nåede ikke at blive behandlet og udsættes til næste afdelingsmøde.»
      outcomes: postponed
    - da: «Forsamlingen pålagde bestyrelsen at undersøge sagen og fremlægge den på næste generalforsamling.»
      outcomes: referred
    - da: «Referatet godkendt uden kommentarer.»
      outcomes: adopted
    - da: «Tilbuddet fra murerfirmaet antages.»
      outcomes: adopted
    - da: «Der var genvalg til alle.»
      outcomes: elected
    - da: «Afdelingsmødet godkendte budgettet.»
      outcomes: adopted
    - da: «HB godkendte optagelsen.»
      outcomes: adopted
    - da: «Det aftaltes, at Bo kontakter kommunen.»
      outcomes: adopted
    - da: «Beretningen toges til efterretning.»
      outcomes: noted
    - da: «Forslaget opnåede ikke flertal.»
      outcomes: rejected
    - da: «Næstformand blev Aage Holm.»
      outcomes: elected
    - da: «Begge referater godkendes.»
      outcomes: adopted
    - da: «Menighedsrådet er enige om, at vi flager med vimpel.»
      outcomes: adopted
    - da: «Bestyrelsen savnede et budget og udsatte stillingtagen til forårsmødet.»
      outcomes: postponed
    - da: «Som i tidligere år blev der bevilget kr. 4.000 til hver af 21 spejdere.»
      outcomes: adopted
    - da: «Honorarerne fastsattes uændret til kr. 25.000.»
      outcomes: adopted
    - da: «Der ydes et tilskud på 2.000 kr. til spejderne.»
      outcomes: adopted
    - da: «Sagen blev stillet i bero.»
      outcomes: postponed
    - da: «Flertal for at hæve kontingentet incl. Vejvask.»
      outcomes: adopted
    - da: «Stor enighed om at beholde bænkene.»
      outcomes: adopted
    - da: Bænken er gammel. «Bo Ek foreslog, at der købes to nye. Forslaget blev vedtaget.»
      outcomes: adopted
    - da: Ansøgt kr. 60.000 til ny rigning. «Afslået, da formålet ikke har tilknytning til søfart.»
      outcomes: rejected
    - da: «Referatet fra sidste møde godkendt uden bemærkninger.»
      outcomes: adopted
    - da: «Generalforsamlingen meddelte bestyrelsen decharge.»
      outcomes: adopted
    - da: «Der var ikke opbakning til forslaget.»
      outcomes: rejected
    - da: «Trukket af forslagsstilleren, da Ek oplyste, at hegnet er bestilt og allerede er med i planen.»
      outcomes: withdrawn
    - da: «Punktet tages op på næste møde.»
      outcomes: postponed
    - da: «Der foreligger også en enighed om at male bænkene.»
      outcomes: adopted
    - da: «Bo Ek påtog sig hvervet som dirigent.»
      outcomes: elected
    - da: «Vi køber den fra Holm Maskiner til 32.000 kr.»
      outcomes: adopted
    - da: «Bestyrelsen afsætter 8.000 kr. til festen.»
      outcomes: adopted
    - da: «Enighed om at klubben betaler kursus for alle trænere.»
      outcomes: adopted
    - da: «Vedtaget at købe en ny bænk til haven ved havnen og at bede kassereren om at bestille den med det samme.»
      outcomes: adopted
    - da: «Forslagsstilleren trak derefter forslaget.»
      outcomes: withdrawn
    - da: «Vi udskyder punktet til næste møde.»
      outcomes: postponed
    - da: Ikke godkendt.
      outcomes: rejected
    - da: Anbefales.
      outcomes: recommended
    - da: Referatet fra sidste møde blev godkendt.
      outcomes: adopted
    - de: «Eine Arbeitsgruppe wird gebildet, die den Hafen prüft.»
      outcomes: adopted
    - de: «Der Gemeinderat hat keine Einwände.»
      outcomes: adopted
    - de: «Der Vorstand besprach die Angebote und beschloss, die Pumpe zu kaufen.»
      outcomes: adopted
    - de: «Ek zog seinen Antrag zurück.»
      outcomes: withdrawn
    - de: «Bo Ek bleibt Kassier.»
      outcomes: elected
    - de: «Das Gesuch für die Scheune wurde abgewiesen.»
      outcomes: rejected
    - de: «Dem Chor wird ein Zuschuss von 200 Euro gewährt.»
      outcomes: adopted
    - de: «Der Bürgermeister wird ermächtigt, den Mietvertrag zu unterzeichnen.»
      outcomes: adopted
    - de: «Der Rat unterstützt das Gesuch.»
      outcomes: adopted
      miss: { outcomes: unknown }
    - de: «Der Punkt wurde von der Tagesordnung genommen.»
      outcomes: withdrawn
    - de: «Die Jahresrechnung 2018 wird einstimmig abgenommen.»
      outcomes: adopted
    - de: «Frau Lund wird mit Applaus zum Ehrenmitglied ernannt.»
      outcomes: elected
    - de: «Frau Ek beantragt, Punkt 9 abzusetzen. Dem wird mit Mehrheit nicht gefolgt.»
    - de: «Herr Ek stellt einen Antrag auf Entlastung des Vorstandes. Der Antrag wird einstimmig angenommen.»
    - de: «Beschlossen, dass eine neue Bank für den Garten am Hafen gekauft und der Kassier darum gebeten wird.»
      outcomes: adopted
    - de: «Dem Antrag wird einstimmig die Dringlichkeit zuerkannt.»
      outcomes: adopted
    - de: Über Antrag des Vorsitzenden wird einstimmig ein Beitrag von 150 Euro bewilligt.
      outcomes: adopted
    - de: Der Gemeinderat kommt überein, diesen Punkt zu vertagen.
      outcomes: postponed
    - de: Die Wahl wird auf die Frühjahrsversammlung verschoben.
      outcomes: postponed
    - de: Das Geschäft wird an den Gemeinderat zurückgewiesen.
      outcomes: returned
    - de: Der Auftrag geht an die Firma Holm.
      outcomes: adopted
    - de: Der Antrag fand keine Mehrheit.
      outcomes: rejected
    - de: Zum Protokollführer wird Bo Ek bestimmt.
      outcomes: elected
    - de: Die Eigentümer beschließen die Jahresabrechnung 2019.
      outcomes: adopted
    - de: Der Auftrag wird an die Firma Holm zum Preis von 12.400 Euro vergeben.
      outcomes: adopted
    - de: Dem Gesuch wird mit 8 gegen 4 Stimmen entsprochen.
      outcomes: adopted
    - de: Die Tagesordnung wird in der vorliegenden Fassung festgestellt.
      outcomes: adopted
    - de: Die neuen Mitglieder werden mit Applaus aufgenommen.
      outcomes: adopted
    - de: Dieser Punkt wurde auf die außerordentliche Mitgliederversammlung am 2. Mai 2021 verschoben.
      outcomes: postponed
    - de: Mit Einverständnis übernahm Paul die Protokollführung.
      outcomes: elected
    - de: Die Eigentümergemeinschaft beschließt mehrheitlich die Erneuerung der Heizung.
      outcomes: adopted
    - de: Man kommt überein, die Sache bis zur Zählung zurückzustellen.
      outcomes: postponed
    - de: Das Einvernehmen wird mit 8 Nein-Stimmen bei 1 Ja-Stimme versagt.
      outcomes: rejected
    - de: Das geänderte Protokoll wird genehmigt.
      outcomes: adopted-amended
    - de: Eine Entscheidung wird in der nächsten Sitzung getroffen.
      outcomes: postponed
    - de: Die Gemeindevertretung beschließt einstimmig die Satzung.
      outcomes: adopted
    - de: ungeändert beschlossen
      outcomes: adopted
    - de: Dem Vorstand wurde Entlastung erteilt.
      outcomes: adopted
    - de: geändert beschlossen
      outcomes: adopted-amended
    - de: "Das Protokoll wurde mit folgenden Änderungen genehmigt: Punkt 3 entfällt."
      outcomes: adopted-amended
    - de: Der Antrag wird abgelehnt.
      outcomes: rejected
    - de: Die Entscheidung wird auf die nächste Sitzung vertagt.
      outcomes: postponed
    - de: ohne Beschlussfassung geschoben
      outcomes: postponed
    - de: Die Vorlage wird an den Bauausschuss verwiesen.
      outcomes: referred
    - de: Der Antrag wurde zurückgezogen.
      outcomes: withdrawn
    - de: Der Ausschuss nimmt den Bericht zur Kenntnis.
      outcomes: noted
    - de: Der Ausschuss empfiehlt dem Rat, die Satzung zu beschließen.
      outcomes: recommended
    - de: Frau Klein wurde zur Kassenwartin gewählt.
      outcomes: elected
    - de: Als Termin wurde der 04.08.2018 festgelegt
      outcomes: adopted
    - de: Ungeändert beschlossen.
      outcomes: adopted
    - de: Nicht empfohlen.
      outcomes: rejected
    - de: Das Protokoll der letzten Sitzung wurde genehmigt.
      outcomes: adopted
    - en: The plan was sent back to the committee.
      outcomes: returned
    - en: Ida Lund was co-opted to fill the vacancy.
      outcomes: elected
    - en: The report was received.
      outcomes: noted
    - en: The letter was received and placed on file.
      outcomes: noted
    - en: The Commission adopted the recommendation of the Harbour Panel that the office shall be in Ekby.
      outcomes: adopted
    - en: The Committee noted with appreciation the offer of the delegation of Ekby to pay for the boat.
      outcomes: noted
    - en: «The minutes of 3 March were approved as submitted.»
      outcomes: adopted
    - en: «The Board approved the project to build two racks this year.»
      outcomes: adopted
    - en: «It was agreed that the gate will be closed at night.»
      outcomes: adopted
    - en: «The minutes of the Annual Meeting of the Council held on Tuesday 7th May 2019 were approved.»
      outcomes: adopted
    - en: «The quotation of Holm and Sons for the roof of the hall was accepted.»
      outcomes: adopted
    - en: «Unanimously AGREED to mend the gate.»
      outcomes: adopted
    - en: «The Committee agreed to fund the new roof.»
      outcomes: adopted
    - en: «The report was received and noted.»
      outcomes: noted
    - en: «This item was deferred to the next meeting of the Council.»
      outcomes: postponed
    - en: «The Board agreed to make a decision at a later meeting.»
      outcomes: postponed
    - en: «The budget was approved with two minor amendments.»
      outcomes: adopted-amended
    - en: «The report was approved with a paragraph added on fire safety.»
      outcomes: adopted-amended
    - en: «A working group was formed to plan the fair.»
      outcomes: adopted
    - en: «The minutes were approved subject to the word “red” being replaced by “blue”.»
      outcomes: adopted-amended
    - en: «It was agreed to carry this item over to the May meeting.»
      outcomes: postponed
    - en: «The proposal was rejected by the members.»
      outcomes: rejected
    - en: «Ms. Holm was elected chair.»
      outcomes: elected
    - en: «The application was withdrawn from the agenda.»
      outcomes: withdrawn
    - en: «RESOLVED that the plan be referred to the Finance Committee.»
      outcomes: referred
    - en: «RESOLVED that the Council note the report.»
      outcomes: noted
    - en: «RESOLVED that the Panel note the report; and agree to delegate the reply to the Clerk.»
      outcomes: adopted
    - en: «Councillors noted the dates of future meetings.»
      outcomes: noted
    - en: «On April 17, 2007, the Board approved the first agreement.»
      metOn: 2007-04-17
      outcomes: adopted
    - en: «The pool needs a new pump. The board agreed to fund this expense.»
      outcomes: adopted
    - en: "Motion to approve the bills was made by Trustee Ek, seconded by Trustee Holm. Roll Call was taken as follows: Trustee Ek – yes, Trustee Holm – yes, Supervisor Lund – no. Motion passes. The bills stand approved for payment."
      outcomes: adopted
      texts: Motion to approve the bills was made by Trustee Ek, seconded by Trustee Holm. The bills stand approved for payment.
    - en: «Resolution No. 15, “Setting the Fees for 2022.” Adopted.»
      outcomes: adopted
    - en: «A working group was formed to look at the harbour.»
      outcomes: adopted
    - en: «The council has no objections.»
      outcomes: adopted
    - en: «The board discussed the quotes and decided to buy the pump.»
      outcomes: adopted
    - en: «A cheque in payment of the invoice was signed.»
      outcomes: adopted
    - en: «Cllr Ek withdrew her referral.»
      outcomes: withdrawn
    - en: «Discharge was granted to the board.»
      outcomes: adopted
    - en: «The proposal failed to get a majority.»
      outcomes: rejected
    - en: «The matter was taken off the agenda.»
      outcomes: withdrawn
    - en: «The board agreed that the accounts of the harbour, the report of the mill and the letters of both neighbours, with all that the auditors had written on each of them in spring, be deferred.»
      outcomes: postponed
    - en: «AGREED to buy a new bench for the garden by the harbour and to ask the clerk to order it at once.»
      outcomes: adopted
    - en: «AGREED (5 for, 1 against) that a bench be bought for the garden by the harbour and set up at once.»
      outcomes: adopted
    - en: «We agreed to raise the fee.»
      outcomes: adopted
    - en: The Committee noted the update.
      outcomes: noted
    - en: The Committee noted item 7 of the officers' report.
      outcomes: noted
    - en: The Board noted the action log and agreed to close two actions.
      outcomes: adopted
    - en: The minutes were approved subject to the inclusion of Cllr Ek in the list of members.
      outcomes: adopted-amended
    - en: It was agreed that the plan be referred back to the Finance Committee for further work.
      outcomes: referred
    - en: Approval of the policy was deferred until the new guidance had been issued.
      outcomes: postponed
    - en: The Chair declared Bo Ek elected.
      outcomes: elected
    - en: Planning permission was refused.
      outcomes: rejected
    - en: "VOTED: To approve the warrant."
      outcomes: adopted
    - en: The minutes were taken as read, confirmed and signed by the Chairman.
      outcomes: adopted
    - en: No action was taken.
      outcomes: no-decision
    - en: The minutes of the last meeting were approved.
      outcomes: adopted
    - en: «Bo Ek has asked for a permit for his shed. The commission reviewed and approved the request.»
      outcomes: adopted
    - en: The Council had no objection to the fence.
      outcomes: adopted
    - en: Report noted with thanks.
      outcomes: noted
    - en: Item deferred until the June meeting as the officer was away.
      outcomes: postponed
    - en: The subscription for next year was set at £20.
      outcomes: adopted
    - en: The shareholders approved the report on pay.
      outcomes: adopted
    - en: The proposal was put to the vote and was carried by 7 votes to 3.
      outcomes: adopted
    - es: «Se crea un grupo de trabajo para estudiar el puerto.»
      outcomes: adopted
    - es: «El consejo no tiene objeciones.»
      outcomes: adopted
    - es: «La junta estudió los presupuestos y decidió comprar la bomba.»
      outcomes: adopted
    - es: «Bo Ek continúa como tesorero.»
      outcomes: elected
    - es: «La propuesta no obtuvo la mayoría.»
      outcomes: rejected
    - es: «Se aprueba el orden del día con la inclusión del punto 7.»
      outcomes: adopted-amended
    - es: «Acordado comprar un banco nuevo para el jardín del puerto y pedir al tesorero que lo encargue hoy.»
      outcomes: adopted
    - es: «La presidencia retira este punto del orden del día.»
      outcomes: withdrawn
    - es: Queda por tanto fijada la cuota en 25 euros.
      outcomes: adopted
    - es: Se faculta al Presidente para firmar el convenio.
      outcomes: adopted
    - es: Se deja el asunto para la próxima reunión.
      outcomes: postponed
    - es: La Junta quedó enterada.
      outcomes: noted
    - es: Tras el debate queda el asunto sobre la mesa.
      outcomes: postponed
    - es: No se aprueba la propuesta de derrama.
      outcomes: rejected
    - es: Se obtienen 8 votos a favor y 5 en contra, por lo que se aprueba la moción.
      outcomes: adopted
    - es: Se aprueba el acta corregida.
      outcomes: adopted-amended
    - es: "SE ACUERDA: Aprobar la modificación presupuestaria."
      outcomes: adopted
    - es: El Pleno, por unanimidad, acuerda aprobar la propuesta.
      outcomes: adopted
    - es: Sometido el asunto a votación, se aprueba por unanimidad de los asistentes.
      outcomes: adopted
    - es: La Junta de Gobierno Local acuerda conceder la licencia.
      outcomes: adopted
    - es: Se aprueba el acta con las rectificaciones señaladas.
      outcomes: adopted-amended
    - es: La moción es rechazada por seis votos en contra y cinco a favor.
      outcomes: rejected
      results: fail
      counts: 5 yes, 6 no
    - es: El asunto queda sobre la mesa.
      outcomes: postponed
    - es: Se retira el punto cuarto del orden del día.
      outcomes: withdrawn
    - es: El Pleno queda enterado.
      outcomes: noted
    - es: La Comisión dictamina favorablemente la propuesta.
      outcomes: recommended
    - es: Se designa a Dª Ana Ruiz Gil representante en el Consejo Escolar.
      outcomes: elected
    - es: Se aprueba el acta de la sesión anterior.
      outcomes: adopted
    - es: "«Resultan nombrados: Presidente, D. Juan Ruiz; Secretaria, D.ª Ana Gil.»"
      outcomes: elected
    - es: «Se renueva como administrador a D. Juan Ruiz.»
      outcomes: elected
    - es: «Se da por aprobada el acta de la sesión anterior.»
      outcomes: adopted
    - es: «No hay acuerdo»
      outcomes: no-decision
    - fi: «Perustettiin työryhmä tutkimaan satamaa.»
      outcomes: adopted
    - fi: «Hallituksella ei ole huomautettavaa.»
      outcomes: adopted
    - fi: «Hallitus keskusteli tarjouksista ja päätti ostaa pumpun.»
      outcomes: adopted
    - fi: «Ek veti ehdotuksensa pois.»
      outcomes: withdrawn
    - fi: «Ehdotus ei saanut enemmistöä.»
      outcomes: rejected
    - fi: «Urakka annettiin Ek ja Pojat Oy:lle.»
      outcomes: adopted
    - fi: «Valtuusto tukee hakemusta.»
      outcomes: adopted
    - fi: «Asiaan palataan seuraavassa kokouksessa.»
      outcomes: postponed
    - fi: «Ehdotusta ei hyväksytty.»
      outcomes: rejected
    - fi: «Anna Holm jatkaa puheenjohtajana.»
      outcomes: elected
    - fi: «Päätettiin ostaa uusi penkki sataman puutarhaan ja pyytää rahastonhoitajaa tilaamaan se heti.»
      outcomes: adopted
    - fi: Ehdotus hyväksyttiin.
      outcomes: adopted
    - fi: Kunnanhallitus päätti myöntää avustusta 2 500 euroa.
      outcomes: adopted
      miss: { outcomes: "-" }
    - fi: Kokous todettiin lailliseksi ja päätösvaltaiseksi.
      outcomes: adopted
    - fi: Hyväksyttiin esityslista seuraavin muutoksin.
      outcomes: adopted-amended
    - fi: Ehdotus hylättiin.
      outcomes: rejected
    - fi: Asia jätettiin pöydälle.
      outcomes: postponed
    - fi: Asia palautettiin uudelleen valmisteltavaksi.
      outcomes: referred
    - fi: Asia poistettiin esityslistalta.
      outcomes: withdrawn
    - fi: Merkittiin tiedoksi.
      outcomes: noted
    - fi: Kaupunginhallitus päätti esittää kaupunginvaltuustolle, että talousarvio hyväksytään.
      outcomes: recommended
    - fi: Puheenjohtajaksi valittiin Anna Mäki.
      outcomes: elected
    - fi: Ei hyväksytty.
      outcomes: rejected
    - fi: Edellisen kokouksen pöytäkirja hyväksyttiin.
      outcomes: adopted
    - fr: «Un groupe de travail est créé pour étudier le port.»
      outcomes: adopted
    - fr: «Le conseil n’a pas d’objection.»
      outcomes: adopted
    - fr: «Le bureau a examiné les devis et décide d’acheter la pompe.»
      outcomes: adopted
    - fr: «Bo Ek reste trésorier.»
      outcomes: elected
    - fr: «La proposition n’obtient pas la majorité.»
      outcomes: rejected
    - fr: «Le maire est autorisé à signer le bail.»
      outcomes: adopted
    - fr: «Le marché est attribué à l’entreprise Ek.»
      outcomes: adopted
    - fr: «L’ordre du jour est adopté avec l’ajout du point 7.»
      outcomes: adopted-amended
    - fr: «Décidé d'acheter un nouveau banc pour le jardin du port et de demander au trésorier de le commander.»
      outcomes: adopted
    - fr: "Le règlement ainsi complété est voté : 13 pour, 0 contre."
      outcomes: adopted-amended
    - fr: Ce point est retiré de l’ordre du jour et sera présenté à une prochaine séance.
      outcomes: postponed
    - fr: Le conseil a approuvé le compte administratif par 12 voix pour et 3 abstentions.
      outcomes: adopted
    - fr: Ont été élus au bureau Mme Petit et M. Grand.
      outcomes: elected
    - fr: Le choix du terrain a donc été reporté.
      outcomes: postponed
    - fr: Prend connaissance du rapport annuel.
      outcomes: noted
    - fr: Le conseil prend connaissance des décisions du maire.
      outcomes: noted
    - fr: Le procès-verbal corrigé est adopté avec 2 abstentions.
      outcomes: adopted-amended
    - fr: Le vœu est pris en considération par 22 oui contre 4 non et renvoyé à la commission.
      outcomes: referred
    - fr: "Le bureau est ainsi constitué : Président : Paul Morel ; Trésorière : Anne Petit."
      outcomes: elected
    - fr: La décision est remise à la prochaine séance.
      outcomes: postponed
    - fr: Le Conseil Municipal, après en avoir délibéré, à l'unanimité, approuve le budget primitif.
      outcomes: adopted
    - fr: APPROUVE la convention et AUTORISE Monsieur le Maire à la signer.
      outcomes: adopted
    - fr: Adopté à l'unanimité.
      outcomes: adopted
    - fr: Le procès-verbal est approuvé avec les modifications demandées.
      outcomes: adopted-amended
    - fr: La résolution n'est pas adoptée.
      outcomes: rejected
    - fr: La décision est reportée à la prochaine séance.
      outcomes: postponed
    - fr: Le point 5 est retiré de l'ordre du jour.
      outcomes: withdrawn
    - fr: La demande est renvoyée à la commission des finances.
      outcomes: referred
    - fr: Le conseil communautaire prend acte de la communication du rapport.
      outcomes: noted
    - fr: Le conseil municipal émet un avis favorable au projet.
      outcomes: recommended
    - fr: Anne Morel est élue présidente de la commission.
      outcomes: elected
    - fr: Le procès-verbal de la séance précédente est approuvé.
      outcomes: adopted
    - nl: «Er wordt een werkgroep ingesteld die de haven bekijkt.»
      outcomes: adopted
    - nl: «De raad heeft geen bezwaar.»
      outcomes: adopted
    - nl: «Het bestuur besprak de offertes en besloot de pomp te kopen.»
      outcomes: adopted
    - nl: «Ek trok zijn motie in.»
      outcomes: withdrawn
    - nl: «Bo Ek blijft penningmeester.»
      outcomes: elected
    - nl: «De aanvraag voor de schuur werd geweigerd.»
      outcomes: rejected
    - nl: «Aan het koor wordt een subsidie van 200 euro toegekend.»
      outcomes: adopted
    - nl: «De burgemeester wordt gemachtigd de huurovereenkomst te tekenen.»
      outcomes: adopted
    - nl: «De opdracht wordt gegund aan Ek en Zonen.»
      outcomes: adopted
    - nl: «De raad steunt het verzoek.»
      outcomes: adopted
    - nl: «Het voorstel haalt geen meerderheid.»
      outcomes: rejected
    - nl: «De indiener trekt het voorstel in.»
      outcomes: withdrawn
    - nl: «De leden kiezen voor de offerte van Schilder Holm.»
      outcomes: adopted
    - nl: «Besloten om een nieuwe bank voor de tuin bij de haven te kopen en die meteen te laten bestellen.»
      outcomes: adopted
    - nl: «Zonder stemming besluit de raad overeenkomstig het voorstel.»
      outcomes: adopted
    - nl: De raad stelt de agenda gewijzigd vast.
      outcomes: adopted-amended
    - nl: De heren Ek en Holm vormen de kascommissie.
      outcomes: elected
    - nl: Dit punt wordt door het college van burgemeester en schepenen ingetrokken.
      outcomes: withdrawn
    - nl: De indieners houden de motie aan tot september.
      outcomes: postponed
    - nl: Het voorstel gaat als hamerstuk naar de raad.
      outcomes: recommended
    - nl: De raad heeft mevrouw Blok benoemd als lid van de commissie.
      outcomes: elected
    - nl: Het voorstel is op verzoek van de raad teruggegeven aan het college.
      outcomes: returned
    - nl: De leden verlenen het bestuur decharge voor het gevoerde beleid.
      outcomes: adopted
    - nl: De raad neemt het amendement met 12 tegen 9 stemmen aan.
      outcomes: adopted
    - nl: Het college neemt het voorstel terug.
      outcomes: withdrawn
    - nl: Het bestuur neemt dit voor kennisgeving aan.
      outcomes: noted
    - nl: De vergadering gaat niet akkoord met het voorstel.
      outcomes: rejected
    - nl: Het verslag wordt met inachtneming van de wijziging vastgesteld.
      outcomes: adopted-amended
    - nl: Afgesproken wordt het stuk terug te verwijzen naar de commissie.
      outcomes: referred
    - nl: De raad besluit positief te adviseren over de begroting.
      outcomes: recommended
    - nl: Het college van burgemeester en schepenen keurt eenparig goed.
      outcomes: adopted
    - nl: Als nieuwe leden van de kascommissie worden Jan Bakker en Anna Vos benoemd.
      outcomes: elected
    - nl: Het voorstel wordt aangehouden.
      outcomes: postponed
    - nl: De notulen van de vorige vergadering werden goedgekeurd.
      outcomes: adopted
    - nl: De raad besluit unaniem in te stemmen met het voorstel.
      outcomes: adopted
    - nl: De notulen worden ongewijzigd vastgesteld.
      outcomes: adopted
    - nl: De vergadering gaat akkoord met het voorstel van het bestuur.
      outcomes: adopted
    - nl: De agenda wordt gewijzigd vastgesteld.
      outcomes: adopted-amended
    - nl: De motie wordt verworpen.
      outcomes: rejected
    - nl: Met inachtneming van deze wijziging worden de notulen vastgesteld.
      outcomes: adopted-amended
    - nl: Zonder beraadslaging wordt overeenkomstig het voorstel besloten.
      outcomes: adopted
    - nl: De motie is ingetrokken.
      outcomes: withdrawn
    - nl: Het voorstel wordt verwezen naar de commissie Ruimte.
      outcomes: referred
    - nl: De stukken worden voor kennisgeving aangenomen.
      outcomes: noted
    - nl: Marieke ter Horst wordt unaniem gekozen als penningmeester.
      outcomes: elected
    - nl: «De raad stelt de verordening vast.»
      outcomes: adopted
    - no: «Det ble nedsatt en arbeidsgruppe som ser på havna.»
      outcomes: adopted
    - no: «Styret har ingen innvendinger.»
      outcomes: adopted
    - no: «Styret diskuterte tilbudene og bestemte å kjøpe pumpa.»
      outcomes: adopted
    - no: «Ek trakk forslaget sitt.»
      outcomes: withdrawn
    - no: «Det ble bestemt at ordningen burde diskuteres en annen gang.»
      outcomes: postponed
    - no: «Bo Ek fortsetter som kasserer.»
      outcomes: elected
    - no: «Koret bevilges kr 2000.»
      outcomes: adopted
    - no: «Oppdraget tildeles Ek og Sønner.»
      outcomes: adopted
    - no: «Saken ble tatt av sakslista.»
      outcomes: withdrawn
    - no: «Saken ble trukket av direktøren før behandling.»
      outcomes: withdrawn
    - no: «Møtet ble erklært lovlig satt.»
      outcomes: adopted
    - no: «Det ble vedtatt å ikke delta.»
      outcomes: rejected
    - no: «Flertall for å heve kontingenten.»
      outcomes: adopted
    - no: «Bred enighet om å beholde benkene.»
      outcomes: adopted
    - no: «Anna Holm utnevnes til ordstyrer.»
      outcomes: elected
    - no: «Forslaget ble vedtatt med 23 mot 4 stemmer.»
      outcomes: adopted
    - no: «Forslaget fikk ikke flertall.»
      outcomes: rejected
    - no: «Kontingenten settes til 400 kr.»
      outcomes: adopted
    - no: «Styret velger tilbudet fra Holm Maskin.»
      outcomes: adopted
    - no: «Vedtatt å kjøpe en ny benk til hagen ved havna og å be kassereren om å bestille den med en gang i dag.»
      outcomes: adopted
    - no: Ikke tatt til følge.
      outcomes: rejected
    - no: Protokollen fra forrige møte ble godkjent.
      outcomes: adopted
    - no: Rådmannens innstilling ble enstemmig vedtatt.
      outcomes: adopted
    - no: Møteboka vart samrøystes godkjend.
      outcomes: adopted
    - no: "Protokollen ble godkjent med følgende endringer: punkt 4 strykes."
      outcomes: adopted-amended
    - no: Klagen tas ikke til følge.
      outcomes: rejected
    - no: Saken ble utsatt til neste møte.
      outcomes: postponed
    - no: Godkjennes enstemmig med merknad - 1300 kr av 3050 kr
      outcomes: adopted-amended
    - no: Forslaget ble ikke behandlet
      outcomes: no-decision
    - no: Søknaden oversendes teknisk utvalg til behandling.
      outcomes: referred
    - no: Saken sendes tilbake til rådmannen.
      outcomes: referred
    - no: Punktet utgår.
      outcomes: withdrawn
    - no: Meldingane vert tekne til vitande.
      outcomes: noted
    - no: Formannskapet innstiller til kommunestyret at planen vedtas.
      outcomes: recommended
    - no: Eva Holm ble valgt til styreleder.
      outcomes: elected
    - pt: «Foi criado um grupo de trabalho para estudar o porto.»
      outcomes: adopted
    - pt: «A câmara não tem objeções.»
      outcomes: adopted
    - pt: «A direção analisou os orçamentos e decidiu comprar a bomba.»
      outcomes: adopted
    - pt: «A quota mantém-se inalterada.»
      outcomes: adopted
      miss: { outcomes: unknown }
    - pt: «A quota para 2031 é fixada em 40 euros.»
      outcomes: adopted
    - pt: «Bo Ek continua como tesoureiro.»
      outcomes: elected
    - pt: «Foi dada quitação à direção.»
      outcomes: adopted
    - pt: «A proposta não obteve maioria.»
      outcomes: rejected
    - pt: «Foi atribuído um subsídio de 200 euros ao coro.»
      outcomes: adopted
    - pt: «A empreitada foi adjudicada à firma Gil.»
      outcomes: adopted
    - pt: «A ordem de trabalhos foi aprovada com a inclusão do ponto 7.»
      outcomes: adopted-amended
    - pt: «A câmara apoia o pedido.»
      outcomes: adopted
      miss: { outcomes: unknown }
    - pt: «Deliberado comprar um banco novo para o jardim do porto e pedir ao tesoureiro que o encomende hoje.»
      outcomes: adopted
    - pt: Feita a retificação, a ata foi aprovada por maioria.
      outcomes: adopted-amended
    - pt: O Plenário decidiu encaminhar o termo aditivo à Comissão de Contratos.
      outcomes: referred
    - pt: Foram indicados para a comissão os conselheiros Ek e Holm.
      outcomes: elected
    - pt: O veto foi mantido.
      outcomes: adopted
    - pt: A pedido do autor, o Presidente concedeu vista do projeto.
      outcomes: postponed
    - pt: Foram distribuídos às Comissões de Finanças e de Obras os projetos seguintes.
      outcomes: referred
    - pt: Projeto de Lei nº 12/2021 - aprovado por unanimidade em primeira votação.
      outcomes: adopted
    - pt: O processo baixou à comissão de obras.
      outcomes: referred
    - pt: A proposta alterada foi aprovada por unanimidade.
      outcomes: adopted-amended
    - pt: Reprovada.
      outcomes: rejected
    - pt: A ata da reunião anterior foi aprovada.
      outcomes: adopted
    - pt: A Câmara deliberou, por unanimidade, aprovar a proposta.
      outcomes: adopted
    - pt: Deliberado aprovar por unanimidade.
      outcomes: adopted
    - pt: Os condóminos deliberaram fixar a quota em 30 euros.
      outcomes: adopted
    - pt: A ata foi aprovada com as alterações propostas.
      outcomes: adopted-amended
    - pt: A moção foi rejeitada com 5 votos contra e 3 a favor.
      outcomes: rejected
      results: fail
      counts: 3 yes, 5 no
    - pt: O ponto foi adiado para a próxima reunião.
      outcomes: postponed
    - pt: A proposta foi retirada da ordem de trabalhos.
      outcomes: withdrawn
    - pt: A Câmara tomou conhecimento.
      outcomes: noted
    - pt: Deliberado submeter à aprovação da Assembleia Municipal.
      outcomes: recommended
    - pt: Foi eleita presidente da mesa a sócia Maria Lopes.
      outcomes: elected
    - pt: «A proposta foi remetida à Comissão de Finanças para parecer.»
      outcomes: referred
    - sv: «En arbetsgrupp tillsattes för att se över hamnen.»
      outcomes: adopted
    - sv: «Styrelsen har ingen erinran.»
      outcomes: adopted
    - sv: «Styrelsen diskuterade offerterna och beslutade att köpa pumpen.»
      outcomes: adopted
    - sv: «Ek drog tillbaka sitt förslag.»
      outcomes: withdrawn
    - sv: «Bo Ek fortsätter som kassör.»
      outcomes: elected
    - sv: «Kören beviljas 2000 kr.»
      outcomes: adopted
    - sv: «Ordföranden bemyndigas att underteckna hyresavtalet.»
      outcomes: adopted
    - sv: «Uppdraget tilldelas Ek och Söner.»
      outcomes: adopted
    - sv: «Mötet förklarades beslutsmässigt.»
      outcomes: adopted
    - sv: «Styrelsen ställer sig bakom förslaget.»
      outcomes: adopted
    - sv: «Frågan återupptas vid nästa möte.»
      outcomes: postponed
    - sv: «Förslaget fick inte majoritet.»
      outcomes: rejected
    - sv: «Köparna beviljades medlemskap i föreningen.»
      outcomes: adopted
    - sv: «Stor majoritet för att höja avgiften.»
      outcomes: adopted
    - sv: «Motionen drogs tillbaka.»
      outcomes: withdrawn
    - sv: «Förslaget röstades ned.»
      outcomes: rejected
    - sv: «Interpellationen besvaras vid nästa sammanträde.»
      outcomes: postponed
    - sv: «Ledamöterna beviljades ansvarsfrihet för 1996 års förvaltning.»
      outcomes: adopted
    - sv: «Att justera dagens protokoll utsågs Bo Ek.»
      outcomes: elected
    - sv: «Vi köper en ny gräsklippare.»
      outcomes: adopted
    - sv: «Beslutat att köpa en ny bänk till trädgården vid hamnen och att be kassören att beställa den med en gång.»
      outcomes: adopted
    - sv: Styrelsen beslutade att inte gå vidare.
      outcomes: rejected
    - sv: Protokollet från föregående möte godkändes.
      outcomes: adopted
    - sv: Kommunstyrelsen beslutar att anta detaljplanen.
      outcomes: adopted
    - sv: Styrelsen beviljades ansvarsfrihet.
      outcomes: adopted
    - sv: Dagordningen godkändes med tillägget av punkt 7.
      outcomes: adopted-amended
    - sv: Motionen avslås.
      outcomes: rejected
    - sv: Nämnden beslutar att inte vidta någon åtgärd.
      outcomes: rejected
    - sv: Ärendet bordläggs.
      outcomes: postponed
    - sv: Ärendet återremitteras till byggnadsnämnden.
      outcomes: returned
    - sv: Motionen remitteras till kommunstyrelsen för beredning.
      outcomes: referred
    - sv: Ärendet utgår.
      outcomes: withdrawn
    - sv: Informationen läggs till handlingarna.
      outcomes: noted
    - sv: Antecknades för kännedom.
      outcomes: noted
    - sv: Kommunstyrelsen föreslår kommunfullmäktige besluta att anta planen.
      outcomes: recommended
    - sv: Till ordförande för stämman väljs Hans Lind.
      outcomes: elected
- topic: No decision
  cases:
    - da: Regnskabet blev godkendt af revisor.
      outcomes: "-"
    - da: Forslaget skal vedtages på næste generalforsamling.
      outcomes: "-"
    - da: Hvis forslaget bliver vedtaget, stiger kontingentet.
      outcomes: "-"
    - da: Bo Ek modtager ikke genvalg.
      outcomes: "-"
    - da: På sidste generalforsamling blev kontingentet vedtaget.
      outcomes: "-"
    - da: Bestyrelsen oplyste, at forslaget blev vedtaget i kommunen.
      outcomes: "-"
    - da: Formanden bød velkommen til de 31 ud af 215 medlemmer.
      outcomes: "-"
    - da: Der var ingen indkomne forslag.
      outcomes: "-"
    - da: |-
        !Indstilling
        Forvaltningen indstiller, at planen bliver godkendt.
        !Sagsfremstilling
        Planen blev vedtaget af byrådet.
      outcomes: "-"
    - da: Formanden foreslog, at punktet blev udsat.
      outcomes: "-"
    - da: Bestyrelsen besluttede i marts at lukke vaskeriet.
      outcomes: "-"
    - da: Bestyrelsen besluttede i 2011, at vaskeriet lukkes.
      outcomes: "-"
    - da: Der var enighed om, at festen burde være for alle.
      outcomes: "-"
    - da: Bo Ek indtrådte i rådet og modtog derfor ikke genvalg.
      outcomes: "-"
    - da: Regionsrådet vedtager budgettet den 25. september.
      metBy: Hovedudvalget
      outcomes: "-"
      miss: { outcomes: adopted }
    - da: Huslejen stiger med 2,9 % fra 1. januar.
      outcomes: "-"
      miss: { outcomes: adopted }
    - da: Det bliver dyrt, hvis vi vælger en ny.
      outcomes: "-"
      miss: { outcomes: adopted }
    - da: Det indstilles, at bestyrelsen godkender dagsordenen.
      outcomes: "-"
    - de: Die Satzung soll auf der nächsten Versammlung beschlossen werden.
      outcomes: "-"
    - de: Die Fraktion ist einstimmig für den Antrag.
      outcomes: "-"
      miss: { outcomes: adopted }
    - de: Herr Lang fragte, ob der Antrag genehmigt wurde.
      outcomes: "-"
    - de: In der letzten Sitzung wurde der Haushalt beschlossen.
      outcomes: "-"
    - en: No apologies were received.
      outcomes: "-"
    - en: The treasurer’s report was heard.
      outcomes: "-"
    - en: The Board will meet again when the budget has been approved.
      outcomes: "-"
    - en: If the motion is approved, the fee will rise.
      outcomes: "-"
    - en: Councillor Ek stated that the plan was adopted to please the public.
      outcomes: "-"
    - en: The Clerk asked whether the minutes were approved last year.
      outcomes: "-"
    - en: When the housing policy was adopted, the Council asked for a report.
      outcomes: "-"
    - en: It was noted that the roof leaks.
      outcomes: "-"
    - en: The Chair entertained a motion to adjourn.
      outcomes: "-"
      miss: { outcomes: adopted }
    - en: Is there a motion to approve the minutes?
      outcomes: "-"
    - en: The shed was moved to the north side of the park.
      outcomes: "-"
      miss: { outcomes: adopted }
    - en: The Board has renewed the contract with the ranger.
      outcomes: "-"
    - en: "Approved: 8/15/2016"
      outcomes: "-"
    - en: The Committee met on 21 April to discuss plans for the year.
      outcomes: "-"
    - en: On April 17, 2007, the Board approved the first agreement.
      metOn: 2010-03-17
      outcomes: "-"
    - en: "!Decision"
      outcomes: "-"
    - en: The Board noted that the car park had been closed.
      outcomes: "-"
    - en: Holm made a motion to approve. Ek seconded. There was not a vote.
      outcomes: "-"
      miss: { outcomes: no-decision }
    - en: She recommended that the hearing be opened and continued.
      outcomes: "-"
    - es: Previa declaración de urgencia, aprobada por unanimidad, se pasa a tratar el siguiente asunto.
      outcomes: "-"
      miss: { outcomes: postponed }
    - es: Se propone al Pleno aprobar la modificación.
      outcomes: "-"
    - es: Si se aprueba la moción, se remitirá al Gobierno.
      outcomes: "-"
    - es: D. Juan Pérez pregunta cuándo se aprobó el presupuesto.
      outcomes: "-"
    - es: Visto el acuerdo adoptado por el Pleno en sesión de 3 de mayo.
      outcomes: "-"
    - fi: Puheenjohtaja ehdotti, että asia siirretään.
      outcomes: "-"
    - fi: Ehdotetaan, että kunnanhallitus päättää hyväksyä sopimuksen.
      outcomes: "-"
    - fi: Jos esitys hyväksytään, työt alkavat keväällä.
      outcomes: "-"
    - fi: Edellisessä kokouksessa päätettiin hankkia uusi grilli.
      outcomes: "-"
    - fi: Puheenjohtaja kertoi, että avustus hyväksyttiin.
      outcomes: "-"
    - fr: Le règlement a été approuvé le 4 mai 2015.
      outcomes: "-"
    - fr: Il est proposé au conseil municipal d'approuver la convention.
      outcomes: "-"
    - fr: Le maire rappelle que le conseil a approuvé le plan en 2019.
      outcomes: "-"
    - fr: Lors du dernier conseil, le devis avait été accepté.
      outcomes: "-"
    - fr: Monsieur le Maire donne la parole à Anne Morel.
      outcomes: "-"
    - fr: Plusieurs membres demandent quel est le calendrier.
      outcomes: "-"
    - nl: De voorzitter vraagt of de vergadering akkoord gaat.
      outcomes: "-"
    - nl: Het voorstel moet nog door de raad worden vastgesteld.
      outcomes: "-"
    - nl: Als het voorstel wordt aangenomen, start de bouw in mei.
      outcomes: "-"
    - nl: In de vorige vergadering is het voorstel goedgekeurd.
      outcomes: "-"
    - nl: De voorzitter verklaart de zitting besloten.
      outcomes: "-"
    - no: Styreleder foreslo at saken ble utsatt.
      outcomes: "-"
    - no: |-
        AH: Vi vedtok å flytte valget til høsten.
        BE: Da ble lederen valgt for et halvt år.
        AH: Styret godkjente det.
      outcomes: "-"
      miss: { outcomes: elected | adopted }
    - no: Styret vedtok i 2011 at vaskeriet stenges.
      outcomes: "-"
    - no: Enighet om at festen burde være for alle.
      outcomes: "-"
    - no: Forslaget skal vedtas på neste generalforsamling.
      outcomes: "-"
      miss: { outcomes: postponed }
    - no: Hvis forslaget blir vedtatt, øker kontingenten.
      outcomes: "-"
    - no: Rådmannen opplyste at planen ble vedtatt i fylket.
      outcomes: "-"
    - no: Kontingenten ble vedtatt på forrige årsmøte.
      outcomes: "-"
    - pt: Propõe-se que a Câmara delibere aprovar o protocolo.
      outcomes: "-"
    - pt: Se a proposta for aprovada, a obra começa em maio.
      outcomes: "-"
    - pt: Na reunião anterior foi aprovada a adjudicação.
      outcomes: "-"
    - pt: O vereador Rui Santos referiu que a obra foi aprovada pelo Governo.
      outcomes: "-"
    - sv: Mötet var enigt. Alla var eniga om att festen borde vara för alla.
      outcomes: "-"
      miss: { outcomes: adopted }
    - sv: Valberedningen föreslår omval av Eva Holm.
      outcomes: "-"
    - sv: Om stämman beslutar att bygga höjs avgiften.
      outcomes: "-"
    - sv: På förra årsmötet beslutades att höja avgiften.
      outcomes: "-"
    - sv: Carin Dahl (C) reserverar sig mot beslutet.
      outcomes: "-"
- topic: Under a label
  cases:
    - da: |-
        !Beslutning
        Godkendt.
      outcomes: adopted
    - da: |-
        !Beslutning
        Indstillingen blev tiltrådt.
      outcomes: adopted
    - da: |-
        !Beslutning
        Tilbagesendes Teknisk Afdeling med bemærkning, at byrådet har vedtaget Magistratens indstilling.
      outcomes: adopted
    - da: |-
        !Beslutning
        Fremsendes til Teknisk Udvalg til behandling.
      outcomes: referred
    - da: |-
        !Beslutning
        Godkendt med følgende tilføjelse: der indkøbes to bænke.
      outcomes: adopted-amended
    - da: |-
        !Beslutning
        Indstilles til Byrådets godkendelse.
      outcomes: recommended
    - da: |-
        !Beslutning
        Anbefales.
      outcomes: recommended
    - da: |-
        !Beslutning
        Udsat.
      outcomes: postponed
    - da: |-
        !Beslutning
        Udgår.
      outcomes: withdrawn
    - da: |-
        !Beslutning
        Taget til efterretning.
      outcomes: noted
    - da: |-
        !Beslutning
        Sagen blev drøftet.
      outcomes: noted
    - da: |-
        !Beslutning
        Sendes tilbage til udvalget.
      outcomes: returned
    - da: |-
        !Beslutning
        Ikke godkendt.
      outcomes: rejected
    - da: |-
        !Beslutning
        Ingen.
      outcomes: no-decision
    - da: |-
        !Beslutning
        Godkendt som indstillet.
      outcomes: adopted
    - da: |-
        !Beslutning
        Anbefales godkendt som indstillet.
      outcomes: recommended
    - da: |-
        !Beslutning
        Herefter blev vedtægten vedtaget, og den sendes til provstiudvalget.
      outcomes: adopted
    - da: |-
        !Beslutning
        Der kunne ikke opnås enighed. Retningslinjen kan derfor ikke godkendes.
      outcomes: rejected
    - da: |-
        !Beslutning
        Det blev overladt til bestyrelsen at finde en løsning.
      outcomes: referred
    - da: |-
        !Beslutning
        Indstillingspunkt 1-4 anbefales. Indstillingspunkt 5 taget til efterretning.
      outcomes: recommended | noted
    - da: |-
        !Beslutning
        Indstillingen blev godkendt. Venstre kunne ikke tiltræde indstillingen.
      outcomes: adopted
    - da: |-
        !Beslutning i Økonomiudvalget den 11-08-2021
        Anbefales.
        !Beslutning i Byrådet den 25-08-2021
        «Godkendt.»
      metOn: 2021-08-25
      metBy: Byrådet
      outcomes: adopted
    - da: |-
        !Beslutning
        Ad notam.
      outcomes: noted
    - da: |-
        !Beslutning
        Scenarie 2 vælges.
      outcomes: adopted
    - da: |-
        !Beslutning
        Tiltrådt med de på mødet faldne bemærkninger.
      outcomes: adopted-amended
    - da: |-
        !Beslutning
        Med denne rettelse blev referatet godkendt.
      outcomes: adopted-amended
    - da: |-
        !Beslutning
        Det ændrede forslag blev vedtaget.
      outcomes: adopted-amended
    - da: |-
        !Beslutning
        Fremsendes til Byrådet med anbefaling.
      outcomes: recommended
    - da: |-
        !Beslutning
        Udvalget ønsker sagen yderligere belyst.
      outcomes: referred
    - da: |-
        !Beslutning
        Forvaltningen vender tilbage med et oplæg.
      outcomes: referred
    - da: |-
        !Beslutning
        Sagen overgår til 2. behandling.
      outcomes: referred
    - da: |-
        !Beslutning
        Sagen trækkes af dagsordenen.
      outcomes: withdrawn
    - da: |-
        !Beslutning
        Godkendt som indstillet, således at festen holdes den 3. maj.
      outcomes: adopted-amended
    - da: |-
        !Beslutning
        Afslag.
      outcomes: rejected
    - da: |-
        !Beslutning
        Punkt 4 udgår. Dagsordenen godkendt.
      outcomes: adopted
    - da: |-
        !Beslutning
        Godkendt m. to punkter til eventuelt.
      outcomes: adopted-amended
    - da: |-
        !Beslutning
        Udvalget ønsker ikke at imødekomme ansøgningen.
      outcomes: rejected
    - da: |-
        !Beslutning
        Udsættelsesforslaget blev vedtaget med 11 stemmer mod 6.
      outcomes: postponed
    - da: |-
        !Beslutning
        Godkendt, dog således at hegnet skal være lavere.
      outcomes: adopted-amended
    - da: |-
        !Beslutning
        Referatet blev godkendt og underskrevet med den rettelse, at Ek var til stede.
      outcomes: adopted-amended
    - da: |-
        !Beslutning
        Drøftet. Sagen går tilbage til forvaltningen med henblik på beregning af taksten.
      outcomes: referred
    - da: |-
        !Beslutning
        Udvalget ønsker ikke at søge tillægsbevilling.
      outcomes: rejected
    - da: |-
        !Beslutning
        Der indhentes endnu et tilbud, før udvalget tager stilling.
      outcomes: postponed
    - de: |-
        !Beschluss
        Der Antrag wird dem Bauausschuss zugewiesen.
      outcomes: referred
    - en: |-
        !RESULT:
        «APPROVED AS AMENDED [2 TO 1»]
        MOVER: Ann Ek, Councilmember
        SECONDER: Bo Holm, Councilmember
        AYES: Ek, Holm
        NAYS: Lund
      outcomes: adopted-amended
      counts: 2 yes, 1 no
      mover: Ann Ek
      seconder: Bo Holm
    - en: |-
        !RESOLVED:
        «That the quote is accepted.»
        Carried by 6 votes to 3.
      outcomes: adopted
      counts: 6 yes, 3 no
    - en: |-
        !Recommendation:
        APPROVE the plan.
        «Adopted Item»
        Ayes: Ek, Holm, Lund (3); Nays: (0); Absent: Dahl (1)
      outcomes: adopted
      counts: 3 yes, 0 no, 1 absent
    - en: |-
        !Decision
        It was agreed that the report be noted.
      outcomes: noted
    - en: |-
        !Decision
        It was the consensus that the sale be continued for two weeks.
      outcomes: postponed
    - en: |-
        !Decision
        That the matter be referred back to staff for a report.
      outcomes: referred
    - es: |-
        !Acuerdo
        La moción, con la adición propuesta, queda aprobada.
      outcomes: adopted-amended
    - fi: |-
        !Päätös
        Hyväksyttiin kokouksen pöytäkirja sillä korjauksella, että summa on 350 euroa.
      outcomes: adopted-amended
    - fi: |-
        !Päätös
        Kunnanhallitus ehdottaa valtuustolle, että se hyväksyy tilinpäätöksen.
      outcomes: recommended
    - fi: |-
        !Päätös
        Asia palautettiin valmisteluun.
      outcomes: referred
    - fi: |-
        !Päätös
        Kokous antoi hallituksen tehtäväksi selvittää kustannukset seuraavaan kokoukseen mennessä.
      outcomes: referred
    - fi: |-
        !Päätös
        Asia vedettiin esityslistalta.
      outcomes: withdrawn
    - fi: |-
        !Päätös
        Ei päätöksiä.
      outcomes: no-decision
    - fi: |-
        !Päätös
        Esityslista hyväksyttiin siten, että kohta 11 käsitellään ennen kohtaa 9.
      outcomes: adopted-amended
    - fi: |-
        !Päätös
        Lautakunta päätti olla myöntämättä avustusta.
      outcomes: rejected
    - fi: |-
        !Päätös
        Lautakunta ei myönnä lupaa.
      outcomes: rejected
    - nl: |-
        !Besluit
        Conform besloten, met dien verstande dat de tekst wordt aangepast.
      outcomes: adopted-amended
    - no: |-
        !Vedtak
        Styret vedtek planen med tillegg om dugnaden i mai.
      outcomes: adopted-amended
    - no: |-
        !Vedtak
        Styret vedtek lista med den endringa som kom fram i møtet.
      outcomes: adopted-amended
    - no: |-
        !Vedtak
        Innkalling og saksliste godkjennes med endret rekkefølge.
      outcomes: adopted-amended
    - no: |-
        !Vedtak
        Det endrede forslaget ble vedtatt.
      outcomes: adopted-amended
    - no: |-
        !Vedtak
        Saken oversendes kommunestyret med slik innstilling: Planen vedtas.
      outcomes: recommended
    - no: |-
        !Vedtak
        Rådmannen bes utrede saken og komme tilbake med en ny sak.
      outcomes: referred
    - no: |-
        !Vedtak
        Saken sendes tilbake til administrasjonen for ny behandling.
      outcomes: referred
    - no: |-
        !Vedtak
        Saken sendes tilbake til formannskapet.
      outcomes: returned
    - no: |-
        !Vedtak
        Søknaden innvilges ikke.
      outcomes: rejected
    - no: |-
        !Vedtak
        Utsettelsesforslaget ble enstemmig vedtatt.
      outcomes: postponed
    - no: |-
        !Vedtak
        «Styret tar rapporten til orientering.»
        Enstemmig vedtatt
      outcomes: noted
      results: pass
    - no: |-
        !Vedtak
        «Styret tar rapporten til orientering.»
        Vedtatt mot 3 stemmer (Ek, Holm og Lund)
      outcomes: noted
      results: pass
    - no: |-
        !Vedtak
        Saka vert send attende til administrasjonen.
      outcomes: referred
    - no: |-
        !Vedtak
        Utvalet vart samde om å ta saka opp att i neste møte.
      outcomes: postponed
    - pt: |-
        !Deliberação
        Indeferir o pedido.
      outcomes: rejected
    - sv: |-
        !Beslut
        Stämman uppdrog åt styrelsen att ta in anbud och återkomma.
      outcomes: referred
    - sv: |-
        !Beslut
        Att första attsatsen bifalles i sin ändrade lydelse.
      outcomes: adopted-amended
    - sv: |-
        !Beslut
        Dagordningen godkänns med föreslagna ändringar.
      outcomes: adopted-amended
    - sv: |-
        !Beslut
        Ärendet återremitteras för ytterligare utredning.
      outcomes: referred
    - sv: |-
        !Beslut
        Förvaltningen får i uppdrag att utreda frågan och återkomma till nämnden.
      outcomes: referred
    - sv: |-
        !Beslut
        Förvaltningen får i uppdrag att genomföra åtgärderna.
      outcomes: adopted
    - sv: |-
        !Beslut
        Förslaget avvisas.
      outcomes: rejected
    - sv: |-
        !Beslut
        att fastställa dagordningen med detta tillägg.
      outcomes: adopted-amended
    - sv: |-
        !Beslut
        att anse motionen besvarad.
      outcomes: adopted
      miss: { outcomes: noted }
    - sv: |-
        !Beslut
        att återremittera ärendet till kansliet för en kalkyl.
      outcomes: referred
- topic: Remarks, conditions and stamps
  cases:
    - en: Members noted that the hedge had been cut.
      outcomes: "-"
    - en: The report on the hedge was noted.
      outcomes: noted
    - en: It was noted that the roof leaks, and it was agreed to have it repaired.
      outcomes: adopted
    - sv: Om styrelsen beslutar att sälja båten sänks avgiften.
      outcomes: "-"
    - sv: Styrelsen beslutar att sälja båten om priset är bra.
      outcomes: adopted
    - da: "Godkendt: 2. marts 2021"
      outcomes: "-"
    - en: Ida Berg was not re-elected.
      outcomes: rejected
    - da: |-
        !Sagsfremstilling
        Udvalget besluttede at købe to bænke.
      outcomes: adopted
