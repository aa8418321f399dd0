# The format is described in ../item-facts.ts.
- topic: Context
  cases:
    - da: "Beslutning: Forslaget om nye vedtægter fik 4 stemmer for og 3 imod, hvilket ikke er de krævede to tredjedele."
      outcomes: rejected
    - da: Det blev foreslået, at taksten godkendes. 3 stemte for, 3 stemte imod. Formandens stemme var afgørende, og forslaget blev forkastet.
      outcomes: rejected
    - da: |-
        Beslutning:
        Godkendt. Forslaget fra Ø opnåede ikke flertal.
      outcomes: adopted
    - da: |-
        Beslutning:
        Indstillingen blev godkendt.
        Ø ønskede en bro. Forslaget faldt.
      outcomes: adopted
    - da: |-
        Beslutning:
        Planen godkendes ikke.
      outcomes: rejected
    - da: |-
        Beslutning i ledergruppen
        Anbefales.
        Beslutning i Byrådet den 09-03-2021
        Sagen udsættes til mødet i april, idet der mangler en beregning.
      metBy: Byrådet
      outcomes: postponed
    - da: |-
        Beslutning
        Udsat.
        Sagsforløb
        Dato: 12-01-2021
        Beslutning: Godkendt til høring.
      outcomes: postponed
    - da: |-
        Beslutning
        Udvalget indstiller til Regionsrådet, at planen godkendes, dog således at broen udgår.
      outcomes: recommended
    - da: "Ny bro over åen ved møllen: 3 for, 5 imod."
      outcomes: rejected
    - da: |-
        Indstilling
        At der bevilges 4.000 kr.
        Beslutning
        Bevilget 6.000 kr.
      outcomes: adopted-amended
      miss: { outcomes: adopted }
    - da: |-
        Indstilling
        At der bevilges 4.000 kr.
        Beslutning
        Bevilget 4.000 kr.
      outcomes: adopted
    - da: |-
        Indstilling
        At der bevilges 4.000 kr.
        Beslutning
        Godkendt. Sagen vedrører køb over 900 kr.
      outcomes: adopted
    - da: |-
        Beslutning
        «Sagen blev drøftet. Eva Falk deltog under punktet. Broen males.»
    - da: |-
        Beslutning
        «Godkendt.»
        Lukket møde
    - de: |-
        Beschluss:
        Dem Rat wird empfohlen:
        Der Plan wird beschlossen.
      outcomes: recommended
    - de: Dem Wunsch nach einem Steg wird willfahrt (15 Ja, 2 Nein, 1 Enthaltung).
      outcomes: adopted
    - de: Der Vorlage wurde zugestimmt. (4/1/0)
      counts: 4 yes, 1 no, 0 abstain
    - en: Cllr Holm moved, seconded by Cllr Lund, that the permit be granted. Members voted it down.
      outcomes: rejected
    - en: Cllr Holm moved, seconded by Cllr Lund, that the permit be granted. The matter was deferred to the next meeting.
      outcomes: postponed
    - en: Cllr Holm moved, seconded by Cllr Lund, that the permit be granted. Nobody spoke.
      knownOutcomes: "-"
    - en: Cllr Holm proposed that the application be approved.
      knownOutcomes: "-"
    - en: "MOTION: To approve the permit."
      knownOutcomes: "-"
    - en: Motion by Holm, seconded by Lund, to adopt the levy. All agreed.
      outcomes: adopted
    - en: Motion by Holm, seconded by Lund, to adopt the levy. There were no objections.
      outcomes: adopted
    - en: It was proposed that the accounts be approved. Agreed.
      outcomes: adopted
    - en: Motion by Holm, seconded by Lund, to adopt the levy. Vote 4-2. This was less than the required three-fourths.
      outcomes: rejected
    - en: Motion by Holm, seconded by Lund, to adopt the levy. For 4, against 2. As five votes were needed, the levy was not approved.
      outcomes: rejected
    - en: Motion by Holm, seconded by Lund, to adopt the levy. The vote was 4 to 3. The motion required a two-thirds vote and therefore did not pass.
      outcomes: rejected
    - en: |-
        MOTION: To approve the permit.
        Approved.
      outcomes: adopted
    - en: |-
        MOTION: To approve the permit.
        Carried.
      outcomes: adopted
    - en: |-
        BE IT RESOLVED that the roof be replaced this year.
        Holm moved to approve the roof resolution. This motion failed.
      outcomes: rejected
    - en: RESOLVED that the fee be raised with effect from 1 October 2024.
      outcomes: adopted
    - en: |-
        Recommendation
        That £400 be granted.
        Decision
        Approved. The fund holds £9,000.
      outcomes: adopted
    - en: |-
        «After a long talk about the state of the shed by the lake the board approved
        selling it at the summer fair.»
      miss: { texts: "-" }
    - fr: |-
        • pour 9 (dont 2 pouvoirs)
        • contre 1
        • abstention 0
        Le budget est adopté.
      counts: 9 yes, 1 no, 0 abstain
    - no: |-
        Vedtak
        Utvalget innstiller overfor kommunestyret:
        Planen vedtas.
      outcomes: recommended
    - no: |-
        Votering
        Tilleggsforslaget ble vedtatt med 6 mot 3 stemmer.
        Vedtak
        Planen godkjennes.
      outcomes: adopted-amended
    - sv: |-
        Beslut
        Nämnden föreslår kommunfullmäktige besluta
        att planen godkänns.
      outcomes: recommended
