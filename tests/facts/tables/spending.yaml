# The format is described in ../item-facts.ts.
- topic: What a total covers
  cases:
    - en: |-
        Resolved that the following payments be approved:
        Cheque Payee Amount
        Cancelled cheque
        Mowing £40.00
        Printing £9.50
        Total £49.50
      expenditure: "40 | 9.5"
      unknownAmounts: "-"
    - en: |-
        Mowing £40.00
        Transfer to savings account £500.00
        Printing £9.50
        Total £549.50
        Resolved that the payments be approved.
      expenditure: "40 | 9.5"
      unknownAmounts: "-"
    - en: |-
        Resolved that the following payments be approved:
        Mowing £40.00
        Transfer to reserves £500.00
        Audit fee £9.50
        Total £549.50
      expenditure: "40 | 9.5"
      unknownAmounts: "-"
    - en: |-
        Mowing £40.00
        Total £40.00
        Resolved that the payments be approved.
      expenditure: "40"
      unknownAmounts: "-"
    - en: |-
        Scouts £25.00
        Guides £25.00
        Total Heating £12.00
        Mowing £37.00
        Resolved that the payments be approved.
      expenditure: "25 | 25 | 12 | 37"
      unknownAmounts: "-"
    - en: |-
        Mowing £40.00
        Printing £10.00
        Subtotal £50.00
        Water £7.00
        Power £8.00
        Subtotal £15.00
        Total £65.00
        Resolved that the payments be approved.
      expenditure: "40 | 10 | 7 | 8"
      unknownAmounts: "-"
    - en: |-
        Payments:
        Mowing £40.00
        Printing £9.50
        Receipts:
        Precept £900.00
        Allotments £60.00
        Resolved that the payments be approved.
      expenditure: "40 | 9.5"
      unknownAmounts: "-"
    - en: Resolved to transfer up to £5,000 to the deposit account.
      expenditure: "-"
      unknownAmounts: "-"
    - en: Resolved to pay the town clerk £300 and transfer £900 to reserves.
      expenditure: "300"
      unknownAmounts: "-"
    - en: Resolved to transfer £900 to reserves and pay the clerk £300.
      expenditure: "300"
      unknownAmounts: "-"
      miss: { expenditure: "-", unknownAmounts: 300 }
    - en: Resolved to pay the mowing firm £300 by bank transfer.
      expenditure: "300"
      unknownAmounts: "-"
    - en: Resolved to submit a grant application to the Harbour Grant for £4,000.
      expenditure: "-"
      unknownAmounts: "-"
    - en: Resolved that the matter of the £700 be settled by the clerk.
      expenditure: "-"
      unknownAmounts: "700"
    - da: Det blev besluttet at overføre anlægsbevillingen på 500.000 kr. til 2022.
      expenditure: "-"
      unknownAmounts: "500000"
    - da: Det blev besluttet at omplacere 50.000 kr. til vejkontoen.
      expenditure: "-"
      unknownAmounts: "-"
    - da: Der bevilges 50.000 kr., som overføres fra puljen.
      expenditure: "50000"
      unknownAmounts: "-"
    - da: |-
        Bestyrelsen godkendte følgende betalinger:
        Maling 400 kr.
        Overførsel til opsparing 5.000 kr.
        Porto 90 kr.
        I alt 5.490 kr.
      expenditure: "400 | 90"
      unknownAmounts: "-"
    - de: Der Gemeinderat beschließt die Umbuchung von 5.000 Euro für den Hafen.
      expenditure: "-"
      unknownAmounts: "-"
    - de: |-
        Der Gemeinderat genehmigt folgende Rechnungen:
        Farbe 400 Euro
        Porto 90 Euro
        Summe 490 Euro
      expenditure: "400 | 90"
      unknownAmounts: "-"
    - sv: |-
        Styrelsen beslutar att godkänna följande betalningar:
        Färg 400 kr
        Porto 90 kr
        Summa 490 kr
      expenditure: "400 | 90"
      unknownAmounts: "-"
    - no: Styret vedtok å omdisponere kr 12 000 til kjøp av båt.
      expenditure: "-"
      unknownAmounts: "-"
    - nl: De raad besluit € 4.000 over te hevelen naar de reserve.
      expenditure: "-"
      unknownAmounts: "-"
    - fr: Le conseil approuve un virement de crédits de 5 000 euros.
      expenditure: "-"
      unknownAmounts: "-"
    - es: Se aprueba la transferencia de crédito de 9.000 euros.
      expenditure: "-"
      unknownAmounts: "-"
    - pt: Foi aprovada a transferência entre contas de 300 euros.
      expenditure: "-"
      unknownAmounts: "-"
    - fi: Hallitus hyväksyi määrärahasiirron 500 euroa.
      expenditure: "-"
      unknownAmounts: "-"
    - da: |-
        !Beslutning
        Der bevilges følgende tilskud:
        - Koret 500 kr.
        - Roklubben 120 kr.
        - Spejderne 350 kr.
        - Teatret 150 kr.
        - Museet 500 kr.
        - Skakklubben 90 kr.
        - Biografen 70 kr.
        - Orkestret 45 kr.
      expenditure: "500 | 120 | 350 | 150 | 500 | 90 | 70 | 45"
