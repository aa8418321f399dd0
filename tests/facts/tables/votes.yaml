# The format is described in ../item-facts.ts.
- topic: Counts
  cases:
    - da: Indstillingen blev tiltrådt med 34 stemmer imod 15.
      results: pass
      counts: 34 yes, 15 no
    - da: Forslaget blev godkendt med 42 stemmer mod 4. 8 medlemmer undlod at stemme.
      results: pass
      counts: 42 yes, 4 no, 8 abstain
    - da: Forslaget blev forkastet med stemmerne 11 for (C og V) og 20 imod.
      results: fail
      counts: 11 yes, 20 no
    - da: Forslaget blev vedtaget med stort flertal (40 for og 3 imod).
      results: pass
      counts: 40 yes, 3 no
    - da: Forslaget blev vedtaget med 26 stemmer for og 2 imod.
      results: pass
      counts: 26 yes, 2 no
    - da: Forslaget blev vedtaget med tolv stemmer for og tre imod.
      results: pass
      counts: 12 yes, 3 no
    - da: "Der blev stemt: 10 stemte for og 20 stemte imod. Forslaget blev dermed nedstemt."
      results: fail
      counts: 10 yes, 20 no
    - da: Medlemsforslaget blev forkastet med 38 stemmer mod 12.
      results: fail
      counts: 12 yes, 38 no
    - da: Der blev 2 stemmer for, 1 imod og 1 hverken for eller imod. Ansøgningen er imødekommet.
      results: pass
      counts: 2 yes, 1 no, 1 abstain
    - da: Ved den skriftlige afstemning stemte 15 for og 7 imod. Da forslaget krævede 2/3, var det forkastet.
      results: fail
      counts: 15 yes, 7 no
    - da: Forslaget blev enstemmigt vedtaget.
      results: pass
      counts: "?"
    - da: Vedtaget med stort flertal.
      results: pass
      counts: "?"
    - da: |-
        Antal stemmer for 39 med i alt fordelingstal 3917
        Antal stemmer imod 13 med i alt fordelingstal 1326
        Forslaget blev dermed vedtaget.
      outcomes: adopted
      decidingCounts: 39 yes, 13 no
      counts: 39 yes, 13 no
    - da: |-
        !Beslutning
        Et ændringsforslag om at udskyde sagen blev forkastet med 31 stemmer mod 8.
        Herefter vedtoges forslaget med 33 stemmer for, 6 imod og 1 undlod.
      outcomes: adopted
      decidingCounts: 33 yes, 6 no, 1 abstain
      results: fail | pass
      counts: 8 yes, 31 no | 33 yes, 6 no, 1 abstain
    - da: Der var mødt 62 personer (43 husstande), 31 ud af 215 medlemmer.
      results: "-"
    - da: |-
        !Beslutning
        Indstillingen blev godkendt.
        For stemte: A, B, F og Ø.
        Imod stemte: C, Bo Ek (løsgænger).
      results: pass
      counts: "?"
      ballots: A yes | B yes | Bo Ek no | C no | F yes | Ø yes
    - da: |-
        Forslaget blev vedtaget.
        For stemte 18 (A, B og Ø).
        Imod stemte 7 (V).
      present: Anna Holm, Peter Lund, Ida Berg, Bo Ek og 21 medlemmer
      counts: 18 yes, 7 no
      ballots: A yes | B yes | V no | Ø yes
      reconciliation: consistent
    - da: |-
        !Beslutning
        Godkendt.
        For stemte: Ø (Bo Ek, Ada Holm), A. Imod stemte: V.
      ballots: A yes | Ada Holm yes | Bo Ek yes | V no
      ballotParties: A yes | V no | Ø yes | Ø yes
    - da: |-
        !Beslutning
        Godkendt. (Ø) stemte imod.
      results: pass
      ballots: Ø no
    - da: Forslaget blev vedtaget. Grønne Venner og Midten stemte imod.
      counts: "?"
      ballots: Grønne Venner no | Midten no
    - da: Forslaget blev vedtaget. Bo Ek (V) stemte imod.
      ballots: Bo Ek no
      ballotParties: V no
    - da: Alle stemte for, og forslaget blev vedtaget.
      ballots: "-"
    - da: Forslaget blev vedtaget. Ingen stemte imod.
      ballots: "-"
    - da: |-
        !Beslutning
        Regnskabet blev godkendt.
      results: "-"
    - da: |-
        !Beslutning
        Godkendt. Venstre kunne ikke tiltræde indstillingen.
      results: "-"
    - da: |-
        !Beslutning
        Bo Ek blev valgt uden modkandidater.
      results: "-"
    - da: |-
        !Beslutning
        «Godkendt.»
        Afstemning: For 4, imod 1, undlod 0.
      outcomes: adopted
      counts: 4 yes, 1 no, 0 abstain
    - de: Der Antrag wird mit 7 Ja-Stimmen, 5 Nein-Stimmen und 1 Enthaltung angenommen.
      results: pass
      counts: 7 yes, 5 no, 1 abstain
    - de: Der Änderung wird mit 91:25 Stimmen bei 1 Enthaltung zugestimmt.
      results: pass
      counts: 91 yes, 25 no, 1 abstain
    - de: Der Antrag wird mehrheitlich abgelehnt.
      results: fail
      counts: "?"
    - de: Die Satzung wird einstimmig beschlossen.
      results: pass
      counts: "?"
    - de: |-
        !Beschluss
        Genehmigt.
        Dafür: Ada Holm, Bo Ek Dagegen: Cleo Dahl
      ballots: Ada Holm yes | Bo Ek yes | Cleo Dahl no
    - de: «Der Antrag wird mit 39 Ja- gegen 16 Nein-Stimmen bei 3 Enthaltungen abgelehnt.»
      outcomes: rejected
      counts: 39 yes, 16 no, 3 abstain
    - de: «Der Antrag wird mit 12 gegen 3 Stimmen bei 2 Enthaltungen gutgeheissen.»
      outcomes: adopted
      counts: 12 yes, 3 no, 2 abstain
    - de: «Mit 41 Ja-Stimmen bei 11 Gegenstimmen und 6 Enthaltungen angenommen.»
      outcomes: adopted
      counts: 41 yes, 11 no, 6 abstain
    - en: It was moved and seconded to approve the plan. This motion was carried by majority vote. Two opposed.
      counts: 2 no
      ballots: "-"
    - en: It was moved and seconded to approve the plan. This motion was carried by majority vote. One opposed.
      counts: 1 no
      ballots: "-"
    - en: It was moved and seconded to approve the plan. This motion was carried by majority vote. Three abstained.
      counts: 3 abstain
      ballots: "-"
    - en: It was moved and seconded to approve the plan. This motion was carried by majority vote. Mr. Six opposed.
      ballots: Six no
    - en: Motion by Ada Holm, second by Bo Ek to approve the minutes. Motion carried 6-0.
      results: pass
      counts: 6 yes, 0 no
      mover: Ada Holm
      seconder: Bo Ek
    - en: Board Member Holm moved approval of the plan. Vice President Ek seconded the motion, which passed 5-0.
      results: pass
      counts: 5 yes, 0 no
      mover: Holm
      seconder: Ek
    - en: The minutes were moved for approval by Member Holm and seconded by Member Ek. Passed 3-0.
      results: pass
      counts: 3 yes, 0 no
      mover: Holm
      seconder: Ek
    - en: Bo Ek was nominated by Ada Holm to be Chair and supported by Eva Lund. Motion approved 4-0.
      results: pass
      counts: 4 yes, 0 no
      mover: Ada Holm
      seconder: Eva Lund
    - en: |-
        Adopted Motion (Holm – Ek) - SEE ATTACHED
        Ayes: Dahl, Ek, Holm (3); Nays: (0)
      results: pass
      counts: 3 yes, 0 no
      mover: Holm
      seconder: Ek
    - en: Holm moved to approve. Ek seconded. The motion carried by a 5-0 vote.
      results: pass
      counts: 5 yes, 0 no
      mover: Holm
      seconder: Ek
    - en: Holm moved to approve. Ek seconded. Motion failed 2-3.
      results: fail
      counts: 2 yes, 3 no
      mover: Holm
      seconder: Ek
    - en: Holm moved to approve. Ek seconded. Motion carried 5-1-1.
      results: pass
      counts: 5 yes, 1 no, 1 abstain
      mover: Holm
      seconder: Ek
    - en: "Holm moved approval. The motion was seconded by Ek and passed by the following voice vote: Ayes – 5; Noes – 0; Abstentions – 0."
      results: pass
      counts: 5 yes, 0 no, 0 abstain
      mover: Holm
      seconder: Ek
    - en: Holm moved approval. Ek seconded the motion, which carried by unanimous voice vote – 5.
      results: pass
      counts: 5 yes
      mover: Holm
      seconder: Ek
    - en: The motion by Holm, second by Ek, was defeated by a vote of 31 for and 38 against.
      results: fail
      counts: 31 yes, 38 no
      mover: Holm
      seconder: Ek
    - en: There was a vote of 4 out of 5 directors for the budget.
      results: pass
      counts: 4 yes
      mover: "?"
      seconder: "?"
    - en: Holm moved to approve. Ek seconded. Aye:4 Nay:0
      results: pass
      counts: 4 yes, 0 no
      mover: Holm
      seconder: Ek
    - en: Resolution 16-04 of 2013-06-10 was approved. There were 31 of 215 members present.
      results: "-"
    - en: |-
        Holm moved to approve. Ek seconded. Motion carried 3-0.
        Ayes: Ek, Holm. Nays: None.
      reconciliation: mismatch
    - en: |-
        Motion by Holm, second by Ek to approve the plan.
        Ayes: Wu, Lee, Holm.
        Noes: Ek.
        Motion carried.
      counts: 3 yes, 1 no
    - en: Motion by Holm, second by Ek to approve the plan. Crook-yes; Dahl-no; Ek-yes; Holm-yes.
      results: pass
      counts: 3 yes, 1 no
      method: roll-call
      ballots: Crook yes | Dahl no | Ek yes | Holm yes
    - en: "Motion by Holm, second by Ek to approve the plan. On the call for the question, the motion carried by the following roll call vote: Councilmembers Dahl: No; Van Ek: Aye; and Mayor Holm: Aye. Ayes: 2. Noes: 1."
      ballots: Dahl no | Holm yes | Van Ek yes
      reconciliation: consistent
    - en: |-
        Motion by Holm, second by Ek to approve the plan.
        The voting was as follows:
        For (3)
        Mr Dahl, Mrs Ek OBE, Sir Paul Holm
        Against (1)
        Ms Lund
        Abstain (0)
        Motion carried.
      counts: 3 yes, 1 no, 0 abstain
      ballots: Dahl yes | Ek yes | Lund no | Paul Holm yes
    - en: The minutes were approved by unanimous consent, excepting Mr. Hou who abstained.
      counts: 1 abstain
      ballots: Hou abstain
    - en: "Present: Holm, Ek, Dahl. Absent: Lund."
      results: "-"
    - en: Holm moved to approve. Ek seconded. All were in favor.
      results: pass
      majority: unanimous
    - en: The budget was approved unanimously.
      results: pass
      majority: unanimous
    - en: Holm moved to approve. Ek seconded. The motion carried by a majority vote.
      results: pass
      majority: majority
    - en: Holm moved to approve. Ek seconded. The motion carried on the casting vote of the Chair.
      results: pass
      majority: casting-vote
    - en: |-
        Holm made a motion to adopt the policy. Ek seconded the motion. Dahl made a subsidiary motion to delete section 5. The motion was seconded by Lund.
        The subsidiary motion was defeated by a vote of 31 for and 38 against. The main motion was approved.
      outcomes: adopted | rejected
    - en: |-
        The Board approved the project.
        The meeting adjourned with no objections.
      results: "-"
    - en: |-
        Moved by: Ann Ek
        Seconded by: Bo Holm
        «Be it resolved that the road be closed.»
        Carried
      outcomes: adopted
      results: pass
      mover: Ann Ek
      seconder: Bo Holm
    - en: |-
        Moved by: Ann Ek
        Seconded by: Bo Holm
        «Be it resolved that the road be closed.»
        Defeated
      outcomes: rejected
      results: fail
      mover: Ann Ek
      seconder: Bo Holm
    - en: |-
        «It was moved and seconded to paint the fence by the mill.»
        CARRIED
      outcomes: adopted
      results: pass
    - en: |-
        «It was moved and seconded to paint the fence by the mill.»
        DEFEATED (2 in favour, 3 opposed)
      outcomes: rejected
      results: fail
    - en: «Motion by Commissioner Ek, seconded by Commissioner Holm, to approve the minutes.» Vote. 4 Ayes. (Commissioner Lund abstained.) Motion approved.
      outcomes: adopted
      ballots: Lund abstain
    - en: «Motion by Commissioner Ek, seconded by Commissioner Holm, to approve the minutes.» Vote. 1 Aye. 2 Nays. (Commissioners Lund and Moe voted Nay.) Motion failed.
      outcomes: rejected
      ballots: Lund no | Moe no
    - en: |-
        !Resolved:
        «that Ann Ek be co-opted (4 votes to 2)»
      outcomes: elected
      counts: 4 yes, 2 no
    - en: |-
        Moved by Ek that the bylaw be read a third time and adopted.
        CARRIED
      outcomes: adopted
      results: pass
      mover: Ek
    - en: |-
        !Decision
        «The budget was approved.»
        For: 5; Against: 3; Abstentions: 0
      outcomes: adopted
      counts: 5 yes, 3 no, 0 abstain
    - en: |-
        !Decision
        The fees were raised.
        • Yes: 3
        • No: 1
        • Abstain: 0
      counts: 3 yes, 1 no, 0 abstain
    - en: |-
        !Decision
        Approved.
      results: "-"
    - es: La asamblea aprueba el presupuesto, con 12 votos a favor, 3 en contra y 2 abstenciones.
      results: pass
      counts: 12 yes, 3 no, 2 abstain
    - es: Con treinta y dos votos a favor queda aprobado el expediente.
      results: pass
      counts: 32 yes
    - fi: Lautakunta hyväksyi esityksen äänin 7-4.
      results: pass
      counts: 7 yes, 4 no
    - fi: Valtuusto päätti äänin 47 jaa, 2 ei, 1 tyhjä hyväksyä esityksen.
      results: pass
      counts: 47 yes, 2 no, 1 abstain
    - fi: Päätösesitys hyväksyttiin yksimielisesti.
      results: pass
      counts: "?"
    - fi: Ehdotus hyväksyttiin 2 äänellä 1 vastaan.
      results: pass
      counts: 2 yes, 1 no
    - fi: "Ei läsnä: Anna Mäki, Matti Lehto"
      results: "-"
    - fr: La délibération est adoptée par 20 voix pour, 3 contre et 2 abstentions.
      results: pass
      counts: 20 yes, 3 no, 2 abstain
    - fr: La motion est rejetée par 5 voix contre et 2 voix pour.
      results: fail
      counts: 2 yes, 5 no
    - fr: La délibération est adoptée par dix-sept voix pour et deux voix contre.
      results: pass
      counts: 17 yes, 2 no
    - fr: La proposition est acceptée à l'unanimité.
      results: pass
      counts: "?"
    - fr: |-
        !Décision :
        «Approuvé.»
        Vote : pour 6, contre 2, abstentions 0.
      outcomes: adopted
      counts: 6 yes, 2 no, 0 abstain
    - nl: Het voorstel wordt met 14 stemmen voor en 3 stemmen tegen aangenomen.
      results: pass
      counts: 14 yes, 3 no
    - nl: Het amendement wordt met 12 stemmen tegen en 9 stemmen voor verworpen.
      results: fail
      counts: 9 yes, 12 no
    - nl: De jaarrekening is met algemene stemmen goedgekeurd.
      results: pass
      counts: "?"
    - nl: Het voorstel wordt zonder hoofdelijke stemming aangenomen.
      results: "-"
    - nl: «Met 20 stemmen voor, 3 stemmen tegen en 2 onthoudingen wordt het plan goedgekeurd.»
      outcomes: adopted
      counts: 20 yes, 3 no, 2 abstain
    - nl: «Met 9 stemmen voor, 3 stemmen tegen en 2 onthoudingen keurt de raad het plan goed.»
      outcomes: adopted
      counts: 9 yes, 3 no, 2 abstain
    - nl: «Het voorstel wordt met 12 tegen 3 stemmen aangenomen.»
      outcomes: adopted
      counts: 12 yes, 3 no
    - no: Budsjettet ble vedtatt med 21 mot 6 stemmer.
      results: pass
      counts: 21 yes, 6 no
    - no: Forslaget falt med 17 mot 18 stemmer.
      results: fail
      counts: 17 yes, 18 no
    - no: Vedtatt FOR 13 MOT 0
      results: pass
      counts: 13 yes, 0 no
    - no: Forslaget vedtas ved akklamasjon.
      results: pass
      counts: "?"
    - pt: A proposta foi aprovada com 4 votos a favor, 2 votos contra e 1 abstenção.
      results: pass
      counts: 4 yes, 2 no, 1 abstain
    - pt: A ata foi aprovada por maioria, com duas abstenções.
      results: pass
      counts: 2 abstain
    - sv: Stämman beslutade enhälligt att bifalla motionen.
      results: pass
      counts: "?"
    - sv: Stämman beslutade med röstsiffrorna 19 mot 17 att bifalla förslaget.
      results: pass
      counts: 19 yes, 17 no
    - sv: Med 25 ja-röster mot 36 nej-röster beslutar fullmäktige avslå motionen.
      results: fail
      counts: 25 yes, 36 no
    - sv: Fullmäktige beslutar med 31 ja-röster, 18 nej-röster och 2 som avstår att bifalla förslaget.
      results: pass
      counts: 31 yes, 18 no, 2 abstain