- topic: Paragraphs
  cases:
    - da: |-
        «Som suppleanter blev valgt:
        Bo Ek (på valg i 2026)
        Ada Holm (på valg i 2027)»
      outcomes: elected
    - da: |-
        Følgende stillede op:
        «Bo Ek (vælges for 2 år)
        Ada Holm (vælges for 1 år)
        Begge kandidater blev valgt.»
      outcomes: elected
    - da: |-
        «Bo Ek, A31 genvalgt
        Ada Holm, A25 genvalgt»
      outcomes: elected
    - da: |-
        For: 41
        Imod: 41
        Undlader at stemme: 6
        «Stemmelighed, forslaget bortfalder.»
      outcomes: rejected
      results: tied
      counts: 41 yes, 41 no, 6 abstain
      ballots: "-"
    - da: |-
        Der var skriftlig afstemning.
        Bo og Lis er valgt.
      outcomes: elected
      results: pass
      method: written
      miss: { results: "-", method: "-" }
    - en: |-
        «Ek moved to buy the pump for the well, seconded by Holm.»
        !RESULT:
        POSTPONED [2 TO 1]
        AYES: Ek, Holm
        NAYS: Lund
      outcomes: postponed
      counts: 2 yes, 1 no
      mover: Ek
    - en: |-
        It was moved by Ek, seconded by Holm, to adopt the plan.
        The motion carried by the following vote:
        Aye: 2 - Ek and Holm
        Nay: 1 - Lund
      results: pass
      counts: 2 yes, 1 no
    - en: |-
        It was moved by Ek, seconded by Holm, to adopt the plan.
        Upon roll call, the following voted aye: Ek, Holm. Nay: Lund. Motion carried.
      results: pass
      counts: 2 yes, 1 no
    - en: |-
        It was moved by Ek, seconded by Holm, to adopt the plan.
        In Favour: Crs Ann Ek and Bo Holm
        Against: Cr Ida Lund
        CARRIED
      results: pass
      counts: 2 yes, 1 no
    - en: |-
        It was moved by Ek, seconded by Holm, to adopt the plan.
        2 voted in favour and 1 against.
      results: pass
      counts: 2 yes, 1 no
    - en: |-
        Moved: Cr Ann Ek
        Seconded: Cr Bo Holm
        «That the fence be mended.»
        CARRIED
    - en: |-
        Councillor Holm: In that report the Council agreed to build the mill. The budget was approved.
        Mayor Ek: Thank you. Councillor Lund?
        Councillor Lund: «I’ll move that By-law 12 be read a second time.»
        Mayor Ek: All in favour? Opposed? Carried.
      outcomes: adopted
      results: pass
      mover: Lund
    - en: |-
        It was moved by Bo Ek, and seconded by Ada Holm, that:
        "«The Board adopts the fiscal year ending December 31.»"
        The motion carried with no objections.
      outcomes: adopted
      results: pass
      mover: Bo Ek
      seconder: Ada Holm
    - en: |-
        The Leader spoke.
        «RESOLVED that Cabinet:
        1. Agree to the plan;
        2. Note the risk; and
        3. Ask for a report.»
      outcomes: adopted
    - en: |-
        The board unanimously approved the following resolution.
        «RESOLVED, that Ada Holm is hereby elected as Chair.»
      outcomes: elected
      results: pass
    - en: |-
        The applicant asked for a licence.
        «GRANTED»
      outcomes: adopted
    - en: Resolution No. 15913 was adopted unanimously.
      outcomes: adopted
      numbers: 15913
    - en: |-
        Proposed by Cllr Ek, seconded by Cllr Holm.
        !RESOLVED:
        «that the premium be paid.»
        All in favour.
      outcomes: adopted
      mover: Ek
      seconder: Holm
    - en: |-
        «Motion to approve the budget as presented.»
        Motion by Anna Holm, second by Bo Ek.
        Motion carried.
      outcomes: adopted
    - en: |-
        «The Board approved the following contract:
        Contractor: Holm and Sons
        Contract Period: 01/31/2014
        Contract Amount: $102
        Fund: Federal
        Purpose: The purpose of the money is to mend the pier. It will be done in May.»
      outcomes: adopted
      miss:
        texts: The Board approved the following contract Contractor Holm and Sons Contract Period 01 31 2014 Contract
          Amount 102 Fund Federal Purpose The purpose of the money is to mend the pier
    - es: |-
        Visto el informe, se somete el asunto a votación, adoptándose por unanimidad de los asistentes el siguiente Acuerdo:
        «PRIMERO.- Aprobar el convenio.
        SEGUNDO.- Notificar el acuerdo.»
      results: pass
      majority: unanimous
    - es: "Votos a favor: 3. Votos en contra: 8. La enmienda es rechazada."
      results: fail
      counts: 3 yes, 8 no
    - fr: |-
        Après en avoir délibéré, à l’unanimité des membres présents, le conseil municipal :
        - approuve le plan de financement
        - sollicite l’aide du Département
      outcomes: adopted
      results: pass
    - no: |-
        «Følgende ble valgt: Leder: Lis Holm (ny)
        Nestleder: Kaj Lund
        Styremedlem: Ida Dam»
      outcomes: elected