- topic: Schedules, transfers and income as clerks word them
  cases:
    - en: |-
        The following cheques were authorised for payment:
        001432 Clerk's salary (March) £412.60
        001433 HMRC PAYE £82.40
        DD Street lighting £61.15
        Receipts: Precept £7,250.00, bank interest £1.12
      expenditure: "412.6 | 82.4 | 61.15"
    - en: It was RESOLVED to move £5,000 from the current account to the deposit account and to pay the insurance premium of £684.20.
      expenditure: "684.2"
    - en: RESOLVED to accept the donation of £750 from the Fete Committee towards the cost of the new swings.
      expenditure: "-"
    - en: RESOLVED that £500 be paid to the Scouts. RESOLVED that the grant of £9,000 from the Lottery Fund be accepted.
      expenditure: "500"
    - en: RESOLVED that £1,200 be vired from the elections budget to grounds maintenance.
      expenditure: "-"
    - en: Motion by Hale, seconded by Ortiz, to pay the bills on Abstract 7, General Fund $18,402.11 and Highway Fund $9,310.50. Motion carried 5-0.
      expenditure: "18402.11 | 9310.5"
    - en: Hale moved to approve payroll warrant 14 in the amount of $22,118.04 and accounts payable warrant 15 in the amount of $61,930.77. Ortiz seconded. Motion carried 3-0.
      expenditure: "22118.04 | 61930.77"
    - en: Motion by Hale, seconded by Ortiz, to accept the high bid of $4,100 for the sale of the surplus plow truck. Motion carried.
      expenditure: "-"
    - da: |-
        Beslutning
        Godkendt, at der omplaceres 350.000 kr. fra kontoen for vintertjeneste til kontoen for vejbelysning.
      expenditure: "-"
    - da: |-
        Beslutning
        Der gives en indtægtsbevilling på 1.200.000 kr. vedrørende salg af grunden og en udgiftsbevilling på 45.000 kr. til salgsomkostninger.
      expenditure: "45000"
      miss: { expenditure: "-" }
    - da: |-
        Beslutning
        Følgende regninger blev godkendt til betaling:
        Maling af kapellet 18.750 kr.
        Stemning af orglet 4.200 kr.
        I alt 22.950 kr.
      expenditure: "18750 | 4200"
    - de: |-
        Beschluss:
        Der Gemeinderat stimmt der Annahme der Spende des Fördervereins in Höhe von 1.500,00 € für die Anschaffung von Spielgeräten zu.
      expenditure: "-"
    - de: |-
        Beschluss:
        Der Gemeinderat genehmigt die überplanmäßige Ausgabe von 8.400,00 € für die Heizung. Die Deckung erfolgt durch Mehreinnahmen bei der Gewerbesteuer von 5.000,00 € und eine Entnahme aus der Rücklage von 3.400,00 €.
      expenditure: "8400"