- topic: Votes beside labels
  cases:
    - de: |-
        !Beschluss:
        Die Niederschrift wird genehmigt.
        Abstimmungsergebnis: 6 : 0
      outcomes: adopted
      results: pass
      counts: 6 yes, 0 no
    - de: Der Antrag auf ein neues Tor wurde mit großer Mehrheit abgelehnt.
      outcomes: rejected
      results: fail
      counts: "?"
    - de: |-
        !Beschluss:
        Das Einvernehmen wird nicht erteilt.
        Abstimmungsergebnis: 4 : 2
      outcomes: rejected
      results: pass
      counts: 4 yes, 2 no
    - en: |-
        Moved (Ek) and seconded (Holm)
        «To buy a pump for the well»
        !VOTE:
        3 members in the room
        Ann Ek, Chair (Millford) (Yes)
        Bo Holm (Yes)
        Ida Lund (No)
        Final status of the vote: Motion Passed
      outcomes: adopted
      mover: Ek
      seconder: Holm
      ballots: Ann Ek yes | Bo Holm yes | Ida Lund no
    - en: «The council approves the new pump.» Approved unanimously.
      majority: unanimous
    - es: |-
        El Sr. Lago pregunta por el puente. Sometido a votación, con cuatro votos a favor y dos votos en contra (Sr. Lago y Sra. Mar), se adopta el siguiente
        !ACUERDO
        Aprobar el presupuesto del puente.
      outcomes: adopted
      results: pass
      counts: 4 yes, 2 no
    - es: |-
        !Acuerdo
        Por unanimidad.
        «Aprobar la cuenta del mercado.»
      results: pass
      majority: unanimous
    - es: |-
        !ACUERDO
        Comprar la bomba para el pozo. CUATRO VOTOS A FAVOR.
      counts: 4 yes
    - es: |-
        !ACUERDO
        Comprar la bomba para el pozo. CUATRO VOTOS A FAVOR, UNO EN CONTRA del Reg. Juan Gil.
      counts: 4 yes, 1 no
    - es: «El concejo aprueba la bomba nueva.» Aprobado por unanimidad.
      majority: unanimous
    - fr: |-
        À l'unanimité des membres présents,
        !DÉCIDE
        d'acheter une pompe pour le puits.
      outcomes: adopted
      results: pass
      counts: "?"
    - fr: |-
        !Décision
        À l’unanimité.
        «Le conseil approuve le compte de la halle.»
      results: pass
      majority: unanimous
    - fr: «Le conseil approuve la nouvelle pompe.» Cette résolution, mise aux voix, est adoptée à l'unanimité.
      majority: unanimous
    - nl: |-
        !Stemming
        Met eenparigheid van stemmen
        !Besluit
        De notulen worden goedgekeurd.
      outcomes: adopted
      results: pass
      counts: "?"
    - nl: |-
        !Besluit
        Met eenparigheid van stemmen.
        «Artikel 1: De gemeenteraad keurt de rekening goed.»
      results: pass
      majority: unanimous
    - nl: |-
        !Besluit
        Met algemene stemmen
        «De gemeenteraad keurt de rekening goed.»
      results: pass
      majority: unanimous
    - nl: |-
        !Besluit
        Met 4 stemmen voor en 9 stemmen tegen.
        Het voorstel wordt verworpen.
      outcomes: rejected
      results: fail
      counts: 4 yes, 9 no
    - nl: Het voorstel wordt bij hoofdelijke stemming aangenomen met 12 stemmen voor en 3 stemmen tegen.
      method: roll-call
    - no: |-
        !Behandling:
        Ola Moe fremmet et forslag om 15 meter.
        !Votering:
        Forslaget fra Ola Moe falt med 3 mot 6 stemmer.
        Innstillingen ble vedtatt med 7 mot 2 stemmer.
        !Vedtak:
        Planen vedtas.
      outcomes: adopted
      results: fail | pass
      counts: 3 yes, 6 no | 7 yes, 2 no
    - no: |-
        !Saksprotokoll i Planutvalget - 27.02.2019
        !Behandling:
        Planen ble vedtatt med 3 mot 2 stemmer.
        !Vedtak:
        Planen vedtas.
        !Saksprotokoll i Formannskapet - 14.03.2019
        !Behandling:
        Saken ble utsatt med 7 mot 2 stemmer.
        !Vedtak:
        Saken utsettes.
      metOn: 2019-03-14
      metBy: Formannskapet
      outcomes: postponed
      results: pass
      counts: 7 yes, 2 no
    - sv: |-
        Bo Ek yrkade återremiss. Votering begärdes. Fem ledamöter röstade ja och två röstade nej.
        !Styrelsen beslöt
        att godkänna planen för hamnen.
      outcomes: adopted
      results: pass
      counts: 5 yes, 2 no
