# The format is described in ../item-facts.ts.
- topic: A plain award counts
  cases:
    - en: Approved RC 2021-40 WA 7 in the amount of $128,650 for Orrin Vale to help the City with its hazard plan. Motion carried 4-0.
      counted: "128650"
    - en: Approved PO 2030-12 in the amount of $57,100 with Quill Lawn & Tractor to move twelve trees. Motion carried 4-0.
      counted: "57100"
    - en: Approved RC 2030-10 in the amount of $151,000 for Quill Engineering, Inc. to inspect the bridge, and authorized the Manager to sign any amendments. Motion carried 4-0.
      counted: "151000"
    - en: Approved the contract with Quill Engineering for $249,000 and a $25,000 contingency, and authorized the Manager to sign change orders. Motion carried 4-0.
      counted: "249000 | 25000"
    - en: Approved Amendment No. 3 to the contract with Quill Builders in the amount of $265,000, and approved a $26,000 contingency. Motion carried 4-0.
      counted: "265000 | 26000"
    - en: Approved Change Order 2 for $54,000 with Quill Paving, plus a 10% allowance of $5,400 for extra work. Motion carried 4-0.
      counted: "54000 | 5400"
- topic: A cut is not spent
  cases:
    - en: Resolved that the grant to Oakley Theatre be reduced by £750.
      counted: "-"
    - en: Resolved to cut the annual grant to Oakley Theatre by £750 to £2,000.
      counted: "-"
    - en: Resolved to pay Quill Trees £750 for the reduction of the hedge.
      counted: "750"
    - en: Resolved to accept the quote for the crown reduction by Quill Trees at £750.
      counted: "750"
    - da: Udvalget besluttede, at tilskuddet til Klitby Teater nedsættes med 75.000 kr.
      counted: "-"
    - da: Udvalget besluttede at reducere tilskuddet til Klitby Teater med 75.000 kr.
      counted: "-"
    - "no": "Vedtak: Tilskuddet til Fjordvik Teater reduseres med kr 75 000."
      counted: "-"
    - sv: Styrelsen beslutar att minska bidraget till Ekeby Teater med 75 000 kr.
      counted: "-"
    - de: "Beschluss: Der Zuschuss an den Musikverein Auental wird um 500 € auf 900 € gekürzt."
      counted: "-"
    - nl: De raad besluit de subsidie aan Stichting Eikdal met € 5.000 te verlagen.
      counted: "-"
    - fr: Le conseil municipal décide de réduire la subvention au Club des Chênes de 500 €.
      counted: "-"
    - es: Se acuerda reducir la subvención al Club El Robledo en 500 euros.
      counted: "-"
    - pt: A Câmara deliberou reduzir o subsídio ao Clube Naval em 500 €.
      counted: "-"
    - fi: "Päätös: Hallitus päätti pienentää avustusta 500 euroa."
      counted: "-"
- topic: A grant counts without the cost of the project
  cases:
    - en: Resolved to pay £500 to Oakley Scouts towards a new roof, which will cost £12,000.
      counted: "500"
    - en: Resolved to grant £500 to Oakley Scouts for a new roof. The roof will cost £12,000.
      counted: "500"
    - en: Resolved to grant £500 to Oakley Scouts and to buy a mower costing £900.
      counted: "500 | 900"
    - da: Udvalget bevilgede 20.000 kr. i tilskud til Klitby Roklubs nye bro, som koster 300.000 kr.
      counted: "20000"
    - de: "Beschluss: Der TSV Auental erhält einen Zuschuss von 2.000 € für das Dach, das 30.000 € kostet."
      counted: "2000"
    - da: Udvalget bevilgede 25.000 kr. til Klitby Roklub til en ny bro, der koster 400.000 kr.
      counted: "25000"
    - en: Resolved to award £400 to Oakley Choir for a tour, which has a budget of £6,000.
      counted: "400"
- topic: The decision's sum replaces the recommended one
  title: Grant
  cases:
    - da: |-
        !Indstilling
        Forvaltningen indstiller, at der bevilges 150.000 kr. til Klitby Roklub.
        !Beslutning
        Udvalget bevilgede 100.000 kr.
      counted: "100000"
    - da: |-
        !Indstilling
        Forvaltningen indstiller, at der bevilges 150.000 kr. til Klitby Roklub.
        !Beslutning
        Indstillingen godkendt, idet der dog kun bevilges 100.000 kr.
      counted: "100000"
    - da: |-
        !Indstilling
        Forvaltningen indstiller, at der bevilges 150.000 kr. til Klitby Roklub.
        !Beslutning
        Indstillingen godkendt. Udvalget bevilgede yderligere 10.000 kr.
      counted: "150000 | 10000"
    - en: |-
        !Recommendation
        That a grant of £1,500 be made to Oakley Rowing Club.
        !Decision
        The recommendation was approved, with a grant of £1,000.
      counted: "1000"
    - sv: |-
        !Förslag till beslut
        Att bevilja Ekeby Roddklubb 50 000 kr.
        !Beslut
        Nämnden beviljar 30 000 kr.
      counted: "30000"