- topic: Sums that may not be spent
  cases:
    - en: Resolved to discontinue the annual grant of £600 to the band.
      expenditure: "-"
      unknownAmounts: "600"
    - da: Det blev besluttet, at driftstilskuddet på 30.000 kr. ophører.
      expenditure: "-"
      unknownAmounts: "30000"
    - de: Der Rat beschließt die Verlängerung des Kontokorrentkredits in Höhe von 90.000 Euro.
      expenditure: "-"
      unknownAmounts: "90000"
    - en: Resolved to extend the line of credit of up to $50,000.
      expenditure: "-"
      unknownAmounts: "50000"
    - en: Resolved to authorize a grant application to the State Small Harbour and Inland Waters Safety Grant Program of $8,000.
      expenditure: "-"
      unknownAmounts: "8000"
    - en: Resolved to approve the grant application from the Scouts for £200.
      expenditure: "200"
      unknownAmounts: "-"
    - en: Resolved to award the paving contract for $80,000 and to appropriate $85,000.
      expenditure: "80000"
      unknownAmounts: "85000"
    - en: Resolved to appropriate $85,000 for paving.
      expenditure: "85000"
      unknownAmounts: "-"
    - de: Der Rat beschließt den Auftrag in Höhe von 41.000 Euro sowie eine Kreditüberschreitung von 45.000 Euro.
      expenditure: "41000"
      unknownAmounts: "45000"
    - de: Der Rat beschließt den Verkauf des Traktors um 4.000 Euro.
      expenditure: "-"
      unknownAmounts: "-"
    - de: Der Rat beschließt den Vertrag in Höhe von 4.000 Euro.
      expenditure: "-"
      unknownAmounts: "4000"
    - da: Det blev besluttet at give en indtægtsbevilling på 7.000 kr. og en udgiftsbevilling på 7.000 kr.
      amounts: "income 7000 | expenditure 7000"
      miss: { amounts: income 7000 | other 7000 }
    - da: Det blev besluttet, at tilskuddet til byens årlige marked på havnen på 20.000 kr. ikke forlænges.
      expenditure: "-"
- topic: Money that comes in or changes accounts
  cases:
    - da: Byrådet vedtog at modtage et tilskud på 120.000 kr. fra staten.
      expenditure: "-"
    - da: Det blev besluttet at tage imod en donation på 25.000 kr. fra Havnefonden.
      expenditure: "-"
    - da: Bestyrelsen vedtog at takke ja til en gave på 10.000 kr. fra Sparekassen.
      expenditure: "-"
    - da: Det blev besluttet at acceptere tilskuddet på 40.000 kr. fra Kulturstyrelsen.
      expenditure: "-"
    - da: Det blev besluttet, at Roklubben modtager et tilskud på 8.000 kr.
      expenditure: "8000"
    - da: Det blev besluttet at yde et tilskud på 8.000 kr. fra kulturpuljen.
      expenditure: "8000"
      miss: { expenditure: "-" }
    - da: Det blev besluttet at acceptere købstilbuddet på 900.000 kr. for salg af grunden.
      expenditure: "-"
    - da: Det blev besluttet at sælge traktoren til en pris på 30.000 kr.
      expenditure: "-"
    - da: Det blev besluttet at flytte 75.000 kr. fra vejkontoen til indkøb af skolemøbler.
      expenditure: "-"
    - da: Det blev besluttet at flytte 75.000 kr. fra vejkontoen til skolekontoen.
      expenditure: "-"
      unknownAmounts: "-"
    - da: Det blev besluttet at optage et lån på 2 mio. kr. til køb af ejendommen.
      expenditure: "-"
    - en: It was resolved to pay £20,000 into the council's savings account.
      expenditure: "-"
    - en: It was resolved to pay £20,000 into the deposit account.
      expenditure: "-"
    - en: It was resolved to pay £200 into the Scouts' account.
      expenditure: "200"
    - en: Motion by Hale, seconded by Ortiz, to move forward with the purchase of a $900 mower from the general fund. Motion carried.
      expenditure: "900"
    - en: Resolved to pay the clerk £300 and put £900 into the savings account.
      expenditure: "300"
    - fr: Le conseil accepte de verser une subvention de 500 euros au club.
      expenditure: "500"
      miss: { expenditure: "-" }
    - en: It was resolved that £2,500 be transferred from the current account to the repairs fund.
      expenditure: "-"
      unknownAmounts: "-"
    - en: It was resolved to move £900 from the grants budget to the repairs budget.
      expenditure: "-"
    - en: Resolved to sell the old mower at a cost of £350.
      expenditure: "-"
    - en: Resolved to accept the payment of £1,400 from the insurers.
      expenditure: "-"
    - en: Resolved to invoice the Cricket Club £150 for the use of the field.
      expenditure: "-"
    - en: Resolved that the Cricket Club be asked to pay £150 for the use of the field.
      expenditure: "-"
    - en: Resolved to accept the County's offer of a grant of £3,000.
      expenditure: "-"
    - en: Resolved to accept the £3,000 grant awarded by the Lottery.
      expenditure: "-"
    - en: Resolved to spend £600 from reserves on a bench.
      expenditure: "600"
    - en: Resolved to buy a bench for £600, to be transferred from reserves.
      expenditure: "600"
    - en: Motion by Hale, seconded by Ortiz, to move $5,000 from contingency to pay for repairs. Motion carried.
      expenditure: "-"
    - en: Hale moved $500 be donated to the library. Ortiz seconded. Motion carried.
      expenditure: "500"
    - no: Styret vedtok å motta et tilskudd på kr 12 000 fra fylket.
      expenditure: "-"
    - sv: Styrelsen beslutar att ta emot ett bidrag på 12 000 kr från regionen.
      expenditure: "-"
    - nl: De raad besluit de schenking van € 4.000 te aanvaarden.
      expenditure: "-"
    - fr: Le conseil décide d'accepter un don de 5 000 euros.
      expenditure: "-"
    - fr: Le conseil décide d'accepter la subvention de 5 000 euros du département.
      expenditure: "-"
    - es: Se acuerda aceptar la subvención de 9.000 euros de la Diputación.
      expenditure: "-"
    - pt: Foi deliberado aceitar a doação de 300 euros.
      expenditure: "-"
    - fi: Hallitus päätti ottaa vastaan 500 euron avustuksen.
      expenditure: "-"