- topic: Movers
  cases:
    - en: «Motion (Ek)/Second (Holm) to buy the pump for the well.» Motion unanimous.
      outcomes: adopted
      results: pass
      mover: Ek
      seconder: Holm
    - en: «Motion/Second (Ek/Holm) to buy the pump for the well.» Motion unanimous.
      outcomes: adopted
      results: pass
      mover: Ek
      seconder: Holm
    - en: «Motion/Second, (Ek, Holm) to buy the pump for the well.» Motion unanimous.
      outcomes: adopted
      results: pass
      mover: Ek
      seconder: Holm
    - en: "Motion (Ek): buy the pump for the well. Second (Holm). Motion unanimous."
      outcomes: adopted
      results: pass
      mover: Ek
      seconder: Holm
    - en: «A gift of $100 to the fire brigade. Motion by Trustee Ek, seconded by Trustee Holm.» Motion carried.
      outcomes: adopted
    - en: "«A gift of $100 to the fire brigade. Motion to approve: Trustee Ek, seconded by Trustee Holm.» Motion carried."
      outcomes: adopted
    - en: «The chair asked for a motion to pay the bills. Member Ek so moved; Member Holm seconded.» Motion carried.
      outcomes: adopted
      miss: { texts: The chair asked for a motion to pay the bills }
    - en: «The minutes of May were presented. Member Ek moved to accept, Member Holm seconded.» Motion carried.
      outcomes: adopted
    - en: "A gift to the fire brigade. Motion by: Trustee Ek – yes, seconded by Trustee Holm. Roll call as follows: Trustee Ek – yes, Trustee Holm – yes, Trustee Lund – yes."
      counts: 3 yes
    - en: The minutes were approved as presented. M/S Holm/Ek.
      results: pass
      mover: Holm
      seconder: Ek
    - en: |-
        The minutes of the last meeting were approved.
        Proposed by Cllr Holm, seconded by Cllr Ek.
      results: pass
      mover: Holm
      seconder: Ek
    - en: "The minutes were approved. Prop: Cllr Holm, Sec: Cllr Ek."
      results: pass
      mover: Holm
      seconder: Ek
    - en: Mr Holm proposed, and Mrs Ek seconded that the minutes were a true record, and this was confirmed by all present.
      results: pass
      mover: Holm
      seconder: Ek
    - en: RESOLVED unanimously to raise the fee (proposed Cllr Holm, seconded Cllr Ek).
      results: pass
      mover: Holm
      seconder: Ek
    - en: It was proposed by Cllr Holm, seconded by Cllr Ek and RESOLVED that the minutes be signed as a correct record.
      results: pass
      mover: Holm
      seconder: Ek
    - en: Ada Holm moved to adjourn, seconded by Bo Ek. Motion carried.
      results: pass
      mover: Ada Holm
      seconder: Bo Ek
    - en: Ada Holm moved and Bo Ek seconded the motion to approve the agenda, which carried unanimously.
      results: pass
      mover: Ada Holm
      seconder: Bo Ek
    - en: COUNCIL MEMBER HOLM MOVED, COUNCIL MEMBER EK SECONDED, TO APPROVE THE PLAN. MOTION CARRIED.
      results: pass
      mover: HOLM
      seconder: EK
    - en: "MOVED by Cr Holm, seconded by Cr Ek: That the plan be adopted. CARRIED"
      results: pass
      mover: Holm
      seconder: Ek
    - en: A motion was made to pay the bill by Trustee Holm, seconded by Trustee Ek. Motion passes.
      results: pass
      mover: Holm
      seconder: Ek
    - en: The agenda was approved after motion by Holm and second by Ek.
      results: pass
      mover: Holm
      seconder: Ek
    - en: On motion of Ms. Holm, seconded by Dr. Ek, the Board approved the plan.
      results: pass
      mover: Holm
      seconder: Ek
    - en: Trustee Holm said the roof leaks and made a motion to mend it. The motion was seconded by Trustee Ek. Motion carried.
      results: pass
      mover: Holm
      seconder: Ek
    - en: A motion made by Ada Holm to accept the report was seconded and approved.
      results: pass
      mover: Ada Holm
      seconder: "?"
    - en: Holm moved to approve. Ek seconded. Motion carried.
      results: pass
      mover: Holm
      seconder: Ek
    - en: |-
        M/S/C (Ek/Holm) to buy the pump for the well.
        The motion was declared carried.
      results: pass
      mover: Ek
      seconder: Holm
    - en: |-
        Motion (Ek/Holm) to buy the pump for the well. Carried.
        The motion was declared carried.
      results: pass
      mover: Ek
      seconder: Holm
    - en: |-
        Motion by Ek/Holm to buy the pump for the well. Carried.
        The motion was declared carried.
      results: pass
      mover: Ek
      seconder: Holm
    - en: |-
        Councillor Ek, seconded by Councillor Holm, moved that the pump be bought.
        The motion was declared carried.
      results: pass
      mover: Ek
      seconder: Holm
    - en: |-
        The bills were approved – proposed Ek, seconded Holm:
        The motion was declared carried.
      results: pass
      mover: Ek
      seconder: Holm
    - en: |-
        Moved (Ek) and seconded (Holm) to buy the pump for the well.
        The motion was declared carried.
      results: pass
      mover: Ek
      seconder: Holm
    - en: |-
        Ek so moved, Holm seconded, all aye.
        The motion was declared carried.
      results: pass
      mover: Ek
      seconder: Holm
    - en: |-
        Moved by Ek, seconded by Holm THAT Council buy the pump. CARRIED
        The motion was declared carried.
      results: pass
      mover: Ek
      seconder: Holm
    - en: "«MOTION TO BUY THE PUMP FOR THE WELL» – B. EK SECONDED: A. HOLM ACCEPTED: UNANIMOUS"
      outcomes: adopted
      results: pass
      mover: B. EK
      seconder: A. HOLM
    - en: "«MOTION TO BUY THE PUMP FOR THE WELL» – B. EK SECONDED: A. HOLM DEFEATED: 2 – 5"
      outcomes: rejected
      results: fail
      mover: B. EK
      seconder: A. HOLM
    - en: |-
        !Motion:
        To buy the pump for the well (Ek/Holm)
        MOTION APPROVED 7 YES – 2 NO
      counts: 7 yes, 2 no
      mover: Ek
      seconder: Holm
    - en: IT WAS MOVED AND SECONDED that the pump be bought. CARRIED
      mover: "?"
      seconder: "?"
    - en: |-
        It was proposed by Cllr. A. Ek
        Seconded by Cllr. B. Holm
        And Resolved:
        “That we the Members of the Council approve the sale of the land.”
      results: pass
      mover: A. Ek
      seconder: B. Holm
    - en: On the proposal of Cllr. A. Ek and seconded by Cllr. B. Holm, Ms. Lund was elected to the Board.
      results: pass
      mover: A. Ek
      seconder: B. Holm
    - en: The Committee agreed, by 5 votes to 1, to ask the tenants.
      counts: 5 yes, 1 no
    - en: |-
        It was moved and seconded
        «That the pump be bought for the well.»
        CARRIED
      outcomes: adopted
    - en: |-
        Ek moved to buy the pump, seconded by Holm.
        The motion was lost on a vote of 3 to 4.
      counts: 3 yes, 4 no
    - en: |-
        Ek moved to buy the pump, seconded by Holm.
        The motion was rejected by 4 votes to 3.
      counts: 3 yes, 4 no
    - en: |-
        Adopted Item
        Ayes: Ek, Holm, Lund, Berg (4); Nays: (0)
      title: MOTION (EK - HOLM) relative to the pier.
      mover: EK
      seconder: HOLM