- topic: A point that is not approved is not spent
  title: Tilskud til foreninger
  cases:
    - da: |-
        !Indstilling
        Forvaltningen indstiller,
        1. at der bevilges 15.000 kr. til Klitby Roklub
        2. at der bevilges 40.000 kr. til Klitby Skakklub
        !Beslutning
        Ad 1: Godkendt.
        Ad 2: Ikke godkendt.
      counted: "15000"
    - da: |-
        !Indstilling
        Forvaltningen indstiller,
        1. at der bevilges 15.000 kr. til Klitby Roklub
        2. at der bevilges 40.000 kr. til Klitby Skakklub
        !Beslutning
        Punkt 1 godkendt. Punkt 2 udsat.
      counted: "15000"
    - "no": |-
        !Innstilling
        1. Det bevilges kr 15 000 til Fjordvik Roklubb.
        2. Det bevilges kr 40 000 til Fjordvik Sjakklubb.
        !Vedtak
        Punkt 1 ble vedtatt. Punkt 2 falt.
      counted: "15000"
- topic: A credit is not added
  title: Payments
  cases:
    - en: |-
        Resolved that the following payments be approved:
        Quill Trees £1,800.00
        Plum Print £252.00
        Tarn Energy -£120.00
      counted: "1800 | 252"
    - en: |-
        Resolved that the following payments be approved:
        Quill Trees £1,800.00
        Plum Print £252.00
        Tarn Energy (£120.00)
      counted: "1800 | 252"
    - en: |-
        Resolved that the following payments be approved:
        Quill Trees £1,800.00
        Plum Print £252.00
        Tarn Energy £120.00 CR
      counted: "1800 | 252"
    - en: |-
        Resolved that the following payments be approved:
        Quill Trees -£1,800.00
        Plum Print - £252.00
        Tarn Energy -£120.00
      counted: "1800 | 252 | 120"
- topic: A school district is no sum
  cases:
    - en: Lund moved to approve the agreement with USD 428 for the use of the pool. Motion carried 4-0.
      amounts: "-"
    - en: Lund moved to pay $5,000 to USD 428 for the use of the pool. Motion carried 4-0.
      amounts: expenditure 5000
    - en: Lund moved to pay USD 428 for the hosting of the website. Motion carried 4-0.
      unknownAmounts: "428"
    - en: Lund moved to approve a donation of USD 500 to the Oakley School. Motion carried 4-0.
      unknownAmounts: "500"
- topic: A threshold is not spent
  cases:
    - en: Resolved to accept the bid of Quill Paving for $61,000, since a purchase greater than $25,000 needs the approval of the Council.
      counted: "61000"
    - en: Resolved to pay Quill Paving an amount not greater than $9,000 for the repair of the pier.
      counted: "9000"
    - en: Skov moved to buy a mower at a price no greater than $9,000. Motion carried.
      counted: "9000"
    - en: Skov moved to approve the list of payments greater than $500. Motion carried.
      counted: "-"
- topic: A threshold or a limit is not spent
  cases:
    - en: RESOLVED that in future grants greater than £1,800 be approved by the whole council.
      counted: "-"
    - en: RESOLVED that the Clerk may spend up to £750 on any urgent matter without asking the council first.
      counted: "-"
    - en: RESOLVED to delegate authority to the Clerk to approve expenditure of up to £500.
      counted: "-"
    - da: Bestyrelsen besluttede, at indkøb over 5.000 kr. skal godkendes af formanden.
      amounts: other 5000
    - en: Moved by Lund to award the contract to Quill Builders, to be paid for with a bond issue of up to $3,500,000. Carried.
      counted: "-"
    - en: RESOLVED to authorise the Clerk to spend up to £750 on a laptop.
      counted: "750"
    - en: Moved by Lund to award the contract to Quill Builders for an amount no greater than $7,500. Motion carried 4-0.
      counted: "7500"
- topic: A credit or a hoped price is not added
  cases:
    - en: Approved Change Order No. 1 with Quill Builders in the amount of -$8,300. Motion carried 4-0.
      counted: "-"
    - en: Approved Change Order No. 1 with Quill Builders in the amount of ($8,300). Motion carried 4-0.
      counted: "-"
    - en: Approved the contract with Quill Builders for eight thousand dollars ($8,000). Motion carried 4-0.
      counted: "8000"
    - en: Motion by Lund to purchase the tractor for $48,750 and try to bargain the dealer down to $45,900. Motion carried 4-0.
      counted: "48750"
- topic: A sum of another matter is no price
  cases:
    - en: The Chair went over the mortgage tax budgeted for this year, $318,400.00. Motion by Lund to spend money on a flail mower for the tractor. Motion carried 4-0.
      amounts: "-"
- topic: A recommendation that is approved in part counts no refused sum
  cases:
    - en: |-
        !Recommendation
        1. That a grant of $15,000 be made to the Rowing Club.
        2. That a grant of $40,000 be made to the Chess Club.
        !Decision
        Approved, except for the grant to the Chess Club.
      counted: "-"
    - da: |-
        !Indstilling
        Forvaltningen indstiller,
        1. at der bevilges 15.000 kr. til Klitby Roklub
        2. at der bevilges 40.000 kr. til Klitby Skakklub
        !Beslutning
        Første indstillingspunkt godkendt. Andet indstillingspunkt blev ikke godkendt.
      counted: "-"