- topic: Money that comes in
  cases:
    - en: It was resolved that the Council applies for the higher grant of £18,000.
      expenditure: "-"
    - en: It was resolved that the Council asks Oak Builders again for the £7,000 due under its agreement with them.
      expenditure: "-"
    - en: Resolved to reclaim the repair cost of £700 from the driver.
      expenditure: "-"
    - en: Resolved that the sum offered, £6,000, is too little to pay for the upkeep of the green.
      expenditure: "-"
    - en: Resolved to ask Oak Builders to repair the gate for £200.
      expenditure: "200"
    - fr: Le conseil décide de réclamer le coût de 900 euros à l'entreprise.
      expenditure: "-"
- topic: Budgets
  cases:
    - en: Motion by Hale, seconded by Ortiz, to adopt the Township General Fund Budget with expenditures of $2,418,300. Motion carried 5-0.
      expenditure: "-"
      unknownAmounts: "-"
    - en: Motion by Hale to approve the 2025 Road Budget in the amount of $412,000. Motion carried.
      expenditure: "-"
      unknownAmounts: "-"
    - en: RESOLVED that the budget for 2025/26, with spending of £48,200, be approved.
      expenditure: "-"
      unknownAmounts: "-"
    - da: Bestyrelsen vedtog budgettet for 2025 med udgifter på 412.000 kr.
      expenditure: "-"
      unknownAmounts: "-"
    - de: Der Gemeinderat beschließt den Haushalt 2025 mit Ausgaben in Höhe von 4.120.000 Euro.
      expenditure: "-"
      unknownAmounts: "-"
    - en: Resolved to approve, from the 2025 budget, the purchase of a mower for $900.
      expenditure: "900"
    - en: Resolved to approve the purchase of a mower for $900 from the parks budget.
      expenditure: "900"
    - da: Det blev vedtaget inden for budget 2025 at købe en plæneklipper til 9.000 kr.
      expenditure: "9000"
    - fr: |-
        Le conseil décide d'inscrire les dépenses suivantes :
        Entretien des chemins + 2 300,00 €
        Travaux de toiture + 4 100,00 €
      title: Décision modificative n°2
      expenditure: "-"
    - fr: Le conseil autorise le maire à engager des dépenses de 20 000 € avant le vote du budget, sur des crédits de 80 000 €.
      expenditure: "-"
    - en: Resolved to approve the budget amendment and to buy a mower for $900.
      expenditure: "900"
      miss: { expenditure: "-" }
- topic: Prices of a unit and ranges
  cases:
    - da: Det blev vedtaget at købe fælles hækklipning, og udgiften pr. husstand bliver højst 75 kr.
      expenditure: "-"
      unknownAmounts: "75"
    - de: Der Gemeinderat beschließt eine Entschädigung von 30 bis 60 Euro für die Helfer.
      expenditure: "-"
      unknownAmounts: "60"
    - en: Resolved to pay the helpers £30 to £60.
      expenditure: "-"
    - en: Resolved to pay the warden £12 per hour and to buy a spade for £30.
      expenditure: "30"
    - da: Det blev vedtaget at hæve tilskuddet fra 300 til 500 kr.
      expenditure: "500"
      miss: { expenditure: "-" }