- topic: Consent
  cases:
    - da: |-
        Punkt 3-5 blev enstemmigt godkendt under ét, bortset fra punkt 4.
        !3. Skatepark
        !4. Festival
        !5. Tennis
      appliesTo: i3 | i5
    - de: |-
        Die Punkte 3 bis 5 mit Ausnahme von TOP 4 werden en bloc einstimmig beschlossen.
        !3. Skatepark
        !4. Festival
        !5. Tennis
      appliesTo: i3 | i5
    - en: |-
        Holm moved to approve items 3-5, excluding item 4. Motion carried.
        !3. Skatepark
        !4. Festival
        !5. Tennis
      appliesTo: i3 | i5
    - en: |-
        Holm moved to approve items 3 to 5 except 4. Motion carried.
        !3. Skatepark
        !4. Festival
        !5. Tennis
      appliesTo: i3 | i5
    - en: |-
        At the request of Lund, item 4 was pulled. Holm moved to approve the consent agenda, items 3, 4 and 5. Motion carried.
        !3. Skatepark
        !4. Festival
        !5. Tennis
      appliesTo: i3 | i5
    - en: |-
        The consent calendar consists of items 3 through 5. Lund pulled item 4. Holm moved to approve the consent calendar. Motion carried.
        !3. Skatepark
        !4. Festival
        !5. Tennis
      appliesTo: i3 | i5
    - en: |-
        Items 3 and 5 were approved unanimously en bloc.
        !3. Skatepark
        !4. Festival
        !5. Tennis
      appliesTo: i3 | i5
    - es: |-
        Se aprueban en bloque por unanimidad los puntos 3 a 5, excepto el punto 4.
        !3. Skatepark
        !4. Festival
        !5. Tennis
      appliesTo: i3 | i5
    - fi: |-
        Kohdat 3 ja 5 hyväksyttiin yksimielisesti yhdellä päätöksellä.
        !3. Skatepark
        !4. Festival
        !5. Tennis
      appliesTo: i3 | i5
    - fr: |-
        Les points 3 à 5, sauf le point 4, sont adoptés en bloc à l'unanimité.
        !3. Skatepark
        !4. Festival
        !5. Tennis
      appliesTo: i3 | i5
    - nl: |-
        De hamerstukken, agendapunten 3 t/m 5 behalve punt 4, worden unaniem aangenomen.
        !3. Skatepark
        !4. Festival
        !5. Tennis
      appliesTo: i3 | i5
    - no: |-
        Sakene 3 og 5 ble enstemmig vedtatt under ett.
        !3. Skatepark
        !4. Festival
        !5. Tennis
      appliesTo: i3 | i5
    - pt: |-
        Os pontos 3 e 5 foram aprovados em bloco por unanimidade.
        !3. Skatepark
        !4. Festival
        !5. Tennis
      appliesTo: i3 | i5
    - sv: |-
        Punkterna 3 till 5 utom punkt 4 godkändes enhälligt i klump.
        !3. Skatepark
        !4. Festival
        !5. Tennis
      appliesTo: i3 | i5