- topic: Recommendations
  cases:
    - da: |-
        !Sagsfremstilling
        Planen har været i høring i otte uger.
        !Indstilling til byrådet
        «Planen vedtages.»
      metBy: Teknisk Udvalg
      outcomes: recommended
    - da: |-
        !Sagsfremstilling
        Planen har været i høring i otte uger.
        !Udvalgets indstilling
        «Planen vedtages.»
      metBy: Teknisk Udvalg
      outcomes: recommended
    - da: |-
        !Sagsfremstilling
        Planen har været i høring i otte uger.
        !Udvalgets indstilling til byrådet
        «Planen vedtages.»
      metBy: Udvalget for Plan og Miljø
      outcomes: recommended
    - da: |-
        Planen har været i høring.
        «Udvalget anbefaler over for byrådet, at planen vedtages.»
      metBy: Teknisk Udvalg
      outcomes: recommended
    - da: |-
        Planen har været i høring.
        Udvalget anbefaler over for byrådet, at planen vedtages.
      metBy: Byrådet
      outcomes: "-"
      miss: { outcomes: recommended }
    - da: |-
        !Sagsfremstilling
        Planen har været i høring i otte uger.
        !Indstilling til byrådet
        Planen vedtages.
      metBy: Byrådet
      outcomes: "-"
    - da: |-
        !Sagsfremstilling
        Planen har været i høring i otte uger.
        !Forvaltningens indstilling
        Planen vedtages.
      metBy: Teknisk Udvalg
      outcomes: "-"
    - da: |-
        !Sagsfremstilling
        Planen har været i høring i otte uger.
        !Indstilling
        Planen vedtages.
      metBy: Teknisk Udvalg
      outcomes: "-"
    - no: |-
        !Saksopplysninger
        Planen har vært på høring i åtte uker.
        !Innstilling til kommunestyret
        «Kommunestyret vedtar planen.»
      metBy: Formannskapet
      outcomes: recommended
    - no: |-
        !Saksopplysninger
        Planen har vært på høring i åtte uker.
        !Formannskapets innstilling
        «Planen vedtas.»
      metBy: Formannskapet
      outcomes: recommended
    - no: |-
        !Saksopplysninger
        Planen har vært på høring i åtte uker.
        !Vedtak
        «Kommunestyret vedtar planen.»
      metBy: Formannskapet
      outcomes: recommended
    - no: |-
        !Saksopplysninger
        Planen har vært på høring i åtte uker.
        !Vedtak
        «Kommunestyret vedtar planen.»
      metBy: Kommunestyret
      outcomes: adopted
    - sv: |-
        !Sammanfattning
        Planen har varit ute på samråd i åtta veckor.
        !Kommunstyrelsens förslag till kommunfullmäktige
        «Planen antas.»
      metBy: Kommunstyrelsen
      outcomes: recommended
    - sv: |-
        !Sammanfattning
        Planen har varit ute på samråd i åtta veckor.
        !Arbetsutskottets förslag till kommunstyrelsen
        «Planen antas.»
      metBy: Kommunstyrelsens arbetsutskott
      outcomes: recommended
    - sv: |-
        !Kommunstyrelsens förslag till kommunfullmäktige
        «Planen antas.»
        !Kommunstyrelsens beslut
        «Rapporten godkänns.»
      metBy: Kommunstyrelsen
      outcomes: recommended | adopted
    - sv: |-
        !Sammanfattning
        Planen har varit ute på samråd i åtta veckor.
        !Kommunstyrelsens förslag till kommunfullmäktige
        Planen antas.
      metBy: Kommunfullmäktige
      outcomes: "-"
    - sv: |-
        !Sammanfattning
        Planen har varit ute på samråd i åtta veckor.
        !Kommunstyrelsens arbetsutskotts förslag
        Planen antas.
      metBy: Kommunstyrelsen
      outcomes: "-"
    - sv: |-
        !Sammanfattning
        Planen har varit ute på samråd i åtta veckor.
        !Beslut
        «Kommunfullmäktige beslutar att anta planen.»
      metBy: Kommunstyrelsen
      outcomes: recommended
    - sv: |-
        !Sammanfattning
        Planen har varit ute på samråd i åtta veckor.
        !Beslut
        «Kommunfullmäktige beslutar att anta planen.»
      metBy: Kommunfullmäktige
      outcomes: adopted
    - sv: |-
        !Sammanfattning
        Planen har varit ute på samråd i åtta veckor.
        !Beslut
        «Kommunstyrelsen föreslår att kommunfullmäktige antar planen.»
      metBy: Kommunstyrelsen
      outcomes: recommended