- topic: Approved accounts and awards
  cases:
    - en: Resolved that the statement of accounts dated May 4 and 18; June 1, 2021; totaling $81,250.40 be approved.
      expenditure: "81250.4"
    - en: Resolved that the Statement of Accounts, with reserves of £40,000, be approved.
      expenditure: "-"
    - en: |-
        Oak Builders, gate £52.00
        £9,310.00
        Resolved that the above payment be approved.
      expenditure: "52"
- topic: Sums that need their surroundings
  cases:
    - en: |-
        The quotes for the roof were £800 from Ek and £950 from Lund.
        Resolved to order the repair from Ek.
      expenditure: "-"
      unknownAmounts: "800 | 950"
    - en: |-
        The clerk had opened the only bid for the sale of the old tractor.
        Resolved that the bid of Bo Ek in the amount of $900 is accepted.
      expenditure: "-"
    - en: "Resolved to accept the estimate received from Ek Fencing. Amount: £640."
      expenditure: "640"
    - fr: Le conseil décide d'accepter le devis de la société Morel pour un montant de 900 € hors taxes.
      expenditure: "900"
- topic: The decision that approves a table
  cases:
    - en: |-
        Payments:
        Mowing £400.00
        Printing £95.00
        It was agreed to buy a £50 voucher for the auditor.
        Resolved that the payments be approved.
      countedByDecision: "50 | 400, 95"
    - en: |-
        Resolved that the payments be approved.
        Mowing £400.00
        Printing £95.00
        It was agreed to pay £50 for a voucher for the auditor.
      countedByDecision: "400, 95 | 50"
    - en: |-
        Payments:
        Mowing £400.00
        Printing £95.00
        It was agreed to buy a £50 voucher for the auditor.
      counted: "50"
      unknownAmounts: "400 | 95"
    - en: |-
        Payments received:
        Cricket Club £15.70
        Football Club £12.00
        Bank balances:
        Current account £4,210.50
        Payments:
        Mowing £400.00
        Fencing £95.00
        Transfer to reserves £500.00
        Resolved that the payments be approved.
      counted: "400 | 95"
      unknownAmounts: "-"
    - en: |-
        Payments:
        Mowing £400.00
        Printing £95.00
        Subtotal £495.00
        Resolved that the above payments be made.
        Cllr Ek declared an interest in the next payment and left the room.
        Ek Fencing £230.00
        Total £725.00
        Resolved that the payment to Ek Fencing be made.
      counted: "400 | 95 | 230"
    - en: |-
        Resolved that the following accounts be paid:
        Payee             Net        VAT       Gross
        Salary            412.60     0.00      412.60
        Lighting Q3       385.00     77.00     462.00
        Toner             48.25      9.65      57.90
        Total             845.85     86.65     932.50
      counted: "412.6 | 462 | 57.9"
      unknownAmounts: "-"
    - en: |-
        The following bills were presented: wages £528.40; audit fee £60; mowing £550 plus VAT £110, £660.00; wreath £25.
        Resolved that the bills be paid.
      counted: "528.4 | 60 | 660 | 25"
    - en: |-
        Payments:
        231 Mowing £400.00
        232 Printing £95.00
        Resolved that the payments be made with the exception of cheque 231.
      counted: "-"
      unknownAmounts: "400 | 95"
    - da: |-
        Indbetalinger:
        Leje af salen 1.200 kr.
        Renter 35 kr.
        Regninger:
        Maling 400 kr.
        Porto 90 kr.
        Bestyrelsen godkendte regningerne.
      counted: "400 | 90"
      unknownAmounts: "-"
    - en: |-
        Income
        Allotments £60.00
        Hall hire £120.00
        Expenditure
        Mowing £400.00
        Printing £95.00
        Resolved that the payments be approved.
      counted: "400 | 95"