- topic: Ballots
  cases:
    - da: |-
        !Beslutning
        For stemte 10: Socialdemokratiet og Det Radikale Venstre.
        Imod stemte 6: Venstre.
        Dansk Folkeparti (1) undlod at stemme.
        Planen er vedtaget.
      counts: 10 yes, 6 no, 1 abstain
      ballots: Dansk Folkeparti abstain | Det Radikale Venstre yes | Socialdemokratiet yes | Venstre no
    - da: |-
        !Beslutning
        Godkendt. 5 stemte for, og 2 (Ann Ek og Bo Holm) stemte imod.
      results: pass
      counts: 5 yes, 2 no
      ballots: Ann Ek no | Bo Holm no
    - de: |-
        Der Haushalt wurde beschlossen.
        Ja: 12 Stimmen
        Nein: 0 Stimmen
      counts: 12 yes, 0 no
      ballots: "-"
    - de: |-
        !Beschluss
        Die Straße wird gesperrt.
        dafür: 5 (4 SPD, 1 BÜNDNIS 90/DIE GRÜNEN)
        dagegen: 3 (3 CDU)
        Enth.: 1 (1 FDP)
      counts: 5 yes, 3 no, 1 abstain
      ballots: BÜNDNIS 90/DIE GRÜNEN yes | CDU no | FDP abstain | SPD yes
    - de: |-
        !Beschluss:
        Der Antrag wird mit 31 zu 12 Stimmen abgelehnt.
      results: fail
      counts: 12 yes, 31 no
      ballots: "-"
    - en: |-
        The budget was approved.
        Roll call vote: Ayes: Holm, Ek, Dam. Nays: Lund.
      ballots: Dam yes | Ek yes | Holm yes | Lund no
    - en: |-
        The budget was approved.
        AYES: Mayor Pro tem Holm, Council member Ek
        NOES: Vice chair Lund
      ballots: Ek yes | Holm yes | Lund no
    - en: |-
        The budget was approved.
        For 12
        Against 3
        Abstained 1
      counts: 12 yes, 3 no, 1 abstain
      ballots: "-"
    - en: |-
        Ms. Holm moved to approve the plan.
        AYE – Holm, Ek, Dam NAY – Lund
        Motion carried.
      counts: 3 yes, 1 no
      ballots: Dam yes | Ek yes | Holm yes | Lund no
    - en: |-
        Ms. Holm moved to approve the plan.
        For (2): Councillor A. Dam, Mayor N.
        Ek
        Opposed (1): B. Lund
        Motion Carried (2 to 1)
      counts: 2 yes, 1 no
      ballots: A. Dam yes | B. Lund no | N. Ek yes
    - es: El Pleno, por siete votos a favor (Verdes), ninguno en contra y dos abstenciones (Lista Sol), aprueba la propuesta.
      results: pass
      counts: 7 yes, 0 no, 2 abstain
      ballots: Lista Sol abstain | Verdes yes
    - es: El Pleno aprueba la ordenanza por mayoría, con el voto en contra del Sr. Prado y la abstención de la Sra. Melo.
      results: pass
      counts: 1 no, 1 abstain
      ballots: Melo abstain | Prado no
    - es: El Pleno acuerda por unanimidad de los nueve concejales presentes aprobar la moción.
      results: pass
      counts: 9 yes
      ballots: "-"
    - fr: |-
        Le budget est adopté.
        POUR 12
        CONTRE 3
        ABSTENTION 0
      counts: 12 yes, 3 no, 0 abstain
      ballots: "-"
    - fr: |-
        Le conseil municipal décide de maintenir les tarifs.
        Votants : 12 – Pour : 10 – Contre : 2 (M. MOREL, Mme PETIT) – Abstention : 0
      results: pass
      counts: 10 yes, 2 no, 0 abstain
      ballots: MOREL no | PETIT no
    - fr: Le conseil municipal adopte la motion à la majorité, avec une abstention de Mme Petit.
      results: pass
      counts: 1 abstain
      ballots: Petit abstain
    - fr: |-
        Le Conseil Municipal, après en avoir délibéré, à l’unanimité des membres présents :
        – APPROUVE le plan de financement ;
        – SOLLICITE les subventions correspondantes ;
        – AUTORISE Monsieur le Maire à signer.
      results: pass
      counts: "?"
      ballots: "-"
      outcomes: adopted
    - nl: |-
        !Besluit
        De motie wordt aangenomen.
        voor 78% VVD (4), Lokaal Belang (3) tegen 22% D66 (2)
      counts: 7 yes, 2 no
      ballots: D66 no | Lokaal Belang yes | VVD yes
    - nl: |-
        !Besluit
        met 2 ja-stemmen (An Maes, Jan Peeters)
        1 onthouding (Els Claes)
        Artikel 1: Het bestek wordt goedgekeurd.
      counts: 2 yes, 1 abstain
      ballots: An Maes yes | Els Claes abstain | Jan Peeters yes
    - no: |-
        !Votering:
        Innstillingen ble vedtatt med 7 mot 2 stemmer.
        Forslaget fra Ola Moe falt med 2 mot 7 stemmer.
        !Vedtak:
        Planen vedtas.
      outcomes: adopted
      decidingCounts: 7 yes, 2 no
    - no: |-
        !Vedtak
        Forslaget fra Ek fikk 2 stemmer (Ek, Holm) og falt.
      results: fail
      counts: 2 yes
      ballots: Ek yes | Holm yes
    - pt: A Câmara deliberou, por maioria, com a abstenção da Senhora Vereadora Rita Prado, aprovar a ata.
      results: pass
      counts: 1 abstain
      ballots: Rita Prado abstain
    - pt: A Câmara deliberou, por maioria, com duas abstenções, dos Senhores Vereadores Rui Prado e Ana Melo, aprovar a ata.
      results: pass
      counts: 2 abstain
      ballots: Ana Melo abstain | Rui Prado abstain
    - pt: A Câmara deliberou, por maioria, com duas abstenções, Aprovar a ata da reunião.
      results: pass
      counts: 2 abstain
      ballots: "-"
    - pt: A Câmara deliberou, com cinco votos a favor e nenhum voto contra, aprovar a proposta.
      results: pass
      counts: 5 yes, 0 no
      ballots: "-"