- topic: Results
  present: Anna Holm, Bob Marsh, Cy Dunn
  cases:
    - da: |-
        Beslutning:
        Anna Holm foreslog, at planen godkendes. For stemte 2 (A), imod stemte 5 (V, C). Forslaget bortfaldt.
      outcomes: rejected
      counts: 2 yes, 5 no
    - da: |-
        Beslutning:
        Der var ikke flertal for at godkende indstillingen.
      outcomes: rejected
    - da: |-
        Beslutning:
        Udvalget kunne ikke tiltræde indstillingen om, at projektet godkendes.
      outcomes: rejected
    - da: Forslaget fik 20 stemmer for og 15 imod. Da vedtagelse kræver 2/3 flertal, blev forslaget ikke vedtaget.
      outcomes: rejected
      counts: 20 yes, 15 no
    - da: |-
        Beslutning:
        3 stemte for og 3 stemte imod. Ved stemmelighed er forslaget faldet.
      outcomes: rejected
      counts: 3 yes, 3 no
    - da: Jens Krog foreslog, at budgettet godkendes. Efter debat trak forslagsstiller sit forslag.
      outcomes: withdrawn
    - da: |-
        Beslutning:
        Godkendt med 14 stemmer (A, F, Ø) mod 9 (V, C), mens 2 (O) undlod at stemme.
      outcomes: adopted
      counts: 14 yes, 9 no, 2 abstain
    - da: |-
        Beslutning:
        Forslaget blev nedstemt med 11 stemmer mod 4.
      outcomes: rejected
      counts: 4 yes, 11 no
    - da: |-
        Beslutning:
        Et ændringsforslag blev forkastet. Indstillingen blev herefter godkendt med stemmerne 5-2.
      outcomes: adopted
      decidingCounts: 5 yes, 2 no
    - da: Jens Krog foreslog, at budgettet godkendes.
      knownOutcomes: "-"
    - da: |-
        Beslutning:
        Forslaget om, at planen godkendes, kunne ikke samle flertal.
      outcomes: rejected
    - da: |-
        Beslutning:
        Et flertal stemte imod, at planen godkendes.
      outcomes: rejected
    - da: |-
        Beslutning:
        Forslag om at godkende planen blev sat til afstemning.
        For: 7
        Imod: 12
      outcomes: rejected
      counts: 7 yes, 12 no
    - da: |-
        Der blev stemt om to forslag:
        a) Nyt hegn om hele grunden: 2 for, 6 imod.
        b) Nyt hegn langs den store vej: 7 for, 1 imod.
        Forslag a blev forkastet. Forslag b blev vedtaget.
      results: fail | pass
      counts: 2 yes, 6 no | 7 yes, 1 no
    - de: |-
        Beschluss:
        Der Gemeinderat stimmt dem Bauantrag zu.
        Abstimmungsergebnis: 4 : 9
        Der Antrag ist somit abgelehnt.
      outcomes: rejected
      counts: 4 yes, 9 no
    - de: |-
        Beschluss:
        Der Plan wird genehmigt.
        Ja: 5 Nein: 5 Enthaltungen: 1
        Damit fand der Antrag keine Mehrheit.
      outcomes: rejected
      counts: 5 yes, 5 no, 1 abstain
    - de: |-
        Beschluss:
        Die Satzung wird beschlossen.
        8 Ja-Stimmen, 6 Nein-Stimmen. Die erforderliche Zweidrittelmehrheit wurde verfehlt.
      outcomes: rejected
      counts: 8 yes, 6 no
    - de: Der Antrag wurde mit neun Stimmen bei zwei Gegenstimmen und einer Enthaltung angenommen.
      outcomes: adopted
      counts: 9 yes, 2 no, 1 abstain
    - de: |-
        Beschluss:
        Dem Antrag, den Plan zu genehmigen, wird die Zustimmung versagt.
      outcomes: rejected
    - en: Cllr Marsh proposed that the grant be approved. The proposal fell, with two in favour and four against.
      outcomes: rejected
      counts: 2 yes, 4 no
    - en: Marsh moved to approve the permit. Hearing no second, the Chair moved on to the next item.
      outcomes: rejected
    - en: Mr Dunn moved that the plan be adopted. The motion died for want of a second.
      outcomes: rejected
    - en: Cllr Dunn proposed that the quote be accepted, seconded by Cllr Marsh. After discussion Cllr Dunn withdrew his motion.
      outcomes: withdrawn
    - en: Cllr Dunn proposed that the fee be approved but there was no seconder.
      outcomes: rejected
    - en: Motion by Dunn, second by Marsh, to approve the variance. The vote was 3-3 and the motion did not prevail.
      outcomes: rejected
      counts: 3 yes, 3 no
    - en: Moved by Dunn to adopt the ordinance. Ayes 4, Nays 3. Lacking the five votes required, the ordinance was not adopted.
      outcomes: rejected
      counts: 4 yes, 3 no
    - en: |-
        MOVED Dunn / SECONDED Marsh
        THAT the application be approved.
        NOT CARRIED
      outcomes: rejected
    - en: It was proposed that planning permission be granted. There being 4 votes for and 4 against, the Chairman used his casting vote against the proposal.
      outcomes: rejected
      counts: 4 yes, 4 no
    - en: Motion by Dunn to approve the lease. The motion carried by five votes to one, with two abstentions.
      outcomes: adopted
      counts: 5 yes, 1 no, 2 abstain
    - en: A motion that the scheme be approved was defeated by 5 votes to 2.
      outcomes: rejected
      counts: 2 yes, 5 no
    - en: An amendment to halve the grant was lost. The original motion was then put and carried 6-0.
      outcomes: adopted
      counts: 6 yes, 0 no
    - en: "Decision: The recommendation that the lease be approved did not find favour with members."
      outcomes: rejected
    - en: Cllr Dunn moved that the plan be approved. Only two members supported it and the motion was not successful.
      outcomes: rejected
    - en: Motion to approve the rezoning (Dunn/Marsh) FAILED 2-5.
      outcomes: rejected
      counts: 2 yes, 5 no
    - en: Motion by Dunn to approve the bid. Motion dies, no second.
      outcomes: rejected
    - en: Dunn moved, Marsh seconded, to approve the bid. The motion and second were withdrawn.
      outcomes: withdrawn
    - en: "Decision: The proposal that the scheme be approved was turned down."
      outcomes: rejected
    - en: Dunn moved to deny the permit. The motion died for lack of a second. Marsh moved to approve the permit, seconded by Holt. Motion carried 5-0.
      outcomes: rejected | adopted
      counts: 5 yes, 0 no
    - es: Sometida a votación la propuesta de aprobar el plan, no prospera, con 3 votos a favor y 6 en contra.
      outcomes: rejected
      counts: 3 yes, 6 no
    - fi: |-
        Päätös:
        Anna Holm esitti, että suunnitelma hyväksytään. Esitys raukesi kannattamattomana.
      outcomes: rejected
    - fr: La proposition d'approuver le projet n'a pas été retenue (3 voix pour, 8 contre).
      outcomes: rejected
      counts: 3 yes, 8 no
    - nl: |-
        Besluit:
        Het voorstel om het plan goed te keuren haalt het niet: 5 stemmen voor en 12 tegen.
      outcomes: rejected
      counts: 5 yes, 12 no
    - no: |-
        Vedtak:
        Forslaget om at planen godkjennes fikk 3 stemmer mot 8 og falt.
      outcomes: rejected
      counts: 3 yes, 8 no
    - no: |-
        Vedtak:
        Forslaget om at søknaden innvilges oppnådde ikke flertall.
      outcomes: rejected
    - no: |-
        Vedtak:
        Innstillingen ble vedtatt med 7 mot 4 stemmer.
      outcomes: adopted
      counts: 7 yes, 4 no
    - no: |-
        Vedtak:
        Forslaget falt med 4 mot 4 stemmer, med ordførers dobbeltstemme.
      outcomes: rejected
      counts: 4 yes, 4 no
    - no: |-
        Vedtak:
        Endringsforslaget falt. Innstillingen ble deretter vedtatt med 7 mot 2 stemmer.
      outcomes: adopted
      counts: 7 yes, 2 no
    - no: |-
        Vedtak:
        Flertallet stemte mot at planen godkjennes.
      outcomes: rejected
    - no: |-
        !Behandling
        Holm ble enstemmig erklært inhabil.
        !Votering
        Innstillingen ble vedtatt med 6 mot 3 stemmer.
        !Vedtak
        Planen godkjennes.
      counts: "? | 6 yes, 3 no"
    - pt: A proposta de aprovar o plano foi reprovada com 2 votos a favor e 5 contra.
      outcomes: rejected
      counts: 2 yes, 5 no
    - sv: |-
        Beslut:
        Med 4 ja-röster mot 7 nej-röster och 1 som avstår faller förslaget att godkänna planen.
      outcomes: rejected
      counts: 4 yes, 7 no, 1 abstain
    - sv: |-
        Beslut:
        Yrkandet om att godkänna planen vann inte bifall.
      outcomes: rejected
    - sv: |-
        Beslut:
        Anna Holm drar tillbaka sitt yrkande om bifall.
      outcomes: withdrawn
    - sv: |-
        Beslut:
        En majoritet röstade emot att planen godkänns.
      outcomes: rejected