- topic: Changes to a contract
  cases:
    - en: Resolved to approve change order 2 with Ek Paving in the amount of $6,000, for a revised contract amount of $96,000.
      counted: "6000"
      unknownAmounts: "-"
    - en: Resolved to approve change order 2 with Ek Paving for $6,000, increasing the contract from $90,000 to $96,000.
      counted: "6000"
      unknownAmounts: "-"
    - en: Resolved to approve change order 2 with Ek Paving for a new contract total of $96,000.
      counted: "-"
      unknownAmounts: "96000"
    - en: Resolved to approve change order 3 with Ek Paving, a decrease of $4,000.
      counted: "-"
    - fr: Le conseil approuve l'avenant n°1 au marché de voirie pour 6 000 €, portant le montant du marché à 96 000 €.
      counted: "6000"
- topic: Sums beside the one that is spent
  cases:
    - en: |-
        Resolved:
        Whereas the council authorized the purchase of a truck for a total cost of $313,000;
        Therefore the council approves the purchase of a warranty at an additional cost of $7,800. Carried.
      counted: "7800"
    - en: Resolved that the Scouts be awarded £750 towards an engine costing £3,100.
      counted: "750"
    - en: Resolved to spend £2,450 on a survey and to earmark £20,000 for the project.
      counted: "2450"
      unknownAmounts: "20000"
    - en: Resolved to approve the agreement with the State for the receipt of flood grant funds in the amount of $90,000.
      counted: "-"
    - en: Resolved to award lease-purchase financing for a new sweeper in the amount of $218,000 to Ek Holdings.
      counted: "-"
    - en: |-
        Ek Gravel $218,400.00
        Lund Haulage $236,950.00
        Resolved to award the contract to Ek Gravel in the amount of $218,400.00.
      counted: "218400"
      unknownAmounts: "-"
    - en: Resolved that the arrangement with the harbour master stand at £3,198.
      counted: "-"
      unknownAmounts: "3198"
    - en: |-
        Members reviewed the tenders for the new climbing frame.
        Ek Play £18,640.00
        Lund Leisure £21,115.00
        Holm Timber £19,980.00
        Resolved to accept the tender of Ek Play.
      counted: "18640"
      unknownAmounts: "-"
    - en: |-
        Members reviewed the tenders for the new climbing frame.
        Ek Play £18,640.00
        Lund Leisure £21,115.00
        Resolved to accept the lower tender.
      counted: "-"
      unknownAmounts: "18640 | 21115"
    - en: |-
        Payments:
        Mowing £400.00
        Printing £95.00
        Received:
        County Council £544.00
        Council RESOLVED to note the receipts and approve the payments.
      counted: "400 | 95"
- topic: Letters and words after a sum
  cases:
    - en: |-
        Payments:
        Q Ek Cleaning £100.00
        M Lund Fencing £62.48
        B 2nd Elmford Scouts £11.00
        Resolved that the payments be approved.
      counted: "100 | 62.48 | 11"
    - en: Resolved to issue notes of $36,200,000 million.
      amounts: "-"
- topic: Large sums that are not spent
  cases:
    - en: Resolved to award the purchase of the temporary notes in the amount of $36,000,000 to Elm Bank at a net interest cost of $3,500,000.
      counted: "-"
    - en: Resolved to authorize an $8,000,000 construction contract with Ek Paving, and to authorize a maximum expenditure of $8,800,000.
      counted: "8000000"
    - en: Resolved that the District accept the State Water Infrastructure Fund (SWIF) offer of $250,000 grant.
      counted: "-"
    - en: |-
        Payments:
        Mowing £700.00
        Telephone £65.00 (whole bill £115.00)
        Printing £240.00
        Bank charges £7.10 £312.10
        Resolved that the payments be approved.
      counted: "700 | 65 | 240 | 7.1"
- topic: A refusal beside a sum
  cases:
    - en: Resolved to refuse to buy and install a bench for £900.
      expenditure: "-"
    - en: Resolved not to accept the quote and award a contract for £900.
      expenditure: "-"
- topic: A new rate
  cases:
    - en: Motion by Hale, seconded by Ortiz, to increase the chair's annual stipend to $9,400 and the members' annual stipend to $6,100. Motion carried.
      counted: "-"
      unknownAmounts: "9400 | 6100"
    - en: Resolved to pay election workers a stipend of $150 per meeting.
      counted: "-"
    - da: Det blev besluttet at hæve formandens honorar til 12.000 kr.
      counted: "-"
    - sv: Styrelsen beslutar att höja ordförandens arvode till 12 000 kr.
      counted: "-"
    - nl: De raad besluit de vergoeding van de voorzitter vast te stellen op € 900.
      counted: "-"
    - en: Resolved to pay the coach a stipend of $900 for the summer camp.
      counted: "900"
    - en: Resolved to set aside $500 to pay the stipend of the intern.
      counted: "500"
    - en: Resolved to increase the grant to the band to £600.
      counted: "600"
    - da: Det blev besluttet at udbetale et honorar på 2.000 kr. til foredragsholderen.
      counted: "2000"