- topic: Several votes
  cases:
    - da: |-
        !Beslutning
        «Ved afstemning fik Ida Lund 9 stemmer og Bo Ek 7 stemmer. Ida Lund er valgt.»
      results: pass
      counts: "?"
    - da: Ved håndsoprækning stemte 8 for og 14 imod. Forslaget blev dermed forkastet.
      results: fail
      counts: 8 yes, 14 no
    - da: Bo Ek foreslog, at skuret males grønt. Ida Lund var enig. Forslaget blev vedtaget med 5 stemmer mod 2.
      results: pass
      mover: Bo Ek
      seconder: "?"
      miss: { seconder: Ida Lund }
    - en: The apologies were accepted. Ann Ek/Bo Holm. Carried
      results: pass
      mover: Ann Ek
      seconder: Bo Holm
    - en: «That Ida Lund be appointed to review the accounts.» Ann Ek/Bo Holm. Carried
      results: pass
      mover: Ann Ek
      seconder: Bo Holm
    - en: |-
        !MOTION
        “That the fee be raised to $20.” Moved Ann Ek, seconded Bo Holm. Carried unanimously.
      results: pass
      mover: Ann Ek
      seconder: Bo Holm
    - fi: Hankkeen puolesta annettiin 3 402 ääntä ja vastaan 1 518 ääntä. Päätettiin toteuttaa hanke.
      results: pass
      counts: 3402 yes, 1518 no
    - fi: |-
        !Käsittely
        Äänestyksessä annettiin 2 JAA-ääntä (Ek, Holm) ja 1 EI-ääntä (Lund).
        !Päätös
        Lautakunta hyväksyi ehdotuksen äänin 2 - 1.
      ballots: Ek yes | Holm yes | Lund no
    - nl: |-
        !Besluit
        Het voorstel is verworpen, de meerderheid is niet gehaald.
        Stemmen voor: 7, tegen: 5
      results: fail
      counts: 7 yes, 5 no
    - no: |-
        !Votering:
        Forslaget fra Ola Moe fikk 3 stemmer og falt. Innstillingen ble vedtatt med 6 mot 3 stemmer.
        !Vedtak:
        Planen vedtas.
      results: fail | pass
      counts: 3 yes | 6 yes, 3 no
    - no: |-
        !Enstemmig vedtak:
        Planen vedtas.
      results: pass
      counts: "?"
    - sv: Förvaltningen föreslår att hyra två rum. Förslaget bifölls med 3 röster för och 2 emot.
      results: pass
      mover: "?"
      seconder: "?"
