- topic: Nobody votes both ways on one motion
  present: Karen Holm (A), Jens Bruun (V), Mette Skov (F), Ole Friis (C), Lise Dam (A), Per Vang (O), Ida Kjær (V)
  cases:
    - da: |-
        !Indstilling
        Direktionen indstiller, at Søvej 4 sælges.
        !Beslutning
        Venstre stillede ændringsforslag om at udleje ejendommen. For stemte 3 (V, C). Imod stemte 4 (A, F, O). Ændringsforslaget bortfaldt. Indstillingen blev godkendt. Liste V stemte imod med undtagelse af Ida Kjær, der stemte for.
      ballots: A no | C yes | F no | O no | V yes | V no
- topic: A member who takes no position abstains
  present: Ib Holm, Lis Berg, Per Krog, Ane Dahl, Bo Vang
  cases:
    - da: |-
        !Indstilling
        Administrationen indstiller, at handleplanen godkendes.
        !Beslutning
        Anbefales.
        Lis Berg (F) og Ane Dahl (A) undlod at tage stilling.
      outcomes: recommended
      ballots: Ane Dahl abstain | Lis Berg abstain
    - da: |-
        !Beslutning
        Udvalget undlod at tage stilling til sagen.
      ballots: "-"
- topic: Each of an item's votes keeps its seconder
  cases:
    - en: |-
        Ek made a motion to close the hearing, Holm supported, all in favor, motion carried.
        Lund made a motion to approve the road budget, Berg supported, all in favor, motion carried.
      mover: Ek | Lund
      seconder: Holm | Berg