- topic: Motions
  cases:
    - da: Anna Holm foreslog, at planen godkendes. Forslaget faldt.
      outcomes: rejected
    - da: |-
        Beslutning:
        Anna Holm stillede forslag om, at planen godkendes. For stemte 2, imod stemte 5. Forslaget var dermed faldet.
      outcomes: rejected
      results: fail
    - da: |-
        Beslutning:
        Forslag om at godkende planen. 3 stemte for og 3 imod. Formandens stemme var udslagsgivende, og forslaget faldt.
      outcomes: rejected
      results: fail
    - da: Bestyrelsen foreslog, at vedtægterne godkendes. 4 stemte for og 3 imod. Det krævede flertal på 2/3 blev ikke opnået.
      outcomes: rejected
      results: fail
      counts: 4 yes, 3 no
      majority: qualified
    - da: Forslaget fik 4 stemmer for og 3 imod og opnåede dermed ikke det nødvendige kvalificerede flertal.
      outcomes: rejected
      results: fail
      counts: 4 yes, 3 no
      majority: qualified
    - da: |-
        Beslutning:
        Anna Holm foreslog, at planen godkendes. Ingen støttede forslaget.
      outcomes: rejected
      results: "-"
    - da: |-
        Beslutning:
        Godkendt. Ida Berg stillede ændringsforslag om en bro. Forslaget faldt.
      outcomes: adopted
    - da: |-
        Beslutning:
        Ændringsforslaget faldt. Indstillingen blev godkendt.
      outcomes: adopted
    - da: |-
        Beslutning:
        Der opsættes to bænke.
      outcomes: adopted
    - da: |-
        Beslutning:
        Der var delte meninger, og ideen løb ud i sandet.
      knownOutcomes: "-"
    - da: |-
        Beslutning:
        Der er delte meninger.
      knownOutcomes: "-"
    - da: Forslaget blev vedtaget med 2 stemmer for og 5 imod.
      contradiction: warning
    - de: |-
        Beschluss:
        Der Plan wird genehmigt.
        Der Antrag ist damit abgelehnt.
      outcomes: rejected
    - de: Anna Holm beantragt, dass der Plan genehmigt wird. Der Antrag wurde abgelehnt.
      outcomes: rejected
    - de: |-
        Beschluss:
        Der Plan wird genehmigt.
        Abstimmungsergebnis: Ja: 3, Nein: 3
        Der Präsident fällt den Stichentscheid dagegen.
      outcomes: rejected
      results: fail
    - de: |-
        Beschluss:
        Die Satzung wird beschlossen.
        Ja: 4, Nein: 3
        Die erforderliche Zweidrittelmehrheit wurde nicht erreicht.
      outcomes: rejected
      results: fail
      counts: 4 yes, 3 no
      majority: qualified
    - de: |-
        Beschluss:
        Anna Holm beantragt, den Plan zu genehmigen. Der Antrag fand keine Unterstützung.
      outcomes: rejected
      results: "-"
    - de: |-
        Beschluss:
        Zwei Bänke werden aufgestellt.
      outcomes: adopted
    - de: |-
        Beschluss:
        Die Meinungen gingen auseinander.
      knownOutcomes: "-"
    - en: Cllr Holm moved, seconded by Cllr Lund, that the plan be approved. On being put to the vote the motion was lost.
      outcomes: rejected
      results: fail
    - en: Cllr Holm moved, seconded by Cllr Lund, that the plan be approved. The motion did not carry.
      outcomes: rejected
      results: fail
    - en: Cllr Holm moved, seconded by Cllr Lund, that the plan be approved. Members spoke. Costs were high. The clerk gave figures. Upon a show of hands it was declared lost.
      outcomes: rejected
      results: fail
    - en: |-
        It was proposed by Cllr Holm and seconded by Cllr Lund that the grant be agreed.
        LOST
      outcomes: rejected
      results: fail
    - en: Cllr Holm proposed that the application be approved. The proposal was defeated by 4 votes to 2.
      outcomes: rejected
      results: fail
    - en: A motion that the budget be adopted was put and lost.
      outcomes: rejected
      results: fail
    - en: On a motion by Holm, seconded by Lund, to approve the plan, the vote was 2-4. Motion failed.
      outcomes: rejected
      results: fail
    - en: |-
        Motion: That the plan be approved.
        Moved by Holm, seconded by Lund.
        Result: Defeated
      outcomes: rejected
    - en: |-
        Moved by Holm, seconded by Lund
        BE IT RESOLVED that the plan be adopted.
        DEFEATED
      outcomes: rejected
      results: fail
    - en: Cllr Holm moved, seconded by Cllr Lund, that the plan be approved. Two members voted in favour and four against. The motion was lost.
      outcomes: rejected
      results: fail
    - en: Cllr Holm moved, seconded by Cllr Lund, that the plan be approved. For 4, against 4. The Mayor gave his casting vote against.
      outcomes: rejected
      results: fail
    - en: Motion by Holm, seconded by Lund, to approve the plan. The vote was tied 3-3. Mayor Berg voted no to break the tie.
      outcomes: rejected
      results: fail
    - en: Cllr Holm moved, seconded by Cllr Lund, that the plan be approved. For 4, against 3. The required two-thirds majority was not reached.
      outcomes: rejected
      results: fail
      counts: 4 yes, 3 no
      majority: qualified
    - en: Cllr Holm moved, seconded by Cllr Lund, that the plan be approved. A two-thirds majority was required. For 4, against 3.
      outcomes: rejected
      results: fail
      counts: 4 yes, 3 no
      majority: qualified
    - en: Motion by Holm, seconded by Lund, to adopt the bylaw. The vote was 4-3, short of the two-thirds needed.
      outcomes: rejected
      results: fail
      counts: 4 yes, 3 no
      majority: qualified
    - en: |-
        MOTION: Cllr Holm moved to approve the plan.
        Nobody seconded.
      outcomes: rejected
      results: "-"
    - en: Cllr Holm moved that the plan be approved. The motion was not seconded.
      outcomes: rejected
      results: "-"
    - en: Cllr Holm proposed that the plan be approved but found no seconder.
      outcomes: rejected
      results: "-"
    - en: Holm moved to approve the plan. Motion died for lack of a second.
      outcomes: rejected
      results: "-"
    - en: |-
        Motion: Approve the plan.
        Moved by: Holm
        Seconded by: None
      outcomes: unknown
      results: "?"
    - en: Cllr Holm moved, seconded by Cllr Lund, that the plan be approved. For 3, against 3. The Chair used her casting vote in favour.
      outcomes: adopted
    - en: Cllr Holm moved, seconded by Cllr Lund, that the plan be approved. For 3, against 3. The motion was carried on the casting vote of the Chair.
      outcomes: adopted
    - en: Cllr Holm moved, seconded by Cllr Lund, that the plan be approved. A two-thirds majority was required. For 4, against 2.
      outcomes: adopted
    - en: Cllr Holm moved, seconded by Cllr Lund, that the plan be approved. Cllr Berg said that the proposal failed to address parking. The motion was carried.
      outcomes: adopted
    - en: Cllr Holm moved, seconded by Cllr Lund, that the plan be approved. Cllr Berg moved to amend the sum. The amendment was not seconded. The motion was carried.
      outcomes: adopted
    - en: "Decision: That two benches be bought."
      outcomes: adopted
    - en: "RESOLVED: Two benches for the green."
      outcomes: adopted
    - en: "Decision: Opinions differed and the idea went nowhere."
      knownOutcomes: "-"
    - en: "Decision: Members could not agree."
      knownOutcomes: "-"
    - en: "Decision: There was little support."
      knownOutcomes: "-"
    - en: "Decision: After a long debate the idea ran into the sand."
      knownOutcomes: "-"
    - en: Cllr Holm moved, seconded by Cllr Lund, that the plan be approved.
      knownOutcomes: "-"
    - en: Cllr Holm moved, seconded by Cllr Lund, that the plan be approved. For 3, against 3.
      knownOutcomes: "-"
    - en: Cllr Holm moved, seconded by Cllr Lund, that the plan be approved. Motion carried 2-5.
      contradiction: warning
    - en: Cllr Holm moved, seconded by Cllr Lund, that the plan be approved. Motion failed 5-2.
      contradiction: warning
    - en: |-
        Decision: Approved.
        For 2, against 5.
      contradiction: warning
    - en: Cllr Holm moved, seconded by Cllr Lund, that the plan be approved. Motion failed 2-5.
      contradiction: "-"
    - en: Cllr Holm moved, seconded by Cllr Lund, that the plan be approved. For 2, against 5.
      contradiction: "-"
    - en: Holm moved to deny the permit. Motion carried 5-2.
      contradiction: "-"
    - es: Anna Holm propone que se apruebe el plan. La propuesta no prospera.
      outcomes: rejected
      results: fail
    - es: |-
        Acuerdo:
        Aprobar el plan. Hay 3 votos a favor y 3 en contra. El alcalde emite su voto de calidad en contra.
      outcomes: rejected
      results: fail
    - es: Se propone aprobar los estatutos. Hay 4 votos a favor y 3 en contra. No se alcanza la mayoría de dos tercios.
      outcomes: rejected
      results: fail
      counts: 4 yes, 3 no
      majority: qualified
    - es: |-
        Acuerdo:
        Anna Holm propone aprobar el plan. Nadie la secunda.
      outcomes: rejected
      results: "-"
    - es: |-
        Acuerdo:
        Pintar dos bancos.
      outcomes: adopted
    - es: |-
        Acuerdo:
        Hubo división de opiniones.
      knownOutcomes: "-"
    - fi: Anna Holm ehdotti, että suunnitelma hyväksytään. Ehdotus kaatui.
      outcomes: rejected
    - fi: |-
        Päätös:
        Suunnitelma hyväksytään. Äänet menivät tasan. Puheenjohtajan ääni ratkaisi ehdotusta vastaan.
      outcomes: rejected
      results: fail
    - fi: Hallitus ehdotti uusia sääntöjä. Annettiin 4 jaa-ääntä ja 3 ei-ääntä. Ehdotus ei saanut vaadittua määräenemmistöä.
      outcomes: rejected
      results: fail
      counts: 4 yes, 3 no
      majority: qualified
    - fi: Anna Holm ehdotti, että suunnitelma hyväksytään. Ehdotusta ei kannatettu.
      outcomes: rejected
      results: "-"
    - fi: |-
        Päätös:
        Penkit maalataan.
      outcomes: adopted
    - fi: |-
        Päätös:
        Mielipiteet jakautuivat.
      knownOutcomes: "-"
    - fr: Il est proposé par Anna Holm, appuyé par Peter Lund, que le plan soit approuvé. La proposition est rejetée.
      outcomes: rejected
      results: fail
    - fr: |-
        Décision :
        Approuver le plan. 3 voix pour, 3 voix contre. La voix du maire étant prépondérante, la proposition est rejetée.
      outcomes: rejected
      results: fail
    - fr: Le maire propose d'adopter les statuts. 4 voix pour, 3 voix contre. La majorité des deux tiers n'est pas atteinte.
      outcomes: rejected
      results: fail
      counts: 4 yes, 3 no
      majority: qualified
    - fr: Il est proposé par Anna Holm que le plan soit approuvé. La proposition n'est pas appuyée.
      outcomes: rejected
      results: "-"
    - fr: |-
        Décision :
        Deux bancs seront peints.
      outcomes: adopted
    - fr: |-
        Décision :
        Les avis étaient partagés.
      knownOutcomes: "-"
    - nl: Anna Holm stelt voor dat het plan wordt goedgekeurd. Het voorstel haalt het niet.
      outcomes: rejected
    - nl: |-
        Besluit:
        Het plan goed te keuren. 3 stemmen voor en 3 tegen. De doorslaggevende stem van de voorzitter is tegen.
      outcomes: rejected
      results: fail
    - nl: Het bestuur stelt voor de statuten vast te stellen. 4 stemmen voor en 3 tegen. De vereiste meerderheid is niet gehaald.
      outcomes: rejected
      results: fail
      counts: 4 yes, 3 no
      majority: qualified
    - nl: |-
        Besluit:
        Anna Holm stelt voor het plan goed te keuren. Het voorstel krijgt geen steun.
      outcomes: rejected
      results: "-"
    - nl: |-
        Besluit:
        Twee banken te verven.
      outcomes: adopted
    - nl: |-
        Besluit:
        De meningen liepen uiteen.
      knownOutcomes: "-"
      miss: { knownOutcomes: adopted }
    - no: Anna Holm foreslo at planen godkjennes. Forslaget falt med 2 mot 5 stemmer.
      outcomes: rejected
      results: fail
    - no: |-
        Vedtak:
        Planen godkjennes. 3 stemte for og 3 mot. Forslaget falt med leders dobbeltstemme.
      outcomes: rejected
      results: fail
    - no: Styret foreslo nye vedtekter. 4 stemte for og 3 mot. Forslaget fikk ikke det nødvendige 2/3 flertall.
      outcomes: rejected
      results: fail
      counts: 4 yes, 3 no
      majority: qualified
    - no: |-
        Vedtak:
        Anna Holm foreslo at planen godkjennes. Forslaget fikk ingen støtte.
      outcomes: rejected
      results: "-"
    - no: |-
        Vedtak:
        Det settes opp to benker.
      outcomes: adopted
    - no: |-
        Vedtak:
        Meningene var delte, og ideen rant ut i sanden.
      knownOutcomes: "-"
    - pt: Anna Holm propôs que o plano seja aprovado. A proposta foi rejeitada.
      outcomes: rejected
      results: fail
    - pt: |-
        Deliberação:
        Aprovar o plano. Houve 3 votos a favor e 3 votos contra. O presidente usou o voto de qualidade contra.
      outcomes: rejected
      results: fail
    - pt: Foi proposto aprovar os estatutos. Houve 4 votos a favor e 3 votos contra. Não foi atingida a maioria de dois terços.
      outcomes: rejected
      results: fail
      counts: 4 yes, 3 no
      majority: qualified
    - pt: |-
        Deliberação:
        Anna Holm propôs aprovar o plano. A proposta não foi secundada.
      outcomes: rejected
      results: "-"
    - pt: |-
        Deliberação:
        Pintar dois bancos.
      outcomes: adopted
    - pt: |-
        Deliberação:
        As opiniões dividiram-se.
      knownOutcomes: "-"
    - sv: Anna Holm yrkade att planen godkänns. Förslaget föll.
      outcomes: rejected
      results: fail
    - sv: |-
        Beslut:
        Planen godkänns. 3 ja och 3 nej. Ordföranden lade sin utslagsröst mot förslaget.
      outcomes: rejected
      results: fail
    - sv: Styrelsen föreslog nya stadgar. 4 röster för och 3 emot. Förslaget uppnådde inte kvalificerad majoritet.
      outcomes: rejected
      results: fail
      counts: 4 yes, 3 no
      majority: qualified
    - sv: |-
        Beslut:
        Anna Holm föreslog att planen godkänns. Förslaget vann inte understöd.
      outcomes: rejected
      results: "-"
    - sv: |-
        Beslut:
        Två bänkar ska målas.
      outcomes: adopted
    - sv: |-
        Beslut:
        Meningarna gick isär och idén rann ut i sanden.
      knownOutcomes: "-"
- topic: Initials
  cases:
    - en: Motion by DL, seconded by JP, to pay the bills. Motion carried.
      results: pass
      mover: DL
    - en: Motion by Ann Holm DL, seconded by Bo Ek, to pay the bills. Motion carried.
      results: pass
      mover: Ann Holm