- topic: Voters in the attendance
  present: Anna Holm, Peter Lund, Eva Lund, Ida Berg, Karl Dahl, Otto Falk, Jr., Otto Falk, Sr.
  cases:
    - da: Forslaget blev vedtaget med stemmerne 4-2-1.
      counts: 4 yes, 2 no, 1 abstain
      ballotIds: "-"
    - da: |-
        Forslaget blev vedtaget.
        For (3)
        Anna Holm, Peter Lund, Karl Dahl
        Imod (1)
        Ida Berg
      counts: 3 yes, 1 no
      ballotIds: p1 yes | p2 yes | p4 no | p5 yes
    - de: Der Antrag wird mit 4:2:1 Stimmen angenommen.
      counts: 4 yes, 2 no, 1 abstain
      ballotIds: "-"
    - de: |-
        Der Antrag wird angenommen.
        Ja: Falk jun., Holm, Lund, P.
        Nein: Falk sen., Berg
      counts: 3 yes, 2 no
      ballotIds: p1 yes | p2 yes | p4 no | p6 yes | p7 no
    - de: |-
        Der Antrag wird angenommen.
        Dafür (3)
        Anna Holm, Peter Lund, Karl Dahl
        Dagegen (1)
        Ida Berg
      counts: 3 yes, 1 no
      ballotIds: p1 yes | p2 yes | p4 no | p5 yes
    - en: |-
        Holm moved to adopt the plan.
        Ayes: Falk, Jr., Holm and Lund, E.
        Nays: Lund, P., Falk, Sr.
      counts: 3 yes, 2 no
      ballotIds: p1 yes | p2 no | p3 yes | p6 yes | p7 no
    - en: |-
        Holm moved to adopt the plan.
        Ayes: P. Lund, Falk Jr., Holm
        Nays: Lund E.
      counts: 3 yes, 1 no
      ballotIds: p1 yes | p2 yes | p3 no | p6 yes
    - en: |-
        Holm moved to adopt the plan.
        Ayes: Lund, Peter; Holm, Anna
        Nays: Lund (Eva)
      counts: 2 yes, 1 no
      ballotIds: p1 yes | p2 yes | p3 no
    - en: "Holm moved to adopt the plan. Roll call: Lund, P. - yes; Lund, E. - no; Falk, Jr. - yes."
      counts: 2 yes, 1 no
      ballotIds: p2 yes | p3 no | p6 yes
    - en: |-
        Holm moved to adopt the plan.
        Ayes: Holm, B3rg, Dahl
        Nays: E. Lund
        Motion carried 3-1.
      counts: 3 yes, 1 no
      ballotIds: "? yes | p1 yes | p3 no | p5 yes"
    - en: Holm moved to adopt the plan. Motion carried 4-2-1, with Berg and E. Lund opposed and Dahl abstaining.
      counts: 4 yes, 2 no, 1 abstain
      ballotIds: p3 no | p4 no | p5 abstain
    - en: Holm moved to adopt the plan. Motion carried 5-1-1 (Berg opposed, Dahl absent).
      counts: 5 yes, 1 no, 1 absent
      ballotIds: p4 no
    - en: "Holm moved to adopt the plan. Motion carried 5-1-1 (No: Berg; Abstain: Dahl)."
      counts: 5 yes, 1 no, 1 abstain
      ballotIds: p4 no | p5 abstain
    - en: Holm moved to adopt the plan. Motion carried (6-0-1). Dahl was absent.
      counts: 6 yes, 0 no, 1 absent
      ballotIds: "-"
    - en: Holm moved to adopt the plan. Motion carried 4/2/1.
      counts: 4 yes, 2 no, 1 abstain
      ballotIds: "-"
    - en: Holm moved to adopt the plan. Motion carried 3-1-1-2.
      counts: 3 yes, 1 no, 1 abstain, 2 absent
      ballotIds: "-"
    - en: |-
        Holm moved to adopt the plan. A recorded vote was taken.
        For (3)
        Councillors Holm, P Lund and Dahl.
        Against (1)
        Councillor Berg.
        Abstentions (0)
        The motion was carried.
      counts: 3 yes, 1 no, 0 abstain
      ballotIds: p1 yes | p2 yes | p4 no | p5 yes
    - en: |-
        Holm moved to adopt the plan.
        !For the motion (3)
        Anna Holm, Peter Lund, Karl Dahl
        !Against the motion (1)
        Ida Berg
      counts: 3 yes, 1 no
      ballotIds: p1 yes | p2 yes | p4 no | p5 yes
    - en: |-
        Holm moved to adopt the plan.
        !For (3)
        Anna Holm, Peter Lund, Karl Dahl
        !Against (1)
        Ida Berg
      counts: 3 yes, 1 no
      ballotIds: p1 yes | p2 yes | p4 no | p5 yes
    - es: |-
        Se aprueba la propuesta.
        A favor (3)
        Anna Holm, Peter Lund, Karl Dahl
        En contra (1)
        Ida Berg
      counts: 3 yes, 1 no
      ballotIds: p1 yes | p2 yes | p4 no | p5 yes
    - fi: |-
        Ehdotus hyväksyttiin.
        Jaa (3)
        Anna Holm, Peter Lund, Karl Dahl
        Ei (1)
        Ida Berg
      counts: 3 yes, 1 no
      ballotIds: p1 yes | p2 yes | p4 no | p5 yes
    - fr: |-
        La proposition est adoptée.
        Pour (3)
        Anna Holm, Peter Lund, Karl Dahl
        Contre (1)
        Ida Berg
      counts: 3 yes, 1 no
      ballotIds: p1 yes | p2 yes | p4 no | p5 yes
    - nl: |-
        Het voorstel wordt aangenomen.
        Voor (3)
        Anna Holm, Peter Lund, Karl Dahl
        Tegen (1)
        Ida Berg
      counts: 3 yes, 1 no
      ballotIds: p1 yes | p2 yes | p4 no | p5 yes
    - no: |-
        Forslaget ble vedtatt.
        For (3)
        Anna Holm, Peter Lund, Karl Dahl
        Mot (1)
        Ida Berg
      counts: 3 yes, 1 no
      ballotIds: p1 yes | p2 yes | p4 no | p5 yes
    - pt: |-
        A proposta foi aprovada.
        A favor (3)
        Anna Holm, Peter Lund, Karl Dahl
        Contra (1)
        Ida Berg
      counts: 3 yes, 1 no
      ballotIds: p1 yes | p2 yes | p4 no | p5 yes
    - sv: |-
        Förslaget antogs.
        Ja (3)
        Anna Holm, Peter Lund, Karl Dahl
        Nej (1)
        Ida Berg
      counts: 3 yes, 1 no
      ballotIds: p1 yes | p2 yes | p4 no | p5 yes