- topic: Sentences that differ only in their figures
  cases:
    - en: |-
        Resolved that the agreement with the Harbour Museum for a grant of $17,500 to assist with its running costs be approved.
        !3. Choir
        Resolved that the agreement with the Harbour Museum for a grant of $4,000 to assist with its running costs be approved.
      counted: "17500 | 4000"
    - en: |-
        Resolved that the bid of Bo Ek in the amount of $900 is accepted.
        !3. Sale of the old tractor
        Resolved that the bid of Bo Ek in the amount of $700 is accepted.
      title: Painting the hall
      counted: "900"
- topic: Sums that would count twice, or wrongly
  cases:
    - en: |-
        Payments:
        Mowing £400.25
        Printing £95.00
        Total £607.75
        Water £70.00
        Power £42.50
        Resolved that the payments be approved.
      counted: "400.25 | 95 | 70 | 42.5"
      unknownAmounts: "-"
    - en: |-
        Payments:
        Mowing £400.25
        Printing £95.00
        Resolved to pay the bills totalling £520.00.
      counted: "520"
    - en: |-
        Payments:
        Mowing £400.00
        Printing £95.00
        Warden at £12.00 per hour
        Resolved that the payments be approved.
      counted: "400 | 95"
    - en: Motion by Hale, seconded by Ortiz, to approve the bid from Ek Motors for a truck in the amount of $55,000 and to purchase a plow in an amount not to exceed $12,000, for a total cost of $68,200. Motion carried.
      counted: "68200"
    - en: Motion by Hale, seconded by Ortiz, to award the paving contract to Ek Paving in the amount of $80,000, and to appropriate $110,000 for the project. Motion carried.
      counted: "80000"
    - en: Resolved to buy a gate for £800 net, or £960 with VAT.
      counted: "960"
      unknownAmounts: "-"
    - en: |-
        Moved by Hale, seconded by Ortiz, that the council donate $500 to the library.
        Amendment moved by Ek, seconded by Lund, that the council donate $900 to the library.
        The amendment was lost.
        The motion was carried.
      counted: "500"
    - en: |-
        Moved by Hale, seconded by Ortiz, that the council donate $500 to the library.
        Amendment moved by Ek, seconded by Lund, that the council donate $900 to the library.
        The amendment was carried.
        The motion was carried.
      outcomes: adopted-amended | adopted
      counted: "-"
    - da: |-
        !Indstilling
        Det indstilles, at der bevilges 90.000 kr. til broen.
        !Beslutning
        Indstillingen tiltrådt, idet der dog bevilges 60.000 kr.
      counted: "60000"
- topic: A quotation that is accepted among other points
  cases:
    - en: Resolved that the report of the clerk be received and that the quotation submitted by Ek Motors in the amount of $14,750 for the rebuild of the tractor be approved.
      counted: "14750"
    - en: Resolved that the report of the clerk be received and that the grant of $14,750 from the county be accepted.
      counted: "-"
- topic: Sums that only look like the same money
  cases:
    - en: Resolved to buy a bench for £1,000 plus VAT and a swing for £1,200 plus VAT.
      expenditure: "1000 | 1200"
    - en: Resolved to buy a bench for £1,000 plus VAT, which is £1,200 including VAT.
      expenditure: "1200"
    - en: |-
        RESOLVED that a grant of £250 be made to the choir.
        RESOLVED that a grant of £250 be made to the band.
      expenditure: "250 | 250"
      unknownAmounts: "-"
    - en: |-
        RESOLVED that a grant of £200 be made to the choir.
        RESOLVED that a grant of £300 be made to the band.
        RESOLVED that a grant of £500 be made to the chess club.
      expenditure: "200 | 300 | 500"
    - en: Resolved to make these grants. £200 is granted to the choir. £300 is granted to the band. £500 is granted in total.
      expenditure: "500"
    - pt: A Câmara deliberou adjudicar a obra por 10.000,00 €, acrescido de IVA no valor de 2.300,00 €, perfazendo 12.300,00 €.
      expenditure: "12300"