- topic: Votes add up
  present: Anna Holm, Peter Lund, Ida Berg, Bo Ek, Cleo Dahl, Eva Moe, Jon Falk
  cases:
    - de: |-
        !Beschluss:
        Die Satzung wird beschlossen.
        Abstimmung Ziffer 3 Ja 5 Nein 2
      counts: 5 yes, 2 no
    - de: |-
        !Beschluss:
        Die Satzung wird beschlossen.
        Abstimmung: 5 Ja 2 Nein 14 Gäste
      counts: 5 yes, 2 no
    - de: Der Antrag wird mit 5 Stimmen gegen 2 Stimmenthaltungen angenommen.
      counts: 5 yes, 2 abstain
    - en: Holm moved to adopt the ordinance, seconded by Ek. Adopted 214-19.
      counts: "?"
      mismatch: warning
    - en: |-
        Holm moved to adopt the ordinance, seconded by Ek.
        Ayes (2): Holm, Lund, Berg
        Nays (1): Ek
      counts: 1 no
      mismatch: warning
    - en: |-
        Holm moved to adopt the ordinance, seconded by Ek.
        Ayes: 2. Nays: 5.
        Motion carried.
      results: "?"
      mismatch: warning
    - en: "Holm moved to adopt the ordinance, seconded by Ek. VOTING YES: HOLM, LUND, BERG. VOTING NO: NO ONE."
      counts: 3 yes, 0 no
      mismatch: "-"
    - en: The ordinance had its first reading, and no vote was taken.
      results: "-"
    - da: |-
        !Beslutning
        Godkendt.
        For stemte: Havnelisten, Bylisten og Grønne Venner.
        Imod stemte: Midten.
      counts: "?"
      mismatch: "-"
- topic: A tally that no words give to another meeting
  cases:
    - no: |-
        !Votering:
        Rådmannens forslag ble vedtatt med 11 mot 4 stemmer.
        !Vedtak:
        Kaia bygges ut.
      decidingCounts: 11 yes, 4 no
    - no: |-
        !Saksopplysninger
        Kommunestyret vedtok planen med 11 mot 4 stemmer i 2019.
        !Vedtak:
        Kaia bygges ut.
      counts: "-"
